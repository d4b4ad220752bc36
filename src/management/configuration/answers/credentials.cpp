// Secret IDs and tokens that a manifest has made. The record has the accessor of each. They keep
// the rights with which they were issued, so they are replaced when their role loses one.
#include "../../decide_values.hpp"
#include "../../revocation/revocation.hpp"
#include "../writes.hpp"

namespace baokeeper::management {
namespace {

/// The role's path, with its namespace.
std::string role_of(const Place& item) {
  const std::string endpoint = item.endpoint();
  return endpoint.substr(0, endpoint.rfind('/'));
}

/// Of a secret ID, an empty `accessor` stands for any.
async::Task<Result<bool>> has_credential(Pass& pass, Place item, Makes kind, std::string accessor) {
  if (kind == Makes::Token) {
    const auto token = co_await look_up_issued(pass, item.root(), std::move(accessor));
    CO_RETURN_IF_ERROR(token);
    co_return !token->empty();
  }
  const auto role = co_await pass.find(role_of(item));
  CO_RETURN_IF_ERROR(role);
  bool found = false;
  if (!role->empty() && accessor.empty()) {
    const auto listed = co_await pass.each_key(role_of(item) + "/secret-id",
                                               [&found](std::string_view) { found = true; });
    CO_RETURN_IF_ERROR(listed);
  } else if (!role->empty()) {
    kube::Object body{{"secret_id_accessor", accessor}};
    const auto shown =
        co_await pass.look_up(role_of(item) + "/secret-id-accessor/lookup", std::move(body));
    if (!shown && !shown.is(ErrorKind::NotFound)) {
      co_return shown.error();
    }
    found = shown && !kube::object_at(*shown, {"data"}).empty();
  }
  co_return found;
}

/// The duties that may concern what this item makes.
OpenDuties duties_beside(const Pass& pass, const WriteView& view) {
  OpenDuties duties = pass.memory.revocation.duties;
  std::erase_if(duties, [&view](const auto& one) {
    const Duty& duty = one.second->duty;
    return !one.second->loss || duty.ns != view.item.ns ||
           (duty.mount != view.mount && duty.mount != "identity");
  });
  return duties;
}

/// Empty where it has ended. A batch token has no accessor, so only its Secret knows it.
Answer look_up_own_token(Pass& pass, const WriteView& view) {
  if (!view.record.made.empty()) {
    co_return co_await look_up_issued(pass, view.item.root(), view.record.made);
  }
  const std::string name(text_at(view.item.written, schema::kDeclaredWrite.toSecret.name));
  const auto secret = co_await read_kept_secret(pass, name);
  CO_RETURN_IF_ERROR(secret);
  if (secret->value("client_token").empty()) {
    co_return kube::Object();
  }
  kube::Object body{{"token", secret->value("client_token")}};
  const auto answer =
      co_await pass.look_up(view.item.root() + "auth/token/lookup", std::move(body));
  if (!answer && (pass.stopped || !answer.is(ErrorKind::Forbidden))) {
    co_return answer.error();
  }
  co_return answer ? kube::object_at(*answer, {"data"}) : kube::Object();
}

/// `token`: empty for a secret ID.
bool outdates(const Duty& duty,
              const Loss& loss,
              const WriteView& view,
              const kube::Object& token) {
  if (view.traits.makes == Makes::SecretId) {
    return duty.secret_id.empty() && folded(duty.root() + duty.role) == folded(role_of(view.item));
  }
  // The token of an AppRole role follows the secret ID that it came from.
  const bool follows = duty.mount_type == "approle" && duty.secret_id.empty();
  return !token.empty() && (follows ? has_issued(duty, token) : is_too_wide(duty, loss, token));
}

}  // namespace

Problem follow_its_role(Pass& pass, WriteView& view) {
  OpenDuties duties = duties_beside(pass, view);
  std::erase_if(duties,
                [&view](const auto& one) { return view.record.spared.contains(one.first); });
  const bool is_token = view.traits.makes == Makes::Token;
  if (duties.empty() || !view.record.exists || view.record.pending || view.record.outdated ||
      (!is_token && view.traits.makes != Makes::SecretId) || answer_keys(view).empty()) {
    co_return std::nullopt;
  }
  Result<kube::Object> token = kube::Object();
  if (is_token) {
    token = co_await look_up_own_token(pass, view);
  }
  CO_REFUSE_IF_ERROR(token, "look its token up");
  Record record = view.record;
  record.outdated = std::ranges::any_of(duties, [&](const auto& one) {
    return outdates(one.second->duty, one.second->loss.value_or(Loss()), view, *token);
  });
  const auto stored = co_await store_record(pass, view, std::move(record));
  CO_REFUSE_IF_ERROR(stored, "write its record");
  co_return std::nullopt;
}

void prepare_credential(const Pass& pass, const WriteView& view, WriteStep& step) {
  step.record.spared.clear();
  for (const auto& [id, open] : duties_beside(pass, view)) {
    step.record.spared.insert(id);
  }
  if (view.traits.makes == Makes::Token) {
    return;
  }
  // OpenBao also takes other forms than JSON. Such a secret ID gets no tag.
  const std::string_view given = kube::text_at(step.body, {"metadata"});
  kube::json::value metadata = kube::parse_or_null(given.empty() ? "{}" : given);
  step.record.tagged = metadata.is_object() && !kube::at(step.body, {"metadata"}).is_structured();
  if (step.record.tagged) {
    metadata.get_object()[kSecretIdTag] = tag_of(view.item);
    step.body["metadata"] = kube::json::serialize(metadata);
  }
}

void spare_own_token(const Pass& pass, const WriteView& view) {
  for (const auto& [id, open] : duties_beside(pass, view)) {
    if (view.traits.makes == Makes::Token && !view.record.made.empty() &&
        view.record.spared.contains(id)) {
      open->spared.insert(view.record.made);
    }
  }
}

Problem end_restored_credential(Comparison& run, const WriteView& view) {
  for (const std::string& accessor : {view.record.made, view.record.replaced}) {
    if (!accessor.empty()) {
      const auto ended = co_await end_credential(run.pass, view.item, view.traits.makes, accessor);
      CO_REFUSE_IF_ERROR(ended,
                         "end the one of an earlier revision, which a restore has brought back");
    }
  }
  if (view.live) {
    run.event(view.item,
              {"DriftCorrected",
               "A restore had brought back the one of an earlier revision. It is ended again."});
  }
  co_return std::nullopt;
}

Effect read_credential(Pass& pass, WriteView& view) {
  // A batch token has no accessor.
  view.endpoint.readable = view.traits.makes != Makes::Token || !view.record.exists ||
                           view.record.pending || !view.record.made.empty();
  if (!view.record.exists || view.record.pending || !view.endpoint.readable) {
    co_return Done{};  // the role's other secret IDs are somebody else's
  }
  const auto found = co_await has_credential(pass, view.item, view.traits.makes, view.record.made);
  CO_RETURN_IF_ERROR(found);
  if (*found) {
    view.live = kube::Object{
        {view.traits.makes == Makes::Token ? "accessor" : "secret_id_accessor", view.record.made}};
  }
  co_return Done{};
}

Answer register_secret_id(Pass& pass, const WriteView& view, kube::Object body) {
  kube::Object question{{"secret_id", kube::at(body, {"secret_id"})}};
  auto known = co_await pass.look_up(role_of(view.item) + "/secret-id/lookup", std::move(question));
  if (!known && !known.is(ErrorKind::NotFound)) {
    co_return known.error();
  }
  const std::string accessor(known ? kube::text_at(*known, {"data", "secret_id_accessor"}) : "");
  if (!accessor.empty() && accessor != view.record.replaced) {
    co_return known;
  }
  // A new revision with the same value: OpenBao registers none twice.
  if (!accessor.empty()) {
    const auto destroyed = co_await end_credential(pass, view.item, view.traits.makes, accessor);
    CO_RETURN_IF_ERROR(destroyed);
  }
  co_return co_await pass.ask(view.item.endpoint(), std::move(body));
}

Effect end_credential(Pass& pass, Place item, Makes kind, std::string accessor) {
  auto found = co_await has_credential(pass, item, kind, accessor);
  if (found && *found) {
    kube::Object body{{kind == Makes::Token ? "accessor" : "secret_id_accessor", accessor}};
    const std::string path = kind == Makes::Token ? item.root() + "auth/token/revoke-accessor"
                                                  : role_of(item) + "/secret-id-accessor/destroy";
    const auto destroyed = co_await pass.write(path, std::move(body));
    CO_RETURN_IF_ERROR(destroyed);
    found = co_await has_credential(pass, item, kind, accessor);
  }
  CO_RETURN_IF_ERROR(found);
  if (*found) {
    co_return make_error(ErrorKind::Invalid, "OpenBao accepted the request, and still has it");
  }
  co_return Done{};
}

Problem end_former_credential(Pass& pass, WriteView& view) {
  Record record = view.record;
  const std::string former = std::exchange(record.replaced, {});
  if (former.empty() || record.pending) {
    co_return std::nullopt;
  }
  if (former != record.made) {
    const auto ended = co_await end_credential(pass, view.item, view.traits.makes, former);
    CO_REFUSE_IF_ERROR(ended, "end the one that this replaces");
  }
  const auto stored = co_await store_record(pass, view, std::move(record));
  CO_REFUSE_IF_ERROR(stored, "write its record");
  co_return std::nullopt;
}

}  // namespace baokeeper::management
