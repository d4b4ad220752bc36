#include "baokeeper/kube/lease.hpp"

#include "baokeeper/base/bounded_seconds.hpp"
#include "baokeeper/base/duration.hpp"

#include <fmt/format.h>

namespace baokeeper::kube {
namespace {

Object spec_of(const LeaseRecord& record) {
  return Object{{"holderIdentity", record.holder},
                {"leaseDurationSeconds", record.duration.count()},
                {"acquireTime", record.acquire_time},
                {"renewTime", record.renew_time},
                {"leaseTransitions", record.transitions}};
}

Result<LeaseRecord> record_of(const Result<Object>& answer) {
  RETURN_IF_ERROR(answer);
  return lease_record(*answer);
}

}  // namespace

std::string format_micro_time(std::chrono::system_clock::time_point time) {
  using std::chrono::microseconds;
  auto text = format_rfc3339(time);
  const auto since_epoch = std::chrono::floor<microseconds>(time.time_since_epoch()).count();
  const auto fraction = ((since_epoch % 1'000'000) + 1'000'000) % 1'000'000;
  text.insert(text.size() - 1, fmt::format(".{:06}", fraction));
  return text;
}

LeaseRecord lease_record(const Object& lease) {
  LeaseRecord record;
  record.holder = text_at(lease, {"spec", "holderIdentity"});
  record.duration = bounded_seconds(number_at(lease, {"spec", "leaseDurationSeconds"}));
  record.acquire_time = text_at(lease, {"spec", "acquireTime"});
  record.renew_time = text_at(lease, {"spec", "renewTime"});
  record.transitions = number_at(lease, {"spec", "leaseTransitions"});
  record.uid = uid_of(lease);
  record.resource_version = resource_version_of(lease);
  return record;
}

async::Task<Result<std::optional<LeaseRecord>>> get_lease(Api& api, ObjectKey key) {
  Ref ref{kLeases, std::move(key)};
  const auto answer = co_await api.get(std::move(ref));
  if (answer.is(ErrorKind::NotFound)) {
    co_return std::optional<LeaseRecord>{};
  }
  CO_RETURN_IF_ERROR(answer);
  co_return std::optional<LeaseRecord>{lease_record(*answer)};
}

async::Task<Result<LeaseRecord>> create_lease(Api& api, ObjectKey key, LeaseRecord record) {
  Object body{{"apiVersion", kLeases.api_version()},
              {"kind", kLeases.kind},
              {"metadata", Object{{"name", key.name}, {"namespace", key.namespace_}}},
              {"spec", spec_of(record)}};
  Ref ref{kLeases, std::move(key)};
  WriteOptions options;
  const auto answer = co_await api.create(std::move(ref), std::move(body), std::move(options));
  co_return record_of(answer);
}

async::Task<Result<LeaseRecord>> update_lease(Api& api, ObjectKey key, LeaseRecord record) {
  Object patch{
      {"metadata", Object{{"uid", record.uid}, {"resourceVersion", record.resource_version}}},
      {"spec", spec_of(record)}};
  Ref ref{kLeases, std::move(key)};
  WriteOptions options;
  const auto answer =
      co_await api.merge_patch(std::move(ref), std::move(patch), std::move(options));
  co_return record_of(answer);
}

}  // namespace baokeeper::kube
