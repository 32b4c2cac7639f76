// The names of roles. Logic reads ServerView::role or role_id, never the label.
#pragma once

#include <string_view>

#include "view/observation.h"

namespace paxoscope {

/// Sets ServerView::role_id, and role_text to its label.
void name_role(ServerView& view, RoleId role);
/// Returns the label: "In doubt".
const char* role_id_label(RoleId role);
/// Returns the role's stable spelling, which traces store under `role_text`.
const char* role_key(RoleId role);
/// The inverse of role_key(). Returns RoleId::unknown for any other text.
RoleId parse_role_key(std::string_view key);

}  // namespace paxoscope
