// The names of enumerators, for enums that Boost.Describe knows: define one with
// BOOST_DEFINE_ENUM_CLASS, so that its enumerators are listed once. Pure.
#pragma once

#include <boost/describe/enum.hpp>
#include <boost/describe/enumerators.hpp>

#include <array>
#include <string_view>

namespace baokeeper {

/// The enumerator as it is spelt in the source, or "" for a value that is none.
template <class Enum>
constexpr std::string_view enum_name(Enum value) {
  return [value]<template <class...> class List, class... Row>(List<Row...>) {
    std::string_view name;
    (void)((Row::value == value && (name = Row::name, true)) || ...);
    return name;
  }(boost::describe::describe_enumerators<Enum>());
}

/// All enumerators, in the order of the source.
template <class Enum>
constexpr auto enumerators() {
  return []<template <class...> class List, class... Row>(List<Row...>) {
    return std::array<Enum, sizeof...(Row)>{Row::value...};
  }(boost::describe::describe_enumerators<Enum>());
}

}  // namespace baokeeper
