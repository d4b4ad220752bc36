// What a cluster has outside of its namespace, where no owner reference reaches: its entry in the
// binding for token reviews, and the copies of ConfigMap <c>-connection.
#pragma once

#include "../pass.hpp"

namespace baokeeper::workload {

/// For a cluster that is being deleted. Only a failure that passes is noted: a missing right holds
/// no deletion up.
async::Task<void> leave_token_review_binding(Pass& pass);
async::Task<void> delete_connection_copies(Pass& pass);

}  // namespace baokeeper::workload
