// Several messages as one text for people: each ends with a full stop, or with a command to
// copy and a new line; none is said twice, nor the same advice at the end of each.
#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace baokeeper {

/// In their order. What would make the text longer than `limit` bytes is only counted.
std::string sentences(const std::vector<std::string>& messages, std::size_t limit = 8000);

/// "a", "a and b", "a, b and c", or "a, b, c and 2 more".
std::string some_of(const std::vector<std::string>& names);

/// Whether the text starts like one of the commands that messages offer after a colon.
bool begins_command(std::string_view text);

/// With a full stop where the words, which are somebody else's, have none.
std::string as_sentence(std::string_view words);

/// At most `limit` bytes of the text: its first sentences, or else its first words and "...".
std::string abridged(std::string_view text, std::size_t limit);

}  // namespace baokeeper
