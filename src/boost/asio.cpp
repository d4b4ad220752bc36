// Boost.Asio and its TLS layer, compiled once for the whole program.
#include <boost/asio/impl/src.hpp>
#include <boost/asio/ssl/impl/src.hpp>
#include <boost/version.hpp>

static_assert(BOOST_VERSION >= 108100, "Baokeeper needs Boost 1.81 or newer");
