// How a protocol shows a server's state under the names of its paper.
#pragma once

#include <string>

#include "view/observation.h"

namespace paxoscope {

/// The label of the detail whose ID is field_id::kLog. The inspector draws it from ServerView::cells.
inline constexpr char kLogField[] = "Log entries";

/// Adds the role as a field, with ServerView::role_text as its value.
void show_role(ServerView& view);
/// Describes the role of a server that is down.
void show_down(ServerView& view);
/// Adds the log, which the paper calls `variable`. Call it once the view's cells and log length are set.
void show_log_variable(ServerView& view, std::string variable, bool durable = true);
/// Adds the index up to which the state machine has applied entries. It is the decided index unless the host
/// corrects it with set_applied_index(). The simulator's state machine survives a crash, and so does this
/// index.
void show_applied_index(ServerView& view, std::string variable);
void set_applied_index(ServerView& view, LogIndex applied);
/// Marks ServerView::fields from position `first` on as leader-only.
void mark_leader_only(ServerView& view, size_t first);

/// Sets the old value of each of `now`'s details that differs in `before`.
void mark_changed_details(ServerView& now, const ServerView& before);
/// Adds to ServerView::discarded what the server has lost since `before`: its volatile state if it is down,
/// and its leader-only state if it has stepped down.
void list_discarded(ServerView& now, const ServerView& before);

}  // namespace paxoscope
