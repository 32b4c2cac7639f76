// Turns the descriptions of a server's state into the rows that a recording's State tool shows.
#pragma once

#include <map>
#include <string>
#include <utility>
#include <vector>

#include "testing/state_machine_test.h"

namespace paxoscope::simulation {

class StateRows {
 public:
  /// Returns the rows that have changed since the last call for `server`. An empty value removes its row.
  /// `copy` has the rows in which the test's restored copy differs.
  std::vector<std::pair<std::string, std::string>> update(ServerId server, const StateDescription& state,
                                                          const StateDescription& copy = {});

 private:
  /// Every row that has been shown. One that has been removed since has an empty value.
  std::map<ServerId, StateDescription> shown_;
};

}  // namespace paxoscope::simulation
