// Run::describe_event(), which traces use, sees only an outline of the state. It must still say what the lab
// says.
#include "base/text.h"
#include "tests/lab/fixture.h"

namespace paxoscope::test::event_alone_test {

std::string event_as_text(const EventView& event) {
  std::string text = concat(event.number, " at ", event.server, ": ", event.title, "\n", event.reasons, "\n",
                            event.subtitle, "\ncause ", event.cause_event, ": ", event.cause_text);
  for (const NoteView& note : event.notes) text += concat("\n", note.rule, ": ", note.sentence);
  for (const Field& value : event.deciding_values) text += concat("\n", value.name, " = ", value.value.text);
  return text;
}

/// Compares the two descriptions at `count` events from `first` on, or up to the run's end.
void check_events(Run& run, uint64_t first, uint64_t count) {
  run.seek(first);
  do {
    REQUIRE(event_as_text(run.describe_event(run.names())) == event_as_text(run.observe({1, 0}).event));
  } while (--count > 0 && run.seek(run.event() + 1));
}

TEST_CASE("an event that is described alone has the words and the cause that its observation has") {
  const Scenario scenario = load(R"(title = 'x'
duration = '2s'
[cluster]
servers = 4
first_leader = 'A'
[[client]]
server = 'A'
think = '150ms'
[[step]]
at = '50ms'
do = ['crash A', 'cut B-C']
)");
  for (const std::string& protocol : known_protocols()) {
    CAPTURE(protocol);
    check_events(*start(scenario, 1, {}, protocol), 0, effort(2000, 500, 150));
  }
}

TEST_CASE("an event that is described alone explains a violation as its observation does") {
  size_t violations = 0;
  for (const std::string& id : scenario_ids("broken/")) {
    CAPTURE(id);
    const auto run = start(load_file(id));
    run->run_to_end();
    if (!run->violated()) continue;
    ++violations;
    const uint64_t event = run->violations().front().events.back();
    check_events(*run, event - std::min<uint64_t>(event, 4), 6);
  }
  CHECK(violations > 10);
}

}  // namespace paxoscope::test::event_alone_test
