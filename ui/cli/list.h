// paxoscope list
#pragma once

namespace paxoscope::command {

struct ListArguments {
  bool json = false;
};

/// Prints the built-in scenarios, grouped by topic, with the lessons in teaching order.
int list_scenarios(const ListArguments& arguments);

}  // namespace paxoscope::command
