// Explains the reports on membership changes.
#include "raft/explain/explainer.h"
#include "raft/explain/line_hooks.h"

namespace paxoscope::raft::detail {

const char* describe(ChangePermission permission) {
  switch (permission) {
    case ChangePermission::previous_uncommitted:
      return "the previous membership change is not committed yet";
    case ChangePermission::nothing_committed_in_term:
      return "the leader has not yet committed an entry in its term; try again in a moment";
    case ChangePermission::transferring:
      return "a leadership transfer is in progress; ask the new leader";
    case ChangePermission::allowed:
      break;
  }
  return "";
}

void write_lines(const LineWriter& lines, const ReconfigurationRequested& request) {
  lines.run("change.on", "{}", {line_value(request.voters)});
}

/// A disabled check is shown with MembershipAppended instead, because only then does skipping it have an
/// effect.
void write_lines(const LineWriter& lines, const ChangeChecked& check) {
  if (lines.rules().has(Switch::R7_one) &&
      lines.test("change.one", check.permission == ChangePermission::previous_uncommitted, "{} > {}",
                 {check.membership_index, check.commit_index}))
    return;
  if (lines.rules().has(Switch::R7_own_term))
    lines.test("change.term", check.permission == ChangePermission::nothing_committed_in_term);
}

void write_lines(const LineWriter& lines, const NoOpNeeded& no_op) {
  lines.step("change.no-op", Switch::R5_noop, true, "index {}", {no_op.index});
}

void write_lines(const LineWriter& lines, const LearnersChecked& learners) {
  lines.guard("change.catch-up", Switch::R10_caught_up, learners.must_wait);
}

void write_lines(const LineWriter& lines, const JointChecked& check) {
  lines.guard("change.joint", Switch::R7_joint, check.next.joint(), "{}", {line_value(check.next.voters)});
}

void write_lines(const LineWriter& lines, const MembershipAppended& appended) {
  if (lines.rules().is_disabled(Switch::R7_one))
    lines.step("change.one", Switch::R7_one, !appended.inputs.is_previous_committed, "{} > {}",
               {appended.previous_index, appended.commit_index});
  if (lines.rules().is_disabled(Switch::R7_own_term))
    lines.step("change.term", Switch::R7_own_term, !appended.inputs.has_committed_in_term);
  lines.run("change.track");
}

void write_notes(const NoteWriter& notes, const MembershipAppended& appended) {
  const Membership& membership = appended.membership;
  notes.add(
      Rule::R7,
      membership.joint()
          ? "{s} appends a joint configuration at index {0}: a commit needs both the old and the new majority"
          : "{s} appends a new configuration at index {0}",
      {note_index("configuration entry", appended.index), note_count("voters", membership.voters.size()),
       note_count("old voters", membership.outgoing.size())});
}

void write_lines(const LineWriter& lines, const JointCommitted& joint) {
  lines.run("change.leave", "index {}\n{}", {joint.index, line_value(joint.voters)});
}

void write_lines(const LineWriter& lines, const RemovalCommitted& removal) {
  lines.step("change.step-down", Switch::R7_step_down, true, "index {}", {removal.index});
}

void write_notes(const NoteWriter& notes, const RemovalCommitted& removal) {
  if (!removal.steps_down) return;
  notes.add(Rule::R7, "{s} steps down: its removal is committed at index {0}",
            {note_index("configuration entry", removal.index)});
}

void write_notes(const NoteWriter& notes, const ReconfigurationAbandoned&) {
  notes.add(
      Rule::R7,
      "{s} abandons the membership change: it is no longer leader, so the request must go to the new leader",
      {});
}

void write_lines(const LineWriter& lines, const ProposalsAbandoned&) {
  lines.run("change.give-up");
}

}  // namespace paxoscope::raft::detail
