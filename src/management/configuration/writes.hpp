// The steps of one write, which sync_write() puts in order. A step that gives an Outcome ends the
// item's comparison with it. Reactor thread only.
#pragma once

#include "configurations.hpp"
#include "decide_write.hpp"
#include "names/decide_aliases.hpp"

namespace baokeeper::management {

using Problem = async::Task<std::optional<Outcome>>;

// observe_write.cpp
/// Fills `view` from the manifest, its Secrets, the server's schema, the record and OpenBao.
Problem observe_write(Comparison& run, WriteView& view);
async::Task<Result<Done>> read_live(Pass& pass, WriteView& view);
async::Task<Result<Record>> read_record(Pass& pass, std::string endpoint);
/// Only if it differs from `view.record`.
async::Task<Result<Done>> store_record(Pass& pass, WriteView& view, Record record);
/// Ends a pending record whose request is known to have had no effect.
async::Task<Result<Done>> take_record_back(Pass& pass, WriteView& view);

// aliases.cpp
/// Gives each its accessor, and replaces the references in its name.
Problem resolve_aliases(Comparison& run, Item item, std::vector<Alias>& aliases);
/// `wanted`: nothing where the item has no such list. `existed`: OpenBao had the group or entity
/// before this comparison.
Problem sync_aliases(Comparison& run,
                     WriteView& view,
                     Line& line,
                     std::optional<std::vector<Alias>> wanted,
                     bool existed);

// passwords.cpp
/// Gives each field with `generate` its value, which it makes where there is none yet.
Problem generate_passwords(Pass& pass, WriteView& view);

// answers.cpp
/// Before a request that is sent once: whether its answer could be kept.
Problem prepare_answer(Pass& pass, const WriteView& view);
/// Keeps `answer` in memory, until settle_answer() has stored it.
void hold_answer(Pass& pass, const WriteView& view, const kube::Object& answer);
/// Ends a pending record with the answer that memory or the Secret has, if either does.
Problem settle_answer(Pass& pass, WriteView& view);
/// Keeps the values of toSecret that a read shows current, and looks for those that came once.
Problem sync_secret(Comparison& run, const WriteView& view);

// credentials.cpp: secret IDs and tokens
async::Task<Result<Done>> read_credential(Pass& pass, WriteView& view);
/// Registers a secret ID of the manifest's own, unless the role has it. Gives OpenBao's answer.
async::Task<Result<kube::Object>> register_secret_id(Pass& pass,
                                                     const WriteView& view,
                                                     kube::Object body);
/// `item`: the write that has made it.
async::Task<Result<Done>> end_credential(Pass& pass, Place item, Makes kind, std::string accessor);

// authorities.cpp
/// The issuer that the item has made, or else the one that the mount issues with.
async::Task<Result<Done>> read_issuer(Pass& pass, WriteView& view);
/// The issuer with the item's certificate, and with its key if the item brings one.
async::Task<Result<Done>> read_imported_issuer(Pass& pass, WriteView& view);
/// Whether the CA that has to sign is there, and takes the request.
Problem check_signer(Comparison& run, const WriteView& view);
/// Generates the key, has it signed and imports the certificate; whatever is still to do.
async::Task<Result<Done>> make_intermediate(Comparison& run, WriteView& view, kube::Object body);
/// All that the item has made, each with its key unless another issuer has that too.
async::Task<Result<Done>> delete_authorities(Pass& pass,
                                             Place item,
                                             std::string mount,
                                             Record record);
/// A renewed CA first takes the place of the former one.
Problem check_issuer(Pass& pass, WriteView& view);
/// Tells OpenBao's warning that a certificate ends sooner than was asked for, or that it made
/// nothing.
void tell_warnings(const Comparison& run, const WriteView& view, const kube::Object& answer);

}  // namespace baokeeper::management
