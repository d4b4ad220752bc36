// What single values must look like, whatever field they stand in. Each returns "" or the end of a
// sentence; see Check in fields.hpp.
#pragma once

#include "baokeeper/kube/object.hpp"

#include <string>
#include <string_view>

namespace baokeeper::api {

std::string_view text_of(const kube::json::value& value);  // "" when it is no string

std::string check_duration(const kube::json::value& value);  // positive Go duration
std::string check_server_duration(
    const kube::json::value& value);  // the same, or whole seconds, which the server takes too
std::string check_not_negative(const kube::json::value& value);
std::string check_cidr(const kube::json::value& value);
std::string check_ip_addresses(const kube::json::value& value);  // list
std::string check_networks(const kube::json::value& value);      // list of addresses or CIDRs
/// The same, and none so wide that it stands for everything.
std::string check_narrow_networks(const kube::json::value& value);
std::string check_ip_families(const kube::json::value& value);  // list: IPv4, IPv6, each once
std::string check_startup_patience(const kube::json::value& value);
std::string check_subject_names(const kube::json::value& value);  // list of DNS names (one leading
                                                                  // "*." allowed) or IP addresses
std::string check_dns_label(const kube::json::value& value);
std::string check_dns_subdomain(const kube::json::value& value);
/// Of a seal key: it goes into the servers' configuration, and beside their data.
std::string check_key_name(const kube::json::value& value);
std::string check_host(const kube::json::value& value);  // DNS name, one leading wildcard label
std::string check_path(const kube::json::value& value);  // of a URL
std::string check_octal(const kube::json::value& value);
std::string check_writable_path(
    const kube::json::value& value);  // in a volume of the pod: the image is read-only
std::string check_sha256(const kube::json::value& value);
std::string check_lines(const kube::json::value& value);  // one line without control characters

std::string check_program_image(const kube::json::value& value);   // see api/program_image.hpp
std::string check_request(const kube::json::value& value);         // token of a person's request
std::string check_upgrade_checks(const kube::json::value& value);  // list of overridable checks
std::string check_condition(const kube::json::value& value);       // of a request of self-init
std::string check_snapshot_size(const kube::json::value& value);   // bytes

bool is_ip_address(std::string_view text);
/// a.b.c.d/n or x::y/n with a prefix length in range.
bool is_cidr(std::string_view text);
/// RFC 1035: a lower-case letter first, then letters, digits and hyphens.
bool is_dns_label(std::string_view text);

}  // namespace baokeeper::api
