// The steps of one write, which sync_write() puts in order. Reactor thread only.
#pragma once

#include "answers/answers.hpp"
#include "configurations.hpp"

namespace baokeeper::management {

// observe_write.cpp
/// Fills `view` from the manifest, its Secrets, the server's schema, the record and OpenBao.
Problem observe_write(Comparison& run, WriteView& view);
Effect read_live(Pass& pass, WriteView& view);

// records.cpp
/// Without that mount, a request could be sent and not recorded, again and again.
Problem restore_records_mount(Comparison& run);
async::Task<Result<Record>> read_record(Pass& pass, std::string endpoint);
/// Deletes one that says nothing.
Effect write_record(Pass& pass, std::string endpoint, Record record);
/// Only if it differs from `view.record`.
Effect store_record(Pass& pass, WriteView& view, Record record);
/// What is known of an item under its former name passes on.
Problem inherit(Pass& pass, WriteView& view, Line former);
/// Ends a pending record whose request is known to have had no effect.
Effect take_record_back(Pass& pass, WriteView& view);

// delete_item.cpp
/// `evidence` ends the Event's message.
Problem delete_item(
    Comparison& run, Line& line, std::optional<Mount> mount, Record record, std::string evidence);
/// An item that is declared again is then a new one, unless OpenBao can undelete it.
Effect forget_item(Pass& pass, Line line, std::optional<Mount> mount, Record record);

// aliases.cpp
/// Gives each its accessor, and replaces the references in its name.
Problem resolve_aliases(Comparison& run, WriteView& view);
/// The group or entity of that line, if it has another name now that no manifest declares.
Answer find_renamed(Comparison& run, Line line);
/// Where another group or entity has an alias of the item: that one becomes the item, gives the
/// alias up, or is named in the outcome.
Problem claim_aliases(Comparison& run, WriteView& view);
/// Where a new alias cannot be had, those that have left the manifest go all the same.
Problem drop_former_aliases(Comparison& run, WriteView& view);
/// `existed`: OpenBao had the group or entity before this comparison.
Problem sync_aliases(Comparison& run, WriteView& view, Line& line, bool existed);

// secrets.cpp
/// One that does not exist has no object.
async::Task<Result<KeptSecret>> read_kept_secret(Pass& pass, std::string name);
Outcome secret_not_read(std::string_view name, const Error& error);

/// Writes `values` into that very version of the Secret, or creates it. A dry run only finds out
/// whether the API server would take them.
Problem keep_values(Pass& pass, KeptSecret secret, kube::Object values, Mark mark, bool dry_run);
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

// credentials.cpp
Effect read_credential(Pass& pass, WriteView& view);
/// Registers a secret ID of the manifest's own, unless the role has it. Gives OpenBao's answer.
Answer register_secret_id(Pass& pass, const WriteView& view, kube::Object body);
/// The secret ID or token before the last one goes only once the Secret has the new one.
Problem end_former_credential(Pass& pass, WriteView& view);
/// `item`: the write that has made it.
Effect end_credential(Pass& pass, Place item, Makes kind, std::string accessor);
/// Notes in the record that the token or secret ID has to be replaced, if a duty says so.
Problem follow_its_role(Pass& pass, WriteView& view);
/// Before the request: a secret ID gets its tag, and the record the duties that are older.
void prepare_credential(const Pass& pass, const WriteView& view, WriteStep& step);
/// Those duties leave its token alone.
void spare_own_token(const Pass& pass, const WriteView& view);
/// REQUIRES: the record is of an earlier revision than OpenBao has had since.
Problem end_restored_credential(Comparison& run, const WriteView& view);

// withdrawal/former_rights.cpp
/// For a change at that item; nothing where it issues nothing. See duty_for().
std::optional<Duty> duty_of(const Comparison& run, const WriteView& view);
/// Adds what a role or group still has of its former rights, and takes on the duty for a change
/// that somebody has undone. `record` is to be stored afterwards.
async::Task<Outcome> follow_former_rights(
    Comparison& run, const WriteView& view, Record& record, Outcome outcome, bool is_revised);
/// Deletes an external group whose members would stay for ever. The comparison makes it again.
Problem drop_former_members(Comparison& run, WriteView& view, Line& line);
/// LeftBehind for as long as what an earlier release has left at `time` may last.
std::optional<Outcome> why_former_tokens_are_listed(api::WallTime time,
                                                    api::WallTime now,
                                                    std::string_view way_out);

// authorities.cpp
/// The issuer that the item has made, or else the one that the mount issues with.
Effect read_issuer(Pass& pass, WriteView& view);
/// The issuer with the item's certificate, and with its key if the item brings one.
Effect read_imported_issuer(Pass& pass, WriteView& view);
/// Whether the CA that has to sign is there, and takes the request.
Problem check_signer(Comparison& run, const WriteView& view);
/// Generates the key, has it signed and imports the certificate; whatever is still to do.
Effect make_intermediate(Comparison& run, WriteView& view, kube::Object body);
/// All that the item has made, each with its key unless another issuer has that too.
Effect delete_authorities(Pass& pass, Place item, std::string mount, Record record);
/// A renewed CA first takes the place of the former one.
Problem check_issuer(Pass& pass, WriteView& view);
/// It may take the place of the default issuer. `is_new`: this comparison has imported it.
Problem check_imported_issuer(Comparison& run, const WriteView& view, bool is_new);
/// Tells OpenBao's warning that a certificate ends sooner than was asked for, or that it made
/// nothing.
void tell_warnings(const Comparison& run, const WriteView& view, const kube::Object& answer);

}  // namespace baokeeper::management
