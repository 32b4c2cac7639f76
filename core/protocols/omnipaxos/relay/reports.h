// What relays, and the servers behind them, report to their observer.
#pragma once

#include <cstdint>

#include "omnipaxos/relay/relay_rules.h"
#include "omnipaxos/relay/route.h"

namespace paxoscope::omnipaxos::detail {

struct RouteSearchStarted {
  bool takes_routes_as_rejections;
};
struct RouteChosen {
  ServerId relay;
};
struct RouteChanged {
  Route route;
  uint64_t unsettled;
};
struct RelayReceived {
  ServerId proposer;
  Ballot ballot;
  uint64_t count;
};
struct RelayHandled {
  ServerId proposer;
  uint64_t count;
  RelayInputs inputs;
  RelayOutcome outcome;
};
struct RefusalRelayed {
  ServerId proposer;
};
struct ReportPrepared {
  ServerId proposer;
  ReportInputs inputs;
};
struct ReportSent {
  ReportedProgress progress;
};
struct ReportReceived {
  ServerId proposer;
  ReportedProgress progress;
  bool is_passed_on;
};
struct OwnReportChecked {
  LogIndex decided;
  bool is_usable;
};
struct OwnReportApplied {
  LogIndex decided;
  Ballot synced_ballot;
  uint64_t settled;
};
/// The result of a relayed proposal depends on decided entries that this server's log lacks.
struct EntriesNeeded {
  LogIndex first;
  LogIndex last;
};

}  // namespace paxoscope::omnipaxos::detail
