// Part by part, and item by item. What follows from another difference is not said again: a mount
// that is gone takes its secrets with it.
#include "baokeeper/inventory/compare.hpp"

#include "key_ids.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <cstdlib>

namespace baokeeper::inventory {
namespace {

using Grade = Difference::Grade;

/// More of one part are only counted.
constexpr std::size_t kMostNamed = 20;

std::string fact_of(const Facts& facts, std::string_view name) {
  const auto found = facts.find(name);
  return found == facts.end() ? "" : found->second;
}

bool is_mount(Kind kind) { return kind == Kind::Engines || kind == Kind::AuthMethods; }
bool owns_parts(Kind kind) { return is_mount(kind) || kind == Kind::Namespaces; }
bool comes_and_goes(Kind kind) { return kind == Kind::Tokens || kind == Kind::Leases; }

std::string counted(std::int64_t count, Kind kind) {
  return fmt::format("{} {}", count, count == 1 ? words_of(kind).one : words_of(kind).many);
}

std::string where(const Part& part) { return part.place.empty() ? "" : " in " + part.place; }

/// An ID alone tells a person little.
std::string label_of(const std::string& name, const Facts& facts) {
  const std::string called = fact_of(facts, "name");
  return called.empty() ? name : fmt::format("{} ({})", called, name);
}

/// "The secrets a, b in kv/"
std::string subject_of(const Part& part, std::vector<std::string> labels) {
  const std::size_t all = labels.size();
  labels.resize(std::min(all, kMostNamed));
  return fmt::format("The {}{}{}{}{}",
                     all == 1 ? words_of(part.kind).one : words_of(part.kind).many,
                     labels.front().empty() ? "" : " ",
                     fmt::join(labels, ", "),
                     all > kMostNamed ? fmt::format(" and {} more", all - kMostNamed) : "",
                     owns_parts(part.kind) ? "" : where(part));
}

/// The part would not have this name even if the thing were there.
bool hides(const Part& part, std::string_view name) {
  if (part.below && name >= *part.below) {
    return true;
  }
  for (auto end = name.find('/'); end != std::string_view::npos; end = name.find('/', end + 1)) {
    const auto folder = part.items.find(name.substr(0, end + 1));
    if (folder != part.items.end() && folder->second.contains(fact::kUnread)) {
      return !owns_parts(part.kind);
    }
  }
  return false;
}

Grade grade_of_change(std::string_view name,
                      const std::string& was,
                      const std::string& is,
                      bool live) {
  constexpr std::string_view kNeverEdited[] = {
      fact::kType, fact::kUuid, fact::kAccessor, fact::kId, fact::kCertificate, fact::kPublicKey};
  if (name == fact::kAnswers) {
    return Grade::Expected;  // it did not before
  }
  const Grade of_use = live ? Grade::Expected : Grade::Changed;
  if (name == fact::kLastRotation) {
    return Grade::Changed;
  }
  if ((name == fact::kVersion || name == fact::kKeyVersion) &&
      std::strtoll(is.c_str(), nullptr, 10) > std::strtoll(was.c_str(), nullptr, 10)) {
    return of_use;
  }
  const bool may_be_edit = name != fact::kVersion && name != fact::kKeyVersion &&
                           std::ranges::count(kNeverEdited, name) == 0;
  return live && may_be_edit ? Grade::Changed : Grade::Lost;
}

/// What is to be said of one item, or of several alike.
struct Remark {
  Grade grade = Grade::Same;
  std::string of_one{};  // follows the subject
  std::string of_many{};
  std::string excuse{};

  auto operator<=>(const Remark&) const = default;
};

Remark remark_on_facts(const Facts& before, const Facts& after, bool live) {
  const std::string answered = fact_of(before, fact::kAnswers);
  if (fact_of(after, fact::kAnswers) == "no" && answered != "no") {
    return {Grade::Lost,
            "does not answer any more: the server lacks its plugin",
            "do not answer any more: the server lacks their plugins"};
  }
  Remark remark;
  std::vector<std::string> changes;
  for (const auto& [name, was] : before) {
    const auto is = after.find(name);
    if (is == after.end() || is->second == was || name == fact::kMount || name == fact::kUnread) {
      continue;
    }
    // Vault stores the number that OpenBao has for this other type. Measured with 1.21 and 2.6.
    if (name == fact::kType && was == "hmac" && is->second == "xchacha20-poly1305") {
      remark.grade = std::max(remark.grade, Grade::Changed);
      changes.emplace_back("the same HMACs, but type xchacha20-poly1305, which also encrypts");
      continue;
    }
    remark.grade = std::max(remark.grade, grade_of_change(name, was, is->second, live));
    if (name == fact::kAnswers) {
      changes.emplace_back("its plugin again");
      continue;
    }
    const auto shown = [](const std::string& value) { return value.empty() ? "none" : value; };
    changes.push_back(fmt::format("{} {} instead of {}", name, shown(is->second), shown(was)));
  }
  remark.of_one = fmt::format("has {}", fmt::join(changes, ", and "));
  remark.of_many = fmt::format("have {}", fmt::join(changes, ", and "));
  return remark;
}

/// Null: that side has no such item. A folder is an item only where it could not be listed.
Remark remark_on(const Facts* before, const Facts* after, bool is_folder, bool live) {
  const auto alike = [](Grade grade, const std::string& words) {
    return Remark{grade, words, words};
  };
  Remark remark;
  if (before != nullptr && after != nullptr) {
    remark = remark_on_facts(*before, *after, live);
  }
  if (remark.grade == Grade::Lost) {
    return remark;
  }
  if (before != nullptr && before->contains(fact::kUnread) && (after != nullptr || is_folder)) {
    return alike(Grade::Unknown,
                 "could not be read before, so a difference would be unknown: " +
                     fact_of(*before, fact::kUnread));
  }
  if (after != nullptr && after->contains(fact::kUnread)) {
    return alike(
        Grade::Unreadable,
        "cannot be read any more, so a loss would be unknown: " + fact_of(*after, fact::kUnread));
  }
  if (after == nullptr) {
    return {Grade::Lost, "is missing", "are missing"};
  }
  if (before == nullptr) {
    return {live ? Grade::Expected : Grade::Changed, "is new", "are new"};
  }
  return remark;
}

class Comparison {
 public:
  explicit Comparison(const Circumstances& circumstances) : given_(circumstances) {}

  void add(const Part& before, const Part* after) {
    if (excuse_for_mount(before.place) != nullptr) {
      return;
    }
    if (!before.unknown.empty()) {
      say(Grade::Unknown,
          before,
          "The {}{} could not be read before, so a loss would be unknown: {}.",
          before.unknown);
    } else if (after == nullptr) {
      if (!is_explained(before.place)) {
        say(Grade::Unreadable,
            before,
            "The {}{} were not read again, so a loss would be unknown{}.",
            "");
      }
    } else if (!after->unknown.empty()) {
      say(Grade::Unreadable,
          before,
          "The {}{} cannot be read any more, so a loss would be unknown: {}.",
          after->unknown);
      if (owns_parts(before.kind)) {
        explained_.push_back(before.place);
      }
    } else {
      add_items(before, *after);
      add_counts(before, *after);
    }
  }

  std::vector<Difference> finish() {
    std::vector<std::string> same;
    for (const auto& [kind, count] : same_) {
      if (count > 0) {
        same.push_back(kind == Kind::Cluster ? "the cluster ID" : counted(count, kind));
      }
    }
    if (!same.empty()) {
      found_.push_back({Grade::Same,
                        Kind::Cluster,
                        "",
                        fmt::format("These are the same: {}.", fmt::join(same, ", "))});
    }
    return std::move(found_);
  }

 private:
  /// `form` takes the plural, the place and `more`.
  void say(Grade grade, const Part& part, std::string_view form, std::string_view more) {
    found_.push_back(
        {grade,
         part.kind,
         part.place,
         fmt::format(fmt::runtime(form), words_of(part.kind).many, where(part), more)});
  }

  const Excuse* excuse_for(Kind kind, std::string_view place, std::string_view name) const {
    const auto found = std::ranges::find_if(given_.excuses, [&](const Excuse& excuse) {
      const std::string_view pattern = excuse.name;
      return excuse.kind == kind && excuse.place == place &&
             (pattern.ends_with('*') ? name.starts_with(pattern.substr(0, pattern.size() - 1))
                                     : name == pattern);
    });
    return found == given_.excuses.end() ? nullptr : &*found;
  }

  const Excuse* excuse_for_mount(std::string_view path) const {
    const Kind kind = path.starts_with("auth/") ? Kind::AuthMethods : Kind::Engines;
    return path.empty() ? nullptr : excuse_for(kind, "", path);
  }

  bool is_explained(std::string_view place) const {
    return std::ranges::any_of(explained_,
                               [place](const auto& owner) { return place.starts_with(owner); });
  }

  void add_items(const Part& before, const Part& after) {
    std::map<Remark, std::vector<std::string>> remarks;
    const auto look_at = [&](const std::string& name, const Facts* was, const Facts* is) {
      const Facts& facts = was != nullptr ? *was : *is;
      const bool is_folder = name.ends_with('/') && !owns_parts(before.kind);
      Remark remark = remark_on(was, is, is_folder, given_.live);
      if (remark.grade == Grade::Same) {
        ++same_[before.kind];
        return;
      }
      const Excuse* excuse = excuse_for(before.kind, before.place, name);
      excuse = excuse != nullptr ? excuse : excuse_for_mount(fact_of(facts, fact::kMount));
      if (excuse != nullptr) {
        remark.grade = excuse->grade;
        remark.excuse = " " + excuse->why;
      }
      if (owns_parts(before.kind)) {
        explained_.push_back(name);
      }
      remarks[remark].push_back(label_of(name, facts));
    };
    for (const auto& [name, was] : before.items) {
      const auto is = after.items.find(name);
      if (is != after.items.end() || !hides(after, name)) {
        look_at(name, &was, is != after.items.end() ? &is->second : nullptr);
      }
    }
    for (const auto& [name, is] : after.items) {
      if (!before.items.contains(name) && !hides(before, name)) {
        look_at(name, nullptr, &is);
      }
    }
    say_remarks(before, remarks);
  }

  void say_remarks(const Part& part, const std::map<Remark, std::vector<std::string>>& remarks) {
    std::map<Grade, std::size_t> said;
    std::map<Grade, std::vector<std::string>> others;
    for (const auto& [remark, labels] : remarks) {
      if (++said[remark.grade] > kMostNamed) {
        others[remark.grade].insert(others[remark.grade].end(), labels.begin(), labels.end());
        continue;
      }
      const std::string& words = labels.size() == 1 ? remark.of_one : remark.of_many;
      found_.push_back({remark.grade,
                        part.kind,
                        part.place,
                        fmt::format("{} {}.{}", subject_of(part, labels), words, remark.excuse)});
    }
    for (const auto& [grade, labels] : others) {
      const auto* verb = labels.size() == 1 ? " differs too." : " differ too.";
      found_.push_back({grade, part.kind, part.place, subject_of(part, labels) + verb});
    }
  }

  /// For what has no names, or more than were kept.
  void add_counts(const Part& before, const Part& after) {
    const bool passing = comes_and_goes(before.kind);
    const bool exact = before.counted_all && after.counted_all;
    if (exact && before.count != after.count && (passing || before.below || after.below)) {
      const bool fewer = after.count < before.count;
      const Grade of_fewer = passing ? Grade::Changed : Grade::Lost;
      const Grade of_more = passing || given_.live ? Grade::Expected : Grade::Changed;
      const auto* why = fewer ? ". Some may have expired or been revoked in between"
                              : ". Some were made in between";
      say(fewer ? of_fewer : of_more,
          before,
          "The number of {}{} is {}.",
          fmt::format("{} instead of {}{}", after.count, before.count, passing ? why : ""));
    } else if (exact && passing) {
      same_[before.kind] += before.count;
    } else if (passing) {
      say(Grade::Unknown,
          before,
          "The number of {}{} is unknown, because not all folders were listed: {}.",
          fmt::format("at least {} before, and {} now", before.count, after.count));
    }
    if (before.below || after.below || before.detailed || after.detailed) {
      const std::int64_t named = std::min(std::ssize(before.items), std::ssize(after.items));
      const auto detailed =
          std::min(before.detailed.value_or(named), after.detailed.value_or(named));
      say(Grade::Unknown,
          before,
          "Not all {}{} were compared one by one, so {}.",
          fmt::format("a difference in the others is unknown: of {}{}, the first {} by name{}",
                      before.counted_all ? "" : "at least ",
                      before.count,
                      named,
                      detailed < named ? fmt::format(" and {} in detail", detailed) : ""));
    }
  }

  const Circumstances& given_;
  std::vector<Difference> found_;
  std::map<Kind, std::int64_t> same_;
  std::vector<std::string> explained_;  // mounts and namespaces of which a difference is said
};

}  // namespace

std::vector<Difference> compare(const Inventory& before,
                                const Inventory& after,
                                const Circumstances& circumstances) {
  std::map<std::pair<Kind, std::string_view>, const Part*> later;
  for (const Part& part : after.parts) {
    later[{part.kind, part.place}] = &part;
  }
  Circumstances given = circumstances;
  excuse_key_ids(before, after, given.excuses);
  Comparison comparison(given);
  for (const Part& part : before.parts) {
    comparison.add(part, later[{part.kind, part.place}]);
  }
  return comparison.finish();
}

}  // namespace baokeeper::inventory
