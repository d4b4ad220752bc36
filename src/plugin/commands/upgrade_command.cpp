// kubectl baokeeper upgrade: to another version, and the words that a person may say meanwhile.
#include "../kubectl/api_group.hpp"
#include "../run.hpp"
#include "change.hpp"
#include "cluster_status.hpp"
#include "follow.hpp"
#include "upgrade_check.hpp"
#include "upgrade_rehearsal.hpp"

#include "baokeeper/api/image_verification.hpp"
#include "baokeeper/api/schema/paths.hpp"
#include "baokeeper/base/image_reference.hpp"
#include "baokeeper/base/manual.hpp"
#include "baokeeper/base/version.hpp"

#include <istream>
#include <ostream>

namespace baokeeper::plugin {
namespace {

using kube::Object;

constexpr std::chrono::seconds kOperatorAnswers{30};

int follow_where_asked(World& world, const Request& request, const std::string& name, int code) {
  if (code != kDone || !request.has("wait")) {
    return code;
  }
  const auto flags = repeated_flags(request);
  bool saw_rehearsal = false;
  return follow(world, request, name, [&](const Object& cluster, Time now) {
    const auto rehearsal = read_status(cluster).rehearsal;
    if (saw_rehearsal && rehearsal && rehearsal->phase == api::RehearsalPhase::Passed) {
      world.out << paragraph("", harmless(rehearsal->message), 0);
    }
    saw_rehearsal = rehearsal && !rehearsal->has_ended();
    return judge_settled(cluster, now, flags);
  });
}

/// spec.version and, where spec.image names the version in its tag, the image with it.
Result<Object> version_change(const Request& request,
                              const Object& cluster,
                              const std::string& version) {
  Object spec;
  put_at(spec, schema::kSpec.version) = version;
  if (request.has("rehearse")) {
    put_at(spec, schema::kSpec.upgrade.rehearsal.enabled) = true;
  }
  const std::string image(text_at(cluster, schema::kOpenBaoCluster.spec.image));
  if (request.has("image")) {
    put_at(spec, schema::kSpec.image) = request.flag("image");
  } else if (!image.empty()) {
    const auto tag = image_tag(image);
    if (!parse_version(tag) || image.find('@') != std::string::npos) {
      return make_error(ErrorKind::Invalid,
                        "spec.image is " + image +
                            ", which says nothing about its version. Name the image of " + version +
                            " too: --image IMAGE");
    }
    const std::string before = image.substr(0, image.size() - tag.size());
    put_at(spec, schema::kSpec.image) =
        before + (tag.front() == 'v' && version.front() != 'v' ? "v" : "") + version;
  }
  return spec;
}

int dry_run(World& world,
            const Request& request,
            const std::string& name,
            const std::string& version) {
  const std::string flags = repeated_flags(request);
  const std::string asked = version + " " + world.token();
  if (const auto answer = annotate(world, name, kCheckUpgradeAnnotation, asked); !answer.ok()) {
    return fail(world, explain(answer, "ask the operator for its checks", flags));
  }
  const Time begun = world.now();
  while (world.now() - begun < kOperatorAnswers) {
    const auto answer =
        world.kubectl.run({"get", full_name(kube::kOpenBaoClusters), name, "--output=json"});
    const auto parsed = kube::parse_or_null(answer.out);
    if (answer.ok() && parsed.is_object()) {
      if (const auto report = check_report(parsed.get_object(), asked, world.style)) {
        world.out << report->text;
        return report->passed ? kDone : kNotDone;
      }
    }
    world.wait(std::chrono::seconds(1));
  }
  return fail(
      world,
      "The operator has not answered within 30 s. Either it is older than this plugin and cannot "
      "check without "
      "upgrading, or it does not run. Which one: kubectl baokeeper "
      "doctor" +
          flags +
          "\nNothing was changed. An upgrade makes the same checks before it touches anything.",
      kTimedOut);
}

/// The rehearsal of one version is not in the way of another.
Object without_rehearsal(Object cluster) {
  erase_at(cluster, schema::kOpenBaoCluster.spec.upgrade.rehearsal);
  return cluster;
}

/// After an upgrade that stopped before it changed a server, another version is a new upgrade.
std::string refusal_of_new_attempt(const Object& cluster) {
  const auto parsed = api::parse_cluster(without_rehearsal(cluster));
  const auto blocker = parsed && api::is_in(api::State::RollingStopped, *parsed)
                           ? api::blocker(api::Action::Upgrade, *parsed)
                           : std::nullopt;
  return blocker && blocker->refused ? blocker->message() : std::string();
}

int to_version(World& world,
               const Request& request,
               const std::string& name,
               const std::string& version) {
  const std::string flags = repeated_flags(request);
  if (!parse_version(version)) {
    return fail(
        world,
        "\"" + version + "\" is no full version. Write all three numbers, for example 2.7.2",
        kMistyped);
  }
  if (request.has("dry-run") && !request.has("rehearse")) {
    return dry_run(world, request, name, version);
  }
  const auto cluster = read_cluster(world, request, name);
  if (!cluster) {
    return kNotDone;
  }
  if (request.has("dry-run")) {
    const auto change = version_change(request, *cluster, version);
    return change ? rehearse_only(world,
                                  request,
                                  *cluster,
                                  version,
                                  std::string(text_at(*change, schema::kSpec.image)))
                  : fail(world, change.error().message, kMistyped);
  }
  const bool same =
      same_version(text_at(*cluster, schema::kOpenBaoCluster.spec.version), version) &&
      !request.has("image");
  if (same) {
    const View view = view_of(*cluster, flags);
    world.out << paragraph("", name + " is asked for " + version + " already.", 0)
              << paragraph("next:", next_step(*cluster, view, flags), 0);
    return follow_where_asked(world, request, name, kDone);
  }
  const ClusterStatus status = read_status(*cluster);
  const std::string& running = status.release.version;
  const bool returns = status.upgrade && same_version(status.upgrade->from_version, version);
  if (is_newer(running, version) && !returns) {
    return fail(
        world,
        version + " is earlier than " + running +
            ", which runs, and servers cannot read the data of a later version. For an earlier one "
            "restore a snapshot of its time into a new cluster: " +
            manual_page("docs/operations/restore.md"));
  }
  const auto change = version_change(request, *cluster, version);
  if (!change) {
    return fail(world, change.error().message, kMistyped);
  }
  // During an upgrade, and before there is data, another version begins no upgrade of its own.
  const bool begins = !status.upgrade && !status.in_blue_green() &&
                      flag_at(*cluster, schema::kOpenBaoCluster.status.initialized) &&
                      (!same_version(running, version) || request.has("image"));
  if (begins && !may_ask_for(world, api::Action::Upgrade, without_rehearsal(*cluster))) {
    return kNotDone;
  }
  if (const auto why = returns ? std::string() : refusal_of_new_attempt(*cluster); !why.empty()) {
    return fail(world, printable(why) + " Nothing was changed.");
  }
  const bool back = is_newer(text_at(*cluster, schema::kOpenBaoCluster.spec.version), version) &&
                    !is_newer(version, running);
  const std::string done =
      name + (back ? " goes back to " : " goes to ") + version +
      ". The operator checks first, and changes nothing where a check fails." +
      (request.has("rehearse")
           ? " It rehearses this upgrade on a copy, and later ones too: spec.upgrade.rehearsal."
           : "") +
      (request.has("wait") ? "" : "\nFollow it: " + command_for("status", name, flags) + " -w");
  return follow_where_asked(
      world, request, name, change_spec(world, request, *cluster, *change, done));
}

/// The same while a cluster moves in from servers elsewhere.
std::string refusal_of_move(const std::string& word,
                            const std::string& name,
                            const api::MoveInStatus& move) {
  const auto reason = move.waiting_reason;
  const bool over = !is_active(move);
  if (word == "promote" && reason != "AwaitingPromotion" && reason != "AwaitingRelease") {
    return "The move of " + name + " does not wait for a person now.";
  }
  if (word == "rollback" && (over || move.way_back == api::WayBack::Closed)) {
    return over ? "The move of " + name + " was taken back already."
                : "The way back is closed. Let the move go on.";
  }
  return word == "retry" && !over ? "The move of " + name + " is under way; it goes on by itself."
                                  : std::string();
}

/// What there is to answer; "" where the word would do nothing.
std::string refusal(const std::string& word,
                    const std::string& name,
                    const ClusterStatus& status,
                    const std::string& flags) {
  if (is_active(status.move_in) || status.move_in.failure) {
    return refusal_of_move(word, name, status.move_in);
  }
  const auto& rolling = status.upgrade;
  const api::BlueGreenStatus& colours = status.blue_green;
  const bool failed = (rolling && rolling->failure) || colours.failure || colours.failed_target;
  if (word == "retry" && !failed) {
    return "No upgrade of " + name + " has stopped, so there is nothing to try again.";
  }
  if (word == "promote" && colours.waiting_reason == "Paused") {
    return name + " is paused. Resume it first: " + command_for("resume", name, flags);
  }
  if (word == "promote" && colours.waiting_reason != "AwaitingPromotion") {
    return "No upgrade of " + name + " waits to be promoted.";
  }
  if (word == "rollback") {
    const bool in_colours = status.in_blue_green();
    if (!in_colours && !rolling) {
      return "No upgrade of " + name +
             " is under way. Servers cannot read the data of a later version, so an earlier one "
             "comes back only with a snapshot of its own time: kubectl baokeeper restore --help";
    }
    if ((in_colours ? colours.way_back : rolling->way_back) == api::WayBack::Closed) {
      return "The way back is closed: a server of the new version has led, and no earlier one can "
             "lead on its data. Let the "
             "upgrade go on, or restore the snapshot from before it into a new cluster: " +
             manual_page("docs/operations/restore.md") + ".";
    }
  }
  return {};
}

int say(World& world, const Request& request, const std::string& word, const std::string& name) {
  const auto cluster = read_cluster(world, request, name);
  if (!cluster) {
    return kNotDone;
  }
  const ClusterStatus status = read_status(*cluster);
  const std::string flags = repeated_flags(request);
  if (word == "rollback" && condition_of(*cluster, "Upgrading").reason == "UpgradePending") {
    return fail(world,
                "The upgrade of " + name + " has not begun. To take the request back: " +
                    command_for("upgrade", name, " " + harmless(status.release.version) + flags));
  }
  const auto parsed = api::parse_cluster(*cluster);
  const auto need = parsed ? api::rehearsal_need(*parsed) : api::RehearsalNeed::None;
  const bool moves = is_active(status.move_in);
  const bool of_rehearsal = !moves && ((word == "rollback" && need != api::RehearsalNeed::None) ||
                                       (word == "retry" && need == api::RehearsalNeed::Stopped));
  if (const auto words = refusal(word, name, status, flags); !of_rehearsal && !words.empty()) {
    return fail(world, words);
  }
  Object spec;
  if (word == "rollback" && of_rehearsal) {
    put_at(spec, schema::kSpec.version) = status.release.version;
    if (!parsed->image().empty()) {
      put_at(spec, schema::kSpec.image) = api::as_written(*parsed, status.release.image);
    }
  } else if (word == "rollback" && !moves && !status.in_blue_green()) {
    // A rolling upgrade goes back when spec asks for what was there before.
    const api::UpgradeStatus& upgrade = status.upgrade.value();  // refusal() checked it
    put_at(spec, schema::kSpec.version) = upgrade.from_version;
    if (!text_at(*cluster, schema::kOpenBaoCluster.spec.image).empty()) {
      put_at(spec, schema::kSpec.image) = upgrade.from_image;
    }
  } else {
    const auto& requests = schema::kSpec.upgrade.requests;
    const auto& field = word == "retry"     ? requests.retry
                        : word == "promote" ? requests.promote
                                            : requests.rollback;
    put_at(spec, field) = world.token();
  }
  const bool last = status.move_in.waiting_reason == "AwaitingRelease";
  const std::string done = word == "retry" ? "The operator tries again."
                           : word != "promote"
                               ? moves ? "The move is taken back." : "The upgrade is taken back."
                           : moves && last ? "The old servers leave."
                                           : "The new servers take over.";
  const std::string more =
      request.has("wait")
          ? ""
          : "\nFollow it: " + command_for("status", name, repeated_flags(request)) + " -w";
  return follow_where_asked(
      world, request, name, change_spec(world, request, *cluster, spec, done + more));
}

int acknowledge(World& world, const Request& request, const std::string& name) {
  const auto cluster = read_cluster(world, request, name);
  if (!cluster) {
    return kNotDone;
  }
  const api::BreakGlass glass = read_status(*cluster).break_glass;
  if (!glass.active) {
    world.out << name << " has not stopped for safety: there is nothing to acknowledge.\n";
    return kDone;
  }
  const std::string nonce(glass.nonce);
  std::string word = request.flag("nonce");
  if (word.empty()) {
    world.out << paragraph("", glass.message, 0) << "\n";
    std::size_t number = 0;
    for (const auto& step : glass.steps) {
      world.out << paragraph(std::to_string(++number) + ".", step, 4);
    }
    world.out << "\nNonce: " << nonce << "\n";
    if (!world.terminal) {
      return fail(
          world,
          "When the steps are done: " + command_for("upgrade ack", name, repeated_flags(request)) +
              " --nonce " + nonce);
    }
    world.out << "When all steps are done, type the nonce: " << std::flush;
    std::getline(world.in, word);
  }
  if (word != nonce) {
    return fail(
        world,
        "That is not the nonce, so the operator still waits. Copy it from what this shows: " +
            command_for("upgrade ack", name, repeated_flags(request)));
  }
  Object spec;
  put_at(spec, schema::kSpec.breakGlassAck) = nonce;
  return follow_where_asked(
      world,
      request,
      name,
      change_spec(world, request, *cluster, spec, "The operator goes on where it stood."));
}

}  // namespace

int run_upgrade(World& world, const Request& request) {
  const std::string& first = request.names[0];
  const std::string& second = request.names[1];
  // A cluster may have the name of a word: then a version follows.
  if (!parse_version(second)) {
    if (first == "ack") {
      return acknowledge(world, request, second);
    }
    if (first == "retry" || first == "promote" || first == "rollback") {
      return say(world, request, first, second);
    }
  }
  return to_version(world, request, first, second);
}

}  // namespace baokeeper::plugin
