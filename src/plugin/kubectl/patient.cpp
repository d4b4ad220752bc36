#include "patient.hpp"

#include <algorithm>

namespace baokeeper::plugin {
namespace {

/// An API server that restarts is away for less.
constexpr std::chrono::seconds kServerAway{30};
constexpr std::chrono::milliseconds kFirstRetry{250};
constexpr std::chrono::milliseconds kSlowestRetry{4000};

}  // namespace

bool is_refusal(const Answer& answer) {
  constexpr int kNotInstalled = 127;
  constexpr std::string_view kRefusals[] = {"(Forbidden)",
                                            "(NotFound)",
                                            "(AlreadyExists)",
                                            "(Conflict)",
                                            "(BadRequest)",
                                            "(Invalid)",
                                            "(MethodNotAllowed)",
                                            " is forbidden",
                                            " is invalid",
                                            " not found",
                                            "already exists",
                                            "have a resource type",
                                            "no matches for kind",
                                            "command terminated with exit code"};
  // `auth can-i` and the steps of the mover give their "no" on standard output.
  return answer.code == kNotInstalled || answer.out.starts_with("no") ||
         answer.out.starts_with(R"({"failure":)") ||
         std::ranges::any_of(kRefusals, [&answer](std::string_view words) {
           return answer.err.find(words) != std::string::npos;
         });
}

std::vector<Answer> PatientKubectl::run(const std::vector<Call>& calls) {
  std::vector<Answer> answers = world_.kubectl.run(calls);
  const Time failed = world_.now();
  for (auto pause = kFirstRetry;; pause = std::min(2 * pause, kSlowestRetry)) {
    std::vector<Call> again;
    std::vector<std::size_t> places;
    for (std::size_t place = 0; place < calls.size(); ++place) {
      const auto limit = calls[place].limit;
      const auto patience = limit.count() > 0 ? std::min(limit, kServerAway) : kServerAway;
      if (!answers[place].ok() && !is_refusal(answers[place]) && world_.now() < failed + patience) {
        again.push_back(calls[place]);
        places.push_back(place);
      }
    }
    if (again.empty()) {
      return answers;
    }
    world_.wait(pause);
    auto place = places.begin();
    for (Answer& answer : world_.kubectl.run(again)) {
      answers[*place++] = std::move(answer);
    }
  }
}

int PatientKubectl::hand_over(const std::vector<std::string>& words,
                              const std::string& first_input) {
  return world_.kubectl.hand_over(words, first_input);
}

World PatientKubectl::world() {
  return {*this,
          world_.out,
          world_.err,
          world_.in,
          world_.style,
          world_.terminal,
          world_.now,
          world_.wait,
          world_.token,
          world_.variable};
}

}  // namespace baokeeper::plugin
