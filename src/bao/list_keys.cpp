#include "list_keys.hpp"

#include <boost/json/basic_parser_impl.hpp>

#include <array>

namespace baokeeper::bao {
namespace {

using boost::json::string_view;
using boost::system::error_code;

/// Passes on the texts in data.keys, and keeps nothing else.
struct KeyHandler {
  static constexpr std::size_t max_object_size = -1;
  static constexpr std::size_t max_array_size = -1;
  static constexpr std::size_t max_key_size = 1 << 16;
  static constexpr std::size_t max_string_size = 1 << 20;

  explicit KeyHandler(const KeySink& sink) : sink(sink) {}

  const KeySink& sink;
  std::array<std::string, 2> names;  // of the members that it is in
  std::string text;
  std::size_t depth = 0;
  bool has_data = false;

  bool on_key(string_view rest, std::size_t, error_code&) {
    if (depth <= names.size()) {
      names.at(depth - 1) = text.append(rest);
      has_data |= names[0] == "data";
    }
    text.clear();
    return true;
  }
  bool on_string(string_view rest, std::size_t, error_code&) {
    if (depth == names.size() + 1 && names[0] == "data" && names[1] == "keys") {
      sink(text.append(rest));
    }
    text.clear();
    return true;
  }
  bool on_key_part(string_view part, std::size_t, error_code&) { return add(part); }
  bool on_string_part(string_view part, std::size_t, error_code&) { return add(part); }
  bool on_object_begin(error_code&) { return go_to(depth + 1); }
  bool on_array_begin(error_code&) { return go_to(depth + 1); }
  bool on_object_end(std::size_t, error_code&) { return go_to(depth - 1); }
  bool on_array_end(std::size_t, error_code&) { return go_to(depth - 1); }
  static bool on_document_begin(error_code&) { return true; }
  static bool on_document_end(error_code&) { return true; }
  static bool on_number_part(string_view, error_code&) { return true; }
  static bool on_int64(std::int64_t, string_view, error_code&) { return true; }
  static bool on_uint64(std::uint64_t, string_view, error_code&) { return true; }
  static bool on_double(double, string_view, error_code&) { return true; }
  static bool on_bool(bool, error_code&) { return true; }
  static bool on_null(error_code&) { return true; }
  static bool on_comment_part(string_view, error_code&) { return true; }
  static bool on_comment(string_view, error_code&) { return true; }

  bool add(string_view part) {
    text.append(part);
    return true;
  }
  bool go_to(std::size_t next) {
    depth = next;
    return true;
  }
};

}  // namespace

async::Task<Result<Done>> read_keys(Stream& answer, KeySink sink) {
  boost::json::basic_parser<KeyHandler> parser({}, sink);
  error_code failed;
  while (!failed && !parser.done()) {
    const auto piece = co_await answer.next();
    CO_RETURN_IF_ERROR(piece);
    parser.write_some(!piece->empty(), piece->data(), piece->size(), failed);
  }
  if (failed || !parser.handler().has_data) {
    co_return make_error(ErrorKind::Malformed, "the answer is no whole list");
  }
  co_return Done{};
}

}  // namespace baokeeper::bao
