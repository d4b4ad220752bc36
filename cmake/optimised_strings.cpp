// The strings of the standard library, compiled with optimisation for the build that has none. The
// linker keeps the first copy of an inline function, and this object comes first in every program.
#include <string>
#include <string_view>

template class std::basic_string<char>;
template class std::basic_string_view<char>;
template std::string::basic_string(const char*, const std::allocator<char>&);
template std::string::basic_string(const std::string_view&, const std::allocator<char>&);
