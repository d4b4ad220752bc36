#include "sim/bao/made/makers.hpp"

#include "baokeeper/base/json.hpp"

#include <fmt/format.h>

namespace baokeeper::sim {
namespace {

namespace json = boost::json;

std::string path_in(const MountCall& call, std::string_view rest) {
  return fmt::format("{}/{}", call.mount, rest);
}

json::object made_at(const MountCall& call, std::string_view rest) {
  const auto stored = call.storage.get(path_in(call, rest), call.applied);
  return stored && stored->is_object() ? stored->get_object() : json::object();
}

std::string member_of(const json::object& object, std::string_view name) {
  return std::string(json_members::text_at(object, {name}));
}

/// One more of what this path makes; `number` is its number.
LogicalWrite one_more(const MountCall& call, std::int64_t& number) {
  number = json_members::number_at(made_at(call, call.rest), {"made"}) + 1;
  return {.stored = json::object{{"made", number}}};
}

void add_issuer(const MountCall& call, LogicalWrite& write, const std::string& key) {
  const std::string id = "issuer-of-" + key;
  write.more[path_in(call, "issuer/" + id)] =
      json::object{{"issuer_id", id}, {"key_id", key}, {"usage", "issuing-certificates"}};
  if (made_at(call, "config/issuers").empty()) {
    write.more[path_in(call, "config/issuers")] = json::object{{"default", id}};
  }
  write.answer["issuer_id"] = id;
}

LogicalWrite plan_signing_request(const MountCall& call, const json::object& data) {
  LogicalWrite write;
  std::string key;
  if (call.rest.ends_with("/existing")) {
    for (const std::string& id : call.storage.list(path_in(call, "key/"), call.applied)) {
      key = member_of(made_at(call, "key/" + id), "key_name") == member_of(data, "key_ref") ? id
                                                                                            : key;
    }
  } else {
    std::int64_t number = 0;
    write = one_more(call, number);
    key = fmt::format("key-{}", number);
    write.more[path_in(call, "key/" + key)] =
        json::object{{"key_name", member_of(data, "key_name")}};
  }
  write.answer = {{"csr", key}, {"key_id", key}};
  return write;
}

std::optional<LogicalWrite> plan_pki_write(const MountCall& call, const json::object& data) {
  LogicalWrite write;
  if (call.rest.starts_with("root/generate/")) {
    std::int64_t number = 0;
    write = one_more(call, number);
    add_issuer(call, write, fmt::format("root-{}", number));
  } else if (call.rest.starts_with("intermediate/generate/")) {
    write = plan_signing_request(call, data);
  } else if (call.rest.ends_with("/sign-intermediate")) {
    write.answer["certificate"] = member_of(data, "csr");  // it names its key
  } else if (call.rest == "intermediate/set-signed") {
    const std::string chain = member_of(data, "certificate");
    add_issuer(call, write, chain.substr(0, chain.find('\n')));
  } else {
    return std::nullopt;
  }
  return write;
}

json::object listed_with_details(const MountCall& call, const std::string& folder) {
  json::object list;
  for (const std::string& id : call.storage.list(path_in(call, folder), call.applied)) {
    json::object& details = json_members::make_at(list, {"key_info", id}) =
        made_at(call, folder + id);
    details["is_default"] = id == member_of(made_at(call, "config/issuers"), "default");
    list.emplace("keys", json::array()).first->value().as_array().emplace_back(id);
  }
  return list;
}

}  // namespace

std::optional<LogicalWrite> plan_maker_write(const MountCall& call, const json::object& data) {
  if (call.type == "pki") {
    return plan_pki_write(call, data);
  }
  if (call.type == "transit" && call.rest.starts_with("hmac/")) {
    if (!call.storage.get(
            path_in(call, fmt::format("keys{}", call.rest.substr(call.rest.find('/')))),
            call.applied)) {
      return LogicalWrite{.status = 400, .error = "encryption key not found"};
    }
    return LogicalWrite{.answer = {{"hmac", "vault:v1:of-" + member_of(data, "input")}}};
  }
  const std::string role(call.rest.substr(0, call.rest.find("/secret-id")));
  if (call.type != "approle" || role == call.rest) {
    return std::nullopt;
  }
  if (made_at(call, role).empty()) {
    return LogicalWrite{.status = 404, .error = "role does not exist"};
  }
  LogicalWrite write;
  if (call.rest.ends_with("/lookup")) {
    const std::string accessor = member_of(data, "secret_id_accessor");
    return call.storage.get(path_in(call, role + "/secret-id/" + accessor), call.applied)
               ? LogicalWrite{.answer = {{"secret_id_accessor", accessor}}}
               : LogicalWrite{.status = 404, .error = "failed to find accessor entry"};
  }
  if (call.rest.ends_with("/destroy")) {
    write.path = path_in(call, role + "/secret-id/" + member_of(data, "secret_id_accessor"));
    return write;
  }
  std::int64_t number = 0;
  write = one_more(call, number);
  const std::string accessor = fmt::format("accessor-{}", number);
  write.more[path_in(call, role + "/secret-id/" + accessor)] = json::object();
  write.answer = {{"secret_id", fmt::format("{}{}", kSecretId, number)},
                  {"secret_id_accessor", accessor}};
  return write;
}

std::optional<json::object> read_made(const MountCall& call) {
  if (call.type == "approle" && call.rest.ends_with("/role-id")) {
    return json::object{{"role_id", "id-of-the-role"}};
  }
  if (call.type == "pki" && (call.rest == "issuers" || call.rest == "keys")) {
    return listed_with_details(call, call.rest == "keys" ? "key/" : "issuer/");
  }
  if (call.type == "pki" && call.rest == "issuer/default") {
    return made_at(call, "issuer/" + member_of(made_at(call, "config/issuers"), "default"));
  }
  return std::nullopt;
}

}  // namespace baokeeper::sim
