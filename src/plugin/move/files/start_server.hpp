// Waits for the interim server or the old one in its pod, and unseals it.
#pragma once

#include "interim.hpp"

#include <string>

namespace baokeeper::plugin::moving::files {

/// The API's address on that host, with the old server's scheme.
std::string address_at(const Move& move, const std::string& host);
/// `request` has `path`, and may have `method` and `body`. The answer has `status` and `error`.
Result<Object> send_to(Move& move, const std::string& address, Object request);

/// A container that keeps ending is an error at once, with its last words.
Result<Done> await_running(Move& move, const std::string& pod, const std::string& container);
/// Until the server there serves. Gives its address.
Result<std::string> open_server(Move& move, const std::string& pod, const std::string& container);

/// Whether the interim server is sealed or does not listen. That is asked inside its pod, because
/// clients may reach a server that the command does not.
bool is_surely_closed(Move& move, const Release& release, const Interim& interim);

}  // namespace baokeeper::plugin::moving::files
