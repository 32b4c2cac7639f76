// describe_node_stall() of endings.h.
#include <algorithm>
#include <utility>

#include "checks/endings.h"
#include "checks/stall_scene.h"

namespace paxoscope::testing {

namespace checks {
namespace {

/// Names the first stage that nodes do not pass: electing, sending, acknowledging, committing or answering.
class NodeStall {
 public:
  NodeStall(StallScene scene, NodeGoal goal)
      : scene_(std::move(scene)), run_(scene_.transcript), goal_(goal) {
    if (goal == NodeGoal::leader) scene_.symptom = "The servers agreed on no leader";
    if (goal == NodeGoal::replication) scene_.symptom = "No new entry reached every follower";
    if (goal == NodeGoal::answers) scene_.symptom = concat("No ", kind_text(unanswered_kind()), " succeeded");
  }

  [[nodiscard]] Failure diagnose() const {
    const auto is_raft = [](const Message& message) {
      return message.raft.type != RaftType::other || message.raft.pre_vote;
    };
    if (std::none_of(run_.messages.begin(), run_.messages.end(), is_raft)) {
      if (goal_ == NodeGoal::answers) return clients_wait(0, "");
      if (!run_.messages.empty()) return nothing_recognized();
    }
    if (goal_ == NodeGoal::answers && unanswered_kind() == OperationKind::read) return clients_wait(0, "");
    if (std::optional<Failure> failure = scene_.leaders.empty() ? leaderless() : std::nullopt)
      return std::move(*failure);
    if (std::optional<Failure> failure = diagnose_elections(scene_)) return std::move(*failure);
    return goal_ == NodeGoal::leader ? leader_is_silent() : follow_entry();
  }

 private:
  [[nodiscard]] const Leadership& leader() const { return scene_.leaders.rbegin()->second; }
  [[nodiscard]] int64_t term() const { return scene_.leaders.rbegin()->first; }
  [[nodiscard]] ServerSet followers() const { return scene_.connected & ~server_bit(leader().server); }

  /// Returns `read` if a write has succeeded since the last fault, and otherwise `write`.
  [[nodiscard]] OperationKind unanswered_kind() const {
    for (const Operation& operation : run_.operations)
      if (const OperationFacts facts = scene_.evidence.operation(operation.id);
          operation.kind == OperationKind::write && facts.invoked >= scene_.calm &&
          facts.answered != kNever && run_.events[facts.answered].answer->kind == Answer::Kind::ok)
        return OperationKind::read;
    return OperationKind::write;
  }

  [[nodiscard]] Failure nothing_recognized() const {
    const Message& last = run_.messages.back();
    FailureBuilder failure = scene_.begin(0, "no message was recognized as one of Raft's");
    failure.advice(
        "Give the vote requests and AppendEntries the fields of Figure 2, or name their "
        "fields with --field. Test a node that is not Raft with --part store.");
    failure.lesson(lessons::kElection);
    failure.step(last.sent, concat(scene_.name(last.from), " sends a message to ", scene_.name(last.to)),
                 concat("Its type is ", last.name, "."));
    failure.blame(last);
    return failure.finish();
  }

  /// Covers the causes that diagnose_elections() cannot tell from others.
  [[nodiscard]] std::optional<Failure> leaderless() const {
    const std::vector<const Message*> requests = scene_.requests(RaftType::vote_request);
    if (requests.empty()) return stale_leader_holds_timers();
    const Message& first = *requests.front();
    const std::string candidate = scene_.name(first.from);
    const auto is_answered = [this](const Message* request) { return scene_.reply_to(*request) != nullptr; };
    const bool answered = std::any_of(requests.begin(), requests.end(), is_answered);
    const bool has_led = scene_.evidence.latest_leader_term() != 0;
    if (answered && has_led) return std::nullopt;
    const auto is_granted = [this](const Message* request) {
      return scene_.reply_to(*request) != nullptr && scene_.reply_to(*request)->raft.accepted == true;
    };
    if (answered && std::none_of(requests.begin(), requests.end(), is_granted)) return std::nullopt;

    FailureBuilder failure =
        scene_.begin(0, answered ? "votes are granted, but no server ever sends a heartbeat"
                                 : "no vote request is answered");
    failure.advice(answered
                       ? "A candidate with the votes of a majority, its own included, becomes leader. It "
                         "shows that by sending append_entries with its term to every node, at once and then "
                         "several times per election timeout."
                       : "Reply to every vote request with term and vote_granted, and with the request's "
                         "msg_id as in_reply_to.");
    failure.lesson(answered ? lessons::kElection : lessons::kRequestVote);
    failure.step(first.sent, concat(candidate, " asks for votes in term ", first.raft.term.value_or(0)));
    failure.blame(first);
    return failure.finish();
  }

  [[nodiscard]] std::optional<Failure> stale_leader_holds_timers() const {
    for (auto message = run_.messages.rbegin();
         message != run_.messages.rend() && message->sent >= scene_.settled; ++message) {
      const EventIndex arrival = scene_.evidence.message(message->id).delivered;
      if (message->raft.type != RaftType::append || !message->raft.term || arrival == kNever) continue;
      const std::string sender = scene_.name(message->from), receiver = scene_.name(message->to);
      FailureBuilder failure = scene_.begin(
          message->to, concat("no server starts an election while ", sender, "'s stale heartbeats arrive"));
      failure.advice(
          "Restart the election timer only for an AppendEntries from the current leader. Compare the terms "
          "first, and refuse a request of an earlier term without touching the timer.");
      failure.lesson(lessons::kElection);
      failure.step(message->sent, concat(sender, " still acts as leader of term ", *message->raft.term),
                   "No reply reaches it, so it cannot learn of the later term.");
      failure.step(arrival, concat(receiver, " receives the stale request"),
                   "It is in a later term without a leader, but its election timer never expires.");
      failure.blame(*message);
      failure.remark(RaftField::term, concat("below ", receiver, "'s term"), true);
      return failure.finish();
    }
    return std::nullopt;
  }

  /// Returns the first AppendEntries of the second half that has a write of that half, or null.
  [[nodiscard]] const Message* first_new_entries(int64_t& command) const {
    for (const Message* append : scene_.requests(RaftType::append, leader().server))
      for (const LogEntry& entry : append->raft.entries)
        if (const EventIndex invoked = scene_.evidence.operation(entry.command).invoked;
            invoked != kNever && invoked >= scene_.settled) {
          command = entry.command;
          return append;
        }
    return nullptr;
  }

  /// Returns whether the follower has accepted a request with the command. `sent` tells whether it got one.
  [[nodiscard]] bool has_acknowledged(ServerId follower, int64_t command, bool& sent) const {
    for (const Message* append : scene_.requests(RaftType::append, leader().server, follower)) {
      if (std::count(append->raft.commands.begin(), append->raft.commands.end(), command) == 0) continue;
      sent = true;
      if (const Message* reply = scene_.reply_to(*append); reply != nullptr && reply->raft.accepted != false)
        return true;
    }
    return false;
  }

  [[nodiscard]] Failure leader_is_silent() const {
    FailureBuilder failure = scene_.begin(leader().server, "");
    failure.advice("A leader sends append_entries to every node, several times per election timeout.");
    failure.lesson(lessons::kElection);
    failure.leadership_step(leader().event, leader().server, term());
    return failure.finish();
  }

  [[nodiscard]] Failure follow_entry() const {
    int64_t command = 0;
    const Message* append = first_new_entries(command);
    ServerSet acknowledged = server_bit(leader().server), reached = 0;
    for (const ServerId follower : servers_in(followers())) {
      bool sent = false;
      if (append != nullptr && has_acknowledged(follower, command, sent))
        acknowledged |= server_bit(follower);
      if (sent) reached |= server_bit(follower);
    }
    if (goal_ == NodeGoal::answers && scene_.evidence.is_majority(acknowledged))
      return never_answered(*append, command, acknowledged);

    const ServerSet lagging = followers() & ~acknowledged;
    for (const ServerId follower : servers_in(lagging))
      if (std::optional<Failure> failure = diagnose_follower(scene_, follower)) return std::move(*failure);
    const std::string name = scene_.name(leader().server);
    if (append == nullptr || lagging == 0)
      return clients_wait(
          leader().server,
          append != nullptr ? "" : concat(name, " leads term ", term(), ", but sends no new write"));

    const ServerId follower = first_of(lagging);
    const bool sent = contains(reached, follower);
    FailureBuilder failure =
        scene_.begin(sent ? follower : leader().server,
                     sent ? concat(scene_.name(follower), " never acknowledges ", name, "'s new entries")
                          : concat(name, " never sends its new entries to ", scene_.name(follower)));
    failure.advice(
        sent ? "Reply to every append_entries with term and success, and with the request's msg_id as "
               "in_reply_to."
             : "Send each follower everything from its nextIndex on, again and again until it "
               "acknowledges. Reset nextIndex after every election.");
    failure.lesson(lessons::kReplication);
    add_entry_steps(failure, *append, command);
    return failure.finish();
  }

  void add_entry_steps(FailureBuilder& failure, const Message& append, int64_t command) const {
    failure.invocation_step(scene_.evidence.operation(command).invoked);
    failure.step(
        append.sent,
        concat(scene_.name(append.from), " sends ", payload_text(append), " to ", scene_.name(append.to)),
        concat("The request carries ", operation_text(run_.operation(command)), "."));
  }

  [[nodiscard]] Failure never_answered(const Message& append, int64_t command, ServerSet acknowledged) const {
    const std::string name = scene_.name(leader().server);
    const Message& last = *scene_.requests(RaftType::append, leader().server).back();
    const bool uncommitted = last.raft.leader_commit && last.raft.leader_commit == append.raft.leader_commit;
    FailureBuilder failure =
        scene_.begin(leader().server, concat("a majority acknowledges ", name, "'s entries, but it never ",
                                             uncommitted ? "commits them" : "confirms them to the clients"));
    failure.advice(uncommitted
                       ? "After each successful reply, update that follower's matchIndex, and look for the "
                         "highest index that a majority has. The leader counts too, with its whole log."
                       : "When the leader applies a committed entry, it sends the result to the client, "
                         "with the request's msg_id as in_reply_to.");
    failure.lesson(lessons::kReplication);
    add_entry_steps(failure, append, command);
    if (uncommitted) {
      failure.step(last.sent, concat(name, "'s commit index is still ", *last.raft.leader_commit),
                   concat(names_text(run_, acknowledged), " have that entry."));
      failure.blame(last);
      failure.remark(RaftField::leader_commit, "a later entry is on a majority", true);
    }
    return failure.finish();
  }

  /// Tells what became of the last request that was answered, or else of the first one of the second half.
  [[nodiscard]] Failure clients_wait(ServerId culprit, std::string diagnosis) const {
    const OperationKind kind = goal_ == NodeGoal::answers ? unanswered_kind() : OperationKind::write;
    OperationFacts told;
    for (const Operation& operation : run_.operations)
      if (const OperationFacts facts = scene_.evidence.operation(operation.id);
          operation.kind == kind && facts.invoked != kNever && facts.invoked >= scene_.settled &&
          (told.invoked == kNever || facts.answered != kNever))
        told = facts;
    const Event* answer = told.answered != kNever ? &run_.events[told.answered] : nullptr;
    const bool refused = answer != nullptr && answer->answer->kind != Answer::Kind::ok;
    if (diagnosis.empty() && goal_ == NodeGoal::answers)
      diagnosis = refused ? concat(scene_.name(answer->server), " answers with ", error_text(*answer->answer))
                          : "the clients get no answer";

    FailureBuilder failure = scene_.begin(culprit, diagnosis);
    failure.advice(
        goal_ == NodeGoal::answers
            ? "Some node must serve each read and write, with read_ok or write_ok and the request's "
              "msg_id as in_reply_to. The others may forward requests, or refuse them with error 11. "
              "To test an earlier stage, use --part election or --part log."
            : "The leader appends each client's request to its log, and sends the new entries to the "
              "followers in append_entries.");
    failure.lesson(lessons::kReplication);
    failure.invocation_step(told.invoked);
    if (refused)
      failure.step(told.answered, concat(scene_.name(answer->server), " refuses the ", kind_text(kind)),
                   concat("It answers with ", error_text(*answer->answer), "."));
    return failure.finish();
  }

  StallScene scene_;
  const Transcript& run_;
  NodeGoal goal_;
};

}  // namespace
}  // namespace checks

Failure describe_node_stall(const Transcript& transcript, TimeUs calm_since_us, TimeUs waited_us,
                            NodeGoal goal, ServerSet connected) {
  // The scene's own notion of a stall in elections needs true states, which nodes do not have.
  Failure failure =
      checks::NodeStall({transcript, calm_since_us, waited_us, false, connected}, goal).diagnose();
  if (failure.story.empty() && !transcript.events.empty())
    failure.story.push_back(
        {static_cast<EventIndex>(transcript.events.size() - 1), "Nothing happens after this"});
  return failure;
}

}  // namespace paxoscope::testing
