// A user of the lab's Experiment panel.
#pragma once

#include <initializer_list>

#include "tests/ui/lab/lab_user.h"

namespace paxoscope::ui::subjects_test {

struct Experimenter : Lab {
  using Lab::Lab;

  void perform(std::initializer_list<const char*> actions) {
    for (const char* action : actions) change(cmd::Perform{required(parse_action(action))});
  }
  void press_all(std::initializer_list<const char*> starts) {
    for (const char* start : starts) press(find(start) != nullptr ? start : beginning(start));
  }
  /// Leaves z=3 on the minority side of a partition, and heals that at rest.
  void lose_write() {
    perform({"propose A z=3", "partition A,B|C,D,E"});
    click_through();
    perform({"heal all"});
    click_through();
  }
};

}  // namespace paxoscope::ui::subjects_test
