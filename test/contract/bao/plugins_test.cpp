// What a server makes of the plugins that its configuration declares, and of a locked namespace.
#include "story.hpp"

#include <fmt/format.h>

namespace baokeeper::contract {
namespace plugins_test {

using std::chrono::seconds;

class BaoPlugins : public testing::TestWithParam<Subject> {};

INSTANTIATE_TEST_SUITE_P(,
                         BaoPlugins,
                         testing::ValuesIn(subjects({"2.6.2", "2.7.2"})),
                         [](const auto& info) { return info.param.name(); });

constexpr std::string_view kRegisters = "plugin_auto_register = true\n";
constexpr std::string_view kDoesNotRegister = "plugin_auto_register = false\n";
/// A server that can lead does so well within this.
constexpr seconds kTimeToLead{4};

std::string checksum() { return std::string(64, 'a'); }

std::string block(std::string_view version, std::string_view source = "command = \"example\"") {
  return fmt::format(
      "plugin \"auth\" \"example\" {{\n  {}\n  version = \"{}\"\n  binary_name = \"example\"\n  "
      "sha256sum = \"{}\"\n}}\n",
      source,
      version,
      checksum());
}

StartOptions with(std::string_view registration, std::string_view blocks) {
  StartOptions options;
  options.more =
      fmt::format("plugin_directory = \"test/contract/bao/plugins\"\n{}{}", registration, blocks);
  return options;
}

/// "v1.0.0 v2.0.0 ": the versions of the plugins that are not built in.
std::string versions_in(const Result<bao::PluginCatalog>& catalog) {
  if (!catalog.ok()) {
    return "error: " + catalog.error().message;
  }
  std::string versions;
  for (const auto& entry : catalog->entries) {
    versions += entry.builtin ? "" : entry.version + " ";
  }
  return versions;
}

bao::CatalogEntry first_version() { return {"example", "auth", "v1.0.0"}; }

/// The stories below restart their one server with other plugins again and again.
struct PluginStory : Story {
  async::Task<bool> leads_with(StartOptions options) {
    world->kill(0);
    world->start(0, std::move(options));
    co_return co_await answers(0, 200, seconds{10});
  }
  /// It is unsealed, looks like a healthy standby, and stays one.
  async::Task<bool> never_leads_with(StartOptions options) {
    world->kill(0);
    world->start(0, std::move(options));
    const bool unsealed = co_await answers(0, 429, seconds{10});
    co_await wait(kTimeToLead);
    const int health = co_await status(0);
    co_return unsealed&& health == 429;
  }
  async::Task<std::string> registered() {
    co_return versions_in(co_await client().plugin_catalog(at(0), root));
  }
};

#define PLUGIN_STORY(name)             \
  struct name##Story : PluginStory {   \
    async::Task<void> body() override; \
  };                                   \
  TEST_P(BaoPlugins, name) {           \
    name##Story story;                 \
    story.execute(GetParam());         \
  }                                    \
  async::Task<void> name##Story::body()

PLUGIN_STORY(RegistersByDefaultFrom27On) {
  const bool ready = co_await initialize_first();
  CO_ASSERT_TRUE(ready);
  const bool leads = co_await leads_with(with("", block("v1.0.0")));
  CO_ASSERT_TRUE(leads);
  const std::string versions = co_await registered();
  EXPECT_EQ(versions, subject.is_2_6() ? "" : "v1.0.0 ");
}

PLUGIN_STORY(KeepsTheVersionsThatAreDeclaredAndDeletesTheOthers) {
  const bool ready = co_await initialize_first();
  CO_ASSERT_TRUE(ready);
  const bool with_both = co_await leads_with(with(kRegisters, block("v1.0.0") + block("v2.0.0")));
  CO_ASSERT_TRUE(with_both);
  const std::string both = co_await registered();
  EXPECT_EQ(both, "v1.0.0 v2.0.0 ");
  const auto entry = co_await client().plugin_registration(at(0), root, first_version());
  CO_ASSERT_OK(entry);
  EXPECT_TRUE(entry->declarative);
  EXPECT_EQ(entry->command, "example");
  const bool with_one = co_await leads_with(with(kRegisters, block("v2.0.0")));
  CO_ASSERT_TRUE(with_one);
  const std::string one = co_await registered();
  EXPECT_EQ(one, "v2.0.0 ");
}

PLUGIN_STORY(CannotLeadWithoutTheProgramOfAPluginThatItRegisters) {
  const bool ready = co_await initialize_first();
  CO_ASSERT_TRUE(ready);
  const std::string undownloaded = block("v1.0.0", "image = \"registry.invalid/example\"");
  const bool without_download = co_await never_leads_with(with(kRegisters, undownloaded));
  EXPECT_TRUE(without_download);
  const bool without_file =
      co_await never_leads_with(with(kRegisters, block("v1.0.0", "command = \"missing\"")));
  EXPECT_TRUE(without_file);
  const bool leads = co_await leads_with(with(kDoesNotRegister, undownloaded));
  EXPECT_TRUE(leads);
}

PLUGIN_STORY(CannotLeadWithAPluginThatWasRegisteredByHand) {
  const bool ready = co_await initialize_first();
  CO_ASSERT_TRUE(ready);
  const bool leads = co_await leads_with(with(kDoesNotRegister, block("v1.0.0")));
  CO_ASSERT_TRUE(leads);
  boost::json::object by_hand{
      {"command", "example"}, {"version", "v1.0.0"}, {"sha256", checksum()}};
  const int written = co_await put(0, "sys/plugins/catalog/auth/example", std::move(by_hand));
  EXPECT_EQ(written, 204);
  const auto entry = co_await client().plugin_registration(at(0), root, first_version());
  CO_ASSERT_OK(entry);
  EXPECT_FALSE(entry->declarative);
  const bool conflicts = co_await never_leads_with(with(kRegisters, block("v1.0.0")));
  EXPECT_TRUE(conflicts);
  const bool with_another = co_await leads_with(with(kRegisters, block("v2.0.0")));
  CO_ASSERT_TRUE(with_another);
  const std::string both = co_await registered();
  EXPECT_EQ(both, "v1.0.0 v2.0.0 ");
}

PLUGIN_STORY(ShowsWhoRegisteredAPluginOnlyWithSudo) {
  const bool ready = co_await initialize_first();
  CO_ASSERT_TRUE(ready);
  const bool leads = co_await leads_with(with(kRegisters, block("v1.0.0")));
  CO_ASSERT_TRUE(leads);
  const bool enabled =
      co_await enable_jwt({{"sys/plugins/catalog", {"read"}}, {"sys/plugins/catalog/*", {"read"}}});
  CO_ASSERT_TRUE(enabled);
  const auto login =
      co_await client().login_jwt(at(0), "jwt-operator", "operator", jwt("operator", "bao"));
  CO_ASSERT_OK(login);
  const auto catalog = co_await client().plugin_catalog(at(0), login->token);
  EXPECT_EQ(versions_in(catalog), "v1.0.0 ");
  const auto entry = co_await client().plugin_registration(at(0), login->token, first_version());
  EXPECT_TRUE(entry.is(ErrorKind::Forbidden));
}

PLUGIN_STORY(ALockedNamespaceAnswersAsIfSealed) {
  const bool ready = co_await initialize_first();
  CO_ASSERT_TRUE(ready);
  const int made = co_await put(0, "sys/namespaces/team", {});
  const int locked = co_await put(0, "sys/namespaces/api-lock/lock/team", {});
  EXPECT_EQ(made, 200);
  EXPECT_EQ(locked, 200);
  const auto listed = co_await client().namespaces(at(0), root);
  CO_ASSERT_OK(listed);
  EXPECT_EQ(*listed, std::vector<std::string>{"team"});
  const auto mounts = co_await client().secret_mounts(at(0), root, "team");
  EXPECT_TRUE(mounts.is(ErrorKind::Sealed));
}

}  // namespace plugins_test
}  // namespace baokeeper::contract
