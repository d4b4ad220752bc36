// How Helm adds values to others: with a further file, or with --set.
#include "readers/yaml_scalars.hpp"
#include "source.hpp"

#include "baokeeper/base/text.hpp"

namespace baokeeper::plugin::chart {

void merge_values(Object& into, const Object& more) {
  for (const auto& member : more) {
    json::value& place = into[member.key()];
    if (place.is_object() && member.value().is_object()) {
      merge_values(place.get_object(), member.value().get_object());
    } else {
      place = member.value();
    }
  }
}

void set_value(Source& source, std::string_view name, std::string_view text, bool as_text) {
  constexpr std::int64_t kLongestList = 100;
  json::value values = std::move(source.values);
  json::value* place = &values;
  Cursor in{name};
  for (int depth = 0; !in.ended() && depth < kDeepest; ++depth, in.take(".")) {
    if (place != &values && in.take("[")) {
      const json::value index = typed_scalar(in.until("]"));
      in.take("]");
      const auto at = static_cast<std::size_t>(
          std::clamp<std::int64_t>(index.is_int64() ? index.get_int64() : 0, 0, kLongestList));
      json::array& items = place->is_array() ? place->get_array() : place->emplace_array();
      items.resize(std::max(items.size(), at + 1));
      place = &items[at];
      continue;
    }
    std::string key(in.until(".[\\"));
    while (in.take("\\")) {
      key += in.peek();
      ++in.at;
      key += in.until(".[\\");
    }
    place = &(place->is_object() ? place->get_object() : place->emplace_object())[key];
  }
  if (place != &values) {
    // Unlike YAML, --set takes only true and false for flags.
    const json::value typed = typed_scalar(text);
    const bool is_word = typed.is_bool() && !is_among(lower(text), "true false");
    *place = as_text || is_word ? json::value(text) : typed;
  }
  source.values = std::move(values.get_object());
}

void merge_source(Source& first, const Source& second) {
  merge_values(first.values, second.values);
  ++first.files;
  first.first_directive = std::max(first.first_directive, second.first_directive);
  for (const auto text :
       {&Source::chart, &Source::chart_version, &Source::release, &Source::namespace_}) {
    first.*text = (second.*text).empty() ? first.*text : second.*text;
  }
  first.elsewhere.insert(first.elsewhere.end(), second.elsewhere.begin(), second.elsewhere.end());
  first.beside.insert(first.beside.end(), second.beside.begin(), second.beside.end());
}

}  // namespace baokeeper::plugin::chart
