// What every tool that is built on ScrollColumn gets from it.
#include <set>

#include "tests/files.h"
#include "tests/lab/availability/faulty_runs.h"
#include "tests/ui/input.h"
#include "ui/app/open_files.h"

namespace paxoscope::ui::scroll_column_test {

/// Requires a tool whose control `label` lies below the visible part of its column.
void check_column(Shown& shown, const std::string& label) {
  CAPTURE(label);
  std::set<uint32_t> ids;
  for (const SemanticItem& item : shown.app.semantics().items()) CHECK(ids.insert(item.id).second);

  REQUIRE(shown.find(label) != nullptr);
  CHECK(shown.find(label)->height == 0);
  shown.app.semantics().focus(shown.find(label)->id);
  shown.app.wake();
  shown.settle();
  CHECK(shown.find(label)->height >= 20);
  CHECK_FALSE(shown.app.frame(shown.now += 0.02));

  shown.point(label);
  shown.point(ImGui::GetIO().MousePos, 100);
  CHECK(shown.find(label)->height == 0);
}

TEST_CASE("scroll column: it scrolls to the focused control once, and the wheel can then leave it") {
  Shown shown(App::Fixed(), 1280, 500);
  shown.app.load(faulty_runs::after("multipaxos", {"only E", "+1s"}));
  shown.settle();
  shown.press("Verdict on progress");
  check_column(shown, "Rule M5");
  shown.open_tool("Breakpoints");
  check_column(shown, shown.beginning("Pause when: Accept"));

  const std::string trace = source_text("tests/fuzz/corpus/trace/tested-run.jsonl");
  const NamedText file{"seed-17.jsonl", trace};
  REQUIRE(open_recorded_files(shown.app, {&file, 1}));
  shown.settle();
  shown.open_tool("Recording");
  check_column(shown, "Open other files\u2026");
}

}  // namespace paxoscope::ui::scroll_column_test
