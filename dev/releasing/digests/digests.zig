// The two functions of OpenSSL that the kubectl plugin's code calls, from the library of its cross-compiler:
// there is no OpenSSL to link for macOS (dev/plugin).
const hash = @import("std").crypto.hash;

export fn SHA256(bytes: [*]const u8, size: usize, digest: *[32]u8) *[32]u8 {
    hash.sha2.Sha256.hash(bytes[0..size], digest, .{});
    return digest;
}

export fn SHA1(bytes: [*]const u8, size: usize, digest: *[20]u8) *[20]u8 {
    hash.Sha1.hash(bytes[0..size], digest, .{});
    return digest;
}
