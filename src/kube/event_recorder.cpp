#include "baokeeper/kube/event_recorder.hpp"

#include "baokeeper/base/duration.hpp"
#include "baokeeper/base/hash.hpp"
#include "baokeeper/telemetry/log.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace baokeeper::kube {
namespace {

constexpr std::string_view kReportingController = "openbao.org/baokeeper";
constexpr std::size_t kNoteLimit = 1024;  // bytes; the API server refuses more
constexpr std::size_t kInstanceLimit = 128;
constexpr std::size_t kNameLimit = 253;
constexpr std::size_t kSeriesLimit = 1024;     // not yet written, and remembered
constexpr std::size_t kRememberedLimit = 256;  // written, and kept so that equal ones are counted
constexpr unsigned kTries = 5;
constexpr async::Duration kWriteEvery = std::chrono::minutes{5};
constexpr async::Duration kForgetAfter = std::chrono::minutes{15};
constexpr async::Duration kCloseTimeout = std::chrono::seconds{1};

/// metav1.MicroTime.
std::string micro_time(async::WallTime time) {
  const auto micros =
      std::chrono::floor<std::chrono::microseconds>(time.time_since_epoch()).count() % 1'000'000;
  std::string text = format_rfc3339(time);
  text.pop_back();  // Z
  return fmt::format("{}.{:06}Z", text, micros);
}

/// At most `limit` bytes of `text`, never half a character.
std::string cut(std::string text, std::size_t limit) {
  if (text.size() > limit) {
    constexpr std::string_view kMore = "...";
    std::size_t end = limit - kMore.size();
    while (end > 0 && (static_cast<unsigned char>(text[end]) & 0xC0) == 0x80) {
      --end;
    }
    text.resize(end);
    text += kMore;
  }
  return text;
}

std::string budget_name(const EventNote& note) {
  return fmt::format("{} {} {}", note.regarding.text(), note.regarding_uid, note.reason.text());
}

Ref event_ref(const EventNote& note, const std::string& name) {
  const std::string& ns = note.regarding.key.namespace_;
  return {kEvents, {ns.empty() ? "default" : ns, name}};
}

}  // namespace

EventRecorder::EventRecorder(boost::asio::io_context& context,
                             Api& api,
                             async::Clock& clock,
                             std::string reporting_instance)
    : api_(api),
      clock_(clock),
      reporting_instance_(bounded_name(reporting_instance, kInstanceLimit)),
      backoff_(async::BackoffPolicy{}),
      wake_(context),
      drained_(context) {}

void EventRecorder::record(EventNote note) {
  const auto now = clock_.now();
  note.note = cut(std::move(note.note), kNoteLimit);
  const auto known = series_.find(note);
  if (known != series_.end()) {
    Series& series = known->second;
    if (series.written < series.count || now - series.last_recorded < kForgetAfter) {
      ++series.count;
      // Whoever looks sees the third time as soon as the first, while the object has a budget.
      series.at_once = series.at_once || budget_.take(budget_name(note), now);
      series.last = clock_.wall_now();
      series.last_recorded = now;
      wake_.notify_all();
      return;
    }
  }
  forget_finished();
  if (closing_) {
    return drop("the operator is stopping", note, nullptr);
  }
  if (series_.size() >= kSeriesLimit) {
    return drop("too many Events at once", note, nullptr);
  }
  if (!budget_.take(budget_name(note), now)) {
    return drop("too many Events of one object", note, nullptr);
  }
  Series series;
  series.first = series.last = clock_.wall_now();
  series.last_recorded = now;
  ++created_;
  // As client-go: the object's name, then what makes it unique; here the time and a counter, for
  // two in one microsecond.
  const auto since_epoch = series.first.time_since_epoch().count();
  series.name = bounded_name(note.regarding.key.name, kNameLimit - 34) +
                fmt::format(".{:x}.{:x}", since_epoch, created_);
  series_.emplace(note, std::move(series));
  fresh_.push_back(std::move(note));
  wake_.notify_all();
}

void EventRecorder::forget(const Ref& regarding) {
  std::erase_if(series_, [&regarding](const auto& entry) {
    return entry.second.written == entry.second.count && entry.first.regarding == regarding;
  });
}

void EventRecorder::drop(std::string_view why, const EventNote& note, const Error* error) {
  ++dropped_;
  std::vector<telemetry::Field> fields{
      {"regarding", note.regarding.text()}, {"reason", note.reason}, {"why", std::string(why)}};
  if (error != nullptr) {
    fields.push_back({"error", error->message});
  }
  telemetry::log(telemetry::Level::Debug, "Event dropped", fields);
}

void EventRecorder::forget_finished() {
  const auto now = clock_.now();
  std::erase_if(series_, [now](const auto& entry) {
    const Series& series = entry.second;
    return series.written == series.count && now - series.last_recorded >= kForgetAfter;
  });
  const auto finished = [](const auto& entry) {
    return entry.second.written == entry.second.count;
  };
  auto remembered =
      static_cast<std::size_t>(std::count_if(series_.begin(), series_.end(), finished));
  for (; remembered > kRememberedLimit; --remembered) {
    // Forgetting one early costs a second Event instead of a count; refusing a new one would cost
    // the news.
    auto oldest = series_.end();
    for (auto entry = series_.begin(); entry != series_.end(); ++entry) {
      if (finished(*entry) &&
          (oldest == series_.end() || entry->second.last_recorded < oldest->second.last_recorded)) {
        oldest = entry;
      }
    }
    series_.erase(oldest);
  }
}

bool EventRecorder::is_pending() const {
  return std::any_of(series_.begin(), series_.end(), [](const auto& entry) {
    return entry.second.written < entry.second.count;
  });
}

EventRecorder::AllSeries::iterator EventRecorder::next_due(async::TimePoint now) {
  if (now < hold_until_) {
    return series_.end();
  }
  if (!fresh_.empty()) {
    return series_.find(fresh_.front());
  }
  return std::find_if(series_.begin(), series_.end(), [&](const auto& entry) {
    const Series& series = entry.second;
    return series.written < series.count &&
           (closing_ || series.at_once || now - series.last_written >= kWriteEvery);
  });
}

async::TimePoint EventRecorder::next_time() const {
  async::TimePoint next = async::TimePoint::max();
  for (const auto& [note, series] : series_) {
    if (series.written < series.count) {
      const bool now = series.written == 0 || series.at_once;
      next = std::min(next, now ? hold_until_ : series.last_written + kWriteEvery);
    }
  }
  return std::max(next, hold_until_);
}

async::Task<void> EventRecorder::run() {
  for (;;) {
    const auto due = next_due(clock_.now());
    if (due != series_.end()) {
      auto writing = write(due->first);
      co_await std::move(writing);
      continue;
    }
    if (!is_pending()) {
      drained_.notify_all();
      auto waiting = wake_.wait();
      co_await std::move(waiting);
    } else {
      auto waiting = wake_.wait_until(clock_, next_time());
      co_await std::move(waiting);
    }
  }
}

Object EventRecorder::event_of(const EventNote& note, const Series& series) const {
  Object event;
  event["apiVersion"] = kEvents.api_version();
  event["kind"] = kEvents.kind;
  const Ref ref = event_ref(note, series.name);
  event["metadata"] = {{"name", ref.key.name}, {"namespace", ref.key.namespace_}};
  event["eventTime"] = micro_time(series.first);
  event["reportingController"] = kReportingController;
  event["reportingInstance"] = reporting_instance_;
  event["type"] = note.warning ? "Warning" : "Normal";
  event["reason"] = note.reason.text();
  event["action"] = note.action;
  event["note"] = note.note;
  Object& regarding = make_at(event, {"regarding"});
  regarding["apiVersion"] = note.regarding.resource.api_version();
  regarding["kind"] = note.regarding.resource.kind;
  regarding["name"] = note.regarding.key.name;
  if (!note.regarding.key.namespace_.empty()) {
    regarding["namespace"] = note.regarding.key.namespace_;
  }
  if (!note.regarding_uid.empty()) {
    regarding["uid"] = note.regarding_uid;
  }
  return event;
}

async::Task<void> EventRecorder::write(EventNote note) {
  const Series series = series_.at(note);
  Ref ref = event_ref(note, series.name);
  WriteOptions options;
  Object series_patch;
  series_patch["count"] = series.count;
  series_patch["lastObservedTime"] = micro_time(series.last);
  Object body;
  if (series.written == 0) {
    body = event_of(note, series);
    if (series.count > 1) {
      body["series"] = std::move(series_patch);
    }
    auto call = api_.create(std::move(ref), std::move(body), std::move(options));
    const auto answer = co_await std::move(call);
    settle(note, series.count, answer);
  } else {
    body["series"] = std::move(series_patch);
    auto call = api_.merge_patch(std::move(ref), std::move(body), std::move(options));
    const auto answer = co_await std::move(call);
    settle(note, series.count, answer);
  }
}

void EventRecorder::settle(const EventNote& note,
                           std::uint64_t count,
                           const Result<Object>& answer) {
  Series& series = series_.at(note);
  const bool was_fresh = series.written == 0;
  // The name is ours alone: a create whose answer was lost and that exists now is ours.
  if (answer.ok() || (was_fresh && answer.is(ErrorKind::AlreadyExists))) {
    series.written = count;
    series.last_written = clock_.now();
    series.at_once = series.at_once && series.written < series.count;
    failures_ = 0;
    if (was_fresh) {
      fresh_.pop_front();
    }
    return;
  }
  const Error& error = answer.error();
  if (is_transient(error.kind) && ++failures_ < kTries) {
    hold_until_ = clock_.now() + backoff_.next(clock_.now());
    if (error.retry_after) {
      hold_until_ = std::max<async::TimePoint>(hold_until_, clock_.now() + *error.retry_after);
    }
    return;
  }
  failures_ = 0;
  drop("the API server did not take it", note, &error);
  if (was_fresh) {
    fresh_.pop_front();
  }
  series_.erase(note);
}

async::Task<void> EventRecorder::close() {
  closing_ = true;
  const auto deadline = clock_.now() + kCloseTimeout;
  wake_.notify_all();
  while (is_pending() && clock_.now() < deadline) {
    auto waiting = drained_.wait_until(clock_, deadline);
    co_await std::move(waiting);
  }
}

}  // namespace baokeeper::kube
