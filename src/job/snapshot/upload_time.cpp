#include "upload_time.hpp"

#include "../common/patience.hpp"

#include "baokeeper/api/names.hpp"
#include "baokeeper/base/duration.hpp"
#include "baokeeper/telemetry/log.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <charconv>
#include <cmath>

namespace baokeeper::job {
namespace {

using std::chrono::seconds;

constexpr double kMegabyte = 1e6;
// A server parses a request that is measured with, and takes this long for a megabyte of it; a
// snapshot is written to a file instead, at 130 MB/s and more.
constexpr double kParsing = 0.05;
constexpr double kWriting = 0.01;
// Whoever cannot send so much in a second is not measured: every snapshot this small gets through.
constexpr double kSlowest = 0.1 * kMegabyte;
constexpr double kFilled = 0.8;  // of the time: two transfers never take equally long
// The second only where the first says no in a moment: a short transfer shows less than a way can
// do.
constexpr std::array<std::size_t, 2> kPaddings{std::size_t{1} << 20, std::size_t{8} << 20};
constexpr seconds kTelling{1};

std::string megabytes(std::uint64_t bytes) {
  return fmt::format("{:.0f} MB", std::ceil(static_cast<double>(bytes) / kMegabyte));
}

}  // namespace

seconds reading_time_of(const kube::Object& pod) {
  const auto text = kube::annotation_of(pod, api::kRequestReadAnnotation);
  std::int64_t told = 0;
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), told);
  const bool whole = error == std::errc{} && end == text.data() + text.size() && told > 0;
  return whole ? seconds{told} : api::kOldestRequestRead;
}

seconds upload_time(std::uint64_t size, std::uint64_t padding, async::Duration taken) {
  const double measured = std::chrono::duration<double>(taken).count() * kMegabyte /
                          static_cast<double>(std::max<std::uint64_t>(padding, 1));
  const double one = std::max(measured - kParsing, kWriting);
  return seconds{std::llround(std::ceil(one * static_cast<double>(size) / kMegabyte))};
}

RestoreOutcome doubt_of_time(const RestoreInputs& inputs,
                             const std::string& pod,
                             std::uint64_t size,
                             seconds needed,
                             seconds limit,
                             async::WallTime now) {
  if (static_cast<double>(needed.count()) <= kFilled * static_cast<double>(limit.count())) {
    return std::nullopt;
  }
  std::string message = fmt::format(
      "server {} stops reading after {} s, and this snapshot ({}) would take about {} s to send. ",
      pod,
      limit.count(),
      megabytes(size),
      needed.count());
  if (limit < api::kRequestRead) {
    message += fmt::format(
        "Restart the servers, which raises that to {} s, and then create the restore again: "
        "kubectl -n {} patch openbaocluster {} --type=merge -p "
        "'{{\"spec\":{{\"runtime\":{{\"restartAt\":\"{}\"}}}}}}'",
        api::kRequestRead.count(),
        inputs.ns,
        inputs.cluster,
        format_rfc3339(std::chrono::floor<seconds>(now)));
  } else {
    message += "Create the restore again when the network between the nodes is faster.";
  }
  return RestoreTrouble{RestoreFailure::Leader, "UploadTooSlow", std::move(message)};
}

async::Task<RestoreOutcome> UploadTime::check(Leader leader, bao::Token token, std::uint64_t size) {
  const kube::Ref target{kube::kPods, {inputs_.ns, leader.pod}};
  const auto ask = [this, target] { return kube_.get(target); };
  auto asking = patiently(clock_, ask, kTriesAtApiServer);
  const auto found = co_await std::move(asking);
  if (!found.ok()) {
    co_return trouble_of(
        RestoreFailure::Claim, found.error(), "the pod of the server that leads cannot be read: ");
  }
  const auto limit = reading_time_of(*found);
  RestoreOutcome doubt;
  if (static_cast<double>(size) <= kSlowest * static_cast<double>(limit.count())) {
    co_return doubt;
  }
  for (const auto padding : kPaddings) {
    auto measuring = measure(leader, token, padding);
    const auto taken = co_await std::move(measuring);
    if (!taken) {
      co_return std::nullopt;
    }
    const auto needed = upload_time(size, padding, *taken);
    doubt = doubt_of_time(inputs_, leader.pod, size, needed, limit, clock_.wall_now());
    if (!doubt || *taken > kTelling) {
      break;
    }
  }
  co_return doubt;
}

async::Task<std::optional<async::Duration>> UploadTime::measure(const Leader& leader,
                                                                const bao::Token& token,
                                                                std::size_t padding) {
  const auto began = clock_.now();
  auto reading = client_.read_padding(leader.at, token, padding);
  const auto read = co_await std::move(reading);
  if (!read.ok() && !read.is(ErrorKind::Timeout)) {
    telemetry::log(telemetry::Level::Warning,
                   "how fast a snapshot reaches the server cannot be measured",
                   {{"server", leader.pod}, {"error", read.error().message}});
    co_return std::nullopt;
  }
  co_return clock_.now() - began;
}

}  // namespace baokeeper::job
