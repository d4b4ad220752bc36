// A record is JSON, packed by gzip and written as base64, once more than every Secret is. Source:
// Helm's pkg/storage/driver/util.go and pkg/action/resource_policy.go.
#include "helm_record.hpp"

#include "baokeeper/base/base64.hpp"

#include <vector>
#include <zlib.h>

namespace baokeeper::takeover {
namespace {

constexpr int kGzip = 15 + 16;                            // zlib's word for gzip's frame
constexpr std::size_t kLargest = std::size_t{64} << 20U;  // of a record, unpacked
constexpr std::string_view kKeepLine = "helm.sh/resource-policy: keep";

Error unreadable_record() {
  return make_error(ErrorKind::Malformed, "Helm's record of the release cannot be read");
}

Result<std::string> unzipped(std::string_view packed) {
  z_stream stream{};
  if (::inflateInit2(&stream, kGzip) != Z_OK) {
    return unreadable_record();
  }
  stream.next_in = reinterpret_cast<Bytef*>(const_cast<char*>(packed.data()));
  stream.avail_in = static_cast<uInt>(packed.size());
  std::string text;
  std::vector<char> buffer(std::size_t{1} << 16U);
  int code = Z_OK;
  while (code == Z_OK && text.size() <= kLargest) {
    stream.next_out = reinterpret_cast<Bytef*>(buffer.data());
    stream.avail_out = static_cast<uInt>(buffer.size());
    code = ::inflate(&stream, Z_NO_FLUSH);
    text.append(buffer.data(), buffer.size() - stream.avail_out);
  }
  ::inflateEnd(&stream);
  if (code != Z_STREAM_END) {
    return unreadable_record();
  }
  return text;
}

Result<std::string> zipped(std::string_view text) {
  z_stream stream{};
  if (::deflateInit2(&stream, Z_BEST_COMPRESSION, Z_DEFLATED, kGzip, 8, Z_DEFAULT_STRATEGY) !=
      Z_OK) {
    return make_error(ErrorKind::Internal, "there is no memory for packing Helm's record");
  }
  std::string packed(::deflateBound(&stream, text.size()), '\0');
  stream.next_in = reinterpret_cast<Bytef*>(const_cast<char*>(text.data()));
  stream.avail_in = static_cast<uInt>(text.size());
  stream.next_out = reinterpret_cast<Bytef*>(packed.data());
  stream.avail_out = static_cast<uInt>(packed.size());
  ::deflate(&stream, Z_FINISH);  // everything fits, as deflateBound promised
  packed.resize(stream.total_out);
  ::deflateEnd(&stream);
  return packed;
}

std::vector<std::string_view> lines_of(std::string_view text) {
  std::vector<std::string_view> lines;
  while (!text.empty()) {
    const auto end = text.find('\n');
    const auto length = end == std::string_view::npos ? text.size() : end + 1;
    lines.push_back(text.substr(0, length));
    text.remove_prefix(length);
  }
  return lines;
}

/// Without the end of the line, and blanks there.
std::string_view without_end(std::string_view line) {
  while (!line.empty() && (line.back() == '\n' || line.back() == '\r' || line.back() == ' ')) {
    line.remove_suffix(1);
  }
  return line;
}

std::size_t indent_of(std::string_view line) {
  const auto first = line.find_first_not_of(' ');
  return first == std::string_view::npos ? 0 : first;
}

bool says(std::string_view line, std::string_view key, std::string_view value) {
  line = without_end(line);
  line.remove_prefix(indent_of(line));
  if (!line.starts_with(key) || !line.substr(key.size()).starts_with(": ")) {
    return false;
  }
  line.remove_prefix(key.size() + 2);
  const bool quoted = line.size() > 1 && (line.front() == '"' || line.front() == '\'');
  return (quoted ? line.substr(1, line.size() - 2) : line) == value;
}

/// One document of a manifest, as a chart's template wrote it: block style, two blanks or more.
struct Document {
  std::vector<std::string_view> lines;
  std::size_t metadata = 0;     // its line, or the number of lines
  std::size_t end = 0;          // of metadata's members
  std::size_t annotations = 0;  // its line, or `end`
  std::size_t indent = 2;       // of metadata's members

  explicit Document(std::vector<std::string_view> all) : lines(std::move(all)) {
    while (metadata < lines.size() && without_end(lines[metadata]) != "metadata:") {
      ++metadata;
    }
    end = metadata + (metadata < lines.size() ? 1 : 0);
    indent = end < lines.size() ? indent_of(lines[end]) : 2;
    while (end < lines.size() && (indent_of(lines[end]) > 0 || without_end(lines[end]).empty())) {
      ++end;
    }
    annotations = metadata;
    while (annotations < end && !is_member(annotations, "annotations:")) {
      ++annotations;
    }
  }

  bool is_member(std::size_t line, std::string_view start) const {
    return indent_of(lines[line]) == indent && lines[line].substr(indent).starts_with(start);
  }

  bool is_about(std::string_view kind, std::string_view name) const {
    bool right_kind = false;
    for (const auto line : lines) {
      right_kind = right_kind || (indent_of(line) == 0 && says(line, "kind", kind));
    }
    for (std::size_t i = metadata; right_kind && i < end; ++i) {
      if (indent_of(lines[i]) == indent && says(lines[i], "name", name)) {
        return true;
      }
    }
    return false;
  }

  bool is_kept() const {
    for (std::size_t i = annotations; i < end; ++i) {
      if (says(lines[i], "helm.sh/resource-policy", "keep")) {
        return true;
      }
    }
    return false;
  }

  std::string kept() const {
    const std::string member = std::string(indent, ' ') + "annotations:\n" +
                               std::string(indent + 2, ' ') + std::string(kKeepLine) + "\n";
    std::string text;
    for (std::size_t i = 0; i < lines.size(); ++i) {
      const bool has_none = i == metadata && annotations == end;
      const bool is_there = i == annotations && annotations < end;
      if (is_there && without_end(lines[i]).ends_with("}")) {
        text += member;  // annotations: {}
        continue;
      }
      text += lines[i];
      if (has_none) {
        text += member;
      } else if (is_there) {
        const auto deeper = i + 1 < end ? indent_of(lines[i + 1]) : indent + 2;
        text += std::string(deeper, ' ') + std::string(kKeepLine) + "\n";
      }
    }
    return text;
  }
};

}  // namespace

std::string keeping(std::string_view manifest, std::string_view kind, std::string_view name) {
  std::string text;
  std::vector<std::string_view> lines;
  const auto finish = [&] {
    const Document document(std::move(lines));
    lines.clear();
    if (document.is_about(kind, name) && !document.is_kept()) {
      text += document.kept();
      return;
    }
    for (const auto line : document.lines) {
      text += line;
    }
  };
  for (const auto line : lines_of(manifest)) {
    if (line.starts_with("---")) {
      finish();
      text += line;
    } else {
      lines.push_back(line);
    }
  }
  finish();
  return text;
}

Result<std::string> record_keeping(std::string_view release,
                                   std::string_view kind,
                                   std::string_view name) {
  const auto once = base64_decode(release);
  const auto packed = once ? base64_decode(*once) : once;
  const auto text = packed ? unzipped(*packed) : packed;
  if (!text) {
    return unreadable_record();
  }
  auto record = kube::parse_or_null(*text);
  if (!record.is_object() || kube::text_at(record.get_object(), {"manifest"}).empty()) {
    return unreadable_record();
  }
  const std::string before(kube::text_at(record.get_object(), {"manifest"}));
  const std::string after = keeping(before, kind, name);
  if (after == before) {
    return std::string();
  }
  record.get_object()["manifest"] = after;
  const auto again = zipped(kube::json::serialize(record));
  RETURN_IF_ERROR(again);
  return base64_encode(base64_encode(*again));
}

}  // namespace baokeeper::takeover
