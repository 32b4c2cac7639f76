// The stable IDs of fields, and how to add and find fields by them. Logic never reads a field's label.
#pragma once

#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "view/observation.h"

namespace paxoscope {

/// The IDs of the fields that code outside a protocol reads. A protocol gives its other fields IDs of
/// its own.
namespace field_id {
inline constexpr char kRole[] = "role";
inline constexpr char kLog[] = "log";  ///< Stands for ServerView::cells.
inline constexpr char kLogLength[] = "log_length";
inline constexpr char kDecidedIndex[] = "decided_index";
inline constexpr char kAppliedIndex[] = "applied_index";
inline constexpr char kNextIndex[] = "next_index";  ///< An index per peer, at a Raft leader.
/// An index per peer, up to which a Raft, OmniPaxos or VR leader knows the peer to hold its log. Its kind is
/// text until the peer has answered an OmniPaxos leader.
inline constexpr char kMatchIndex[] = "match_index";
/// A Raft leader's row about itself. Its value's number is its own matchIndex.
inline constexpr char kOwnProgress[] = "own_progress";
inline constexpr char kPromised[] = "promised";               ///< An epoch.
inline constexpr char kAcceptedBallot[] = "accepted_ballot";  ///< An epoch.
inline constexpr char kAcceptedValue[] = "accepted_value";    ///< A command, if there is an accepted ballot.
inline constexpr char kLearnedValue[] = "learned_value";      ///< A command, if the decided index is 1.
inline constexpr char kOwnBallot[] = "own_ballot";            ///< An epoch.
inline constexpr char kYesVotes[] = "yes_votes";              ///< Servers, at a transaction's coordinator.
inline constexpr char kAcknowledged[] = "acknowledged";       ///< Servers, at a transaction's coordinator.
inline constexpr char kValue[] = "value";  ///< The value that a Paxos or register message carries.
}  // namespace field_id

struct FieldName {
  std::string_view id;
  std::string_view label;
  std::string_view variable = {};  ///< Its name in the paper and the pseudo-code.
};

/// Returns the text that a variable of another kind shows until it has a value.
inline FieldValue placeholder_value(std::string text) {
  return {FieldKind::text, std::move(text), {}, {}, -1};
}
inline bool is_placeholder(const FieldValue& value) {
  return value.kind == FieldKind::text && value.number < 0;
}

/// Appends to ServerView::fields, and returns the new field. A `durable` one survives a crash.
Field& add_field(ServerView& view, const FieldName& name, FieldValue value, bool durable = false);
/// Appends a volatile variable to ServerView::details, and returns it.
Field& add_detail(ServerView& view, std::string_view id, std::string_view variable, FieldValue value);
/// Appends `variable[peer]`, an element of a leader's array, to ServerView::details.
void add_peer_detail(ServerView& view, std::string_view id, std::string_view variable, ServerId peer,
                     FieldValue value);
/// Appends to MessageView::fields.
void add_field(MessageView& view, const FieldName& name, FieldValue value);

/// Returns the field's ID, or its name if it has none, as in a trace.
inline const std::string& id_of(const Field& field) {
  return field.id.empty() ? field.name : field.id;
}
/// Whether both are the same variable, possibly at different moments.
inline bool same_field(const Field& a, const Field& b) {
  return a.peer == b.peer && id_of(a) == id_of(b);
}

/// Returns null if there is no such field. `peer` selects an element of an array.
const Field* find_field(const std::vector<Field>& fields, std::string_view id, ServerId peer = 0);
/// Searches the server's fields and its details.
const Field* find_field(const ServerView& server, std::string_view id, ServerId peer = 0);
/// Returns the server's version of `field`, which may come from another moment, or null.
inline const Field* find_field(const ServerView& server, const Field& field) {
  return find_field(server, id_of(field), field.peer);
}

}  // namespace paxoscope
