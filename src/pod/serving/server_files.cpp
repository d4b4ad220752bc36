#include "server_files.hpp"

#include "../bolt_file.hpp"

#include <algorithm>
#include <cstdint>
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

struct ProtobufField {
  std::uint64_t number = 0;
  std::uint64_t value = 0;
  std::string_view bytes{};
};

std::optional<std::uint64_t> take_varint(std::string_view& rest) {
  constexpr unsigned kBits = 64;
  std::uint64_t number = 0;
  for (unsigned shift = 0; shift < kBits && !rest.empty(); shift += 7) {
    const auto byte = static_cast<unsigned char>(rest.front());
    rest.remove_prefix(1);
    number |= std::uint64_t{byte & 0x7fU} << shift;
    if (byte <= 0x7f) {
      return number;
    }
  }
  return std::nullopt;
}

/// Of a message that has only numbers and bytes. Empty where it is damaged.
std::vector<ProtobufField> fields_of(std::string_view message) {
  constexpr std::uint64_t kNumber = 0;
  constexpr std::uint64_t kBytes = 2;
  std::vector<ProtobufField> fields;
  while (!message.empty()) {
    const auto tag = take_varint(message);
    const auto value = take_varint(message);
    const bool has_bytes = tag && *tag % 8 == kBytes;
    if (!tag || !value || (has_bytes ? *value > message.size() : *tag % 8 != kNumber)) {
      return {};
    }
    fields.push_back({*tag / 8, *value, message.substr(0, has_bytes ? *value : 0)});
    message.remove_prefix(fields.back().bytes.size());
  }
  return fields;
}

/// A server has its suffrage, which is zero and left out for a voter, its ID and its address.
std::optional<Voter> voter_in(std::string_view server) {
  Voter voter;
  for (const ProtobufField& field : fields_of(server)) {
    if (field.number == 1 && field.value != 0) {
      return std::nullopt;
    }
    if (field.number == 2) {
      voter.name = field.bytes;
    } else if (field.number == 3) {
      voter.host = field.bytes.substr(0, field.bytes.rfind(':'));
    }
  }
  return voter;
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

WatchedConfig read_watched_config(std::string_view config) {
  WatchedConfig found;
  found.server.host = "127.0.0.1";
  found.server.tls = false;
  std::string_view block;  // the first line of the outermost one
  for (const std::string_view line : lines_of(config)) {
    const std::string_view word = first_word(line);
    const std::string_view value = quoted_part(line, 0);
    if (!line.starts_with(' ')) {
      block = line;
      found.audits_over_network |= word == "audit" && value != "file";
      found.has_remote_seal |= word == "seal" && value != "static";
    } else if (block.starts_with("storage ") && word == "leader_tls_servername") {
      found.server.tls = true;
      found.server.server_name = value;
    } else if (block.starts_with("storage ") && word == "leader_ca_cert_file") {
      found.server.ca_file = value;
    } else if (block.starts_with("audit \"file\"") && word == "file_path" &&
               (value.starts_with('/') || value == "stdout")) {
      found.audit_files.push_back({std::string(quoted_part(block, 1)), std::string(value)});
    }
  }
  return found;
}

std::vector<Voter> read_voters(std::string_view vault_db) {
  std::vector<Voter> voters;
  const auto configuration = find_in_bolt(vault_db, "config", "latest_config");
  for (const ProtobufField& field : fields_of(configuration ? *configuration : "")) {
    if (auto voter = field.number == 2 ? voter_in(field.bytes) : std::nullopt) {
      voters.push_back(std::move(*voter));
    }
  }
  return voters;
}

}  // namespace baokeeper::pod
