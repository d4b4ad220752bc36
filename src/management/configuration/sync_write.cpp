// One write: it is compared, sent if it differs, and read back. Then come its aliases, the CA that
// it has made, and its Secret.
#include "../revocation/revocation.hpp"
#include "decide_drift.hpp"
#include "writes.hpp"

namespace baokeeper::management {
namespace {

/// OpenBao accepts a role whose policy is missing or misspelt, and the role then grants nothing.
Problem find_missing_policy(Comparison& run, const WriteView& view) {
  std::vector<std::string> names = added_policies(view);
  // A declared policy may itself wait for the ID of this very group.
  std::erase_if(names, [&run, &view](const std::string& name) {
    const Line* policy = line_at({Kind::Policy, view.item.ns, name}, run.lines);
    return view.mount == "identity" && policy != nullptr &&
           policy->outcome.reason == "ValueMissing";
  });
  if (names.empty() || flag_at(view.item.written, schema::kDeclaredWrite.allowMissingPolicies)) {
    co_return std::nullopt;
  }
  const auto known = co_await run.pass.list(view.item.root() + "sys/policies/acl");
  CO_REFUSE_IF_ERROR(known, "list the policies");
  for (const std::string& name : names) {
    if (name != "default" && std::ranges::count(*known, name) == 0) {
      co_return told("PolicyMissing",
                     "OpenBao has no policy {}. Declare it in spec.policies, correct its name, or "
                     "set allowMissingPolicies.{}",
                     name,
                     view.live ? " Until then the item keeps the rights that it had." : "");
    }
  }
  co_return std::nullopt;
}

Problem why_it_waits(Comparison& run, const WriteView& view, bool once) {
  // A rotation takes the password away from the manifest, so the settings come first.
  const Line* settings = line_at({Kind::Write, view.item.ns, view.traits.rotates}, run.lines);
  if (settings != nullptr && !settings->outcome.good()) {
    co_return Outcome{"ValueMissing",
                      "The password is rotated once the settings that have it are in sync."};
  }
  CO_RETURN_IF_PROBLEM(why_login_waits(view, run.protections, run.lines));
  CO_RETURN_IF_PROBLEM(co_await find_missing_policy(run, view));
  if (once) {
    CO_RETURN_IF_PROBLEM(co_await prepare_answer(run.pass, view));
  }
  co_return co_await check_signer(run, view);
}

/// First the record, so that no crash leaves a rotated password that may be sent again.
Effect note_rotation(Pass& pass, std::string settings) {
  auto record = co_await read_record(pass, settings);
  CO_RETURN_IF_ERROR(record);
  if (record->used == record->rotated) {
    co_return Done{};
  }
  record->rotated = record->used;
  co_return co_await write_record(pass, settings, *record);
}

/// The table of paths that reset what a write leaves out knows only the built-in engines.
Effect undo_side_effects(Comparison& run, WriteView& view, WriteStep step, kube::Object before) {
  const kube::Object changed = changed_unasked(view, step, before);
  if (changed.empty()) {
    co_return Done{};
  }
  step.body.insert(changed.begin(), changed.end());
  const auto written = co_await run.pass.write(view.item.root() + view.write_at, step.body);
  const auto read = co_await read_live(run.pass, view);
  CO_RETURN_IF_ERROR(read);
  for (const auto& field : changed_unasked(view, step, before)) {
    run.event(view.item,
              told("WriteWarning",
                   "The write has also changed {}, which the manifest does not name.{}",
                   std::string_view(field.key()),
                   written ? "" : " OpenBao refuses its former value."));
  }
  co_return Done{};
}

Effect await_into(Answer request, Result<kube::Object>& answer) {
  answer = co_await std::move(request);
  co_return done_or_error(answer);
}

Effect send_write(Comparison& run, WriteView& view, WriteStep step) {
  Pass& pass = run.pass;
  const Record record_before = view.record;
  const std::optional<kube::Object> before = view.live;
  Result<Done> noted = Done{};
  if (!view.traits.rotates.empty()) {  // a second rotation does no harm, so it is never pending
    noted = co_await note_rotation(pass, view.item.root() + view.traits.rotates);
  } else if (step.once || view.has_new_password) {
    Record pending = step.record;
    pending.pending = true;
    pass.memory.held_answers.erase(view.item.key());
    noted = co_await store_record(pass, view, std::move(pending));
  }
  CO_RETURN_IF_ERROR(noted);
  if (!signer_of(view).empty()) {
    co_return co_await make_intermediate(run, view, std::move(step.body));
  }
  // Only a request that is sent once needs its answer, and gets the long timeout for it.
  const auto verb = step.once ? Pass::Verb::Ask : Pass::Verb::Write;
  auto sending = view.traits.makes == Makes::CustomSecretId
                     ? register_secret_id(pass, view, step.body)
                     : pass.send(verb, view.item.root() + view.write_at, step.body);
  Result<kube::Object> answer = kube::Object();
  // The fields of a group or an entity take effect at once, also for tokens that are out.
  const bool may_narrow = view.live && (view.mount != "identity" || listed_item(view.item.name));
  const auto sent = co_await with_duty(
      pass, may_narrow ? duty_of(run, view) : std::nullopt, await_into(std::move(sending), answer));
  answer = sent ? std::move(answer) : sent.error();
  if (answer && kube::at(*answer, {"auth", "mfa_requirement"}).is_object()) {
    answer = make_error(ErrorKind::Invalid,
                        "an MFA enforcement covers this login, and the operator has no second "
                        "factor. Use a mount and an entity that no enforcement names");
  }
  if (!answer && !is_unknown_outcome(answer.error().kind) && !answer.is(ErrorKind::ServerError)) {
    pass.memory.unsent[view.item.key()] = record_before;
    const auto taken_back = co_await take_record_back(pass, view);
    CO_RETURN_IF_ERROR(taken_back);
  }
  CO_RETURN_IF_ERROR(answer);
  if (step.once && view.record.pending) {
    hold_answer(pass, view, *answer);
    tell_warnings(run, view, *answer);
    co_return Done{};
  }
  auto read = co_await read_live(pass, view);
  if (read && !before && view.traits.makes_key && !record_after(view, step).shown.empty()) {
    read = co_await pass.write(view.item.root() + view.write_at, step.body);  // now to its config
    CO_RETURN_IF_ERROR(read);
    read = co_await read_live(pass, view);
  }
  if (read && before) {
    read = co_await undo_side_effects(run, view, step, *before);
  }
  if (!read || step.is_partial) {
    co_return read;
  }
  co_return co_await store_record(pass, view, record_after(view, step));
}

/// Sends what differs, and gives the outcome of the comparison after that.
async::Task<Outcome> sync_fields(Comparison& run, WriteView& view, Line& line) {
  WriteStep step = decide_write(view);
  if (step.sends) {
    CO_RETURN_IF_PROBLEM(co_await why_it_waits(run, view, step.once));
  }
  const bool replaces = step.sends && view.record.outdated;
  if (step.sends && is_credential(view.traits)) {
    prepare_credential(run.pass, view, step);
  }
  if (step.sends && view.traits.makes == Makes::CustomSecretId && view.live &&
      view.record.made.empty()) {
    run.event(view.item,
              {"WriteWarning",
               "The secret ID before this one may still log in, because its accessor was not "
               "recorded. Destroy it at the role's secret-id/destroy."});
  }
  auto writing =
      step.sends ? send_write(run, view, step) : store_record(run.pass, view, step.record);
  const auto done = co_await std::move(writing);
  if (!done) {
    Error error = done.error();
    error.message = without_secrets(error.message, view);
    Outcome refused = refused_by_openbao("write it", error);
    if (!step.resets.empty()) {
      refused.message += fmt::format(
          " The request also resets {}, which has left the manifest. If OpenBao refuses that, "
          "declare it again as it is.",
          fmt::join(step.resets, ", "));
    }
    co_return refused;
  }
  if (step.is_partial) {
    view.line.reported = hashes_of_fields(view.item);
    step = decide_write(view);
  }
  if (!step.sends && !step.outcome.good() && step.outcome.reason != "ValueNotTaken") {
    co_return step.outcome;
  }
  line.applied = view.item.digest;
  if (std::exchange(line.revision, std::string(view.revision())) != view.revision()) {
    line.made.clear();
  }
  line.fields.clear();
  for (const auto& field : view.fields) {
    line.fields.emplace(field.key());
  }
  if (!step.sends) {
    co_return step.outcome;
  }
  if (view.record.pending) {
    CO_RETURN_IF_PROBLEM(co_await settle_answer(run.pass, view));
  }
  if (replaces) {
    run.event(view.item,
              {"CredentialReplaced",
               "Its role has lost a right, so its Secret has a new value. Programs have to read "
               "that again."});
  }
  WriteView now = view;
  now.line = line;
  const WriteStep after = decide_write(now);
  if (step.is_drift && !after.sends && after.outcome.good()) {
    run.drift_corrected(view.item);
  }
  co_return after.sends ? value_not_taken({"this item"}) : after.outcome;
}

Problem check_what_it_made(Comparison& run, WriteView& view, bool existed) {
  if (is_authority(view.traits)) {
    if (awaits_its_name(view, view.record)) {
      run.resolved.clear();  // a name or "default" will stand for another issuer
    }
    CO_RETURN_IF_PROBLEM(co_await check_issuer(run.pass, view));
  } else if (view.traits.imports_ca && view.live) {
    CO_RETURN_IF_PROBLEM(co_await check_imported_issuer(run, view, !existed));
  } else if (view.traits.makes != Makes::Other) {
    CO_RETURN_IF_PROBLEM(co_await end_former_credential(run.pass, view));
  }
  co_return co_await sync_secret(run, view);
}

/// `taken`: what claim_aliases() has found. The item's fields are sent all the same.
async::Task<Outcome> sync_all_of(Comparison& run,
                                 WriteView& view,
                                 Line& line,
                                 std::optional<Outcome> taken) {
  const bool existed = view.live.has_value();
  const bool has_aliases =
      declared_aliases(view.item) || former_fields(view).contains(std::string(kAliasesField));
  const Outcome outcome = co_await sync_fields(run, view, line);
  if (is_credential(view.traits) && view.record.exists) {
    spare_own_token(run.pass, view);
    if (outcome.reason == "Vanished" && view.is_revised()) {
      CO_RETURN_IF_PROBLEM(co_await end_restored_credential(run, view));
    }
  }
  if (view.mount == "identity" && view.live && !taken) {
    line.uuid = kube::text_at(*view.live, {"id"});
  }
  // A field that cannot be sent must not keep a person in either.
  if ((taken || !outcome.good()) && declared_aliases(view.item) && !view.line.applied.empty() &&
      (!taken || taken->reason == "AliasTaken")) {
    CO_RETURN_IF_PROBLEM(co_await drop_former_aliases(run, view));
  }
  if (!outcome.good() || taken) {
    co_return taken.value_or(outcome);
  }
  line.made = fingerprint_of(view);
  if (view.live && view.mount == "identity" && has_aliases) {
    CO_RETURN_IF_PROBLEM(co_await sync_aliases(run, view, line, existed));
  }
  CO_RETURN_IF_PROBLEM(co_await check_what_it_made(run, view, existed));
  co_return view.lost_password.value_or(outcome);
}

/// Adds what concerns the rest of the item: its other fields, and what it has issued.
async::Task<Outcome> watch_write(
    Comparison& run, const WriteView& before, WriteView& view, Line& line, Outcome outcome) {
  const auto others = other_fields(view);
  if (!others || (line.applied.empty() && view.record.baseline.empty())) {
    co_return outcome;
  }
  line.baseline =
      next_baseline(before.line.baseline, other_fields(before), *others, before.is_revised());
  outcome = with_other_fields(std::move(outcome), view.item, line.baseline, *others);
  Record record =
      view.record.exists ? view.record : record_after(view, {.record = record_of_manifest(view)});
  record.baseline = line.baseline;
  outcome =
      co_await follow_former_rights(run, view, record, std::move(outcome), before.is_revised());
  // An item of an earlier release gets its baseline with the next write to its record.
  if (view.record != before.record || !view.record.baseline.empty() ||
      record.narrowed != view.record.narrowed || record.earlier != view.record.earlier ||
      record.wider != view.record.wider) {
    const auto stored = co_await store_record(run.pass, view, std::move(record));
    CO_REFUSE_IF_ERROR(stored, "write its record");
  }
  co_return outcome;
}

}  // namespace

async::Task<Outcome> sync_write(Comparison& run, Item item, Line& line) {
  WriteView view{item, line, run.corrects, run.name};
  CO_RETURN_IF_PROBLEM(co_await observe_write(run, view));
  if (view.record.pending && view.is_once()) {
    CO_RETURN_IF_PROBLEM(co_await settle_answer(run.pass, view));
  }
  CO_RETURN_IF_PROBLEM(co_await follow_its_role(run.pass, view));
  // A manifest that chooses among a mount's SSH CAs changes the one that config/ca shows.
  if (view.mount_type != "ssh" ||
      !run.owners.declares({Kind::Write, item.ns, view.mount + "/config/issuers"})) {
    CO_RETURN_IF_PROBLEM(why_it_is_another_key(view));
  }
  for (const Line& left : run.left) {
    if (!line.applied.empty() || folded(left.key()) != folded(item.key())) {
      continue;
    }
    const auto is_respelt = co_await has_other_spelling(run, left);
    CO_REFUSE_IF_ERROR(is_respelt, "compare its spelling");
    if (*is_respelt) {
      CO_RETURN_IF_PROBLEM(co_await inherit(run.pass, view, left));
    }
  }
  const auto taken = co_await claim_aliases(run, view);
  if (taken && (!view.live || listed_item(item.name))) {
    co_return *taken;
  }
  if (!taken) {
    CO_RETURN_IF_PROBLEM(co_await drop_former_members(run, view, line));
  }
  // A new revision resets what has changed, as if it had left the manifest.
  if (const auto others = other_fields(view);
      others && view.is_revised() && !view.is_unchanged_since_applied()) {
    view.line.fields.merge(changed_fields(view.line.baseline, *others));
  }
  line.fields = view.line.fields;
  const WriteView before = view;
  Outcome outcome = co_await sync_all_of(run, view, line, taken);
  co_return co_await watch_write(run, before, view, line, std::move(outcome));
}

}  // namespace baokeeper::management
