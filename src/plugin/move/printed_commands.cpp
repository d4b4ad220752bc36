#include "printed_commands.hpp"

namespace baokeeper::plugin::moving {

std::string flags_for(const Move& move, const std::string& namespace_) {
  std::string flags = " -n " + namespace_;
  for (const std::string& flag : connection_flags(move.request)) {
    flags += " " + flag;
  }
  return flags;
}

std::string kubectl_command(const Move& move,
                            const std::string& namespace_,
                            const std::vector<std::string>& words) {
  std::string text = "kubectl";
  for (const std::string& word : words) {
    text += " " + shell_word(word);
  }
  return text + flags_for(move, namespace_);
}

std::string patch_command(const Move& move,
                          const std::string& object,
                          const std::string& namespace_,
                          const Object& fields) {
  return "kubectl patch " + object + flags_for(move, namespace_) + " --type merge -p " +
         shell_word(json::serialize(Object{{"spec", fields}}));
}

}  // namespace baokeeper::plugin::moving
