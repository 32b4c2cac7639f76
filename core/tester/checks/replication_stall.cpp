// diagnose_replication() and diagnose_follower() of stall_scene.h.
#include <algorithm>

#include "checks/entry_names.h"
#include "checks/stall_scene.h"

namespace paxoscope::testing::checks {

namespace {

/// A request that is repeated this often will not succeed.
constexpr size_t kFutileRepeats = 3;

/// Follows one command from the stable leader to the services, and names the first stage that it does not
/// pass.
class ReplicationStall {
 public:
  explicit ReplicationStall(const StallScene& scene)
      : scene_(scene),
        names_(scene.transcript, scene.evidence),
        term_(scene.leaders.rbegin()->first),
        leader_(scene.leaders.rbegin()->second.server),
        leader_name_(scene.name(leader_)) {}

  [[nodiscard]] Failure diagnose() const {
    if (scene_.first_accepted == kNever) return nothing_accepted();
    const CommandFacts& facts = scene_.evidence.commands().facts(proposal().command);
    ServerSet acknowledged = server_bit(leader_);
    for (const ServerId follower : servers_in(scene_.evidence.all_servers()))
      if (acknowledgement(follower) != nullptr) acknowledged |= server_bit(follower);

    const bool replicated = scene_.evidence.is_majority(acknowledged);
    if (replicated && facts.applied == kNever && scene_.lagging == scene_.evidence.all_servers() &&
        announcement(0) == nullptr)
      return never_committed(acknowledged);
    for (const ServerId follower : servers_in(scene_.lagging & ~acknowledged))
      if (std::optional<Failure> failure = never_replicated(follower)) return std::move(*failure);
    if (const ServerSet waiting = scene_.lagging & acknowledged; waiting != 0 && replicated)
      return never_applied(first_of(waiting));
    FailureBuilder failure = begin(0, "");
    failure.advice(
        "Follow this command in the timeline, to see whether it is sent, acknowledged, committed and "
        "applied.");
    return failure.finish();
  }

  [[nodiscard]] std::optional<Failure> stuck_follower(ServerId follower) const {
    const std::vector<const Message*> snapshots = scene_.requests(RaftType::snapshot, leader_, follower);
    std::vector<const Message*> refused;
    for (const Message* append : scene_.requests(RaftType::append, leader_, follower))
      if (const Message* reply = scene_.reply_to(*append);
          reply != nullptr && reply->raft.accepted == false && append->raft.log_index)
        refused.push_back(append);
    if (snapshots.size() >= kFutileRepeats) return snapshots_repeat(snapshots, refused);
    if (refused.size() >= kFutileRepeats) return refusals_repeat(refused);
    return std::nullopt;
  }

 private:
  [[nodiscard]] const Event& proposal() const { return scene_.transcript.events[scene_.first_accepted]; }

  /// The command's index in AppendEntries.
  [[nodiscard]] int64_t wire_index() const {
    const WireEntry* entry = scene_.evidence.wire().entry_of(proposal().command);
    return entry != nullptr ? entry->index : proposal().index;
  }

  [[nodiscard]] std::string entry_name() const { return names_.entry(proposal().command, proposal().index); }

  [[nodiscard]] FailureBuilder begin(ServerId culprit, const std::string& diagnosis) const {
    FailureBuilder failure = scene_.begin(culprit, diagnosis);
    failure.lesson(lessons::kReplication);
    names_.add_proposal_step(failure, scene_.first_accepted);
    return failure;
  }

  [[nodiscard]] bool carries_command(const Message& request) const {
    return std::count(request.raft.commands.begin(), request.raft.commands.end(), proposal().command) != 0;
  }

  /// Returns the follower's first successful reply to a request with the command, or null.
  [[nodiscard]] const Message* acknowledgement(ServerId follower) const {
    for (const Message* append : scene_.requests(RaftType::append, 0, follower))
      if (const Message* reply = scene_.reply_to(*append);
          reply != nullptr && reply->raft.accepted == true && carries_command(*append))
        return reply;
    return nullptr;
  }

  /// Returns the first request that tells `follower`, or anybody for 0, that the command is committed, or
  /// null.
  [[nodiscard]] const Message* announcement(ServerId follower) const {
    for (const Message* append : scene_.requests(RaftType::append, 0, follower))
      if (append->sent > scene_.first_accepted && append->raft.leader_commit >= wire_index()) return append;
    return nullptr;
  }

  [[nodiscard]] Failure nothing_accepted() const {
    const bool refused = scene_.last_refused != kNever;
    FailureBuilder failure =
        scene_.begin(leader_, concat(leader_name_, " leads term ", term_,
                                     refused ? ", but refuses every command" : ", but takes no command"));
    failure.advice(
        "A leader appends a submitted command and returns at once, with the entry's index, its term and "
        "true. It does "
        "not wait for the entry to commit.");
    failure.lesson(lessons::kReplication);
    failure.leadership_step(scene_.leaders.rbegin()->second.event, leader_, term_);
    if (refused)
      failure.step(
          scene_.last_refused,
          concat(scene_.name(scene_.transcript.events[scene_.last_refused].server), " refuses a command"),
          "It answers that it is not the leader.");
    return failure.finish();
  }

  [[nodiscard]] Failure never_committed(ServerSet acknowledged) const {
    FailureBuilder failure = begin(
        leader_, concat("a majority acknowledges ", leader_name_, "'s entries, but it never commits them"));
    failure.advice(
        "After each successful reply, update matchIndex and look for the highest index that a majority has, "
        "counting the "
        "leader. Skip over entries of earlier terms instead of stopping at them.");
    for (const ServerId follower : servers_in(acknowledged & ~server_bit(leader_)))
      if (const Message* reply = acknowledgement(follower))
        failure.step(reply->sent, concat(scene_.name(follower), " acknowledges ", entry_name()));
    const Message& last = *scene_.requests(RaftType::append).back();
    if (last.raft.leader_commit) {
      failure.step(last.sent,
                   concat(scene_.name(last.from), "'s commit index is still ", *last.raft.leader_commit),
                   "Its latest request says so.");
      failure.blame(last);
      failure.remark(RaftField::leader_commit, concat(entry_name(), " is on a majority"), true);
    }
    return failure.finish();
  }

  [[nodiscard]] Failure never_applied(ServerId server) const {
    const std::string name = scene_.name(server);
    const Message* told = announcement(server == leader_ ? 0 : server);
    if (told == nullptr) {
      FailureBuilder failure = begin(leader_, concat(name, " is never told that its entries are committed"));
      failure.advice("Put the leader's commitIndex in every AppendEntries, also in heartbeats.");
      return failure.finish();
    }
    FailureBuilder failure =
        begin(server, concat(name, " has the committed entries, but never applies them"));
    failure.advice(
        "Advance commitIndex on heartbeats too, and wake the thread that applies entries whenever it "
        "changes. After a "
        "snapshot or a restart, check lastApplied and any flag that pauses that thread.");
    failure.step(told->sent, concat(scene_.name(told->from), " announces ", entry_name(), " as committed"),
                 concat(name, " has that entry, but never applies it."));
    failure.blame(*told);
    failure.remark(RaftField::leader_commit, concat("includes ", entry_name()));
    return failure.finish();
  }

  [[nodiscard]] std::optional<Failure> never_replicated(ServerId follower) const {
    if (std::optional<Failure> failure = stuck_follower(follower)) return failure;
    const std::vector<const Message*> appends = scene_.requests(RaftType::append, leader_, follower);
    const bool sent = std::ranges::any_of(appends, [&](const Message* one) { return carries_command(*one); });
    // Messages that we cannot read may carry the entries.
    if (sent || !scene_.requests(RaftType::other, leader_, follower).empty() ||
        contains(scene_.evidence.commands().facts(proposal().command).received, follower))
      return std::nullopt;

    const std::string name = scene_.name(follower);
    FailureBuilder failure = begin(
        leader_, concat(leader_name_,
                        appends.empty() ? " sends nothing to " : " never sends its new entries to ", name));
    failure.advice(
        "Send each follower everything from its nextIndex on, or the snapshot if those entries are "
        "compacted, and retry "
        "after a failed call. Reset nextIndex after every election.");
    if (!appends.empty()) {
      const Message& last = *appends.back();
      failure.step(last.sent, concat(leader_name_, " sends ", payload_text(last), " to ", name),
                   concat("It still lacks ", entry_name(), "."));
      failure.blame(last);
      failure.remark(RaftField::entries, concat("without ", entry_name()), true);
    }
    return failure.finish();
  }

  [[nodiscard]] Failure snapshots_repeat(const std::vector<const Message*>& snapshots,
                                         const std::vector<const Message*>& refused) const {
    const Message& last = *snapshots.back();
    const std::string name = scene_.name(last.to);
    FailureBuilder failure =
        scene_.begin(leader_, concat(leader_name_, " keeps sending snapshots to ", name));
    failure.advice(
        "After InstallSnapshot, the leader sets nextIndex just past the snapshot, and the follower must "
        "accept a "
        "prevLogIndex that equals the snapshot's last index.");
    failure.lesson(lessons::kSnapshots);
    failure.step(snapshots.front()->sent, concat(leader_name_, " sends a snapshot to ", name));
    if (!refused.empty()) add_refusal(failure, *refused.front());
    failure.step(last.sent, concat(leader_name_, " sends yet another snapshot"),
                 concat("It has sent at least ", snapshots.size(), "."));
    failure.blame(last);
    return failure.finish();
  }

  void add_refusal(FailureBuilder& failure, const Message& append) const {
    failure.step(
        scene_.reply_to(append)->sent, concat(scene_.name(append.to), " refuses ", payload_text(append)),
        concat("prevLogIndex is ", *append.raft.log_index,
               append.raft.log_term ? concat(" and prevLogTerm is ", *append.raft.log_term) : "", "."));
  }

  [[nodiscard]] Failure refusals_repeat(const std::vector<const Message*>& refused) const {
    const Message& last = *refused.back();
    const std::string name = scene_.name(last.to);
    const auto repeats = static_cast<size_t>(std::ranges::count_if(
        refused, [&](const Message* one) { return one->raft.log_index == last.raft.log_index; }));
    const bool falls = std::is_sorted(
        refused.rbegin(), refused.rend(),
        [](const Message* a, const Message* b) { return a->raft.log_index < b->raft.log_index; });
    const bool slow =
        falls && last.raft.log_index < refused.front()->raft.log_index && 2 * repeats < refused.size();
    std::string diagnosis = concat(name, " keeps refusing ", leader_name_, "'s ", rpc_text(last));
    if (slow)
      diagnosis =
          concat(leader_name_, " is still searching for the point where ", name, "'s log matches its own");
    else if (repeats >= kFutileRepeats)
      diagnosis += concat(" with prevLogIndex ", *last.raft.log_index);
    FailureBuilder failure = scene_.begin(leader_, diagnosis);
    failure.advice(slow ? "Retry at once after a refusal, and let the follower's reply say how far to go "
                          "back, so that the "
                          "leader skips a whole term at a time."
                        : "After a refusal, nextIndex must move to where the logs can match. Check the "
                          "follower's hint and "
                          "how the leader uses it, above all when the log is too short or prevLogIndex lies "
                          "in a snapshot.");
    failure.lesson(lessons::kLogRepair);
    for (const Message* append : {refused.front(), refused[1], &last}) add_refusal(failure, *append);
    failure.blame(last);
    failure.remark(RaftField::log_index,
                   repeats > 1 ? concat("refused at least ", repeats, " times") : "refused", true);
    return failure.finish();
  }

  const StallScene& scene_;
  EntryNames names_;
  int64_t term_;
  ServerId leader_;
  std::string leader_name_;
};

}  // namespace

Failure diagnose_replication(const StallScene& scene) {
  return ReplicationStall(scene).diagnose();
}

std::optional<Failure> diagnose_follower(const StallScene& scene, ServerId follower) {
  return ReplicationStall(scene).stuck_follower(follower);
}

}  // namespace paxoscope::testing::checks
