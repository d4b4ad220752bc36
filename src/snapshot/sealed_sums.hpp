// SHA256SUMS.sealed of a snapshot is a protocol buffer in which the seal names its key in clear
// text: BlobInfo.key_info.key_id of go-kms-wrapping. Pure; nothing is decrypted.
#pragma once

#include <string>
#include <string_view>

namespace baokeeper::snapshot {

/// "" if the bytes name no key, or its name is not fit for a message.
std::string seal_key_id_of(std::string_view sealed_sums);

}  // namespace baokeeper::snapshot
