#include "azure_dialect.hpp"

#include "azure/azure_answers.hpp"
#include "times.hpp"

namespace baokeeper::objectstore {
namespace {

constexpr const char* kVersion = "2021-12-02";

}  // namespace

async::Task<Result<net::HttpRequest>> AzureDialect::prepare(const Call& call) {
  Call signed_call = call;
  net::Headers headers = call.headers;
  headers.add("x-ms-date", http_date(clock_.wall_now()));
  headers.add("x-ms-version", kVersion);
  const Result<Done> done = co_await sign_->sign(signed_call, headers);
  CO_RETURN_IF_ERROR(done);
  net::HttpRequest request;
  request.method = call.method;
  request.target = call.path;
  if (!signed_call.query.empty()) {
    request.target += "?" + query_text(signed_call.query);
  }
  request.headers = std::move(headers);
  co_return request;
}

std::optional<Verdict> AzureDialect::judge(const Call& call,
                                           const net::HttpResponse& answer) const {
  return judge_azure(call, answer);
}

std::string AzureDialect::right_for(const Call& call) const {
  return call.method == "GET" || call.method == "HEAD" ? "the role Storage Blob Data Reader"
                                                       : "the role Storage Blob Data Contributor";
}

}  // namespace baokeeper::objectstore
