#include "job_store.hpp"

#include "baokeeper/objectstore/target.hpp"
#include "baokeeper/telemetry/log.hpp"

#include <cstdlib>
#include <string>

namespace baokeeper::app {
namespace {

std::string from_environment(std::string_view name) {
  const char* value = std::getenv(std::string(name).c_str());
  return value == nullptr ? "" : value;
}

}  // namespace

Result<std::unique_ptr<objectstore::Store>> open_job_store(JobProcess& process,
                                                           const job::StoreFlags& flags) {
  const auto files = job::read_credential_files(flags.credentials_dir);
  RETURN_IF_ERROR(files);
  auto target = job::make_target(flags, *files, from_environment);
  RETURN_IF_ERROR(target);
  for (const auto& warning : job::warnings(flags)) {
    telemetry::log(telemetry::Level::Warning, warning);
  }
  return objectstore::open_store(process.context(), process.clock(), std::move(target).value());
}

}  // namespace baokeeper::app
