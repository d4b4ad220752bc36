// The file that a snapshot waits in: nobody else's, and gone however the process ends.
#include "../../../src/job/restore/staged_file.hpp"

#include "coro.hpp"

#include <csignal>
#include <filesystem>
#include <sys/resource.h>
#include <unistd.h>

namespace baokeeper::job {
namespace staged_file_test {

namespace fs = std::filesystem;

struct StagedFileTest : test::CoroTest {
  StagedFileTest() {
    std::string pattern = (fs::temp_directory_path() / "staged-XXXXXX").string();
    directory = ::mkdtemp(pattern.data());
  }
  ~StagedFileTest() override { fs::remove_all(directory); }

  fs::path directory;
};

CORO_TEST_F(StagedFileTest, GivesBackWhatWasWrittenAndHasNoName) {
  auto file = StagedFile::make(directory.string());
  CO_ASSERT_OK(file);
  EXPECT_TRUE(fs::is_empty(directory));
  const std::string large(700'000, 'x');
  EXPECT_TRUE((*file)->write("first ").ok());
  EXPECT_TRUE((*file)->write(large).ok());
  EXPECT_TRUE((*file)->sync().ok());
  EXPECT_EQ((*file)->size(), large.size() + 6);
  for (int time = 0; time < 2; ++time) {
    const auto stream = (*file)->read();
    std::string bytes;
    for (;;) {
      const auto piece = co_await stream->next();
      CO_ASSERT_OK(piece);
      if (piece->empty()) {
        break;
      }
      EXPECT_LE(piece->size(), 256U << 10);
      bytes += *piece;
    }
    EXPECT_EQ(bytes, "first " + large);
  }
}

CORO_TEST_F(StagedFileTest, ANarrowScratchIsToldInClearWords) {
  auto file = StagedFile::make(directory.string());
  CO_ASSERT_OK(file);
  struct rlimit before{};
  ::getrlimit(RLIMIT_FSIZE, &before);
  const auto handler = std::signal(SIGXFSZ, SIG_IGN);
  const struct rlimit narrow{1000, before.rlim_max};
  ::setrlimit(RLIMIT_FSIZE, &narrow);
  const auto fits = (*file)->write(std::string(600, 'x'));
  const auto full = (*file)->write(std::string(600, 'x'));
  ::setrlimit(RLIMIT_FSIZE, &before);
  std::signal(SIGXFSZ, handler);
  EXPECT_TRUE(fits.ok());
  CO_ASSERT_TRUE(!full.ok());
  EXPECT_EQ(full.error().shown_reason(), "ScratchFull");
  EXPECT_NE(full.error().message.find(directory.string()), std::string::npos);
  co_return;
}

CORO_TEST_F(StagedFileTest, ADirectoryThatIsNotThereIsNamed) {
  const auto file = StagedFile::make((directory / "nowhere").string());
  CO_ASSERT_TRUE(!file.ok());
  EXPECT_EQ(file.error().shown_reason(), "ScratchUnusable");
  EXPECT_NE(file.error().message.find("nowhere"), std::string::npos);
  co_return;
}

}  // namespace staged_file_test
}  // namespace baokeeper::job
