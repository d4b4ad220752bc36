#include "played_kubectl.hpp"

#include <gtest/gtest.h>

namespace command_line_test {

using namespace baokeeper::plugin;

std::string complaint(const std::vector<std::string>& words) {
  const auto parsed = parse_command_line(words);
  return parsed ? "" : parsed.error().message;
}

TEST(PluginCommandLine, HandsOnWhatBelongsToKubectl) {
  const auto parsed =
      parse_command_line({"status", "-n", "team", "vault", "--context=prod", "-w", "--as", "joe"});
  ASSERT_TRUE(parsed.ok());
  EXPECT_EQ(parsed->names, std::vector<std::string>{"vault"});
  EXPECT_TRUE(parsed->has("watch"));
  EXPECT_EQ(parsed->kubectl,
            (std::vector<std::string>{"--namespace=team", "--context=prod", "--as=joe"}));
  EXPECT_EQ(repeated_flags(*parsed), " -n team --context=prod --as=joe");
}

TEST(PluginCommandLine, LeavesWhatFollowsTwoDashesAlone) {
  const auto parsed = parse_command_line({"exec", "vault", "--", "bao", "status", "-n", "x"});
  ASSERT_TRUE(parsed.ok());
  EXPECT_EQ(parsed->rest, (std::vector<std::string>{"bao", "status", "-n", "x"}));
  EXPECT_TRUE(parsed->kubectl.empty());
}

TEST(PluginCommandLine, SaysWhichWordIsWrongAndTheWayOut) {
  EXPECT_EQ(complaint({"stats"}), "There is no command stats. See: kubectl baokeeper --help");
  EXPECT_EQ(complaint({"status", "--foo"}),
            "status has no flag --foo. See: kubectl baokeeper status --help");
  EXPECT_EQ(complaint({"status", "-n"}), "-n needs a value. See: kubectl baokeeper status --help");
  EXPECT_NE(complaint({"backup"}).find("Write: kubectl baokeeper backup NAME"), std::string::npos);
  EXPECT_NE(complaint({"pause", "a", "b"}).find("\"b\" is one word too many"), std::string::npos);
  EXPECT_NE(complaint({"backup", "vault", "-A"}).find("Name its namespace with -n"),
            std::string::npos);
}

TEST(PluginCommandLine, EachCommandHasANameAndAFunctionOfItsOwn) {
  for (const auto& command : commands()) {
    EXPECT_NE(command.run, nullptr) << command.name;
    EXPECT_EQ(std::ranges::count(commands(), command.name, &Command::name), 1) << command.name;
    EXPECT_EQ(std::ranges::count(commands(), command.run, &Command::run), 1) << command.name;
  }
}

TEST(PluginCommandLine, HasHelpWithAnExampleForEachCommand) {
  for (const auto& command : commands()) {
    Stage stage;
    EXPECT_EQ(stage.run({std::string(command.name), "--help"}), kDone);
    const auto text = stage.out.str();
    const auto example = text.find("\nExample:\n  kubectl baokeeper " + std::string(command.name));
    EXPECT_NE(example, std::string::npos) << text;
    // The example is a line that works.
    std::vector<std::string> words;
    std::istringstream line(std::string(command.example));
    for (std::string word; line >> word;) {
      words.push_back(word);
    }
    EXPECT_EQ(complaint(words), "");
    std::istringstream lines(text);
    for (std::string one; std::getline(lines, one);) {
      EXPECT_LE(one.size(), kWidth) << one;
    }
  }
}

}  // namespace command_line_test
