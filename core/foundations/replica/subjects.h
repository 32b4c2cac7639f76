// The subjects that the lab shows step by step, as data that each protocol supplies in its own terms.
#pragma once

#include <cstdint>
#include <span>

namespace paxoscope {

struct BallotFacts;  // replica/ballot_facts.h
struct Command;      // replica/command.h
template <class T>
class Durable;  // replica/replica.h
template <class T>
class Replica;  // replica/replica.h

/// Each subject has a view of its own in the lab.
enum class Subject : uint8_t { election, leader_change, logs, futures, reconfiguration, count };

/// A kind of milestone. Generic code recognizes each in the replicas' facts. A protocol words the stages of
/// its progress, and leaves out those that it does not have; the story words the others. The comments name
/// the placeholders that a stage's texts may use.
enum class Stage : uint8_t {
  action,        ///< The user or the script acts.
  remark,        ///< The script reaches a step that has a title.
  violation,     ///< An invariant is violated.
  late_arrival,  ///< The message {m} from {o}, which an action has delayed or duplicated, reaches {s}.

  leader_missed,  ///< The heartbeat rounds of {set} are about to end without a reply from the leader, {o}.
  quorum_lost,    ///< The servers {set} have heard too few others in their last round. {s} is the latest.
  leader_disconnected,     ///< The leader {o} tells {s} that it is not quorum-connected.
  ballots_raised,          ///< The servers {set} raise their own ballots, without using them yet.
  polled,                  ///< The servers {set} ask whether they would be elected. {s} is the latest.
  campaign,                ///< {s} is the first to join {b}, which {o} would lead.
  rival_campaigns,         ///< The servers {set} all run for leader. {s} is the latest.
  support_refused,         ///< The servers {set} have not supported {o} for {b}. {s} is the latest.
  campaign_failed,         ///< No message can help {s} to lead {b} any more. It has the support of {set}.
  majority_joined,         ///< The servers {set} have joined {b}, but {s} does not lead it yet.
  leader_established,      ///< {s} leads {b}. {adopts} and {comparison} tell its choice of log.
  leader_announced,        ///< The servers {set}, a quorum, know that {s} leads {b}.
  followers_synchronized,  ///< The servers {set}, a quorum, have accepted {s}'s log in {b}.
  first_decision,          ///< The new leader {s} decides the entry {e} at index {i}.
  stepped_down,  ///< {s} no longer leads {b}, or gives it up after a majority has joined it: {yields} says
                 ///< which. {o}, if any, has told it.
  caught_up,     ///< The servers {set} follow {o} in {b} again. {s} is the latest.
  elections_repeat,  ///< More elections fail, which the servers {set} start.
  leaders_repeat,    ///< {s} takes over. That is the first of many changes among the servers {set}.

  proposed,            ///< {s} receives {e}. {proposal} calls it a proposal if it is a command.
  appended,            ///< The leader {s} appends {e} at index {i}. It has waited at {o}, if any.
  entry_stuck,         ///< Only the servers {set} have {e}, and its leader {s} reaches too few others.
  entry_kept,          ///< The log of the new leader {s} has the undecided entry {e}.
  entry_left_out,      ///< That log lacks {e}, which the servers {set} have.
  chosen,              ///< The servers {set} have accepted {e} at index {i}, which no server may know yet.
  decided,             ///< {s} is the first to decide {e} at index {i}.
  decided_everywhere,  ///< All running members, {set}, have decided {e} at index {i}.
  client_served,       ///< {s} decides {e}, the first command of a background client since the latest action.
  read_answered,       ///< {s} gives the user the result of {e}, a read or a compare-and-set.
  client_timed_out,    ///< The client {k} has no answer to {e} from {o}. It resends {e} to {s}, or gives up.
  client_answered,     ///< That client's wait for {e} ends, at {s}.
  entry_overwritten,   ///< The servers {set} have lost {e}, at index {i}. {lost} says how.
  entry_displaced,     ///< Another entry is chosen at index {i}, where the servers {set} still have {e}.

  future_overwritten,  ///< {e} is removed from the log of its proposer {s}, whose future stays open.
  future_resolved,     ///< {s} resolves its future for {e} with index {i}.
  future_cancelled,    ///< {s} cancels its attempt to get {e} decided.
  future_retried,      ///< {s} cancels that attempt, and proposes {e} again.
  future_lost,         ///< {s} has crashed or given up, so nobody learns what becomes of {e}.
  mark_replicated,     ///< {e} is chosen, and carries {n} as the low-water mark of its proposer {o}.
  shadow_cleaned,  ///< The servers {set} have decided {e}, so {o}'s shadow entries below {n} are released.

  ballot_started,   ///< The proposer {s} sends Prepare for {b} to the acceptors {set}.
  ballot_promised,  ///< The acceptors {set}, a quorum, have promised {s}'s ballot {b}.
  ballot_refused,   ///< The acceptor {o} is the first to refuse {s}'s ballot {b}.
  ballot_stuck,     ///< No message can complete the phase of {s}'s ballot {b}. It has replies from {set}.
  value_picked,     ///< {s} begins phase 2 of {b}, with promises from {set}. {o}, if any, reported the value.
  value_chosen,     ///< The acceptors {set} have accepted a value in {b}, which no server may know yet.
  value_learned,    ///< The servers {set} have learned a value. {s} is the latest, and {o}, if any, told it.
  proposal_ended,   ///< {s} answers a proposal or a read, or has crashed.
  ballots_repeat,   ///< {s} starts {b}, the first of many ballots of {set} that choose nothing.

  query_started,         ///< The coordinator {s} asks for the timestamps of a register.
  store_started,         ///< {s} has replies from {set}, and sends out a value with the timestamp {b}.
  value_stored,          ///< The servers {set}, a quorum, have stored that value, which {s} may not know yet.
  operation_stuck,       ///< No message can complete the phase of {s}'s operation. It has replies from {set}.
  operation_unanswered,  ///< {s} has crashed, or the client of an operation times out.
  operation_ended,       ///< {s} answers an operation.

  learners_added,           ///< {s} appends a configuration in which {set} are learners.
  change_appended,          ///< {s} appends the entry, at index {i}, that leads to the members {set}.
  change_chosen,            ///< The servers {set} have accepted that entry, so it is chosen.
  configuration_begun,      ///< {s} is the first to have configuration {c}, with the members {set}.
  configuration_committed,  ///< {s} knows that configuration {c} is committed.
  fetch_started,            ///< The servers {set} begin to fetch the log that configuration {c} continues.
  joined,                   ///< The servers {set} have that log, and take part in configuration {c}.
  change_unheard,           ///< The servers {set} are out of reach of all that know configuration {c}.
  change_abandoned,         ///< {s} has stopped leading before it could change the members to {set}.
  change_learned,  ///< The servers {set}, which were cut off when configuration {c} began, have heard of it.
                   ///< {s} is the latest, and {o} has told it.
  partition_bridged,  ///< The new servers {set} have links to every side of a partition.

  rest,  ///< Nothing new happens any more. It is always the last.
};

/// In these texts, "{one|many}" depends on the size of {set}. {event} is the event's own headline, {reasons}
/// is what the protocol has reported about it, and {why} the first sentence of that. {cause} is {why}, after
/// {event} if that is needed to say which server it is about. "[Brackets]" enclose a general rule, which
/// names no server and no number. Every other sentence is a claim about the milestone, which the test of
/// random users must know how to check.
struct StageText {
  Stage stage;
  const char* label = "";     ///< A few words for the strip of steps.
  const char* headline = "";  ///< What has happened.
  const char* reason = "";    ///< Why, or what follows from it. If empty, the event's own reasons are shown.
};

struct SubjectInfo {
  Subject subject;
  const char* name;  ///< The tab's title.
  std::span<const StageText> stages;
};

/// How a leader change compares logs.
enum class LogOrder : uint8_t {
  accepted_epoch,  ///< A whole log is accepted in one epoch. The leader adopts the highest, then the longest.
  last_entry,      ///< Voters compare the last entry's epoch, then the length. The leader keeps its own log.
  per_index,       ///< The leader takes the value with the highest epoch at each index.
};

/// What a story is about. Without a leader, Subject::logs is the only subject, and shows what the servers
/// store.
enum class Storyline : uint8_t {
  led_log,    ///< Leaders are elected, and replicate a log.
  one_value,  ///< Proposers run ballots until one value is chosen.
  registers,  ///< Coordinators query a quorum, and then store on one.
};

struct SubjectCatalogue {
  std::span<const SubjectInfo> subjects;
  LogOrder log_order = LogOrder::last_entry;
  const char* epoch_heading = "";           ///< For the epoch that a server has joined: "Promised".
  const char* log_epoch_heading = nullptr;  ///< For the epoch by which logs are compared, if there is one.
  const char* support_type = "";  ///< The type of the message with which a server supports a new leader.
  const char* support_word = "";  ///< What such a server has done: "Voted".
  const char* request_type = "";  ///< The type of the message that asks for it; empty if there is none.
  const char* poll_type = "";     ///< The same for a poll before an election, which binds nobody.
  const char* poll_reply_type = "";
  const char* election_word = "election";
  const char* chosen_word = "chosen";               ///< What an entry is once a quorum has accepted it.
  const char* change_word = "configuration entry";  ///< An entry that changes the members.
  /// Why an old leader does not learn of the new one from the followers that it reaches. It may be empty.
  const char* old_leader_rule = "";
  // The paper's names for the variables that every trace reports. A simulated server has the same.
  const char* epoch_variable = "";
  const char* decided_variable = "";
  const char* accepted_variable = "";  ///< Empty unless a trace reports the accepted ballot.
  Storyline storyline = Storyline::led_log;
  const SubjectCatalogue* without_futures = nullptr;  ///< The same without Subject::futures, if this has it.
  /// With Storyline::one_value: returns a server's facts. `running` is null while the server is down.
  BallotFacts (*ballot_facts)(const Durable<Command>& disk, const Replica<Command>* running) = nullptr;

  [[nodiscard]] bool has_leader() const { return storyline == Storyline::led_log; }
};

}  // namespace paxoscope
