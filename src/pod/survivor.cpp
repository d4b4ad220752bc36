#include "baokeeper/pod/survivor.hpp"

#include "atomic_file.hpp"
#include "countdown.hpp"
#include "database_file.hpp"
#include "descriptor.hpp"
#include "raft_log/moved_voter.hpp"
#include "start_permission.hpp"

#include "baokeeper/pod/raft_files.hpp"

#include <boost/json.hpp>

#include <array>
#include <cstdio>
#include <fcntl.h>
#include <filesystem>
#include <fstream>
#include <sys/stat.h>
#include <unistd.h>

namespace baokeeper::pod {
namespace {

constexpr std::array<const char*, 2> kDatabases{"/raft/raft.db", "/vault.db"};
constexpr const char* kUnfinishedMark = "/recovery-unfinished";
constexpr const char* kFinishedMark = "/recovered";

using Databases = std::array<Database, kDatabases.size()>;

Result<VolumeReport> open_volume(const SurveyOptions& options, Databases& files) {
  const Countdown patience(options.patience);
  for (std::size_t index = 0; index < files.size(); ++index) {
    const auto opened = files.at(index).open(options.data_directory + kDatabases.at(index),
                                             options.stopped ? &patience : nullptr);
    RETURN_IF_ERROR(opened);
  }
  if (files[0].bytes().empty() && files[1].bytes().empty()) {
    return VolumeReport{};
  }
  return read_raft_position(files[0].bytes(), files[1].bytes());
}

/// Synced every few megabytes, because unwritten pages count towards the pod's memory limit.
Result<Done> write_synced(const std::string& path, const Pieces& pieces) {
  constexpr std::size_t kMostUnsynced = std::size_t{32} << 20U;
  const Descriptor file(::open(path.c_str(), O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, 0600));
  if (file.get() < 0) {
    return system_error("cannot create " + path);
  }
  std::size_t unsynced = 0;
  for (const Piece& piece : pieces) {
    for (std::string_view bytes : {std::string_view(piece.own), piece.borrowed}) {
      while (!bytes.empty()) {
        const auto written =
            ::write(file.get(), bytes.data(), std::min(bytes.size(), kMostUnsynced - unsynced));
        if (written < 0) {
          return system_error("cannot write " + path);
        }
        bytes.remove_prefix(static_cast<std::size_t>(written));
        unsynced = (unsynced + static_cast<std::size_t>(written)) % kMostUnsynced;
        if (unsynced == 0 && ::fdatasync(file.get()) != 0) {
          return system_error("cannot write " + path);
        }
      }
    }
  }
  return ::fdatasync(file.get()) == 0 ? Result<Done>(Done{}) : system_error("cannot write " + path);
}

Result<Done> sync_directory(const std::string& path) {
  const Descriptor directory(::open(path.c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC));
  return ::fsync(directory.get()) == 0 ? Result<Done>(Done{}) : system_error("cannot sync " + path);
}

Result<VolumeReport> copy_volume(const SaveOptions& options) {
  const std::string unfinished = options.target + kUnfinishedMark;
  const std::string start = options.request + " ";
  if (const auto mark = read_file(options.target + kFinishedMark);
      mark && mark->starts_with(start)) {
    if (const auto report = parse_volume_report(std::string_view(*mark).substr(start.size()))) {
      return *report;
    }
  }
  if (!is_empty(options.target) && !std::filesystem::exists(unfinished)) {
    return make_error(ErrorKind::Conflict, "the new volume is not empty, so it is left alone");
  }
  SurveyOptions source = options.source;
  source.stopped = true;
  Databases files;
  auto report = open_volume(source, files);
  if (!report || report->index == 0) {
    return report;
  }
  const auto log = replayable_log(files[0].bytes(), files[1].bytes());
  RETURN_IF_ERROR(log);
  auto done = write_synced(unfinished, {{start + report->text(), {}}});
  RETURN_IF_ERROR(done);
  done = sync_directory(options.target);
  RETURN_IF_ERROR(done);
  const std::string raft = options.target + "/raft";
  if (::mkdir(raft.c_str(), 0700) != 0 && errno != EEXIST) {
    return system_error("cannot create " + raft);
  }
  done = write_synced(options.target + kDatabases[0], *log);
  RETURN_IF_ERROR(done);
  done = write_synced(options.target + kDatabases[1], {{{}, files[1].bytes()}});
  RETURN_IF_ERROR(done);
  const boost::json::object alone{
      {"id", options.server}, {"address", options.address}, {"non_voter", false}};
  done = write_synced(raft + "/peers.json", {{"[" + boost::json::serialize(alone) + "]", {}}});
  RETURN_IF_ERROR(done);
  done = sync_directory(raft);
  RETURN_IF_ERROR(done);
  if (::rename(unfinished.c_str(), (options.target + kFinishedMark).c_str()) != 0) {
    return system_error("cannot rename " + unfinished);
  }
  done = sync_directory(options.target);
  RETURN_IF_ERROR(done);
  return report;
}

int end_with(const Result<VolumeReport>& report, const std::string& file) {
  const std::string words = report ? report->text() : report.error().message;
  std::ofstream(file) << words;
  std::fputs((words + "\n").c_str(), report ? stdout : stderr);
  return report ? 0 : 1;
}

}  // namespace

int survey(const SurveyOptions& options) {
  Databases files;
  return end_with(open_volume(options, files), options.report);
}

Result<bool> rename_moved_voter(const std::string& data_directory,
                                const std::string& server,
                                const std::string& own_namespace) {
  const std::string path = data_directory + "/raft/peers.json";
  Databases files;
  if (own_namespace.empty() || read_file(path) || !open_volume({data_directory}, files)) {
    return false;  // the server says what is wrong with its files
  }
  const std::string peers =
      peers_of_moved_voter(files[0].bytes(), files[1].bytes(), server, own_namespace);
  if (peers.empty()) {
    return false;
  }
  const auto written = write_synced(path + ".new", {{peers, {}}});
  RETURN_IF_ERROR(written);
  if (::rename((path + ".new").c_str(), path.c_str()) != 0) {
    return system_error("cannot create " + path);
  }
  return true;
}

int save(const SaveOptions& options) {
  return end_with(copy_volume(options), options.source.report);
}

}  // namespace baokeeper::pod
