// JSON as YAML, which people read and commit. Pure.
#pragma once

#include <boost/json/value.hpp>

#include <string>

namespace baokeeper {

enum class YamlStyle {
  Plain,   // quotes only text that a reader of YAML could take for something else
  Quoted,  // quotes every text but no key, and indents lists; for documents whose keys are ours
  Blocks,  // like Plain, with text of several lines as a block wherever that keeps every byte
};

/// Two blanks a level.
std::string yaml_text(const boost::json::object& object, YamlStyle style = YamlStyle::Plain);

}  // namespace baokeeper
