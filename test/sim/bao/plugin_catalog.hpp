// The plugins that are not built in: what a server's configuration declares, what the catalog in
// the data holds, and what a server makes of the two. A simulated image has every program but those
// whose names begin with "missing"; a download works wherever it is switched on. Pure.
// test/contract/bao/plugins_test.cpp holds real servers to the same.
#pragma once

#include "sim/bao/storage.hpp"

#include <boost/json.hpp>

#include <string>
#include <string_view>

namespace baokeeper::sim {

inline constexpr std::string_view kPluginCatalog = "sys/plugins/catalog/";

/// Where the data keeps one version of a plugin. `plugin`: "auth/ldap".
std::string plugin_record_path(std::string_view plugin, std::string_view version);
/// What is kept there for a plugin that a person registers.
boost::json::object registered_by_hand(std::string_view command);

/// Adds what is registered to `catalog`, the data of GET sys/plugins/catalog.
void add_registered(boost::json::object& catalog, const Storage& storage, Index applied);

struct PluginHost {
  std::string_view version;
  std::string_view config;
  bool leads = false;  // a standby only compares, and so misses a program that is missing
};

/// Whether a server of this configuration has the program of a KMS plugin.
bool has_kms_program(std::string_view config, std::string_view name);

/// The words with which the server's setup after unsealing fails; "" where it does not.
std::string plugin_setup_error(const PluginHost& host, const Storage& storage, Index applied);

/// What a new leader writes. REQUIRES: its setup does not fail
void register_declared(const PluginHost& host, Storage& storage, Index index);

}  // namespace baokeeper::sim
