#include "baokeeper/api/one_secret/exchange.hpp"

#include "baokeeper/kube/object.hpp"

#include <boost/describe/enum_from_string.hpp>

#include <algorithm>

namespace baokeeper::api {
namespace {

bool has_control_letter(std::string_view text) {
  return std::ranges::any_of(text, [](unsigned char letter) { return letter < ' '; });
}

std::string exchanged_text(const kube::Object& object, std::string_view name) {
  return std::string(kube::text_at(object, {name}));
}

std::vector<std::string> exchanged_texts(const kube::Object& object, std::string_view name) {
  std::vector<std::string> texts;
  for (const auto& element : kube::array_at(object, {name})) {
    if (const auto* text = element.if_string()) {
      texts.emplace_back(*text);
    }
  }
  return texts;
}

template <class Enum>
bool read_exchanged(const kube::Object& object, std::string_view name, Enum& value) {
  return boost::describe::enum_from_string(exchanged_text(object, name).c_str(), value);
}

kube::Object outcome_object(const SecretOutcome& secret) {
  const auto list = [](const std::vector<std::string>& texts) {
    return kube::json::array(texts.begin(), texts.end());
  };
  kube::Object object;
  object["path"] = secret.path;
  object["state"] = enum_name(secret.state);
  object["added"] = list(secret.added);
  object["changed"] = list(secret.changed);
  object["removed"] = list(secret.removed);
  object["obstacle"] = secret.obstacle;
  object["notes"] = list(secret.notes);
  object["stamp"] = secret.stamp;
  object["version"] = secret.version;
  object["value"] = secret.value.reveal();
  return object;
}

}  // namespace

bool SecretOutcome::can_be_put_back() const {
  return (state == SecretState::Differs || state == SecretState::Missing) && obstacle.empty();
}

std::string secret_path_problem(std::string_view path) {
  if (path.ends_with('/')) {
    path.remove_suffix(1);
  }
  const std::string framed = "/" + std::string(path) + "/";
  const auto has = [&framed](std::string_view part) {
    return framed.find(part) != std::string::npos;
  };
  if (has("//") || has("/./") || has("/../") || has_control_letter(path)) {
    return "must be a mount and a path below it, such as secret/shop/db, without empty parts, . "
           "and ..";
  }
  return {};
}

Sensitive<std::string> to_text(const SecretRequest& request) {
  kube::Object object;
  object["token"] = request.token.reveal();
  object["namespace"] = request.ns;
  object["path"] = request.path;
  object["action"] = enum_name(request.action);
  object["inParts"] = request.in_parts;
  object["from"] = request.from;
  kube::Object& agreed = object["agreed"].emplace_object();
  for (const auto& [path, stamp] : request.agreed) {
    agreed[path] = stamp;
  }
  return Sensitive<std::string>(kube::json::serialize(object) + "\n");
}

Sensitive<std::string> to_text(const SecretAnswer& answer) {
  kube::Object object;
  object["error"] = answer.error;
  object["unnamed"] = answer.unnamed;
  object["more"] = answer.more;
  kube::json::array& secrets = object["secrets"].emplace_array();
  for (const auto& secret : answer.secrets) {
    secrets.emplace_back(outcome_object(secret));
  }
  return Sensitive<std::string>(kube::json::serialize(object) + "\n");
}

Result<SecretRequest> parse_secret_request(std::string_view text) {
  const auto parsed = kube::parse_or_null(text);
  const kube::Object* object = parsed.if_object();
  SecretRequest request;
  if (object == nullptr || !read_exchanged(*object, "action", request.action)) {
    return make_error(ErrorKind::Malformed,
                      "The reader does not understand the request. Use the plugin of the "
                      "operator's release.");
  }
  request.token = Sensitive<std::string>(exchanged_text(*object, "token"));
  request.ns = exchanged_text(*object, "namespace");
  request.path = exchanged_text(*object, "path");
  request.in_parts = kube::flag_at(*object, {"inParts"});
  request.from = exchanged_text(*object, "from");
  // Both become headers.
  if (request.token.empty() || has_control_letter(request.token.reveal()) ||
      has_control_letter(request.ns)) {
    return make_error(ErrorKind::Malformed, "BAO_TOKEN and BAO_NAMESPACE must be one line each.");
  }
  std::string problem = secret_path_problem(request.path);
  for (const auto& member : kube::object_at(*object, {"agreed"})) {
    const auto* stamp = member.value().if_string();
    request.agreed.emplace(member.key(), stamp == nullptr ? std::string() : std::string(*stamp));
    problem = problem.empty() ? secret_path_problem(member.key()) : problem;
  }
  if (!problem.empty()) {
    return make_error(ErrorKind::Malformed, "The path " + problem);
  }
  return request;
}

Result<SecretAnswer> parse_secret_answer(std::string_view text) {
  const Error unreadable =
      make_error(ErrorKind::Malformed,
                 "The reader's answer cannot be read. Use the plugin of the operator's release.");
  const auto parsed = kube::parse_or_null(text);
  const kube::Object* object = parsed.if_object();
  if (object == nullptr || !kube::at(*object, {"secrets"}).is_array()) {
    return unreadable;
  }
  SecretAnswer answer;
  answer.error = exchanged_text(*object, "error");
  answer.unnamed = kube::number_at(*object, {"unnamed"});
  answer.more = kube::flag_at(*object, {"more"});
  for (const auto& element : kube::array_at(*object, {"secrets"})) {
    const kube::Object* one = element.if_object();
    SecretOutcome& secret = answer.secrets.emplace_back();
    if (one == nullptr || !read_exchanged(*one, "state", secret.state)) {
      return unreadable;
    }
    secret.path = exchanged_text(*one, "path");
    secret.added = exchanged_texts(*one, "added");
    secret.changed = exchanged_texts(*one, "changed");
    secret.removed = exchanged_texts(*one, "removed");
    secret.obstacle = exchanged_text(*one, "obstacle");
    secret.notes = exchanged_texts(*one, "notes");
    secret.stamp = exchanged_text(*one, "stamp");
    secret.version = kube::number_at(*one, {"version"});
    secret.value = Sensitive<std::string>(exchanged_text(*one, "value"));
  }
  return answer;
}

}  // namespace baokeeper::api
