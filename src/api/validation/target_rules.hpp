// What an object store's target may say, wherever it stands: in spec.backup.target of an
// OpenBaoCluster and in spec.source.target of an OpenBaoRestore.
#pragma once

#include "field_rules.hpp"
#include "fields.hpp"

#include "baokeeper/api/store_target.hpp"

#include <string>
#include <string_view>

namespace baokeeper::api {

/// The rules for the single fields of `target`.
void add_target_rules(FieldTable& table, const schema::StoreTarget& target);

/// Rules between the fields of a target. `shown`: its path in messages. `hardened`: the cluster's
/// profile is Hardened.
void check_store_target(const Object& target,
                        const std::string& shown,
                        bool hardened,
                        Problems& problems);

/// What works, and not as its author may think.
void notice_store_target(const Object& target, const std::string& shown, Problems& notices);

/// "" for a name of a bucket or container, else the end of a sentence.
std::string check_bucket(const kube::json::value& value);
/// The same for a prefix of keys, and for a whole key.
std::string check_key_prefix(const kube::json::value& value);
std::string check_object_key(const kube::json::value& value);
/// The same for the URL of an object store. It looks at the text only: whether the addresses that a
/// name turns out to have may be reached is asked where they are dialled.
std::string check_store_url(const kube::json::value& value);
/// The same for the URL of a proxy.
std::string check_proxy_url(const kube::json::value& value);

}  // namespace baokeeper::api
