// What reconfiguration and log migration report to their observer.
#pragma once

#include <cstdint>

#include "omnipaxos/messages/messages.h"
#include "omnipaxos/reconfiguration/migration_rules.h"

namespace paxoscope::omnipaxos::detail {

struct ServiceRestarted {};
struct DesignationChecked {
  bool was_designated;
};
struct ReconfigurationProposed {
  ConfigurationId configuration;
  ServerSet members;
};
struct StopSignChecked {
  LogIndex index;
  LogIndex decided;
  bool is_decided;
};
struct ConfigurationSealed {
  ConfigurationId configuration;
  LogIndex length;
};
struct MembershipChecked {
  enum class After : uint8_t { sealing, fetching } after;
  ServerSet members;
  bool is_member;
};
struct NewMembersNotified {
  ServerSet servers;
};
struct SealedConfigurationAddressed {
  ConfigurationId configuration;
  ConfigurationId successor;
};
struct ConfigurationStarted {
  const NewConfiguration& configuration;
  LogIndex length;
};

struct AnnouncementReceived {
  ServerId from;
  const NewConfiguration& message;
  bool has_log;
  bool is_fetching;
};
struct FetchStarted {
  const NewConfiguration& configuration;
  LogIndex length;
  LogIndex decided;
  LogIndex first;
  bool lacks_entries;
};
struct SegmentRequested {
  ServerId donor;
  SegmentRequest request;
};
struct MigrationTimedOut {};
struct DonationChosen {
  DonationInputs inputs;
  Donation donation;
  LogIndex sent_end;
};
struct SegmentReceived {
  ConfigurationId configuration;
  LogIndex from;
  uint64_t count;
  bool is_awaited;
};
struct SegmentHandled {
  ServerId donor;
  bool has_only_records;
  SegmentOutcome outcome;
};
struct JoinStarted {
  ConfigurationId configuration;
};
struct FetchedLogAppended {
  LogIndex length;
};
struct FetchedLogDecided {
  LogIndex decided;
};
struct DonorsNotified {
  ServerSet donors;
};
/// A server whose log is trimmed owes a Complete to a removed server.
struct TrimmedConfirmationChecked {
  bool is_donor_needed;
};
struct CompleteReceived {
  ConfigurationId configuration;
};
struct CompleteRecorded {
  ServerSet complete;
  ServerSet members;
  bool is_removed;
  bool has_quorum;
  bool may_stop;
};

}  // namespace paxoscope::omnipaxos::detail
