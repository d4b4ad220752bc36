// The move's calls of kubectl. Each names its namespace, because a move works in two.
#include "../commands/follow.hpp"
#include "../kubectl/patient.hpp"
#include "move.hpp"

#include "baokeeper/base/sentences.hpp"

namespace baokeeper::plugin::moving {
namespace {

constexpr std::chrono::milliseconds kLookPause{250};
constexpr std::chrono::seconds kSilentWait{5};

}  // namespace

Error stopped(std::string words) { return make_error(ErrorKind::Invalid, std::move(words)); }

Object named_object(const kube::Resource& resource, std::string name, std::string namespace_) {
  return {{"apiVersion", resource.api_version()},
          {"kind", resource.kind},
          {"metadata", Object{{"name", std::move(name)}, {"namespace", std::move(namespace_)}}}};
}

Result<std::string> kubectl_in(Move& move,
                               const std::string& namespace_,
                               std::vector<std::string> words,
                               std::string_view what,
                               std::string input) {
  if (chart::is_among(words.front(), "apply patch delete")) {
    const auto mine = check_claim(move);
    RETURN_IF_ERROR(mine);
  }
  if (!namespace_.empty()) {
    words.insert(std::ranges::find(words, "--"), "--namespace=" + namespace_);
  }
  Answer answer = move.world.kubectl.run(std::move(words), std::move(input));
  if (answer.ok()) {
    return std::move(answer.out);
  }
  return make_error(is_refusal(answer) ? ErrorKind::Invalid : ErrorKind::Unreachable,
                    as_sentence(explain(answer, what, repeated_flags(move.request))));
}

Result<Object> read_object(Move& move,
                           const std::string& namespace_,
                           const std::string& kind,
                           const std::string& name) {
  const auto text = kubectl_in(move,
                               namespace_,
                               {"get", kind, name, "--ignore-not-found", "--output=json"},
                               "read " + kind + " " + name);
  RETURN_IF_ERROR(text);
  const auto parsed = kube::parse_or_null(*text);
  if (!parsed.is_object() && !text->empty()) {
    return stopped("kubectl printed something else than " + kind + " " + name + ".");
  }
  return parsed.is_object() ? parsed.get_object() : Object();
}

Result<Done> apply_object(Move& move, const Object& object) {
  const auto key = kube::key_of(object);
  const auto applied =
      kubectl_in(move,
                 key.namespace_,
                 {"apply",
                  "--server-side",
                  "--field-manager=baokeeper-move",
                  "--force-conflicts",
                  "--filename=-"},
                 "write " + std::string(kube::text_at(object, {"kind"})) + " " + key.name,
                 json::serialize(object));
  RETURN_IF_ERROR(applied);
  return Done{};
}

Result<Done> remove_objects(Move& move,
                            const std::string& namespace_,
                            const std::vector<std::string>& objects) {
  if (objects.empty()) {
    return Done{};
  }
  std::vector<std::string> words{"delete", "--wait=false", "--ignore-not-found"};
  words.insert(words.end(), objects.begin(), objects.end());
  const auto removed = kubectl_in(move, namespace_, std::move(words), "delete " + objects.front());
  RETURN_IF_ERROR(removed);
  return Done{};
}

Result<Done> await(Move& move, const std::function<Result<std::string>()>& look) {
  const auto limit = timeout_of(move.request);
  RETURN_IF_ERROR(limit);
  const Time begun = move.world.now();
  Time changed = begun;
  Time claimed = begun;
  std::string awaited;
  std::string told;
  while (true) {
    const auto seen = look();
    const Time now = move.world.now();
    RETURN_IF_ERROR(seen);
    if (seen->empty()) {
      return Done{};
    }
    changed = *seen == awaited ? changed : now;
    awaited = *seen;
    if (awaited != told && now - changed >= kSilentWait) {
      told = awaited;
      say(move, "[" + span(now - begun) + "] " + printable(told));
    }
    if (now - claimed >= kSilentWait) {
      claimed = now;
      if (const auto mine = check_claim(move); mine.is(ErrorKind::AlreadyExists)) {
        return mine.error();
      }
    }
    if (now - begun >= *limit) {
      return make_error(ErrorKind::Timeout,
                        "The time of --timeout, " + span(*limit) + ", has passed. " +
                            as_sentence(printable(awaited)));
    }
    move.world.wait(kLookPause);
  }
}

}  // namespace baokeeper::plugin::moving
