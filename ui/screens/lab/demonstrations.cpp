#include "ui/screens/lab/demonstrations.h"

#include "base/text.h"
#include "scenarios/engine/file/setup_edit.h"
#include "ui/chrome/lab_menu.h"

namespace paxoscope::ui {
namespace {

constexpr char kSettledCluster[] = R"(
protocols = ["omnipaxos", "raft", "multipaxos", "vr"]
duration = "1min"

[cluster]
servers = 5
first_leader = "A"
election_timeout = "400ms"

[network]
latency = "10ms"

[options]
resubmit = false
textbook = true

[[step]]
at = "500ms"
do = ["propose A x=1"]

[[step]]
at = "600ms"
do = ["propose A y=2"]
)";

// No timer fires at these odd times, so each demonstration opens at its own action.
constexpr Demonstration kDemonstrations[] = {
    {"Five servers", "", Subject::logs, 900'000, ""},
    {"Crash the leader", "See who takes over, and whose log survives.", Subject::leader_change, 1'018'000, R"(
[[step]]
at = "1003ms"
do = ["cut A-C,A-D,A-E", "propose A z=3"]

[[step]]
at = "1018ms"
do = ["heal all", "crash A"]
)"},
    {"Cut off the leader while it has a write", "See one future cancelled and another resolved.",
     Subject::futures, 1'003'000, R"(
[[step]]
at = "1003ms"
do = ["partition A,B|C,D,E", "propose A z=3"]

[[step]]
at = "2500ms"
do = ["propose D w=4"]

[[step]]
at = "2700ms"
do = ["heal all"]
)"},
    {"Replace a server", "See the members change, and the new server get the log.", Subject::reconfiguration,
     1'003'000, R"(
[[step]]
at = "1003ms"
do = ["spare F", "reconfigure A,B,D,E,F"]
)"},
};

std::string demonstration_source(const Demonstration& demonstration) {
  return concat("title = \"", demonstration.title, "\"", kSettledCluster, demonstration.steps);
}

}  // namespace

std::span<const Demonstration> demonstrations() {
  return kDemonstrations;
}

const Demonstration* find_demonstration(const Scenario& scenario) {
  for (const Demonstration& demonstration : kDemonstrations)
    if (scenario.edited_source == demonstration_source(demonstration)) return &demonstration;
  return nullptr;
}

std::unique_ptr<Run> start_demonstration(const Demonstration& demonstration, const std::string& protocol) {
  RunOptions options;
  options.protocol = protocol;
  return std::move(
      *Run::create(*load_edited_scenario(demonstration_source(demonstration), kEmptyLab), options));
}

}  // namespace paxoscope::ui
