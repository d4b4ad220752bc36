#include "baokeeper/pod/render.hpp"

#include "unit/pod/forked.hpp"

#include "baokeeper/base/hash.hpp"
#include "baokeeper/base/render_report.hpp"

#include <sys/stat.h>

namespace baokeeper::pod {
namespace render_test {

constexpr const char* kTemplate = R"(api_addr = "https://$${HOSTNAME}.c.ns.svc:8200"
node_id = "${HOSTNAME}"
address = "$${POD_IP}:8200 ${POD_IP}"
template = "$${other} {{name}}"
)";
const PodFacts kFacts{"c-0", "10.0.0.7"};

TEST(RenderConfiguration, ReplacesBothSpellings) {
  const auto text = render_configuration(kTemplate, std::nullopt, kFacts);
  ASSERT_TRUE(text.ok());
  EXPECT_EQ(*text, R"(api_addr = "https://c-0.c.ns.svc:8200"
node_id = "c-0"
address = "10.0.0.7:8200 10.0.0.7"
template = "$${other} {{name}}"
)");
}

TEST(RenderConfiguration, OnlyServerZeroInitialises) {
  const std::string init = "initialize \"x\" { note = \"$${HOSTNAME}\" }\n";
  EXPECT_EQ(*render_configuration("a = 1", init, {"c-0", ""}), "a = 1\n" + init)
      << "what a person wrote into it stays as it is";
  EXPECT_EQ(*render_configuration("a = 1\n", init, {"c-rev-0", ""}), "a = 1\n" + init);
  EXPECT_EQ(*render_configuration("a = 1\n", init, {"c-10", ""}), "a = 1\n");
  EXPECT_EQ(*render_configuration("a = 1\n", init, {"", ""}), "a = 1\n");
}

TEST(RenderConfiguration, RefusesAPlaceholderWithoutAFact) {
  const auto text = render_configuration(kTemplate, std::nullopt, {"c-0", ""});
  ASSERT_TRUE(text.is(ErrorKind::Misconfigured));
  EXPECT_EQ(text.error().message, "the template uses ${POD_IP}, but POD_IP is not set");
  EXPECT_TRUE(render_configuration("${HOSTNAME}", std::nullopt, {}).is(ErrorKind::Misconfigured));
  EXPECT_TRUE(render_configuration("", std::nullopt, {}).ok())
      << "what is not used need not be set";
}

TEST(RenderConfiguration, RefusesAFactThatWouldChangeTheConfiguration) {
  EXPECT_FALSE(render_configuration("${HOSTNAME}", std::nullopt, {"c\"\nx = 1", ""}).ok());
  EXPECT_FALSE(render_configuration("${POD_IP}", std::nullopt, {"c-0", "10.0.0.7\""}).ok());
  EXPECT_TRUE(render_configuration("${POD_IP}", std::nullopt, {"c-0", "fd00::7"}).ok());
}

class RenderTest : public DirectoryTest {
 protected:
  RenderTest() {
    setenv("HOSTNAME", "c-0", 1);
    setenv("POD_IP", "10.0.0.7", 1);
    options.template_file = path("template.hcl");
    options.output = path("rendered/config.hcl");
    options.self_init = path("init.hcl");
    options.hosts_file = path("hosts");
    write("template.hcl", "id = \"${HOSTNAME} ${POD_IP}\"\n");
  }
  ~RenderTest() override { unsetenv("POD_IP"); }
  mode_t mode(const std::string& name) {
    struct stat facts{};
    EXPECT_EQ(stat(path(name).c_str(), &facts), 0) << name;
    return facts.st_mode & 07777;
  }
  std::string refused() {
    testing::internal::CaptureStderr();
    EXPECT_EQ(render(options), 1);
    return testing::internal::GetCapturedStderr();
  }
  RenderOptions options;
};

TEST_F(RenderTest, WritesTheConfiguration) {
  umask(0077);
  EXPECT_EQ(render(options), 0);
  EXPECT_EQ(read("rendered/config.hcl"), "id = \"c-0 10.0.0.7\"\n");
  EXPECT_EQ(mode("rendered/config.hcl"), 0640u) << "whatever the umask";
  EXPECT_EQ(mode("rendered"), 0750u);
  write("init.hcl", "initialize\n");
  EXPECT_EQ(render(options), 0) << "again, over the first";
  EXPECT_EQ(read("rendered/config.hcl"), "id = \"c-0 10.0.0.7\"\ninitialize\n");
  EXPECT_EQ(std::distance(std::filesystem::directory_iterator(path("rendered")), {}), 1)
      << "nothing is left beside it";
  umask(0022);
}

TEST_F(RenderTest, CopiesTheHostsFileForTheServer) {
  write("hosts", "10.0.0.7 c-0\n");
  options.hosts_copy = path("rendered/hosts");
  EXPECT_EQ(render(options), 0);
  EXPECT_EQ(read("rendered/hosts"), "10.0.0.7 c-0\n");
}

TEST_F(RenderTest, ReportsTheVolumeAndTheConfiguration) {
  options.report = path("report");
  EXPECT_EQ(render(options), 0);
  EXPECT_FALSE(std::filesystem::exists(path("report"))) << "not asked for";
  std::filesystem::create_directories(path("data/lost+found"));
  options.data_directory = path("data");
  EXPECT_EQ(render(options), 0);
  auto report = parse_render_report(read("report"));
  EXPECT_TRUE(report.data_directory_empty);
  EXPECT_EQ(report.config_hash, sha256_hex(read("template.hcl")));
  write("data/vault.db", "x");
  EXPECT_EQ(render(options), 0);
  EXPECT_FALSE(parse_render_report(read("report")).data_directory_empty);
  options.data_directory = path("absent");
  EXPECT_EQ(render(options), 0);
  EXPECT_FALSE(parse_render_report(read("report")).data_directory_empty) << "unknown is no proof";
}

/// A pod whose volume may have data, and may be named.
class PermissionTest : public RenderTest {
 protected:
  PermissionTest() {
    std::filesystem::create_directories(path("data"));
    options.report = path("report");
    options.data_directory = path("data");
    options.members = path("members");
    options.hold_file = path("hold");
    write("members", "c-1 c-10");
  }
  /// The run after the one that told; its report appears once it waits.
  int waits_again() const { return render(options); }
};

TEST_F(PermissionTest, ANewServerStartsAndIsReadyAtOnce) {
  write("members", "c-1 c-0 c-2");
  EXPECT_EQ(render(options), 0);
  EXPECT_TRUE(parse_render_report(read("report")).data_directory_empty);
  EXPECT_FALSE(std::filesystem::exists(path("hold")));
}

TEST_F(PermissionTest, AServerThatIsNamedForLaterIsPreparedAndWaitsInItsOwnContainer) {
  write("members", "c-1 c-0:later");
  EXPECT_EQ(render(options), 0);
  EXPECT_TRUE(parse_render_report(read("report")).data_directory_empty);
  EXPECT_FALSE(std::filesystem::exists(path("hold")));
}

TEST_F(PermissionTest, AServerWithDataStartsAndIsHeld) {
  write("data/vault.db", "x");
  std::filesystem::remove(path("members"));
  EXPECT_EQ(render(options), 0) << "nobody has to know its name";
  EXPECT_TRUE(std::filesystem::exists(path("hold")));
}

TEST_F(PermissionTest, APodThatWasCopiedIntoAnotherNamespaceWaitsForTheOperator) {
  write("data/vault.db", "x");
  write("namespace", "prod");
  options.namespace_file = path("namespace");
  options.members.clear();  // as for a read replica
  Forked copied(path("output"), [&] {
    setenv("POD_NAMESPACE", "test", 1);
    return render(options);
  });
  ASSERT_TRUE(comes_true([&] { return read("output").contains("copied from another namespace"); }));
  EXPECT_FALSE(std::filesystem::exists(path("rendered/config.hcl")));
  write("new", "test");
  std::filesystem::rename(path("new"), path("namespace"));
  EXPECT_EQ(copied.wait(), 0);
  EXPECT_TRUE(std::filesystem::exists(path("rendered/config.hcl")));
}

TEST_F(PermissionTest, AnEmptyVolumeIsToldOnceAndThenWaitsForTheName) {
  EXPECT_NE(refused().find("the volume of c-0 is empty"), std::string::npos);
  EXPECT_EQ(read("report"), "EmptyVolume");
  std::filesystem::remove(path("report"));
  Forked again(path("output"), [&] { return waits_again(); });
  ASSERT_TRUE(comes_true([&] { return std::filesystem::exists(path("report")); }));
  EXPECT_FALSE(std::filesystem::exists(path("rendered/config.hcl")));
  write("new", "c-0");
  std::filesystem::rename(path("new"), path("members"));
  EXPECT_EQ(again.wait(), 0);
  EXPECT_TRUE(std::filesystem::exists(path("rendered/config.hcl")));
  EXPECT_TRUE(std::filesystem::exists(path("hold"))) << "its vote comes after its data";
}

TEST_F(PermissionTest, AServerThatWaitsLongEndsAgainBecauseTheKubeletMayHaveLostItsReport) {
  refused();
  std::filesystem::remove(path("report"));
  options.report_again_after = {};
  EXPECT_NE(refused().find("the volume of c-0 is empty"), std::string::npos);
  EXPECT_EQ(read("report"), "EmptyVolume");
}

TEST_F(PermissionTest, AWaitingServerGoesWhenToldTo) {
  refused();
  std::filesystem::remove(path("report"));
  Forked waiting(path("output"), [&] { return waits_again(); });
  ASSERT_TRUE(comes_true([&] { return std::filesystem::exists(path("report")); }));
  waiting.kill(SIGTERM);
  EXPECT_EQ(waiting.wait(), 128 + SIGTERM);
  EXPECT_NE(refused().find("is empty"), std::string::npos) << "its node has rebooted";
}

TEST(RenderReport, WordsOfOtherProgramsProveNothing) {
  EXPECT_EQ((RenderReport{true, false, "ab12"}.text()),
            "data-directory=empty config=ab12 volume=told serving=told");
  EXPECT_EQ(RenderReport{}.text(), "data-directory=used volume=told serving=told");
  EXPECT_TRUE(parse_render_report("data-directory=used volume=told").tells_room);
  EXPECT_FALSE(parse_render_report("data-directory=used").tells_room) << "of an earlier release";
  for (const char* words : {"", " ", "data-directory=emptyish", "no data-directory", "config="}) {
    const auto report = parse_render_report(words);
    EXPECT_FALSE(report.data_directory_empty) << words;
    EXPECT_EQ(report.config_hash, "") << words;
  }
  EXPECT_TRUE(parse_render_report("data-directory=empty").data_directory_empty)
      << "an older program's";
}

TEST_F(RenderTest, CopiesTheExecutable) {
  options = {.copy_to = path("baokeeper")};
  EXPECT_EQ(render(options), 0);
  EXPECT_EQ(mode("baokeeper"), 0755u);
  EXPECT_EQ(std::filesystem::file_size(path("baokeeper")),
            std::filesystem::file_size("/proc/self/exe"));
  EXPECT_EQ(std::system((path("baokeeper") + " --gtest_list_tests > /dev/null").c_str()), 0)
      << "it runs";
  EXPECT_EQ(render(options), 0) << "over a copy that exists";
}

TEST_F(RenderTest, FindsTheAddressInTheHostsFile) {
  unsetenv("POD_IP");
  write("hosts",
        "127.0.0.1 localhost\n# 1.2.3.4 c-0\n127.0.1.1 "
        "c-0\n10.0.0.9\tother\n10.0.0.8\tc-0.c.ns.svc c-0\n");
  EXPECT_EQ(render(options), 0);
  EXPECT_EQ(read("rendered/config.hcl"), "id = \"c-0 10.0.0.8\"\n");
}

TEST_F(RenderTest, WaitsForTheAddress) {
  unsetenv("POD_IP");
  std::thread kubelet([&] {
    std::this_thread::sleep_for(std::chrono::milliseconds{200});
    write("new", "10.0.0.8 c-0\n");
    std::filesystem::rename(path("new"), path("hosts"));
  });
  EXPECT_EQ(render(options), 0);
  kubelet.join();
}

TEST_F(RenderTest, SaysWhatIsWrong) {
  options.template_file = path("../template.hcl");
  EXPECT_NE(refused().find("contains \"..\""), std::string::npos);
  options.template_file = path("absent");
  EXPECT_NE(refused().find("cannot read " + path("absent") + ": No such file"), std::string::npos);
  options.template_file = path("template.hcl");
  options.output = "";
  EXPECT_NE(refused().find("a template needs an output"), std::string::npos);
  write("file", "");
  options.output = path("file/config.hcl");
  EXPECT_NE(refused().find(path("file")), std::string::npos);
  unsetenv("HOSTNAME");
  options.output = path("config.hcl");
  EXPECT_NE(refused().find("HOSTNAME is not set"), std::string::npos);
  EXPECT_FALSE(std::filesystem::exists(path("config.hcl")));
  options = {.copy_to = path("no/such/directory/baokeeper")};
  EXPECT_NE(refused().find("cannot write beside"), std::string::npos);
}

}  // namespace render_test
}  // namespace baokeeper::pod
