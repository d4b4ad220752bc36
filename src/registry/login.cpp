#include "baokeeper/registry/login.hpp"

#include "baokeeper/base/base64.hpp"
#include "baokeeper/base/url.hpp"

#include <boost/json.hpp>

#include <algorithm>
#include <utility>

namespace baokeeper::registry {
namespace {

namespace json = boost::json;

std::string_view member_text(const json::object& object, std::string_view name) {
  const auto* value = object.if_contains(name);
  const auto* text = value == nullptr ? nullptr : value->if_string();
  return text == nullptr ? std::string_view() : std::string_view(*text);
}

/// Whether a host name fits one in which "*" stands for one part between dots.
bool host_fits(std::string_view pattern, std::string_view host) {
  for (;;) {
    const auto wanted = pattern.substr(0, pattern.find('.'));
    const auto part = host.substr(0, host.find('.'));
    if (wanted != "*" && wanted != part) {
      return false;
    }
    const bool last = wanted.size() == pattern.size();
    if (last || part.size() == host.size()) {
      return last && part.size() == host.size();
    }
    pattern.remove_prefix(wanted.size() + 1);
    host.remove_prefix(part.size() + 1);
  }
}

bool path_fits(std::string_view pattern, std::string_view repository) {
  while (pattern.ends_with('/')) {
    pattern.remove_suffix(1);
  }
  return repository.starts_with(pattern) &&
         (pattern.empty() || repository.size() == pattern.size() ||
          repository[pattern.size()] == '/');
}

/// `entry`: "registry.example.com/team", also with a scheme, as older tools write it.
bool is_for(std::string_view entry, const ImageName& image) {
  const Url url = split_url(entry, "/");
  const std::string_view host = url.authority;
  std::string_view path = url.target;
  path.remove_prefix(path.empty() ? 0 : 1);
  if (host == "index.docker.io" || host == "docker.io" || host == "registry-1.docker.io") {
    const bool versioned = path.starts_with("v1") || path.starts_with("v2");
    return image.registry == "docker.io" && (versioned || path_fits(path, image.repository));
  }
  return host_fits(host, image.registry) && path_fits(path, image.repository);
}

Login login_in(const json::object& entry) {
  const auto user = member_text(entry, "username");
  const auto password = member_text(entry, "password");
  if (!user.empty() && !password.empty()) {
    return Login(std::string(user) + ":" + std::string(password));
  }
  auto both = base64_decode(member_text(entry, "auth"));
  const bool whole = both && both->find(':') != std::string::npos;
  return whole ? Login(std::move(both).value()) : Login();
}

}  // namespace

std::vector<Login> logins_for(const ImageName& image, const Sensitive<std::string>& config) {
  boost::system::error_code error;
  const json::value parsed = json::parse(config.reveal(), error);
  const auto* file = error ? nullptr : parsed.if_object();
  const auto* auths = file == nullptr ? nullptr : file->if_contains("auths");
  if (file != nullptr && auths == nullptr) {
    auths = &parsed;  // a .dockercfg has the same entries with nothing around them
  }
  std::vector<std::pair<std::string, Login>> found;
  if (auths != nullptr && auths->is_object()) {
    for (const auto& entry : auths->get_object()) {
      if (entry.value().is_object() && is_for(entry.key(), image)) {
        found.emplace_back(entry.key(), login_in(entry.value().get_object()));
      }
    }
  }
  std::sort(found.begin(), found.end(), [](const auto& one, const auto& other) {
    return std::pair(other.first.size(), one.first) < std::pair(one.first.size(), other.first);
  });
  std::vector<Login> logins;
  for (auto& [name, login] : found) {
    if (!login.empty()) {
      logins.push_back(std::move(login));
    }
  }
  return logins;
}

}  // namespace baokeeper::registry
