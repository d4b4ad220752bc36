// Parts of a container image's reference: REGISTRY/REPOSITORY:TAG@DIGEST. Pure.
#pragma once

#include <string>
#include <string_view>

namespace baokeeper {

/// "" when it has none.
std::string_view image_tag(std::string_view reference);

/// Whether a container runtime takes both for the same image: "openbao/openbao:2.6.2" is short for
/// "docker.io/openbao/openbao:2.6.2", "nginx" for "docker.io/library/nginx:latest", and where there
/// is a digest, nobody looks at the tag. One with a digest and one without may differ.
bool same_image(std::string_view a, std::string_view b);

/// Whether a pod that has `found` may have been made with `asked`. Admission webhooks put a mirror
/// in the place of registry and repository, and add a digest or put it in the place of the tag.
bool may_stand_for(std::string_view found, std::string_view asked);

/// The reference with this digest, which decides what runs; the tag stays for people.
std::string with_digest(std::string_view reference, std::string_view digest);

}  // namespace baokeeper
