#include "baokeeper/net/token_file.hpp"

#include "baokeeper/base/text.hpp"
#include "baokeeper/net/text_file.hpp"

namespace baokeeper::net {
namespace {

constexpr std::chrono::seconds kReadAgainAfter{60};

}  // namespace

Result<Sensitive<std::string>> TokenFile::token(async::TimePoint now) {
  if (path_.empty() || (read_at_ && now - *read_at_ < kReadAgainAfter)) {
    return token_;
  }
  auto text = read_text_file(path_);
  if (text.ok()) {
    const Sensitive<std::string> whole(std::move(*text));
    Sensitive<std::string> read(trimmed(whole.reveal()));
    if (!read.empty()) {
      token_ = std::move(read);
      read_at_ = now;
      return token_;
    }
  }
  if (token_.empty()) {
    return make_error(ErrorKind::Misconfigured,
                      text.ok() ? path_ + " holds no token" : text.error().message);
  }
  read_at_ = now;
  return token_;
}

}  // namespace baokeeper::net
