// What the deletion of a write has to revoke, and the entity that loses its rights and stays.
#include "../../revocation/revocation.hpp"
#include "withdrawal.hpp"

namespace baokeeper::management {
namespace {

Effect take_rights(Pass& pass, std::string root, kube::Object entity) {
  kube::Object body{{"policies", kube::json::array()}};
  auto done = co_await pass.write(
      fmt::format("{}identity/entity/id/{}", root, kube::text_at(entity, {"id"})), std::move(body));
  // A person whose alias is gone would log in with a new entity, which nobody has disabled.
  for (const kube::Object& alias : shown_aliases(entity)) {
    if (done && !kube::flag_at(entity, {"disabled"})) {
      done = co_await pass.remove(
          fmt::format("{}identity/entity-alias/id/{}", root, kube::text_at(alias, {"id"})));
    }
  }
  co_return done;
}

}  // namespace

Answer read_identity(Comparison& run, Line line) {
  if (const auto listed = listed_item(line.name); listed && !line.uuid.empty()) {
    co_return co_await run.pass.find(
        fmt::format("{}{}/{}", line.root(), listed->folder, line.uuid));
  }
  const auto renamed = co_await find_renamed(run, line);
  if (!renamed || !renamed->empty()) {
    co_return renamed;
  }
  co_return co_await run.pass.find(line.endpoint());
}

async::Task<Result<std::optional<Duty>>> duty_of_deletion(Comparison& run,
                                                          Line line,
                                                          Mount mount,
                                                          Record record) {
  const Makes makes = traits_of(mount, line.name).makes;
  const bool is_secret_id = makes == Makes::SecretId || makes == Makes::CustomSecretId;
  Place role = line;
  role.name.resize(is_secret_id ? line.name.rfind('/') : line.name.size());
  Result<kube::Object> shown = kube::Object();
  if (is_at(mount, line.name, "identity", "entity/* group/* entity-alias/* group-alias/*")) {
    shown = co_await read_identity(run, line);
  }
  CO_RETURN_IF_ERROR(shown);
  // No login goes through an internal group, whose members lose its policies at once.
  if (kube::at(*shown, {"type"}) == "internal" ||
      (shown->contains("member_entity_ids") && is_zero(kube::at(*shown, {"member_entity_ids"})))) {
    co_return std::optional<Duty>();
  }
  auto duty = duty_for(role, mount, *shown);
  if (duty) {
    duty->item = line.name + line.label;
    duty->configuration = run.name;
    duty->deleted = duty->role == role.name || line.name.starts_with("identity/entity/");
    duty->secret_id = is_secret_id ? tag_of(line) : "";
    duty->takes_untagged = is_secret_id && !record.tagged;
  }
  co_return duty;
}

async::Task<Result<bool>> strip_entity(Comparison& run, Line line, Mount mount, bool has_data) {
  if (!line.by_default || !is_at(mount, line.name, "identity", "entity/*")) {
    co_return false;
  }
  const auto entity = co_await read_identity(run, line);
  CO_RETURN_IF_ERROR(entity);
  if (entity->empty() || (!has_data && !kube::flag_at(*entity, {"disabled"}))) {
    co_return false;
  }
  const auto duty = co_await duty_of_deletion(run, line, mount, {});
  CO_RETURN_IF_ERROR(duty);
  const auto done =
      co_await with_duty(run.pass, *duty, take_rights(run.pass, line.root(), *entity));
  CO_RETURN_IF_ERROR(done);
  run.event(line,
            told("ItemDeleted",
                 "It has left the manifest, and has lost its policies{}.",
                 kube::flag_at(*entity, {"disabled"})
                     ? ". It stays, because it keeps a person disabled"
                     : " and aliases. It stays, because it may have MFA keys"));
  co_return true;
}

}  // namespace baokeeper::management
