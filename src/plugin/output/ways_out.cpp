#include "ways_out.hpp"

#include "../view.hpp"
#include "text.hpp"

#include "baokeeper/api/names.hpp"
#include "baokeeper/api/restore.hpp"
#include "baokeeper/api/volumes/by_hand.hpp"
#include "baokeeper/base/text.hpp"

#include <algorithm>
#include <array>
#include <utility>

namespace baokeeper::plugin {
namespace {

using api::Remedy;

std::string one_word(std::string_view text) { return shell_word(printable(text)); }

/// A name never begins with a dash, which would make it a flag.
std::string name_word(std::string_view text) {
  return one_word(text.substr(std::min(text.find_first_not_of('-'), text.size())));
}

/// "pod/vault-0" and "vault-0" both give "vault-0".
std::string bare_name(std::string_view object) {
  return name_word(object.substr(object.find('/') + 1));
}

std::string from_file(std::string_view key) { return "--from-file=" + one_word(key); }

/// The parts between blanks. Quotes keep a part together, as in a shell.
std::vector<std::string> parts_of(std::string_view text) {
  std::vector<std::string> parts(1);
  char quote = 0;
  for (const char letter : text) {
    if (quote == 0 ? letter == '\'' || letter == '"' : letter == quote) {
      quote = quote == 0 ? letter : '\0';
    } else if (letter == ' ' && quote == 0) {
      parts.emplace_back();
    } else {
      parts.back() += letter;
    }
  }
  std::erase(parts, "");
  return parts;
}

/// Each with a blank before it.
std::string words_for_shell(std::string_view text, std::string (*word)(std::string_view)) {
  std::string words;
  for (const std::string& part : parts_of(text)) {
    words += " " + word(part);
  }
  return words;
}

/// The cluster that commands are for.
struct Addressee {
  std::string name;
  std::string flags;  // begin with " -n "

  std::string plugin(std::string_view verb, const std::string& more = {}) const {
    return command_for(verb, name + more, flags);
  }
  std::string kubectl(const std::string& words) const { return "kubectl" + flags + " " + words; }
};

Instruction with_description(std::string words, const api::WayOut& way, const Addressee& to) {
  return way.subject.empty()
             ? Instruction{std::move(words), {}}
             : Instruction{words + ". To see more",
                           to.kubectl("describe" + words_for_shell(way.subject, name_word))};
}

Instruction spec_edit(const api::WayOut& way, const Addressee& to) {
  const std::string field = way.subject.empty() ? "spec" : printable(way.subject);
  kube::json::value patch = kube::parse_or_null(way.value);
  const bool removes = way.value == "null";
  // A merge patch cannot name one item of a list.
  if ((patch.is_null() && !removes) || (field != "spec" && !field.starts_with("spec.")) ||
      field.find_first_of("[ ,") != std::string::npos) {
    const std::string words = removes             ? "remove " + field
                              : way.value.empty() ? "edit " + field
                                                  : "set " + field + " to " + printable(way.value);
    return {words, to.kubectl("edit openbaocluster " + to.name)};
  }
  for (std::string_view path = field; !path.empty();) {
    const auto dot = path.rfind('.');
    Object outer;
    outer[path.substr(dot + 1)] = std::move(patch);
    patch = std::move(outer);
    path = path.substr(0, dot == std::string_view::npos ? 0 : dot);
  }
  return {(removes ? "remove " : "set ") + field,
          to.kubectl("patch openbaocluster " + to.name + " --type merge -p " +
                     one_word(kube::json::serialize(patch)))};
}

Instruction cluster_annotation(const api::WayOut& way, const Addressee& to) {
  const bool removes = way.value.empty();
  return {(removes ? "remove the annotation " : "set the annotation ") + printable(way.subject),
          to.kubectl("annotate openbaocluster " + to.name + " --overwrite " +
                     name_word(way.subject + (removes ? "-" : "=" + way.value)))};
}

Instruction deletion(const api::WayOut& way, const Addressee& to) {
  std::string guarded;
  std::string others;
  for (const std::string& object : parts_of(way.subject)) {
    const bool is_free =
        object.starts_with("pod/") || object.starts_with("node/") || object.starts_with("openbao");
    (is_free ? others : guarded) += " " + name_word(object);
  }
  others += way.value == "force"  ? " --force --grace-period=0"
            : way.value == "kill" ? " --grace-period=1"
                                  : "";
  constexpr std::size_t kBeforeNamespace = std::string_view(" -n ").size();
  return {"delete " + printable(way.subject),
          guarded.empty() ? to.kubectl("delete" + others)
                          : api::deletion_command(to.flags.substr(kBeforeNamespace),
                                                  trimmed_view(guarded),
                                                  trimmed_view(others))};
}

/// The answer names the restore's UID, so that it counts for no later restore of that name.
std::string restore_answer(const api::WayOut& way, std::string_view answer, const Addressee& to) {
  const std::string restore = "openbaorestore " + bare_name(way.subject);
  return to.kubectl(fmt::format("annotate {} --overwrite \"{}=$({})/{}\"",
                                restore,
                                api::kRestoreAcknowledgeAnnotation,
                                to.kubectl("get " + restore + " -o 'jsonpath={.metadata.uid}'"),
                                answer));
}

/// For this cluster, or for the other site if the way names that.
Instruction at_site(const api::WayOut& way, const ObjectKey& cluster, const Addressee& to) {
  const bool rejoins = way.action == Remedy::Rejoin;
  const std::string_view verb = rejoins ? "rejoin" : "recover";
  const auto slash = way.subject.find('/');
  if (slash == std::string::npos) {
    return {rejoins ? "give up the writes of this site, and make it the standby"
                    : "recover from a surviving volume",
            to.plugin(verb)};
  }
  // A namesake is in another Kubernetes cluster, and the flags of this one would lead here.
  const bool is_namesake = way.subject == cluster.namespace_ + "/" + cluster.name;
  const auto after_namespace = std::min(to.flags.find(" --"), to.flags.size());
  return {std::string(rejoins ? "give up the writes of" : "recover") +
              " the other site. If it is in another Kubernetes cluster, name that with --context",
          command_for(verb,
                      bare_name(way.subject),
                      " -n " + name_word(way.subject.substr(0, slash)) +
                          (is_namesake ? " --context=CONTEXT-OF-THE-OTHER-SITE"
                                       : to.flags.substr(after_namespace)))};
}

bool is_opening_clause(std::string_view when) {
  constexpr std::array kOpenings{"If ",
                                 "Only ",
                                 "Once ",
                                 "When ",
                                 "While ",
                                 "To ",
                                 "For ",
                                 "With ",
                                 "After",
                                 "First",
                                 "Meanwhile",
                                 "Or, ",
                                 "Then"};
  return std::ranges::any_of(kOpenings,
                             [when](const char* word) { return when.starts_with(word); });
}

/// Whether `way` is a later step, and no alternative to the one before it.
bool comes_after(const api::WayOut& way, const api::WayOut& before) {
  const bool prepares = before.action == Remedy::Repair || before.action == Remedy::ReadLog ||
                        before.action == Remedy::BringBack;
  return prepares && (way.action == Remedy::Retry || way.action == Remedy::Backup ||
                      way.action == Remedy::Restart || way.action == Remedy::Acknowledge ||
                      before.action == Remedy::ReadLog);
}

}  // namespace

Instruction step_for(const api::WayOut& way, const ObjectKey& cluster, const std::string& flags) {
  const Addressee to{
      name_word(cluster.name),
      flags.starts_with(" -n ") ? flags : " -n " + name_word(cluster.namespace_) + flags};
  const std::string container = " -c " + std::string(api::kServerContainer);
  switch (way.action) {
    case Remedy::Wait:
      return {"there is nothing to do: it ends by itself", {}};
    case Remedy::Repair:
      break;
    case Remedy::ReadLog:
      return {"read the cause in the server's log",
              to.kubectl("logs " + bare_name(way.subject) + container)};
    case Remedy::BringBack:
      return with_description(!way.subject.starts_with("node/")
                                  ? "bring back the servers that are away"
                              : way.subject.contains(' ') ? "bring the nodes back"
                                                          : "bring the node back",
                              way,
                              to);
    case Remedy::EditSpec:
      return spec_edit(way, to);
    case Remedy::Annotate:
      return cluster_annotation(way, to);
    case Remedy::Delete:
      return deletion(way, to);
    case Remedy::CreateSecret:
      return {"create the Secret, in a folder that has a file for each of its keys",
              to.kubectl("create secret generic " + bare_name(way.subject) +
                         words_for_shell(way.value, from_file))};
    case Remedy::Retry:
      return {"try again", to.plugin("upgrade retry")};
    case Remedy::Rollback:
      return {"roll back", to.plugin("upgrade rollback")};
    case Remedy::Promote:
      return {"go on with the new servers", to.plugin("upgrade promote")};
    case Remedy::Acknowledge:
      return {"follow the steps that this command shows", to.plugin("upgrade ack")};
    case Remedy::Recover:
    case Remedy::Rejoin:
      return at_site(way, cluster, to);
    case Remedy::Replace:
      return way.subject.empty() ? Instruction{"give the servers new volumes", to.plugin("replace")}
                                 : Instruction{"give " + bare_name(way.subject) + " a new volume",
                                               to.plugin("replace", " " + bare_name(way.subject))};
    case Remedy::Backup:
      return {"take a backup", to.plugin("backup") + " --wait"};
    case Remedy::SaveSnapshot:
      return {"save a snapshot on your machine, with an administrator's token in BAO_TOKEN",
              to.plugin("exec") + " -- bao operator raft snapshot save /dev/stdout > " + to.name +
                  ".snap"};
    case Remedy::ListBackups:
      return {"list the snapshots in the object store", to.plugin("backups")};
    case Remedy::ResumeRestore:
      return {"resume the restore", restore_answer(way, "Resume", to)};
    case Remedy::AbandonRestore:
      return {"abandon the restore", restore_answer(way, "Abandon", to)};
    case Remedy::Restart:
      return {"restart the servers one by one", to.plugin("restart")};
    case Remedy::Resume:
      return {"resume the cluster", to.plugin("resume")};
    case Remedy::CreateLogin:
      return {"give the operator a login, with an administrator's token in BAO_TOKEN",
              to.plugin("create-login")};
    case Remedy::TakeKit:
      return {"take a recovery kit, and keep it outside Kubernetes", to.plugin("recovery-kit")};
    case Remedy::ListLeases:
      return {"see who creates the leases, and how to stop that", to.plugin("leases")};
    case Remedy::EnterKeys:
      return {"let each holder of a recovery key enter it",
              to.kubectl("exec -it " + bare_name(way.subject) + container +
                         " -- bao operator unseal" + words_for_shell(way.value, one_word))};
    case Remedy::RunBao:
      return {"run this with an administrator's token in BAO_TOKEN",
              to.plugin("exec") + " -- bao" + words_for_shell(way.value, one_word)};
  }
  return with_description("correct what the message names", way, to);
}

std::string ways_text(const api::RankedProblem& problem,
                      const ObjectKey& cluster,
                      const std::string& flags) {
  std::string text = problem.ways.empty() ? "do what the message says.\n" : "";
  const api::WayOut* before = nullptr;
  for (const api::WayOut& way : problem.ways) {
    Instruction step = step_for(way, cluster, flags);
    std::string when = printable(way.when);
    when.erase(when.find_last_not_of(".:, ") + 1);
    if (!when.empty() && !is_opening_clause(when)) {
      // A sentence of its own, which for a repair is the instruction.
      step.words = way.action != Remedy::Repair ? when + ". So " + step.words
                   : step.command.empty()       ? when
                                                : when + ". To see more";
    } else if (!when.empty()) {
      text += when + ", ";
    } else if (before != nullptr) {
      text += comes_after(way, *before) ? "Then " : "Or ";
    }
    text += step.words + (step.command.empty() ? ".\n" : ":\n  " + step.command + "\n");
    before = &way;
  }
  return text + "More about it: kubectl baokeeper explain " + name_word(problem.reason);
}

}  // namespace baokeeper::plugin
