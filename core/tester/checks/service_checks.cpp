#include "checks/service_checks.h"

#include "checks/failure_builder.h"
#include "checks/follower_commit.h"
#include "view/observation.h"

namespace paxoscope::testing::checks {

namespace {

constexpr const char* kOneApplierAdvice =
    "Let one thread deliver both entries and snapshots, in order. A snapshot may arrive while it has "
    "released the lock, so look for one before each entry. Never move lastApplied back, and drop the "
    "entries that a snapshot covers.";

void add_progress_step(const Moment& now, FailureBuilder& failure, const ServiceProgress& progress) {
  if (progress.event == kNever) return;
  const Event& event = now.transcript.events[progress.event];
  const std::string name = now.name(event.server);
  const std::string next = concat("The service expects entry ", progress.index + 1, " next.");
  if (event.type == EventType::applied)
    failure.step(progress.event, concat(name, " applies entry ", event.index), next);
  else
    failure.step(progress.event,
                 concat(name,
                        event.snapshot->from_disk ? " starts from a snapshot at index "
                                                  : " delivers a snapshot up to index ",
                        event.index),
                 next);
}

/// Finds the last snapshot with an index in this range that the server has received since it started, adds
/// its arrival to the story, and returns it. Returns null if there is none.
const Message* add_snapshot_arrival(const Moment& now, FailureBuilder& failure, int64_t at_least,
                                    int64_t at_most) {
  for (EventIndex i = now.index; i-- > now.evidence.server(now.server()).started;) {
    const Event& event = now.transcript.events[i];
    if (event.type != EventType::delivered) continue;
    const Message& message = now.transcript.message(event.message);
    const auto index = static_cast<int64_t>(message.snapshot_index);
    if (message.to != now.server() || index == 0 || index < at_least || index > at_most) continue;
    failure.step(i, concat(now.name(message.to), " receives a snapshot up to index ", index),
                 concat(now.name(message.from), " sent it at ",
                        time_label(now.transcript.events[message.sent].time_us), "."));
    return &message;
  }
  return nullptr;
}

Failure skipped_entries(const Moment& now, const ServiceProgress& progress) {
  const ServerFacts& server = now.evidence.server(now.server());
  const std::string name = now.name(now.server());
  const std::string skipped = entries_text(progress.index + 1, now.event.index - 1);
  const bool just_restarted = server.crashed != kNever &&
                              (progress.event == kNever ||
                               now.transcript.events[progress.event].type == EventType::snapshot_restored);
  FailureBuilder failure(now.transcript, RaftCheck::apply_order, now.server());
  failure.verdict(name, " applied entry ", now.event.index, ", but its service had not received ", skipped,
                  ".");
  failure.rule(
      "A server applies the committed entries in log order, without gaps (Raft paper, Figure 2 and §5.3).");
  failure.advice(
      "Let one thread deliver the entries in order, starting at index 1. Deliver every committed entry, also "
      "a no-op.");
  failure.lesson(lessons::kStateMachines);
  if (add_snapshot_arrival(now, failure, progress.index + 1, INT64_MAX) != nullptr) {
    failure.advice(concat("The entry overtook a snapshot. ", kOneApplierAdvice));
    failure.lesson(lessons::kSnapshots);
  } else if (just_restarted) {
    const bool lost_snapshot = server.snapshot_index > progress.index;
    failure.advice(
        lost_snapshot
            ? "The restarted service did not find the latest snapshot. Save the snapshot together with the "
              "Raft state every time that you persist, also after InstallSnapshot."
            : "A restarted service begins again from its snapshot, or from nothing. Do not persist "
              "lastApplied; start it at the snapshot's last index, or at 0.");
    failure.lesson(lost_snapshot ? lessons::kSnapshots : lessons::kVolatileState);
    failure.restart_steps(now.evidence, now.server(), "Its service has lost what it had applied.");
  }
  add_progress_step(now, failure, progress);
  failure.step(now.index, concat(name, " applies entry ", now.event.index),
               concat("It has skipped ", skipped, "."));
  return failure.finish();
}

Failure repeated_entry(const Moment& now, const ServiceProgress& progress) {
  const std::string name = now.name(now.server());
  const Event* last = progress.event != kNever ? &now.transcript.events[progress.event] : nullptr;
  const bool after_snapshot = last != nullptr && last->type == EventType::snapshot_restored;
  FailureBuilder failure(now.transcript, RaftCheck::apply_order, now.server());
  failure.verdict(name, " applied entry ", now.event.index, " when its service expected entry ",
                  progress.index + 1, ".");
  failure.rule("A server applies each committed entry once, in log order (Raft paper, Figure 2 and §5.3).");
  if (last == nullptr)
    failure.advice("The first entry has index 1. Do not apply the dummy entry.");
  else if (after_snapshot && last->snapshot->from_disk)
    failure.advice("After a restart, start lastApplied and commitIndex at the snapshot's last index.");
  else
    failure.advice(kOneApplierAdvice);
  failure.lesson(after_snapshot ? lessons::kSnapshots : lessons::kStateMachines);
  if (after_snapshot) add_snapshot_arrival(now, failure, progress.index, progress.index);
  add_progress_step(now, failure, progress);
  failure.step(now.index, concat(name, " applies entry ", now.event.index),
               "The service is already past that index.");
  return failure.finish();
}

Failure wrong_snapshot_contents(const Moment& now) {
  const SnapshotContents& contents = *now.event.snapshot;
  const std::string name = now.name(now.server());
  const auto real_index = static_cast<int64_t>(contents.commands.size());
  FailureBuilder failure(now.transcript, RaftCheck::snapshots_agree, now.server());
  failure.rule(
      "A snapshot holds the service's state after exactly the entries up to its last included index (Raft "
      "paper, §7).");
  failure.lesson(lessons::kSnapshots);
  const std::string title =
      concat(name, contents.from_disk ? " starts from its saved snapshot" : " delivers a snapshot");
  if (contents.readable) {
    failure.verdict(name, " delivered a snapshot for index ", now.event.index,
                    " whose contents end at index ", real_index, ".");
    failure.advice(
        "Change a snapshot's bytes, index and term together, in one critical section, and read them together "
        "when you "
        "send, persist or deliver it.");
    const Message* message = add_snapshot_arrival(now, failure, real_index, real_index);
    if (message != nullptr && message->raft.log_index == now.event.index) {
      failure.blame(*message);
      failure.remark(RaftField::log_index, concat("the data end at index ", real_index), true);
    }
    failure.step(now.index, title,
                 concat("It claims index ", now.event.index, ", but was taken at index ", real_index, "."));
  } else {
    failure.verdict(name, contents.from_disk ? " saved" : " delivered",
                    " a snapshot that no service ever took.");
    failure.advice(
        "Pass the service's bytes on unchanged. If they are empty, check that startup reloads the snapshot "
        "and that "
        "persisting does not overwrite it.");
    failure.step(now.index, title, "The service cannot read it.");
  }
  return failure.finish();
}

Failure snapshot_went_back(const Moment& now, const ServiceProgress& progress) {
  const std::string name = now.name(now.server());
  FailureBuilder failure(now.transcript, RaftCheck::snapshots_agree, now.server());
  failure.verdict(name, " delivered a snapshot that took its service back from index ", progress.index,
                  " to index ", now.event.index, ".");
  failure.rule(
      "A snapshot may only advance the service: what has been applied is never undone (Raft paper, §7).");
  failure.advice(concat("Ignore a snapshot that ends at or before commitIndex. ", kOneApplierAdvice));
  failure.lesson(lessons::kSnapshots);
  add_progress_step(now, failure, progress);
  if (const Message* message = add_snapshot_arrival(now, failure, now.event.index, now.event.index)) {
    failure.blame(*message);
    failure.remark(RaftField::log_index, concat(name, " has applied up to index ", progress.index), true);
    // If it arrived before the service got there, it may have been accepted rightly and then been overtaken.
    if (now.arrival(*message) > progress.event) failure.same_bug_as("R13.commit");
  }
  failure.step(now.index, concat(name, " delivers a snapshot up to index ", now.event.index),
               concat("The service loses ", entries_text(now.event.index + 1, progress.index), "."));
  return failure.finish();
}

}  // namespace

std::optional<Failure> AgreementCheck::observe(const Moment& now) {
  const Event& second = now.event;
  if (second.type != EventType::applied) return std::nullopt;
  const EventIndex first_index = first_applications_.try_emplace(second.index, now.index).first->second;
  const Event& first = now.transcript.events[first_index];
  if (first.command == second.command) return std::nullopt;

  FailureBuilder failure(now.transcript, RaftCheck::decided_agree, second.server);
  failure.verdict(now.name(second.server), " applied ", command_text(second.command), " at index ",
                  second.index, ", where ", first.server == second.server ? "it" : now.name(first.server),
                  " had applied ", command_text(first.command), ".");
  failure.rule("No two servers apply different entries at the same index (Raft paper, Figure 3 and §5.4.3).");
  failure.advice(
      "Check how a follower advances commitIndex, and how an index is converted to a position in the log, "
      "above all "
      "after a snapshot.");
  failure.lesson(lessons::kStateMachines);
  const CommandFacts& facts = now.evidence.commands().facts(second.command);
  if (facts.applied != kNever && facts.applied_index != second.index) {
    failure.advice(
        concat("Command ", second.command, " belongs at index ", facts.applied_index,
               ". Check how an index is converted to a position in the log, above all after a snapshot, and "
               "that an entry and its index are read in one critical section."));
    failure.step(
        facts.applied,
        concat(now.name(now.transcript.events[facts.applied].server), " applies entry ", facts.applied_index),
        concat("It has ", command_text(second.command), "."));
  } else {
    if (facts.proposed != kNever) {
      const Event& proposal = now.transcript.events[facts.proposed];
      failure.step(
          facts.proposed,
          concat(now.name(proposal.server), " appends ",
                 proposal.index == second.index ? concat("entry ", proposal.index) : "an entry", " in term ",
                 proposal.term),
          concat("It has ", command_text(second.command),
                 proposal.index == second.index ? ""
                                                : concat(", for which Start returns index ", proposal.index),
                 "."));
    }
    // The later application is not always the wrong one, but it is if its entry never reached a majority.
    if (!now.evidence.is_majority(now.evidence.commands().holders(second.command)))
      explain_follower_commit(now, second, failure);
  }
  failure.step(first_index, concat(now.name(first.server), " applies entry ", first.index),
               concat("It has ", command_text(first.command), "."));
  failure.step(now.index, concat(now.name(second.server), " applies a different entry ", second.index),
               concat("It has ", command_text(second.command), "."));
  return failure.finish();
}

void ServiceTracker::add(const Moment& now) {
  const Event& event = now.event;
  if (event.type == EventType::started)
    progress_[event.server - 1] = {};
  else if (event.type == EventType::snapshot_restored ||
           (event.type == EventType::applied && event.index > progress(event.server).index))
    progress_[event.server - 1] = {event.index, now.index};
}

std::optional<Failure> check_apply_order(const Moment& now, const ServiceTracker& services, bool snapshots) {
  if (now.event.type != EventType::applied) return std::nullopt;
  const ServiceProgress& progress = services.progress(now.server());
  if (now.event.index > progress.index + 1) return skipped_entries(now, progress);
  if (now.event.index <= progress.index && snapshots) return repeated_entry(now, progress);
  return std::nullopt;
}

std::optional<Failure> check_snapshot(const Moment& now, const ServiceTracker& services) {
  if (now.event.type != EventType::snapshot_restored) return std::nullopt;
  const SnapshotContents& contents = *now.event.snapshot;
  const ServiceProgress& progress = services.progress(now.server());
  // Some programs deliver their empty snapshot when they start, which changes nothing.
  if (!contents.from_disk && now.event.index <= 0 && progress.index <= 0) return std::nullopt;
  if (!contents.readable || static_cast<int64_t>(contents.commands.size()) != now.event.index)
    return wrong_snapshot_contents(now);
  if (now.event.index < progress.index) return snapshot_went_back(now, progress);
  return std::nullopt;
}

}  // namespace paxoscope::testing::checks
