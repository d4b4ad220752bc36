// The requests that delete one item, with the duty that comes with them, and the read that proves
// it.
#include "../revocation/revocation.hpp"
#include "withdrawal/withdrawal.hpp"

namespace baokeeper::management {
namespace {

enum class Afterwards { Gone, Reset, Unchanged, Unknown };

/// Deletes `path` and reads it again. Settings are still shown then, with their defaults.
async::Task<Result<Afterwards>> delete_and_read(Pass& pass,
                                                std::string path,
                                                bool is_setting,
                                                bool is_pki = false) {
  const auto before = co_await pass.read(path);
  const auto removed = co_await pass.remove(path);
  if (!removed && !removed.is(ErrorKind::NotFound)) {
    co_return removed.error();
  }
  const auto after = co_await pass.read(path);
  if (!after && is_unsupported(after.error())) {
    co_return Afterwards::Unknown;
  }
  if (after ? after->empty() : means_no_value(after.error(), {})) {
    co_return Afterwards::Gone;
  }
  if (!after) {  // a PKI mount answers 500 for what it does not have
    co_return after.is(ErrorKind::ServerError) && !pass.stopped && is_pki
        ? Result<Afterwards>(Afterwards::Unknown)
        : after.error();
  }
  co_return is_setting || (before && !kube::same(*before, *after)) ? Afterwards::Reset
                                                                   : Afterwards::Unchanged;
}

/// OpenBao takes no DELETE for the policies of a user.
async::Task<Result<Afterwards>> reset_policies(Pass& pass, Line line, std::string user) {
  const auto shown = co_await pass.find(line.root() + user);
  CO_RETURN_IF_ERROR(shown);
  if (shown->empty()) {
    co_return Afterwards::Gone;
  }
  kube::Object none{{"token_policies", kube::json::array()}};
  const auto written = co_await pass.write(line.endpoint(), std::move(none));
  co_return written ? Result<Afterwards>(Afterwards::Reset) : written.error();
}

async::Task<Result<Afterwards>> delete_write(Comparison& run,
                                             Line line,
                                             Mount mount,
                                             Record record) {
  Pass& pass = run.pass;
  if (is_at(mount, line.name, "userpass", "users/+/policies")) {
    co_return co_await reset_policies(pass, line, whole_of(mount, line.name));
  }
  const auto renamed = co_await find_renamed(run, line);
  CO_RETURN_IF_ERROR(renamed);
  if (!renamed->empty()) {
    const std::string folder = line.name.substr(0, line.name.find("/name/"));
    co_return co_await delete_and_read(
        pass, fmt::format("{}{}/id/{}", line.root(), folder, line.uuid), false);
  }
  const PathTraits traits = traits_of(mount, line.name);
  if (traits.makes != Makes::Other && (!record.made.empty() || !record.earlier.empty())) {
    auto ending = is_authority(traits) ? delete_authorities(pass, line, mount.path, record)
                                       : end_credential(pass, line, traits.makes, record.made);
    const auto ended = co_await std::move(ending);
    co_return ended ? Result<Afterwards>(Afterwards::Gone) : ended.error();
  }
  if (const auto listed = listed_item(line.name); listed && !line.uuid.empty()) {
    co_return co_await delete_and_read(
        pass, fmt::format("{}{}/{}", line.root(), listed->folder, line.uuid), false);
  }
  const bool is_setting = is_at(mount, line.name, "*", "config config/*") ||
                          is_at(mount, line.name, "approle", "role/+/+");
  const auto deleted = co_await delete_and_read(
      pass, line.endpoint(), is_setting && !traits.holds_data, mount.type() == "pki");
  if (!deleted || *deleted != Afterwards::Unchanged || !ignores_case(mount, line.name)) {
    co_return deleted;
  }
  // The LDAP login stores a name in lower case, and deletes it only so.
  co_return co_await delete_and_read(
      pass, line.root() + mount.path + folded(line.name.substr(mount.path.size())), false);
}

async::Task<Result<Afterwards>> delete_mount(Comparison& run, Line line) {
  run.mounts.clear();
  const auto removed = co_await run.pass.remove(line.endpoint());
  CO_RETURN_IF_ERROR(removed);
  const auto mounts = co_await run.mounts_of(line);
  CO_RETURN_IF_ERROR(mounts);
  co_return (*mounts)->with_uuid(line.uuid) == nullptr ? Afterwards::Gone : Afterwards::Unchanged;
}

Effect delete_into(
    Comparison& run, Line line, Mount mount, Record record, Result<Afterwards>& deleted) {
  deleted = co_await delete_write(run, std::move(line), std::move(mount), std::move(record));
  co_return done_or_error(deleted);
}

async::Task<Result<Afterwards>> delete_with_duty(Comparison& run,
                                                 Line line,
                                                 Mount mount,
                                                 Record record) {
  const auto duty = co_await duty_of_deletion(run, line, mount, record);
  CO_RETURN_IF_ERROR(duty);
  Result<Afterwards> deleted = Afterwards::Unknown;
  const auto done =
      co_await with_duty(run.pass, *duty, delete_into(run, line, mount, record, deleted));
  co_return done ? deleted : done.error();
}

}  // namespace

Effect forget_item(Pass& pass, Line line, std::optional<Mount> mount, Record record) {
  const bool is_write = mount && line.kind == Kind::Write;
  const PathTraits traits = is_write ? traits_of(*mount, line.name) : PathTraits();
  record.owner = kReleased;
  record.ended = is_authority(traits) || !record.exists ? record.ended : record.made;
  return write_record(pass, line.key(), traits.kv_version == 2 ? record : record.passwords_only());
}

Problem delete_item(
    Comparison& run, Line& line, std::optional<Mount> mount, Record record, std::string evidence) {
  auto deleting = line.kind == Kind::Mount ? delete_mount(run, line)
                  : mount                  ? delete_with_duty(run, line, *mount, record)
                                           : delete_and_read(run.pass, line.endpoint(), false);
  Result<Afterwards> deleted = co_await std::move(deleting);
  if (!deleted && is_unsupported(deleted.error())) {
    line.keep();  // it stays as long as its mount
    co_return std::nullopt;
  }
  if (deleted && *deleted == Afterwards::Unchanged) {
    deleted = make_error(ErrorKind::Invalid, "OpenBao accepted the request, and still has it");
  }
  if (deleted) {
    const auto forgotten = co_await forget_item(run.pass, line, mount, record);
    deleted = forgotten ? deleted : forgotten.error();
  }
  if (!deleted) {
    co_return refused_by_openbao("delete it", deleted.error())
        .and_also({{}, "To keep it, declare it again with deletionPolicy Retain."});
  }
  if (*deleted == Afterwards::Gone) {
    run.deleted.push_back(line);
  }
  if (const Claim* user = run.owners.user_of_policy(line)) {
    evidence +=
        fmt::format(" OpenBaoConfiguration {} still names it in {}, where it grants nothing now.",
                    user->configuration,
                    user->place.name);
  }
  run.event(line,
            told("ItemDeleted",
                 "It has left the manifest, and {}.{}",
                 *deleted == Afterwards::Gone    ? "is deleted"
                 : *deleted == Afterwards::Reset ? "OpenBao has its defaults again"
                                                 : "OpenBao has accepted its deletion",
                 evidence));
  co_return std::nullopt;
}

}  // namespace baokeeper::management
