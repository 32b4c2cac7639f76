// The action picker, which the lab, tasks, "What if…" and the editor share.
#include "ui/kit/action_picker.h"

#include <doctest/doctest.h>

#include "tests/required.h"

namespace paxoscope::ui::action_picker_test {

/// A is down, B has two timers, and C has none.
Observation three_servers() {
  Observation seen;
  for (const ServerId id : {1U, 2U, 3U}) seen.servers.emplace_back().id = id;
  seen.servers[0].status = ServerStatus::down;
  seen.servers[1].timers.resize(2);
  seen.servers[1].timers[0].kind = TimerKind::heartbeat;
  seen.servers[1].timers[1].kind = TimerKind::election;
  seen.servers[1].timers[1].id = "election";
  return seen;
}

std::string picked(ActionPicker& picker, ServerId id) {
  const auto result = picker.pick({Item::Kind::server, id}, three_servers());
  if (!result) return result.error().text;
  const std::optional<Action>& action = *result;
  return action ? format_action(*action) : "waits";
}

TEST_CASE("action picker: one click completes an action, and a refused click leaves it waiting") {
  ActionPicker picker;
  const auto use = [&](PickableAction action, ServerId id) {
    picker.toggle(action);
    return picked(picker, id);
  };
  CHECK(use(PickableAction::crash, 2) == "crash B");
  CHECK(use(PickableAction::crash, 1) == "restart A");
  CHECK(use(PickableAction::propose, 3) == "propose C x=1");
  picker.set_write("tea");
  CHECK(use(PickableAction::propose, 3) == "propose C tea");
  CHECK(use(PickableAction::time_out, 3) == "server C has no running timer");
  CHECK(picked(picker, 2) == "fire B election");
  CHECK_FALSE(picker.cancel());
}

TEST_CASE("action picker: a partition waits for Apply, and cancelling forgets its side") {
  const Observation seen = three_servers();
  ActionPicker picker;
  picker.toggle(PickableAction::partition);
  CHECK(picked(picker, 3) == "waits");
  picker.toggle(PickableAction::partition);
  picker.toggle(PickableAction::partition);
  for (const ServerId id : {1U, 2U, 3U}) picked(picker, id);
  CHECK_FALSE(picker.can_apply(seen));
  picked(picker, 2);
  CHECK(format_action(picker.apply(seen)) == "partition A,C|B");
  CHECK_FALSE(picker.waits());
}

}  // namespace paxoscope::ui::action_picker_test
