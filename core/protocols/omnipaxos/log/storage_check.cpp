#include "omnipaxos/log/storage_check.h"

#include <string>

#include "base/text.h"

namespace paxoscope::omnipaxos::detail {

namespace {

std::string stored_ballot(const Ballot& ballot) {
  return ballot ? concat("ballot ", ballot.n, " of server ", ballot.server) : "no ballot";
}

/// Returns the first contradiction among the ballots, or an empty string.
std::string ballot_contradiction(const StoredLog& log, const PaxosValues& values) {
  if (values.promised.server > kMaxServerId || values.accepted.server > kMaxServerId)
    return concat("a ballot belongs to a server with an ID above ", kMaxServerId);
  if (values.promised < values.accepted)
    return concat("it has accepted ", stored_ballot(values.accepted), ", but has promised ",
                  stored_ballot(values.promised));
  // A decided entry may be from an earlier configuration, whose ballots do not compare with these.
  if (log.length > values.decided && values.accepted < log.shadow_log.at(log.length).tag)
    return concat("entry ", log.length, " is from ", stored_ballot(log.shadow_log.at(log.length).tag),
                  ", but it has accepted ", stored_ballot(values.accepted));
  if (values.promised && values.incarnation == 0)
    return concat("it has promised ", stored_ballot(values.promised),
                  ", but its incarnation says that it has never been started");
  return {};
}

/// Returns the first contradiction among the indexes, or an empty string.
std::string index_contradiction(const StoredLog& log, const PaxosValues& values) {
  if (values.decided > log.length)
    return concat("its decided index is ", values.decided, ", but its log ends at index ", log.length);
  if (values.decided < log.trimmed_to)
    return concat("its log is compacted up to index ", log.trimmed_to, ", but its decided index is ",
                  values.decided);
  if (values.stop && log.length == log.trimmed_to) return "it has a stop-sign, but no log entry for it";
  return {};
}

/// Returns the first contradiction among the configurations, or an empty string.
std::string configuration_contradiction(const PaxosValues& values, ServerId pid) {
  for (size_t i = 1; i < values.sealed.size(); ++i)
    if (const SealedConfiguration& earlier = values.sealed[i - 1], &later = values.sealed[i];
        later.id <= earlier.id || later.sealed_length <= earlier.sealed_length)
      return concat("its sealed configurations ", earlier.id, " and ", later.id, " are out of order");
  if (values.configuration != 0 && !contains(values.members, pid))
    return concat("it runs configuration ", values.configuration, ", whose members do not include server ",
                  pid);
  if (values.sealed.empty()) return {};
  const SealedConfiguration& last = values.sealed.back();
  if (values.incarnation == 0)
    return concat("it has sealed configuration ", last.id,
                  ", but its incarnation says that it has never been started");
  if (values.decided < last.sealed_length)
    return concat("configuration ", last.id, " was sealed at index ", last.sealed_length,
                  ", but its decided index is ", values.decided);
  if (values.configuration != 0 && values.configuration != last.id + 1)
    return concat("it runs configuration ", values.configuration, ", but the last sealed one is ", last.id);
  return {};
}

}  // namespace

Result<void> validate_storage(const StoredLog& log, const PaxosValues& values, const Config& config) {
  if (log.shadow_log.length() != log.length)
    return fail(concat("the log has ", log.length, " entries, but its shadow log has ",
                       log.shadow_log.length(),
                       "; a persistent PaxosState must implement set_shadow_log() and shadow_log()"));
  if (log.trimmed_to != log.snapshot_index)
    return fail(
        "the snapshot does not match the compacted part of the log; a persistent PaxosState must "
        "implement set_snapshot() and snapshot()");
  // A server with a disabled rule writes such states itself, and has to restart from them.
  if (config.switches != SwitchSet()) return {};
  std::string problem = index_contradiction(log, values);
  if (problem.empty()) problem = ballot_contradiction(log, values);
  if (problem.empty()) problem = configuration_contradiction(values, config.pid);
  if (problem.empty()) return {};
  return fail(concat("the storage is inconsistent: ", problem,
                     "; each commit must save the log and all of PaxosValues together"));
}

}  // namespace paxoscope::omnipaxos::detail
