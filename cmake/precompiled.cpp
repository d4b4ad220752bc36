// CMake makes a precompiled header only for a target that has a file.
#include "precompiled.hpp"
