#include "ui/cli/run_odds.h"

#include <string>

#include "base/text.h"
#include "ui/cli/command.h"

namespace paxoscope::command {

void print_odds(const std::vector<OddsReport>& reports) {
  constexpr size_t kBarWidth = 20;
  say("  odds:");
  if (reports.empty()) say("    The run has no outcome to ask about. Propose a write, or add a fault.");
  for (const OddsReport& report : reports) {
    say("    ", report.question, report.is_yes ? " Yes." : " No.");
    say("      ", report.headline, " ", report.reason);
    for (const OddsReport::Step& step : report.steps) {
      if (report.steps.front().settles) break;  // All bars are full.
      std::string count = concat(step.same, " of ", step.runs), bar(kBarWidth * step.same / step.runs, '#');
      count.insert(0, concat(step.runs, " of ", step.runs).size() - count.size(), ' ');
      bar.resize(kBarWidth, '.');
      say("        ", count, "  ", bar, "  ", step.label, step.settles ? "  <- settled" : "");
    }
    say("      ", report.method);
    for (const OddsReport::Change& change : report.changes) say("      ", change.text, " ", change.evidence);
    say("      ", report.search);
  }
}

}  // namespace paxoscope::command
