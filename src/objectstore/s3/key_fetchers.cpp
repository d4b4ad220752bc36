#include "key_fetchers.hpp"

#include "times.hpp"

namespace baokeeper::objectstore {

async::Task<Result<std::optional<AccessKey>>> LentKeys::current() {
  Result<AccessKey> key = co_await keys_.current();
  CO_RETURN_IF_ERROR(key);
  co_return std::optional<AccessKey>(std::move(*key));
}

Result<Lent<AccessKey>> read_json_keys(const boost::json::object& answer, const std::string& url) {
  const auto expires = parse_iso_date(text_member(answer, "Expiration"));
  Lent<AccessKey> lent;
  lent.value.id = text_member(answer, "AccessKeyId");
  lent.value.secret = Sensitive<std::string>(text_member(answer, "SecretAccessKey"));
  lent.value.session_token = Sensitive<std::string>(text_member(answer, "Token"));
  if (!expires || lent.value.id.empty() || lent.value.secret.empty()) {
    return CredentialService::error(Problem::AnswerMalformed, url);
  }
  lent.expires = *expires;
  return lent;
}

}  // namespace baokeeper::objectstore
