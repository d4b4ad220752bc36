// One write: it is compared, sent if it differs, and read back. Then come its aliases, the CA that
// it has made, and its Secret.
#include "answers/decide_authority.hpp"
#include "answers/decide_fingerprint.hpp"
#include "decide_body.hpp"
#include "decide_enforcement.hpp"
#include "decide_fields.hpp"
#include "names/decide_aliases.hpp"
#include "writes.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

namespace baokeeper::management {
namespace {

/// OpenBao accepts a role whose policy is missing or misspelt, and the role then grants nothing.
Problem find_missing_policy(Comparison& run, const WriteView& view) {
  Pass& pass = run.pass;
  std::vector<std::string> names = added_policies(view);
  // A declared policy may itself wait for the ID of this very group.
  std::erase_if(names, [&run, &view](const std::string& name) {
    return view.item.name.starts_with("identity/") &&
           std::ranges::any_of(run.lines, [&name](const Line& line) {
             return line.kind == Kind::Policy && line.name == name &&
                    line.outcome.reason == "ValueMissing";
           });
  });
  if (names.empty() || flag_at(view.item.written, schema::kDeclaredWrite.allowMissingPolicies)) {
    co_return std::nullopt;
  }
  const auto known = co_await pass.list(view.item.root() + "sys/policies/acl");
  if (!known) {
    co_return refused_by_openbao("list the policies", known.error());
  }
  for (const std::string& name : names) {
    if (name != "default" && std::ranges::find(*known, name) == known->end()) {
      co_return Outcome{
          "PolicyMissing",
          fmt::format("OpenBao has no policy {}. Declare it in spec.policies, correct its name, or "
                      "set allowMissingPolicies.{}",
                      name,
                      view.live ? " Until then the item keeps the rights that it had." : "")};
    }
  }
  co_return std::nullopt;
}

/// A rotation takes the password away from the manifest, so the settings come first.
bool rotation_waits(const Comparison& run, const std::string& settings) {
  return !settings.empty() && std::ranges::any_of(run.lines, [&](const Line& line) {
    return line.name == settings && !line.outcome.good();
  });
}

Problem why_it_waits(Comparison& run, const WriteView& view, bool once) {
  if (rotation_waits(run, view.traits.rotates)) {
    co_return Outcome{"ValueMissing",
                      "The password is rotated once the settings that have it are in sync."};
  }
  if (auto unprotected = why_login_waits(view, run.protections, run.lines)) {
    co_return unprotected;
  }
  auto problem = co_await find_missing_policy(run, view);
  if (!problem && once) {
    problem = co_await prepare_answer(run.pass, view);
  }
  if (!problem && !signer_of(view).empty()) {
    problem = co_await check_signer(run, view);
  }
  co_return problem;
}

/// First the record, so that no crash leaves a rotated password that may be sent again.
async::Task<Result<Done>> note_rotation(Pass& pass, std::string settings) {
  auto record = co_await read_record(pass, settings);
  CO_RETURN_IF_ERROR(record);
  if (record->used == record->rotated) {
    co_return Done{};
  }
  record->rotated = record->used;
  co_return co_await pass.write(record_path(settings), record->to_json());
}

/// The table of paths that reset what a write leaves out knows only the built-in engines.
async::Task<Result<Done>> undo_side_effects(Comparison& run,
                                            WriteView& view,
                                            WriteStep step,
                                            kube::Object before) {
  const kube::Object changed = changed_unasked(view, step, before);
  if (changed.empty()) {
    co_return Done{};
  }
  step.body.insert(changed.begin(), changed.end());
  const auto written = co_await run.pass.write(view.item.root() + view.write_at, step.body);
  const auto read = co_await read_live(run.pass, view);
  CO_RETURN_IF_ERROR(read);
  for (const auto& field : changed_unasked(view, step, before)) {
    run.event(true,
              "WriteWarning",
              view.item,
              fmt::format("The write has also changed {}, which the manifest does not name.{}",
                          std::string_view(field.key()),
                          written ? "" : " OpenBao refuses its former value."));
  }
  co_return Done{};
}

/// Only a request that is sent once needs its answer, and gets the long timeout for it.
async::Task<Result<kube::Object>> send_request(Pass& pass, const WriteView& view, WriteStep step) {
  if (view.traits.makes == Makes::CustomSecretId) {
    co_return co_await register_secret_id(pass, view, std::move(step.body));
  }
  if (step.once) {
    co_return co_await pass.ask(view.item.root() + view.write_at, std::move(step.body));
  }
  const auto written = co_await pass.write(view.item.root() + view.write_at, std::move(step.body));
  CO_RETURN_IF_ERROR(written);
  co_return kube::Object();
}

async::Task<Result<Done>> send_write(Comparison& run, WriteView& view, WriteStep step) {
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
  auto answer = co_await send_request(pass, view, step);
  if (answer && kube::at(*answer, {"auth", "mfa_requirement"}).is_object()) {
    answer = make_error(ErrorKind::Invalid,
                        "an MFA enforcement covers this login, and the operator has no second "
                        "factor. Use a mount and an entity that no enforcement names");
  }
  if (!answer && !is_unknown_outcome(answer.error().kind) && !answer.is(ErrorKind::ServerError)) {
    pass.memory.unsent[view.item.key()] = record_before.to_json();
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
  if (read && !before && view.traits.makes_key && !record_after(view, step, {}).shown.empty()) {
    read = co_await pass.write(view.item.root() + view.write_at, step.body);  // now to its config
    if (read) {
      read = co_await read_live(pass, view);
    }
  }
  if (read && before) {
    read = co_await undo_side_effects(run, view, step, *before);
  }
  if (!read || step.is_partial) {
    co_return read;
  }
  co_return co_await store_record(
      pass, view, record_after(view, step, before.value_or(kube::Object())));
}

/// Sends what differs, and gives the outcome of the comparison after that.
async::Task<Outcome> sync_fields(Comparison& run, WriteView& view, Line& line) {
  WriteStep step = decide_write(view);
  if (step.sends) {
    if (auto problem = co_await why_it_waits(run, view, step.once)) {
      co_return std::move(*problem);
    }
  }
  const bool replaces_unknown_id = step.sends && view.traits.makes == Makes::CustomSecretId &&
                                   view.live && view.record.made.empty();
  auto writing =
      step.sends ? send_write(run, view, step) : store_record(run.pass, view, step.record);
  const auto done = co_await std::move(writing);
  if (!done) {
    Error error = done.error();
    error.message = without_secrets(error.message, view);
    Outcome refused = refused_by_openbao("write it", error);
    if (error.message.find("invalid member group ID") != std::string::npos) {
      refused.message += " A group takes members only from its own namespace.";
    }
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
  if (replaces_unknown_id) {
    run.event(true,
              "WriteWarning",
              view.item,
              "The secret ID before this one may still log in, because its accessor was not "
              "recorded. Destroy it at the role's secret-id/destroy.");
  }
  line.applied = view.item.digest;
  if (std::exchange(line.revision, std::string(view.revision())) != view.revision()) {
    line.made.clear();
  }
  std::erase_if(line.fields, [&view](const std::string& field) {
    return field != kAliasesField || !view.item.name.starts_with("identity/");
  });
  for (const auto& field : view.fields) {
    line.fields.emplace(field.key());
  }
  if (!step.sends) {
    co_return step.outcome;
  }
  if (view.record.pending) {
    if (auto problem = co_await settle_answer(run.pass, view)) {
      co_return std::move(*problem);
    }
  }
  WriteView now = view;
  now.line = line;
  const WriteStep after = decide_write(now);
  if (step.is_drift && !after.sends && after.outcome.good()) {
    run.drift_corrected(view.item);
  }
  co_return after.sends ? value_not_taken({"this item"}) : after.outcome;
}

/// The secret ID or token before the last one goes only once the Secret has the new one.
Problem end_former_credential(Pass& pass, WriteView& view) {
  Record record = view.record;
  const std::string former = std::exchange(record.replaced, {});
  if (former.empty() || record.pending) {
    co_return std::nullopt;
  }
  Result<Done> done = Done{};
  if (former != record.made) {
    done = co_await end_credential(pass, view.item, view.traits.makes, former);
  }
  if (done) {
    done = co_await store_record(pass, view, std::move(record));
  }
  co_return done ? std::optional<Outcome>()
                 : refused_by_openbao("end the one that this replaces", done.error());
}

Problem check_what_it_made(Comparison& run, WriteView& view) {
  Pass& pass = run.pass;
  std::optional<Outcome> problem;
  if (is_authority(view.traits)) {
    const bool renews = is_renewal(view, view.record);
    problem = co_await check_issuer(pass, view);
    if (renews) {
      run.resolved.clear();  // a name or "default" now stands for another issuer
    }
  } else if (view.traits.imports_ca && view.live && brings_key(view)) {
    problem = why_it_cannot_issue(*view.live, pass.services.clock.wall_now());
  } else if (view.traits.makes != Makes::Other) {
    problem = co_await end_former_credential(pass, view);
  }
  if (!problem) {
    problem = co_await sync_secret(run, view);
  }
  co_return problem;
}

}  // namespace

async::Task<Outcome> sync_write(Comparison& run, Item item, Line& line) {
  WriteView view{.item = item,
                 .line = line,
                 .corrects = run.corrects,
                 .configuration = run.declared.ref().key.name};
  auto problem = co_await observe_write(run, view);
  if (!problem && view.record.pending && view.is_once()) {
    problem = co_await settle_answer(run.pass, view);
  }
  // A manifest that chooses among a mount's SSH CAs changes the one that config/ca shows.
  const bool chooses = view.mount_type == "ssh" &&
                       run.owners.declares({Kind::Write, item.ns, view.mount + "/config/issuers"});
  if (!problem && !chooses) {
    problem = why_it_is_another_key(view);
  }
  auto aliases = declared_aliases(item);
  if (!problem && aliases) {
    problem = co_await resolve_aliases(run, item, *aliases);
  }
  if (problem) {
    co_return std::move(*problem);
  }
  const bool existed = view.live.has_value();
  Outcome outcome = co_await sync_fields(run, view, line);
  if (listed_item(item.name) && view.live) {
    line.uuid = kube::text_at(*view.live, {"id"});
  }
  if (!outcome.good()) {
    co_return outcome;
  }
  line.made = fingerprint_of(view);
  problem = co_await sync_aliases(run, view, line, std::move(aliases), existed);
  if (!problem) {
    problem = co_await check_what_it_made(run, view);
  }
  co_return problem.value_or(view.lost_password.value_or(std::move(outcome)));
}

}  // namespace baokeeper::management
