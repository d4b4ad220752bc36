// The pod from which `access test` asks OpenBao. It runs beside the application with address and CA
// of the same ConfigMap, so it proves those and the network policy too, and the person needs no
// right in the cluster's namespace. It is deleted with this object; after Ctrl-C it ends by itself.
#pragma once

#include "../world.hpp"
#include "access.hpp"

namespace baokeeper::plugin::trial {

/// For people who may not read which image the servers run. Any version of bao would do.
inline constexpr std::string_view kDefaultImage = "docker.io/openbao/openbao:2.7.2";

/// It fits the Pod Security level restricted. OpenShift refuses a `fixed_user`. Pure.
Object test_pod(const Access& access,
                const std::string& name,
                const std::string& image,
                bool fixed_user);

class TestPod {
 public:
  TestPod(World& world, const Request& request);
  ~TestPod();
  TestPod(const TestPod&) = delete;
  TestPod& operator=(const TestPod&) = delete;

  /// Returns when it runs. An error says why it does not, with the way out.
  Result<Done> start(const Access& access, std::chrono::seconds limit);
  const std::string& name() const { return name_; }

 private:
  std::string choose_image(const Access& access);
  Result<Done> await_running(std::chrono::seconds limit);

  World& world_;
  const Request& request_;
  std::string name_;
  bool created_ = false;
};

}  // namespace baokeeper::plugin::trial
