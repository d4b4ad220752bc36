// The copy that single secrets are read from: the Disposable cluster of a restore with
// spec.secretsFor. Nobody can log in to it. Only its reader, a pod with our program, reaches the
// listener on which the copy's own recovery key gives a root token. Pure.
#pragma once

#include "baokeeper/api/restore.hpp"

#include <string>
#include <string_view>

namespace baokeeper::api {

/// The copy's listener that serves sys/generate-root.
inline constexpr int kReaderPort = 8210;
/// On the reader's pod: the name of its copy.
inline constexpr std::string_view kReaderOfLabel = "openbao.org/reader-of";
inline constexpr std::string_view kReaderContainer = "reader";
/// On a copy whose pod runs as the live cluster's ServiceAccount, because a KMS trusts that name.
/// The copy neither writes that account nor its Role.
inline constexpr std::string_view kBorrowedAccountAnnotation = "openbao.org/borrowed-account";
/// On a restore with spec.secretsFor, whose spec cannot change: a longer cleanupAfterSeconds. The
/// plugin raises it while the reader works on a large subtree.
inline constexpr std::string_view kKeepCopyAnnotation = "openbao.org/keep-seconds";

/// spec.secretsFor: the live cluster whose policies decide. "" for every other restore.
std::string secrets_for(const Restore& restore);
/// The reader's pod and its NetworkPolicy.
std::string reader_name(std::string_view copy);

/// Gives the copy the reader's listener, and marks an account that the template names as borrowed.
void prepare_for_reader(Cluster& copy);
bool borrows_account(const Cluster& cluster);

/// The Secret with the previous static key of `live`, or with credentials that were written into
/// its spec; "" for none. No other cluster may name those of the operator, so the copy gets a copy.
std::string lent_secret(const Cluster& live);
std::string lent_secret_name(std::string_view copy);

/// spec.clusterTemplate for the copy `name`, which can open the snapshots of `live`. It names
/// Secrets and holds no value of one. REQUIRES: live.release()
Object copy_template(const Cluster& live, std::string_view name);
/// Adds to a copy's spec what a template cannot say: how pods of `live` reach DNS and the API
/// server, and what admission asks of them.
void add_surroundings(Object& spec, const Cluster& live);

}  // namespace baokeeper::api
