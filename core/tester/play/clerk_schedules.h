// The aimed schedules of the key/value lab.
#pragma once

#include "play/schedule_steps.h"

namespace paxoscope::testing {

/// With few keys, most reads test a recent write. Schedules use the first.
inline constexpr const char* kClerkKeys[] = {"x", "y"};
/// The Clerks from here on act only after the last fault. Those before are the workload's and the schedules'.
inline constexpr uint32_t kFirstProbingClerk = 12;
/// The longest that a schedule keeps a Clerk from every server.
inline constexpr TimeUs kLongOutageUs = 25'000'000;

namespace steps {

Steps late_request(Strike& strike);
Steps long_retry(Strike& strike);
Steps replaced_entry(Strike& strike);
Steps isolated_get(Strike& strike);
Steps slow_commit(Strike& strike);
Steps hidden_commit(Strike& strike);
Steps leader_down(Strike& strike);
Steps submit_during_replay(Strike& strike);
Steps retry_after_snapshot(Strike& strike);
Steps stale_snapshot(Strike& strike);
Steps long_log(Strike& strike);
Steps late_get(Strike& strike);
Steps waiting_handler(Strike& strike);
Steps retry_around_snapshot(Strike& strike);

}  // namespace steps
}  // namespace paxoscope::testing
