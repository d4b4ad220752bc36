// Rules that a table row cannot say: between fields, about names, about what runs. Each appends
// what it finds; none stops the others.
#pragma once

#include "baokeeper/api/supported.hpp"

namespace baokeeper::api {

using Problems = std::vector<FieldProblem>;

/// Appends a problem with the reason InvalidField.
void invalid(Problems& problems, std::string path, std::string message);
/// Appends a problem with the reason FieldNotSupported.
void not_supported(Problems& problems, std::string path, std::string message);

/// Appends a notice where an image of the other operator is named (see api/program_image.hpp).
void notice_replaced_image(std::string path, std::string_view image, Problems& notices);

/// True for a text that is absent or empty. One of another type is named by its shape.
bool is_missing(const Object& object, const schema::Field& field);

/// Secrets that `object` names in another namespace than `ns`.
void notice_references(const Object& object,
                       const std::string& path,
                       const std::string& ns,
                       Problems& notices);
void check_identity(const Cluster& cluster, Problems& problems);  // name, version, profile
void check_size(const Cluster& cluster, Problems& problems);      // replicas, storage, resources
void check_pods(const Cluster& cluster, Problems& problems);  // metadata, init container, restarts
/// Of the voters or the read replicas; `path` names the block.
void check_resources(const Object& resources, const std::string& path, Problems& problems);
void check_pod_metadata(const Object& metadata, const std::string& path, Problems& problems);
void check_read_replicas(const Cluster& cluster, Problems& problems);
void check_listener(const Cluster& cluster, Problems& problems);  // TLS and ports
void check_more_listeners(const Cluster& cluster, Problems& problems);
void notice_listeners(const Cluster& cluster, Problems& notices);
void check_pod_extras(const Cluster& cluster, Problems& problems);  // trust, env, volumes
void notice_scheduling(const Cluster& cluster, Problems& notices);
void check_tuning(const Cluster& cluster, Problems& problems);  // configuration, autopilot
void check_plugins(const Cluster& cluster, Problems& problems);
void notice_plugins(const Cluster& cluster, Problems& notices);
void check_least_versions(const Cluster& cluster, Problems& problems);
void check_edge(const Cluster& cluster, Problems& problems);  // ingress, gateway
void check_acme(const Cluster& cluster, Problems& problems);  // tls.mode ACME
void notice_edge(const Cluster& cluster, Problems& notices);
void check_metrics(const Cluster& cluster, Problems& problems);
void notice_metrics(const Cluster& cluster, Problems& notices);
void check_audit(const Cluster& cluster, Problems& problems);
void check_self_init(const Cluster& cluster, Problems& problems);
void check_recovery_keys(const Cluster& cluster, Problems& problems);
void check_move(const Cluster& cluster, Problems& problems);  // moveFrom
void check_restore_from(const Cluster& cluster, Problems& problems);
void notice_move(const Cluster& cluster, Problems& notices);
void check_image_verification(const Cluster& cluster, Problems& problems);

/// One audit device, declared or made by a request; `path` names it.
void check_audit_device(const Cluster& cluster,
                        const Object& device,
                        const std::string& path,
                        Problems& problems);

}  // namespace baokeeper::api
