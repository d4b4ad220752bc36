// The bytes of a reply's head, and of its chunks. Pure.
#pragma once

#include "baokeeper/net/http_server.hpp"

#include <string>
#include <string_view>

namespace baokeeper::net {

/// Status line and headers. A reply with a source is chunked and ends the connection, which its
/// client could hardly reuse.
std::string reply_head(const HttpReply& reply, bool keep_alive);
/// One chunk of a chunked body; "" gives the last one.
std::string chunk_text(std::string_view bytes);

/// Whether its body comes piece by piece, and its length is not known.
bool is_chunked(const HttpReply& reply);

}  // namespace baokeeper::net
