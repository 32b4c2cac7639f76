#include "view/roles.h"

#include <iterator>

namespace paxoscope {
namespace {

struct RoleNames {
  const char* key;  ///< Released traces contain it, so it never changes.
  const char* label;
};

/// Indexed by RoleId.
constexpr RoleNames kRoleIdNames[] = {
    {"Unknown", "Unknown"},
    {"Down", "Down"},
    {"Follower", "Follower"},
    {"Candidate", "Candidate"},
    {"Pre-candidate", "Pre-candidate"},
    {"Preparing", "Preparing"},
    {"Leader", "Leader"},
    {"Old leader", "Old leader"},
    {"Recovering", "Recovering"},
    {"Learner", "Learner"},
    {"Spare", "Spare"},
    {"Joining", "Joining"},
    {"Retired", "Retired"},
    {"Removed", "Removed"},
    {"Primary", "Primary"},
    {"Next primary", "Next primary"},
    {"Backup", "Backup"},
    {"Proposer", "Proposer"},
    {"Acceptor", "Acceptor"},
    {"Server", "Server"},
    {"Coordinator", "Coordinator"},
    {"Participant", "Participant"},
    {"In doubt", "In doubt"},
    {"Blocked", "Blocked"},
    {"Pre-committed", "Pre-committed"},
};
static_assert(std::size(kRoleIdNames) == static_cast<size_t>(RoleId::pre_committed) + 1);

}  // namespace

void name_role(ServerView& view, RoleId role) {
  view.role_id = role;
  view.role_text = role_id_label(role);
}

const char* role_id_label(RoleId role) {
  return kRoleIdNames[static_cast<size_t>(role)].label;
}

const char* role_key(RoleId role) {
  return kRoleIdNames[static_cast<size_t>(role)].key;
}

RoleId parse_role_key(std::string_view key) {
  for (size_t i = 0; i < std::size(kRoleIdNames); ++i)
    if (key == kRoleIdNames[i].key) return static_cast<RoleId>(i);
  return RoleId::unknown;
}

}  // namespace paxoscope
