#include "gcs_dialect.hpp"

#include "gcs/gcs_answers.hpp"

namespace baokeeper::objectstore {

GcsDialect::GcsDialect(boost::asio::io_context& context,
                       async::Clock& clock,
                       std::unique_ptr<TokenFetcher> tokens) {
  if (tokens) {
    token_.emplace(context, clock, std::move(tokens));
  }
}

async::Task<Result<net::HttpRequest>> GcsDialect::prepare(const Call& call) {
  net::HttpRequest request;
  request.method = call.method;
  request.target = call.path;
  if (!call.query.empty()) {
    request.target += "?" + query_text(call.query);
  }
  request.headers = call.headers;
  if (token_) {
    const Result<Sensitive<std::string>> token = co_await token_->current();
    CO_RETURN_IF_ERROR(token);
    request.headers.add("Authorization", "Bearer " + token->reveal());
  }
  co_return request;
}

std::optional<Verdict> GcsDialect::judge(const Call& call, const net::HttpResponse& answer) const {
  return judge_gcs(call, answer);
}

std::string GcsDialect::right_for(const Call& call) const {
  if (call.method == "GET") {
    // A list is asked of the bucket, whose path ends where the keys begin.
    return call.path.ends_with("/o") ? "storage.objects.list" : "storage.objects.get";
  }
  return call.method == "DELETE"  ? "storage.objects.delete"
         : call.method == "PATCH" ? "storage.objects.update"
                                  : "storage.objects.create";
}

bool GcsDialect::renew() {
  if (token_) {
    token_->drop();
  }
  return token_.has_value();
}

}  // namespace baokeeper::objectstore
