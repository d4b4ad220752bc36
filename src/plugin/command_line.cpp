#include "command_line.hpp"

#include "output/text.hpp"

#include "baokeeper/base/manual.hpp"

#include <algorithm>

namespace baokeeper::plugin {
namespace {

/// Flags of kubectl that a person may need for any command. They go to every call of kubectl.
constexpr std::string_view kWithValue[] = {"namespace",
                                           "context",
                                           "kubeconfig",
                                           "cluster",
                                           "user",
                                           "server",
                                           "token",
                                           "as",
                                           "as-group",
                                           "as-uid",
                                           "request-timeout",
                                           "certificate-authority",
                                           "cache-dir",
                                           "client-key",
                                           "client-certificate",
                                           "tls-server-name"};
constexpr std::string_view kAlone[] = {"insecure-skip-tls-verify", "disable-compression"};

/// Of every command, and unknown to kubectl.
constexpr std::string_view kApiGroup = "api-group";

template <std::size_t N>
bool is_one_of(const std::string_view (&names)[N], std::string_view name) {
  return std::find(std::begin(names), std::end(names), name) != std::end(names);
}

Error wrong(std::string message) { return make_error(ErrorKind::Invalid, std::move(message)); }

const Flag* find_flag(const Command& command, std::string_view name) {
  const auto found =
      std::find_if(command.flags.begin(), command.flags.end(), [&](const Flag& flag) {
        return flag.name == name || (name.size() == 1 && flag.letter == name.front());
      });
  return found == command.flags.end() ? nullptr : &*found;
}

std::string see_help(std::string_view command) {
  return ". See: kubectl baokeeper " + std::string(command) + (command.empty() ? "" : " ") +
         "--help";
}

/// Words one after the other; a flag may take the next one as its value.
class Reader {
 public:
  explicit Reader(const std::vector<std::string>& words) : words_(words) {}

  Result<Request> read() {
    for (; at_ < words_.size(); ++at_) {
      const std::string& word = words_[at_];
      if (word == "--") {
        made_.rest.assign(words_.begin() + static_cast<std::ptrdiff_t>(at_) + 1, words_.end());
        break;
      }
      if (word.size() < 2 || word.front() != '-') {
        if (auto problem = take_name(word); !problem.empty()) {
          return wrong(std::move(problem));
        }
      } else if (auto problem = take_flag(word); !problem.empty()) {
        return wrong(std::move(problem));
      }
    }
    return std::move(made_);
  }

 private:
  std::string take_name(const std::string& word) {
    if (!made_.command.empty()) {
      made_.names.push_back(word);
      return {};
    }
    command_ = find_command(word);
    made_.command = word;
    return command_ != nullptr || word == "help" ? std::string()
                                                 : "There is no command " + word + see_help("");
  }

  std::string take_flag(const std::string& word) {
    const bool is_long = word.starts_with("--");
    std::string name = word.substr(is_long ? 2 : 1);
    std::string value;
    bool has_value = false;
    if (const auto equals = name.find('='); equals != std::string::npos) {
      value = name.substr(equals + 1);
      name.resize(equals);
      has_value = true;
    } else if (!is_long && name.size() > 1 &&
               (name[0] == 'n' || name[0] == 'o' || name[0] == 's')) {
      value = name.substr(1);  // -nteam, as kubectl takes it
      name.resize(1);
      has_value = true;
    }
    if (name == "h" || name == "help") {
      made_.flags["help"] = "true";
      return {};
    }
    if (name == "version") {
      made_.flags["version"] = "true";
      return {};
    }
    if (name == kApiGroup) {
      if (!has_value && at_ + 1 == words_.size()) {
        return word + " needs a value: openbao.org or kubebao.org";
      }
      made_.flags[name] = has_value ? value : words_[++at_];
      return {};
    }
    if (name == "A" || name == "all-namespaces") {
      made_.everywhere = true;
      return {};
    }
    name = name == "n" ? "namespace" : name == "s" ? "server" : name;
    const Flag* own = command_ == nullptr ? nullptr : find_flag(*command_, name);
    const bool of_kubectl =
        own == nullptr && (is_one_of(kWithValue, name) || is_one_of(kAlone, name));
    if (own == nullptr && !of_kubectl) {
      return (command_ == nullptr ? "There is no flag "
                                  : std::string(command_->name) + " has no flag ") +
             word + see_help(made_.command);
    }
    const bool wants = own != nullptr ? !own->value.empty() : is_one_of(kWithValue, name);
    if (wants && !has_value) {
      if (at_ + 1 == words_.size()) {
        return word + " needs a value" + see_help(made_.command);
      }
      value = words_[++at_];
    }
    if (own != nullptr && own->name == "filename" && made_.has(own->name)) {
      made_.flags["filename"] += "\n" + value;  // as with Helm, each file adds to those before it
    } else if (own != nullptr) {
      made_.flags[std::string(own->name)] = wants ? value : has_value ? value : "true";
      if (made_.flags[std::string(own->name)] == "false" && !wants) {
        made_.flags.erase(std::string(own->name));
      }
    } else {
      made_.kubectl.push_back("--" + name + (wants || has_value ? "=" + value : ""));
    }
    return {};
  }

  const std::vector<std::string>& words_;
  std::size_t at_ = 0;
  Request made_;
  const Command* command_ = nullptr;
};

std::string flags_text(const Command& command) {
  std::vector<std::vector<std::string>> rows;
  for (const auto& flag : command.flags) {
    std::string name = flag.letter == 0 ? "      " : "  -" + std::string(1, flag.letter) + ", ";
    name += "--" + std::string(flag.name);
    name += flag.value.empty() ? "" : " " + std::string(flag.value);
    rows.push_back({name, std::string(flag.help)});
  }
  return table(rows);
}

}  // namespace

std::string Request::flag(std::string_view name) const {
  const auto found = flags.find(std::string(name));
  return found == flags.end() ? "" : found->second;
}

Result<Request> parse_command_line(const std::vector<std::string>& words) {
  auto read = Reader(words).read();
  if (!read || read->has("help") || read->has("version") || read->command.empty() ||
      read->command == "help") {
    return read;
  }
  const Command& command = *find_command(read->command);
  const auto count = read->names.size();
  const std::string usage =
      "Write: kubectl baokeeper " + std::string(command.name) + " " + std::string(command.usage);
  if (count < command.least_names) {
    return wrong(std::string(command.name) + " needs more words. " + usage);
  }
  if (count > command.most_names) {
    return wrong("\"" + read->names[command.most_names] + "\" is one word too many. " + usage);
  }
  if (!read->rest.empty() && !command.has(kTakesRest)) {
    return wrong("Nothing may follow \"--\" here. " + usage);
  }
  if (read->everywhere && (count > 0 || !command.has(kAllNamespaces))) {
    return wrong("-A asks for all namespaces, and " + std::string(command.name) +
                 " works on one cluster. Name its namespace with -n.");
  }
  if (command.has(kOnlyJson) && read->has("output") && read->flag("output") != "json") {
    return wrong("-o takes json. For YAML of the object: kubectl get openbaocluster -o yaml");
  }
  return read;
}

std::string help_text(std::string_view name) {
  const Command* command = find_command(name);
  if (command == nullptr) {
    std::string text =
        "Looks after OpenBao clusters that Baokeeper runs.\n\nkubectl baokeeper COMMAND\n\n";
    std::vector<std::vector<std::string>> rows;
    for (const auto& one : commands()) {
      rows.push_back({"  " + std::string(one.name), std::string(one.summary)});
    }
    return text + table(rows) +
           "\n-n, --context, --kubeconfig and the other flags of kubectl work after each command.\n"
           "--api-group says which OpenBaoClusters are meant where Kubernetes has them in "
           "openbao.org and in kubebao.org.\n"
           "More about one: kubectl baokeeper COMMAND --help. --version says which release this "
           "is. The manual: " +
           manual_page("docs/plugin.md") + "\n";
  }
  std::string text = "kubectl baokeeper " + std::string(command->name) + " " +
                     std::string(command->usage) + "\n\n";
  std::string summary(command->summary);
  summary.front() = static_cast<char>(summary.front() -
                                      ('a' <= summary.front() && summary.front() <= 'z' ? 32 : 0));
  text += paragraph("", summary + ". " + std::string(command->help), 0);
  if (!command->flags.empty()) {
    text += "\n" + flags_text(*command);
  }
  return text + "\nExample:\n  kubectl baokeeper " + std::string(command->example) + "\n";
}

}  // namespace baokeeper::plugin
