// Boost.URL, compiled once for the whole program. Unlike JSON it needs no optimisation.
#include <boost/url/src.hpp>
