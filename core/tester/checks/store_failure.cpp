#include "checks/store_failure.h"

#include <algorithm>
#include <utility>

namespace paxoscope::testing::checks {
namespace {

struct StoreBugInfo {
  const char* id;
  const char* name;
  Layer layer;
  const char* advice;
};

constexpr StoreBugInfo kStoreBugs[] = {
    {"applied-twice", "a retried write is applied twice", Layer::service,
     "Number each Clerk's requests 1, 2, 3 and so on. When you apply an entry, skip it if its sequence "
     "number is at most that Clerk's highest so far. "
     "Comparing for equality is not enough. An older request must not lower that number, and it must not "
     "expire or be left out of the snapshot."},
    {"table-not-in-snapshot", "the snapshot lacks the duplicate table", Layer::service,
     "Save the duplicate table in the snapshot with the data, in exported fields, and restore both "
     "together."},
    {"replayed-entry", "one entry is applied twice", Layer::unknown,
     "Ignore an entry at or below the last index that you have applied, and set that index whenever you "
     "restore a snapshot, also at startup."},
    {"wrong-reply", "a request gets another operation's reply", Layer::service,
     "A new leader can put another entry at the index that Start returned. Match the applied entry by an "
     "identity that is unique across Clerks, operations and restarts."},
    {"cached-result", "an operation gets the previous one's result", Layer::service,
     "Use a cached result only for the request that produced it: compare the sequence number before you "
     "answer."},
    {"local-read", "a Get is answered from a stale copy", Layer::service,
     "A leader may have been deposed without knowing it, and a new one may not yet have applied every "
     "committed entry. Put each Get through the log, and answer when its entry is applied."},
    {"omits-maybe", "ErrVersion is returned for a Put that took effect", Layer::clerk,
     "Once a Put has been sent more than once, turn ErrVersion into ErrMaybe. An attempt that was answered "
     "with ErrWrongLeader may still commit, so it counts too."},
    {"gives-up", "the Clerk gives up", Layer::clerk,
     "Retry until a server has served the request, however long that takes."},
    {"misreports", "the Clerk returns something else than the reply", Layer::clerk,
     "Use a new reply struct for each call, and return the value of the reply that succeeded."},
    {"stale-snapshot", "an old snapshot is installed", Layer::service,
     "Ignore a snapshot whose index is at or below the last index that you have applied. Raft should not "
     "deliver one either."},
    {"lost-write", "an applied write is lost", Layer::unknown,
     "Check that each Clerk has its own ID and numbers its operations, that the service drops only true "
     "duplicates (the same number, not the same contents), and that Raft saves the snapshot every time and "
     "the service restores it."},
    {"snapshot-ahead", "a snapshot is newer than its index", Layer::service,
     "Encode the state before you apply the next entry, and pass Snapshot the index of the last entry in "
     "that state."},
    {"snapshot-size", "the snapshot keeps growing", Layer::service,
     "Keep only each Clerk's latest sequence number and result, and no log or history, in the snapshot."},
    {"state-size", "Raft's log is not trimmed", Layer::service,
     "Compare the size of Raft's state with maxraftstate after each entry, on followers too, and call "
     "Snapshot when it comes close."},
    {"blocked-applier", "the applier is blocked", Layer::service,
     "The goroutine that reads applyCh must never wait for a handler, which may have given up. Use a "
     "buffered channel, and check that it exists."},
    {"handler-waits", "a handler waits for ever", Layer::service,
     "The entry of a deposed leader may never be applied. Stop waiting when the term changes, and answer "
     "ErrWrongLeader."},
    {"clerk-stays", "the Clerk stays with one server", Layer::clerk,
     "Try another server when a call fails, not only when a server answers ErrWrongLeader."},
};
static_assert(std::size(kStoreBugs) == static_cast<size_t>(StoreBug::clerk_stays) + 1);

}  // namespace

Failure finish_as(FailureBuilder& failure, StoreBug bug) {
  const StoreBugInfo& info = kStoreBugs[static_cast<size_t>(bug)];
  failure.advice(info.advice);
  Failure finished = failure.finish();
  finished.bug = info.id;
  finished.bug_name = info.name;
  finished.layer = info.layer;
  return finished;
}

const ClerkOperation* write_in(const Transcript& transcript, const std::string& command) {
  const auto found = std::ranges::find_if(transcript.clerk_operations, [&](const ClerkOperation& operation) {
    return operation.writes() && command.find(operation.value) != std::string::npos;
  });
  return found != transcript.clerk_operations.end() ? &*found : nullptr;
}

std::string ClerkSteps::contents(const Event& delivery) const {
  const ClerkOperation* write = write_in(transcript_, delivery.text);
  return concat("It holds ", write != nullptr ? text(*write) : "no write", ".");
}

void ClerkSteps::began(const ClerkOperation& operation, std::string detail) {
  failure_.step(operation.invoked, text(operation) + " begins", std::move(detail));
}

void ClerkSteps::returned(const ClerkOperation& operation, const std::string& detail) {
  const std::string shown = result(operation);
  failure_.step(operation.returned.value_or(kNever), text(operation) + " returns",
                concat(shown.empty() ? "" : concat("The result is ", shown, "."),
                       shown.empty() || detail.empty() ? "" : " ", detail));
}

void ClerkSteps::delivered(const ClerkCall& call, const std::string& detail) {
  const bool is_late = call.ended && call.ended < call.delivered;
  failure_.step(
      call.delivered.value_or(kNever),
      concat(transcript_.name(call.server), " receives ", text(transcript_.clerk_operations[call.operation])),
      concat(is_late ? "The network has delayed this request, and its call has already failed. " : "",
             detail));
}

}  // namespace paxoscope::testing::checks
