// Looks each token or lease up once, for all duties together. OpenBao gives a list only whole, and
// in an order of its own. So the list is streamed, and only the first IDs behind the last one that
// was looked at are kept: memory is bounded, and one ID says how far the scan has come.
#include "../access/accesses.hpp"
#include "revocation.hpp"

#include "baokeeper/base/duration.hpp"
#include "baokeeper/base/hash.hpp"

#include <algorithm>

namespace baokeeper::management {
namespace {

/// Some 5 MiB of accessors. Each further so many cost the leader another list.
constexpr std::size_t kMostIds = 65'536;
/// Half of the connections to a cluster stay free.
constexpr int kLookupsAtOnce = 4;
/// Then other clusters have their turn, and the progress is stored.
constexpr std::chrono::seconds kSlice{3};
constexpr int kMostFailures = 16;

struct Slice {
  Scan& scan;
  async::TimePoint ends;
  /// The most that the leader's clock is ahead of the operator's.
  async::Duration lead{};
  std::map<std::string, std::vector<const OpenDuty*>> by_origin;
  std::vector<std::string> unfinished;  // when the pass stopped
};

std::string progress_path(const Scan& scan) {
  return fmt::format(
      "{}/scans/{}", api::kRecordsMount, sha256_hex(fmt::format("{} {}", scan.ns, scan.folders)));
}

std::string root_of(const Scan& scan) { return scan.ns.empty() ? "" : scan.ns + "/"; }

Effect list_next(Pass& pass, Scan& scan) {
  std::vector<std::string> first;  // a heap, with the last of them on top
  bool has_more = false;
  for (const std::string& folder :
       scan.folders.empty() ? std::vector{std::string()} : scan.folders) {
    const auto keep = [&](std::string_view key) {
      std::string id = folder + std::string(key);
      if (id <= scan.done_until || key.ends_with('/')) {
        return;
      }
      if (first.size() == kMostIds) {
        has_more = true;
        if (id > first.front()) {
          return;
        }
        std::ranges::pop_heap(first);
        first.pop_back();
      }
      first.push_back(std::move(id));
      std::ranges::push_heap(first);
    };
    const auto listed = co_await pass.each_key(
        root_of(scan) + (folder.empty() ? "auth/token/accessors" : "sys/leases/lookup/" + folder),
        keep);
    CO_RETURN_IF_ERROR(listed);
  }
  std::ranges::sort(first, std::greater());
  scan.open = std::move(first);
  scan.has_more = has_more;
  co_return Done{};
}

/// Most tokens come from a few roles, and an edit may have narrowed hundreds.
const std::vector<const OpenDuty*>& duties_about(Slice& slice, const kube::Object& issued) {
  const auto [known, is_new] = slice.by_origin.try_emplace(origin_of(issued));
  if (is_new) {
    for (const auto& [id, open] : slice.scan.duties) {
      if (!slice.scan.folders.empty() || open->duty.mount == "identity" ||
          has_issued(open->duty, issued)) {
        known->second.push_back(open.get());
      }
    }
  }
  return known->second;
}

bool has_to_go(Slice& slice, const std::string& id, const kube::Object& issued) {
  const auto time = issue_time_of(issued);
  return std::ranges::any_of(duties_about(slice, issued), [&](const OpenDuty* one) {
    const OpenDuty& open = *one;
    const auto until = parse_rfc3339(open.duty.until);
    const bool is_newer = time && *time > (until ? *until : open.changed_at) + slice.lead;
    return !is_newer && open.loss && is_too_wide(open.duty, *open.loss, issued) &&
           !open.spared.contains(id);
  });
}

Effect look_at(Pass& pass, Slice& slice, std::string id) {
  const bool is_token = slice.scan.folders.empty();
  const std::string root = root_of(slice.scan);
  const auto issued = co_await look_up_issued(pass, root, id, is_token);
  CO_RETURN_IF_ERROR(issued);
  if (issued->empty() || !has_to_go(slice, id, *issued)) {
    co_return Done{};
  }
  kube::Object body =
      is_token ? kube::Object{{"accessor", id}} : kube::Object{{"lease_id", id}, {"sync", true}};
  const auto revoked = co_await pass.ask(
      root + (is_token ? "auth/token/revoke-accessor" : "sys/leases/revoke"), std::move(body));
  if (revoked) {
    co_return Done{};
  }
  // It may have ended meanwhile, with its parent for one.
  const auto again = co_await look_up_issued(pass, root, id, is_token);
  co_return again && again->empty() ? Result<Done>(Done{}) : revoked.error();
}

async::Task<void> look_at_some(Pass& pass, Slice& slice) {
  Scan& scan = slice.scan;
  while (!scan.open.empty() && !pass.stopped && pass.now() < slice.ends &&
         scan.failures < kMostFailures) {
    std::string id = std::move(scan.open.back());
    scan.open.pop_back();
    scan.done_until = id;
    const auto done = co_await look_at(pass, slice, id);
    if (!done && pass.stopped) {
      slice.unfinished.push_back(std::move(id));
    } else if (!done) {  // the others are still revoked
      scan.failure = done.error();
      ++scan.failures;
    }
  }
}

Effect store_progress(Pass& pass, Scan& scan) {
  kube::Object progress{{"done_until", scan.done_until}};
  kube::json::array& ids = progress["duties"].emplace_array();
  for (const auto& [id, open] : scan.duties) {
    ids.emplace_back(id);
  }
  const auto written = co_await write_entry(pass, progress_path(scan), progress);
  CO_RETURN_IF_ERROR(written);
  scan.stored = std::move(progress);
  co_return Done{};
}

/// After a restore, tokens that were revoked are back, and so is the progress of that time.
Effect begin_slice(Pass& pass, Slice& slice) {
  Scan& scan = slice.scan;
  const api::WallTime asked = pass.wall_now();
  const auto time = co_await pass.leader_time();
  CO_RETURN_IF_ERROR(time);
  slice.lead = *time + std::chrono::seconds{1} - asked;  // it shows whole seconds
  if (!scan.stored.empty()) {
    const auto stored = co_await read_entry(pass, progress_path(scan));
    CO_RETURN_IF_ERROR(stored);
    if (!kube::same(*stored, scan.stored)) {
      scan = {scan.duties, scan.ns, scan.folders};
    }
  }
  if (scan.open.empty() && scan.has_more) {
    scan.open.shrink_to_fit();
    co_return co_await list_next(pass, scan);
  }
  co_return Done{};
}

}  // namespace

Answer look_up_issued(Pass& pass, std::string root, std::string id, bool is_token) {
  const std::string path = root + (is_token ? "auth/token/lookup-accessor" : "sys/leases/lookup");
  kube::Object body{{is_token ? "accessor" : "lease_id", id}};
  const auto answer = co_await pass.look_up(path, std::move(body));
  if (answer) {
    const kube::Object& data = kube::object_at(*answer, {"data"});
    co_return data.empty() ? make_error(ErrorKind::Malformed, "its answer has no data")
                           : Result<kube::Object>(data);
  }
  if (pass.stopped || (!answer.is(ErrorKind::Invalid) && !answer.is(ErrorKind::Forbidden))) {
    co_return answer.error();
  }
  if (answer.is(ErrorKind::Invalid)) {
    co_return kube::Object();
  }
  // OpenBao answers 403 also for a token that has just ended.
  kube::Object question{{"paths", kube::json::array{kube::json::value(path)}}};
  const auto may = co_await pass.look_up("sys/capabilities-self", std::move(question));
  CO_RETURN_IF_ERROR(may);
  const bool is_allowed =
      std::ranges::count(words_of(kube::at(*may, {"data", path})), "update") > 0;
  co_return is_allowed ? Result<kube::Object>(kube::Object()) : answer.error();
}

Effect resume_scan(Pass& pass, Scan& scan) {
  const auto stored = co_await read_entry(pass, progress_path(scan));
  CO_RETURN_IF_ERROR(stored);
  scan.stored = *stored;
  OpenDuties own;
  for (const std::string& id : words_of(kube::at(*stored, {"duties"}))) {
    if (const auto found = scan.duties.find(id); found != scan.duties.end()) {
      own.insert(*found);
    }
  }
  if (!own.empty()) {
    scan.duties = std::move(own);
    scan.done_until = kube::text_at(*stored, {"done_until"});
  }
  co_return Done{};
}

Effect forget_progress(Pass& pass, const Scan& scan) {
  if (scan.stored.empty()) {
    co_return Done{};
  }
  co_return co_await pass.remove(progress_path(scan));
}

async::Task<bool> advance_scan(Pass& pass, Scan& scan) {
  const async::TimePoint began = pass.now();
  Slice slice{scan};
  if (const auto ready = co_await begin_slice(pass, slice); !ready) {
    scan.failure = pass.stopped ? scan.failure : ready.error();
    co_return !pass.stopped;
  }
  const std::string done_before = scan.done_until;
  slice.ends = pass.now() + kSlice;
  co_await side_by_side(pass, look_at_some, slice, kLookupsAtOnce);
  scan.took += pass.now() - began;
  if (pass.stopped) {
    scan.done_until = done_before;
    std::ranges::sort(slice.unfinished, std::greater());
    std::ranges::move(slice.unfinished, std::back_inserter(scan.open));
    co_return false;
  }
  if ((scan.open.empty() && !scan.has_more) || scan.failures >= kMostFailures) {
    co_return true;
  }
  if (!scan.failure) {  // or the next operator would begin behind what has failed
    // Without it, the next slice finds another progress than it knows, or the former one.
    [[maybe_unused]] const auto stored = co_await store_progress(pass, scan);
  }
  co_return false;
}

}  // namespace baokeeper::management
