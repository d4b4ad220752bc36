// Reads what values are compared with: the release's StatefulSet, and the configuration that it
// mounts.
#include "read_running.hpp"

#include "secrets.hpp"

#include "baokeeper/base/base64.hpp"

namespace baokeeper::plugin {

chart::Running read_running(World& world, const Request& request, const chart::OldServers& old) {
  using chart::Node;
  chart::Running running;
  const auto get = [&](const std::string& object, const std::string& title) {
    const Answer answer =
        world.kubectl.run({"get", object, "--namespace=" + old.namespace_, "--output=json"});
    if (!answer.ok()) {
      running.unread = explain(answer, "read " + title, repeated_flags(request));
      running.unread += running.unread.ends_with('.') ? "" : ".";
    }
    return kube::parse_or_null(answer.ok() ? answer.out : "");
  };
  running.stateful_set = get("statefulset/" + old.stateful_set, "StatefulSet " + old.stateful_set);
  const Node set{&running.stateful_set, {}, {}};
  for (const Node& volume : set["spec.template.spec.volumes"].items()) {
    if (volume["name"].text() != "config") {
      continue;
    }
    const bool secret = static_cast<bool>(volume["secret"]);
    const std::string name = volume[secret ? "secret.secretName" : "configMap.name"].text();
    const auto object = get((secret ? "secret/" : "configmap/") + name,
                            (secret ? "Secret " : "ConfigMap ") + chart::shown(name));
    const std::string text =
        Node{&object, {}, {}}["data"].member("extraconfig-from-values.hcl").text();
    const auto decoded = base64_decode(text);
    running.configuration = secret && decoded ? *decoded : text;
  }
  return running;
}

}  // namespace baokeeper::plugin
