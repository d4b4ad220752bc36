// Interface. The Kubernetes API as the operator uses it: one virtual seam between decisions and the
// network. Implementations: HttpApi (the real one) and sim::ApiServer's in-process client (tests).
// Every call has its own deadline inside; a deadline or a broken connection after a write was sent
// gives ErrorKind::Unknown: re-observe. Reads and idempotent writes are retried once on a stale
// keep-alive connection. Lifetime: outlives every task that uses it. Reactor thread only.
#pragma once

#include "baokeeper/async/task.hpp"
#include "baokeeper/base/reason.hpp"
#include "baokeeper/base/result.hpp"
#include "baokeeper/kube/object.hpp"
#include "baokeeper/kube/resource.hpp"

#include <chrono>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace baokeeper::kube {

struct ListOptions {
  std::string label_selector;
  std::string field_selector;
  int limit = 500;               // page size
  std::string continue_token;    // from the page before
  std::string resource_version;  // "" = most recent
};

struct ListPage {
  std::vector<Object> items;     // apiVersion and kind are filled in
  std::string resource_version;  // where a watch may start, on every page
  std::string continue_token;    // "" on the last page
};

struct WatchOptions {
  std::string label_selector;
  std::string field_selector;
  std::string resource_version;
  bool send_initial_events = false;  // WatchList: the list arrives as Added events, then a Bookmark
                                     // with initial_events_end
  std::chrono::seconds timeout{270};
  /// Faster, for a caller that keeps no event's object, and no copy of a part of it, beyond its
  /// next call of next() or the end of the stream.
  bool borrows_objects = false;
};

struct WatchEvent {
  enum class Type { Added, Modified, Deleted, Bookmark };
  Type type = Type::Bookmark;
  Object object;                    // bookmark: metadata.resourceVersion only
  bool initial_events_end = false;  // bookmark that ends a WatchList
};

class WatchStream {
 public:
  virtual ~WatchStream() = default;
  /// The next event. Errors: Gone (410, as status or as event), Timeout (silent past its idle
  /// margin), Unreachable (stream ended), others as the server says. After an error the stream is
  /// dead.
  virtual async::Task<Result<WatchEvent>> next() = 0;
};

struct WriteOptions {
  std::string field_manager = "baokeeper";
  std::string subresource;  // "status"
  bool force = false;       // apply: take over fields of other managers
  bool dry_run = false;
  bool unfenced = false;  // create only: goes out although this process leads no more, because what
                          // it keeps exists nowhere else and it can overwrite nothing
};

struct DeleteOptions {
  std::string uid;               // precondition; "" = none
  std::string resource_version;  // precondition; "" = none
  std::string propagation;       // "Background", "Foreground", "Orphan"; "" = server default
  std::optional<int> grace_seconds;
  std::string permit{};  // not sent: the server whose pod or volume may go (servers/quorum.hpp)
};

class Api {
 public:
  virtual ~Api() = default;

  virtual async::Task<Result<Object>> get(Ref ref) = 0;
  virtual async::Task<Result<ListPage>> list(Resource resource,
                                             std::string ns,
                                             ListOptions options) = 0;
  virtual async::Task<Result<std::unique_ptr<WatchStream>>> watch(Resource resource,
                                                                  std::string ns,
                                                                  WatchOptions options) = 0;
  /// POST. AlreadyExists when the name is taken. Not retried.
  virtual async::Task<Result<Object>> create(Ref ref, Object body, WriteOptions options) = 0;
  /// Server-side apply. Conflict when another manager owns a field and `force` is off.
  /// Misconfigured with reason kFieldNotInSchema when the server knows no such field.
  virtual async::Task<Result<Object>> apply(Ref ref, Object body, WriteOptions options) = 0;
  /// JSON merge patch (RFC 7386). Put metadata.resourceVersion into `patch` for optimistic
  /// concurrency: Conflict when it differs. A uid in `patch`, or in the body of apply(), that is
  /// not the live one is Conflict too; in the status of a custom resource the API server does not
  /// look at it, so that there only the version counts.
  virtual async::Task<Result<Object>> merge_patch(Ref ref, Object patch, WriteOptions options) = 0;
  /// DELETE with preconditions. Conflict when uid or resourceVersion differ, NotFound when it is
  /// gone. Gives the server's answer.
  virtual async::Task<Result<Object>> remove(Ref ref, DeleteOptions options) = 0;
  /// POST to a subresource or to a review kind: TokenRequest (ref = ServiceAccount, subresource
  /// "token"), TokenReview, SubjectAccessReview.
  virtual async::Task<Result<Object>> post(Ref ref, std::string subresource, Object body) = 0;
  /// GET of a non-resource path ("/openid/v1/jwks", "/version").
  virtual async::Task<Result<Object>> get_path(std::string path) = 0;
};

/// The server's schema of that kind is older than what is applied, or newer.
inline constexpr Reason kFieldNotInSchema = "FieldNotInSchema";

/// The Error for a Kubernetes Status answer. `reason` decides between AlreadyExists and Conflict
/// for 409 (AlreadyExists, Conflict), and Expired/Gone for 410. Source: apimachinery
/// metav1.StatusReason.
Error error_from_status(int http_status, const Object& status);

}  // namespace baokeeper::kube
