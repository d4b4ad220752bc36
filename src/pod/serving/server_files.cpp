#include "server_files.hpp"

#include "../bolt_file.hpp"

#include "baokeeper/base/protobuf.hpp"

#include <algorithm>
#include <optional>

namespace baokeeper::pod {
namespace {

/// The text in the `index`th pair of quotes; "" where there is none.
std::string_view quoted_part(std::string_view line, int index) {
  for (int quote = 0; quote <= 2 * index; ++quote) {
    const auto at = line.find('"');
    if (at == std::string_view::npos) {
      return {};
    }
    line.remove_prefix(at + 1);
  }
  return line.substr(0, line.find('"'));
}

std::string_view first_word(std::string_view line) {
  line.remove_prefix(std::min(line.find_first_not_of(' '), line.size()));
  return line.substr(0, line.find(' '));
}

/// A server has its suffrage, which is zero and left out for a voter, its ID and its address.
std::optional<Member> member_in(std::string_view server) {
  const auto fields = protobuf_fields(server);
  if (!fields) {
    return std::nullopt;
  }
  Member member;
  for (const ProtobufField& field : *fields) {
    const std::string_view text = field.bytes.value_or("");
    if (field.number == 1) {
      member.votes = field.value == 0;
    } else if (field.number == 2) {
      member.name = text;
    } else if (field.number == 3) {
      member.host = text.substr(0, text.rfind(':'));
    }
  }
  return member;
}

}  // namespace

std::vector<std::string_view> lines_of(std::string_view text) {
  std::vector<std::string_view> lines;
  while (!text.empty()) {
    lines.push_back(text.substr(0, text.find('\n')));
    text.remove_prefix(std::min(lines.back().size() + 1, text.size()));
  }
  return lines;
}

std::string config_file_of(const std::vector<std::string>& command) {
  constexpr std::string_view kFlag = "-config=";
  const auto flag = std::ranges::find_if(
      command, [kFlag](const std::string& word) { return word.starts_with(kFlag); });
  return flag == command.end() ? "" : flag->substr(kFlag.size());
}

WatchedConfig read_watched_config(std::string_view config) {
  WatchedConfig found;
  found.server.host = "127.0.0.1";
  found.server.tls = false;
  found.server.verify = false;  // a check sends no secret, and must outlast any certificate
  std::string_view block;       // the first line of the outermost one
  int listeners = 0;            // the first is for the API
  std::size_t devices = 0;
  bool only_tcp = true;
  for (const std::string_view line : lines_of(config)) {
    const std::string_view word = first_word(line);
    const std::string_view value = quoted_part(line, 0);
    if (!line.starts_with(' ')) {
      block = line;
      listeners += word == "listener" ? 1 : 0;
      devices += word == "audit" ? 1 : 0;
      if (word == "audit" && value != "file") {
        found.network_devices.emplace_back(quoted_part(line, 1));
      }
      if (word == "cluster_name") {
        found.cluster = value;
      } else if (word == "cluster_addr") {
        const std::string_view rest = value.substr(value.find('.') + 1);
        found.domain = rest.substr(0, rest.find(':'));
      }
      found.has_remote_seal |= word == "seal" && value != "static";
      found.forwards_reads |= word == "disable_standby_reads" && line.ends_with("= true");
    } else if (block.starts_with("listener ") && listeners == 1 && word == "tls_cert_file") {
      found.server.tls = true;
    } else if (block.starts_with("audit \"file\"") && word == "file_path" &&
               (value.starts_with('/') || value == "stdout")) {
      found.audit_files.push_back({std::string(quoted_part(block, 1)), std::string(value)});
    } else if (block.starts_with("audit ") && (word == "uri" || word == "address")) {
      if (auto collector = parse_target((word == "uri" ? "" : "http://") + std::string(value))) {
        found.collectors.push_back(std::move(*collector));
      }
    } else if (block.starts_with("audit ") && word == "socket_type") {
      only_tcp = only_tcp && value.starts_with("tcp");
    }
  }
  if (!only_tcp || found.collectors.size() != devices) {
    found.collectors.clear();
  }
  return found;
}

bool is_of_same_site(const Member& one, const Member& other) {
  const auto domain_of = [](std::string_view host) {
    return host.substr(std::min(host.find('.'), host.size()));
  };
  return domain_of(one.host) == domain_of(other.host);
}

std::vector<Member> read_members(std::string_view vault_db) {
  std::vector<Member> members;
  const auto configuration = find_in_bolt(vault_db, "config", "latest_config");
  for (const std::string_view server : protobuf_bytes(configuration ? *configuration : "", 2)) {
    if (auto member = member_in(server)) {
      members.push_back(std::move(*member));
    }
  }
  return members;
}

}  // namespace baokeeper::pod
