// How a leader changes the membership (Raft §6, dissertation §4; R7, R10).
#pragma once

#include <memory>
#include <optional>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "base/hash_members.h"
#include "base/result.h"
#include "raft/server/leader_state.h"

namespace paxoscope::raft::detail {

/// A learner has caught up once it receives, within one election timeout, all that the log held when that
/// round of replication began (dissertation §4.2.1).
template <class Server, class T>
void track_catch_up(const Server& server, Progress<T>& follower) {
  if (follower.caught_up || follower.match < follower.round_end) return;
  follower.caught_up = follower.match >= server.log.length() ||
                       server.now - follower.round_began <= server.backoff.min_timeout();
  follower.round_end = server.log.length();
  follower.round_began = server.now;
}

/// Appends configurations. Asked for a set of voters, it gets there in steps: new servers become learners,
/// and once they have caught up, a joint configuration follows if more than one voter changes.
///
/// Invariant: at most one configuration in the log is uncommitted.
template <class Server>
class Reconfigurer {
 public:
  using Leader = LeaderState<Server>;

  /// Returns the voters that the leader is working toward, or null.
  [[nodiscard]] const Servers* target() const { return target_ ? &*target_ : nullptr; }

  Result<void> set_target(Server& server, const Servers& voters) {
    if (voters.empty()) return fail("the change would leave no voters");
    if (Result<void> room = room_for(server.membership(), voters); !room) return room;
    target_ = voters;
    server.observer.report(ReconfigurationRequested{voters});
    return {};
  }

  /// Takes the next step toward the target, if one is possible now.
  void advance(Server& server, Leader& leader) {
    if (!target_) return;
    if (!server.uses(Optimization::no_op)) append_no_op_if_needed(server, leader);
    if (server.membership().joint() || check_permission(server, leader) != ChangePermission::allowed) return;

    std::vector<Change> new_learners;
    bool must_wait = false;
    for (const ServerId id : *target_) {
      if (!server.membership().has(id)) new_learners.push_back({ChangeKind::add_learner, id});
      must_wait = must_wait || !server.membership().has(id) || is_lagging_learner(server, leader, id);
    }
    server.observer.report(LearnersChecked{must_wait});
    // A voter that lacks the log would hold up commits until it has caught up (R10).
    if (must_wait && server.rules.has(Switch::R10_caught_up))
      return add_learners(server, leader, new_learners);

    const std::vector<Change> changes =
        changes_to(server.membership(), *std::exchange(target_, std::nullopt));
    if (!changes.empty() && !change(server, leader, changes))
      server.record_violation(Invariant::membership_change_possible);
  }

  /// Appends the configuration that `changes` lead to, or the joint one on the way there.
  Result<void> change(Server& server, Leader& leader, std::span<const Change> changes) const {
    if (const ChangePermission permission = check_permission(server, leader);
        permission != ChangePermission::allowed)
      return fail(describe(permission));
    for (const Change& change : changes)
      if (change.kind == ChangeKind::add_voter && server.rules.has(Switch::R10_caught_up) &&
          is_lagging_learner(server, leader, change.server))
        return fail("server " + std::to_string(change.server) +
                    " has not caught up with the log; add it as a learner and promote it later");

    Result<Membership> next = simple_change(server.membership(), changes);
    // If several voters change at once, an old and a new majority need not overlap.
    if (!next) next = enter_joint(server.membership(), changes, true);
    if (!next) return tl::unexpected<Error>(next.error());
    if (target_)
      if (Result<void> room = room_for(*next, *target_); !room) return room;
    server.observer.report(JointChecked{*next});
    if (next->joint() && server.rules.is_disabled(Switch::R7_joint)) next = leave_joint(*next);
    append(server, leader, *next);
    return {};
  }

  /// Appends the new configuration once the joint one is committed.
  static void leave_joint_configuration(Server& server, Leader& leader) {
    server.observer.report(JointCommitted{server.log.membership_index(), server.membership().voters});
    append(server, leader, *leave_joint(server.membership()));
  }

  void add_to(Hasher& hasher) const { PAXO_HASH_MEMBERS(hasher, add(target_)); }

 private:
  static ChangeInputs change_inputs(const Server& server, const Leader& leader) {
    return {.is_previous_committed = server.log.is_membership_committed(),
            .has_committed_in_term = server.log.has_committed_in_term(),
            .is_transferring = leader.transfer_target != 0};
  }

  static ChangePermission check_permission(Server& server, const Leader& leader) {
    const ChangeInputs inputs = change_inputs(server, leader);
    const ChangePermission permission = check_change(inputs, server.rules);
    server.observer.report(
        ChangeChecked{inputs, permission, server.log.membership_index(), server.log.commit_index()});
    return permission;
  }

  static bool is_lagging_learner(const Server& server, const Leader& leader, ServerId id) {
    if (server.membership().votes(id) || id == server.config.id) return false;
    const auto* follower = leader.find(id);
    return follower == nullptr || follower->mode != Mode::replicate || !follower->caught_up;
  }

  /// A change must wait for an entry of the leader's term, so a leader that began without a no-op appends one
  /// now.
  static void append_no_op_if_needed(Server& server, const Leader& leader) {
    if (server.log.last().term == server.term() || leader.transfer_target != 0) return;
    if (!server.membership().joint() && check_permission(server, leader) == ChangePermission::allowed) return;
    server.observer.report(NoOpNeeded{server.log.length() + 1});
    if (server.rules.has(Switch::R5_noop)) append_no_op(server);
  }

  static void add_learners(Server& server, Leader& leader, const std::vector<Change>& learners) {
    if (learners.empty()) return;
    Result<Membership> next = simple_change(server.membership(), learners);
    if (!next) return server.record_violation(Invariant::membership_within_limit);
    append(server, leader, *next);
  }

  static void append(Server& server, Leader& leader, Membership next) {
    const ChangeInputs inputs = change_inputs(server, leader);
    const RuleSet& rules = server.rules;
    // §6: only the new configuration follows a joint one.
    PAXO_ASSERT(!(server.membership().joint() && next.joint()));
    PAXO_ASSERT(inputs.is_previous_committed || rules.is_disabled(Switch::R7_one));
    PAXO_ASSERT(inputs.has_committed_in_term || rules.is_disabled(Switch::R7_own_term) ||
                rules.is_disabled(Switch::R5_term));
    const LogIndex previous_index = server.log.membership_index();
    next.number = server.membership().number + 1;
    append_as_leader(server, typename Server::Entry{},
                     Mark{server.term(), EntryKind::membership, std::make_shared<const Membership>(next)});
    server.log.find_membership(server.log.length());
    leader.track_members(server);
    server.observer.report(MembershipAppended{inputs, previous_index, server.log.commit_index(),
                                              server.membership(), server.log.length()});
  }

  std::optional<Servers> target_;
};

}  // namespace paxoscope::raft::detail
