#include "last_page.hpp"

#include "../../kubectl/api_group.hpp"
#include "for_git.hpp"
#include "left_to_do.hpp"
#include "take_out.hpp"

#include "baokeeper/base/yaml.hpp"

#include <filesystem>
#include <fstream>
#include <iterator>
#include <ostream>

namespace baokeeper::plugin::moving {
namespace {

namespace fs = std::filesystem;

/// By way of another name, so that an interruption leaves no half file, which would look edited.
bool write_whole(const fs::path& path, const std::string& text) {
  std::error_code error;
  fs::create_directory(path.parent_path(), error);
  const fs::path draft = fs::path(path) += ".part";
  std::ofstream file(draft, std::ios::binary);
  file << text;
  file.close();
  if (file) {
    fs::rename(draft, path, error);
  }
  return file && !error;
}

bool is_edited(const fs::path& path) {
  std::error_code error;
  std::ifstream file(path, std::ios::binary);
  return fs::exists(path, error) &&
         !(fs::is_regular_file(path, error) &&
           is_unedited(std::string(std::istreambuf_iterator<char>(file), {})));
}

std::string unwritable(const Move& move) {
  return "Directory " + manifests_directory(move) +
         ", for the manifests to commit, cannot be written here. Run the command in another "
         "directory.";
}

Result<Object> read_with_managers(Move& move) {
  const auto text = kubectl_in(move,
                               move.namespace_,
                               {"get",
                                full_name(kube::kOpenBaoClusters),
                                move.name,
                                "--ignore-not-found",
                                "--show-managed-fields",
                                "--output=json"},
                               "read the cluster " + move.name);
  RETURN_IF_ERROR(text);
  if (const json::value cluster = kube::parse_or_null(*text); cluster.is_object()) {
    return cluster.get_object();
  }
  if (!text->empty()) {
    return stopped("kubectl printed something else than the cluster " + move.name + ".");
  }
  move.only_back = true;
  return stopped("An earlier move made OpenBaoCluster " + move.name +
                 ", which is gone. To begin a new move, delete ConfigMap " + record_name(move) +
                 ".");
}

}  // namespace

Findings check_directory(const Move& move) {
  const fs::path directory = manifests_directory(move);
  std::error_code error;
  const bool existed = fs::exists(directory, error);
  std::ifstream earlier(directory / "cluster.yaml", std::ios::binary);
  if (earlier && !chart::has_text(std::string(std::istreambuf_iterator<char>(earlier), {}),
                                  "  namespace: " + move.namespace_ + "\n")) {
    return {{Finding::Grade::Blocks,
             "Files",
             "Directory " + directory.string() +
                 " has a cluster.yaml that is not of this move. Run the command in another "
                 "directory."}};
  }
  const bool writable = write_whole(directory / ".trial", "\n");
  fs::remove(directory / ".trial", error);
  if (!existed) {
    fs::remove(directory, error);
  }
  return writable ? Findings() : Findings{{Finding::Grade::Blocks, "Files", unwritable(move)}};
}

Result<Done> write_last_page(Move& move) {
  if (const Findings obstacles = check_directory(move); !obstacles.empty()) {
    return stopped("The data has moved. " + obstacles.front().words);
  }
  const auto cluster = read_with_managers(move);
  RETURN_IF_ERROR(cluster);
  const auto objects = read_kept_objects(move);
  RETURN_IF_ERROR(objects);
  const KeptManifests kept = kept_for_git(*objects);
  const std::string list = left_to_do(move, kept.left_out);
  move.world.out << "\n" << list << "\n";
  const fs::path directory = manifests_directory(move);
  for (const auto& [name, text] :
       {std::pair("cluster.yaml", yaml_text(cluster_for_git(*cluster), YamlStyle::Blocks)),
        {"kept.yaml", kept.yaml},
        {"TODO.txt", list}}) {
    const fs::path path = directory / name;
    if (is_edited(path)) {
      say(move, path.string() + " has been edited, and stays so. Remove it to get a new one.");
    } else if (!text.empty() && !write_whole(path, with_checksum(text))) {
      return stopped("The data has moved. " + unwritable(move));
    }
  }
  say(move,
      "Moved: OpenBaoCluster " + move.name + " in namespace " + move.namespace_ +
          " has the data. The manifests and this list are in " + directory.string() + "/.");
  return Done{};
}

}  // namespace baokeeper::plugin::moving
