// One object of the store, packed into a single allocation: a thousand clusters are twenty thousand
// of these, so they hold no strings of their own. Views that the accessors give are valid until the
// store changes, which is never while a caller does not await.
#pragma once

#include "baokeeper/kube/object.hpp"
#include "baokeeper/kube/resource.hpp"

#include <array>
#include <cstdint>
#include <memory>
#include <string>
#include <string_view>

namespace baokeeper::kube {

class Cached {
 public:
  Cached(const Cached&) = delete;
  Cached& operator=(const Cached&) = delete;

  const Resource& resource() const { return *resource_; }
  /// The cluster that the object belongs to; an OpenBaoCluster belongs to itself.
  const ClusterKey& cluster() const { return *cluster_; }
  ObjectKey key() const { return {std::string(namespace_name()), std::string(name())}; }
  std::string_view namespace_name() const { return part(Part::Namespace); }
  std::string_view name() const { return part(Part::Name); }
  std::string_view uid() const { return part(Part::Uid); }
  std::string_view resource_version() const { return part(Part::ResourceVersion); }
  /// UID of the owner reference with controller=true, or "".
  std::string_view controller_uid() const { return part(Part::ControllerUid); }
  /// Annotation openbao.org/rendered-hash, or "".
  std::string_view rendered_hash() const { return part(Part::RenderedHash); }
  /// True when metadata.deletionTimestamp is set.
  bool deleting() const { return deleting_; }
  /// Changes when, and only when, something that the store keeps of the object changes;
  /// resourceVersion alone does not count.
  std::uint64_t digest() const { return digest_; }
  /// Hash of the desired rendering that this state was found equal to, 0 when it is not known to
  /// equal any.
  std::uint64_t matched() const { return matched_; }
  /// Canonical JSON text of what is kept (see kube/strip.hpp), perhaps packed: Store::parse reads
  /// it. "" once Store::mark_matched has dropped it.
  std::string_view body() const { return part(Part::Body); }
  bool has_body() const { return !body().empty(); }

 private:
  friend class Store;
  enum class Part : std::size_t {
    Namespace,
    Name,
    Uid,
    ResourceVersion,
    ControllerUid,
    RenderedHash,
    Body
  };
  static constexpr std::size_t kParts = 7;

  Cached() = default;
  std::string_view part(Part part) const {
    const auto index = static_cast<std::size_t>(part);
    const std::uint32_t begin = index == 0 ? 0 : ends_[index - 1];
    return {text_.get() + begin, ends_[index] - begin};
  }
  void pack(const std::array<std::string_view, kParts>& parts);

  const Resource* resource_ = nullptr;
  const ClusterKey* cluster_ = nullptr;
  std::unique_ptr<char[]> text_;
  std::array<std::uint32_t, kParts> ends_{};
  std::uint16_t seen_ = 0;  // the relist that last listed it
  bool deleting_ = false;
  bool ahead_ = false;  // taken from an answer to our own write: the watch may lag behind it
  std::uint64_t digest_ = 0;
  std::uint64_t matched_ = 0;
};

}  // namespace baokeeper::kube
