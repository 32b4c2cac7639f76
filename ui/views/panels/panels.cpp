#include "ui/views/panels/panels.h"

#include <algorithm>

#include "ui/views/algorithm/algorithm_panel.h"
#include "ui/views/election/election_view.h"
#include "ui/views/live/live_view.h"
#include "ui/views/metrics/metrics_panel.h"
#include "ui/views/recording/recording_panel.h"
#include "ui/views/setup/setup_panel.h"
#include "ui/views/shadow/shadow_panel.h"
#include "ui/views/timeline/timeline.h"
#include "view/describe_text.h"

namespace paxoscope::ui {

/// Each in the file of its name.
using DrawPanel = void(Context&, const Rect& area);
DrawPanel draw_ballots, draw_compare, draw_futures, draw_history, draw_logs, draw_next, draw_registers, draw_search, draw_stores;

namespace {

/// How many futures have not settled; nothing when all have.
std::string waiting_futures(const Observation& observation) {
  const auto count = std::count_if(observation.futures.begin(), observation.futures.end(), [](const FutureView& future) {
    return future.state == FutureState::pending || future.state == FutureState::accepted;
  });
  return count == 0 ? "" : count > 999 ? "999+" : std::to_string(count);
}

bool always(const Frame&) { return true; }
bool has_log(const Frame& frame) { return frame.observation.has_log; }
bool has_ballots(const Frame& frame) { return has_log(frame) && frame.observation.protocol != "2pc"; }
bool has_registers(const Frame& frame) { return !frame.observation.has_log; }
bool has_shadow_log(const Frame& frame) { return frame.observation.has_shadow_log; }
bool has_ballot_election(const Frame& frame) { return frame.observation.has_ballot_election; }
bool can_act(const Frame& frame) { return !frame.read_only; }
bool is_recorded(const Frame& frame) { return frame.recording != nullptr; }
bool is_simulated(const Frame& frame) { return !is_recorded(frame); }
bool has_stores(const Frame& frame) { return has_log(frame) && is_simulated(frame); }
bool is_live(const Frame& frame) { return frame.live != nullptr; }
bool has_run(const Frame& frame) { return frame.run != nullptr; }
bool on_phone(const Frame&) { return phone(); }  // elsewhere the timeline always stands at the foot
bool is_compared(const Frame& frame) { return frame.marked != nullptr; }

constexpr Panel kPanels[] = {
    {.name = "Logs", .key = '1', .is_there = has_log, .draw = draw_logs},
    {.name = "Registers", .key = '1', .is_there = has_registers, .draw = draw_registers},
    {.name = "Shadow log", .key = '8', .is_there = has_shadow_log, .page = PhonePage::futures, .draw = draw_shadow_log,
     .place = PanelPlace::wide, .figure = StepView::shadow_log},
    {.name = "Election", .key = '9', .is_there = has_ballot_election, .page = PhonePage::futures, .draw = draw_election,
     .place = PanelPlace::wide, .figure = StepView::election},
    {.name = nullptr, .key = '4', .is_there = has_ballots, .draw = draw_ballots},
    {.name = "Next", .key = '6', .is_there = can_act, .draw = draw_next},
    {.name = "Futures", .key = '2', .is_there = is_simulated, .page = PhonePage::futures, .draw = draw_futures, .waiting = waiting_futures, .below_log = true},
    {.name = "History", .key = '5', .is_there = always, .page = PhonePage::futures, .draw = draw_history, .below_log = true},
    {.name = "Metrics", .is_there = has_run, .page = PhonePage::futures, .draw = draw_metrics, .place = PanelPlace::wide},
    {.name = "Key-value", .key = '3', .is_there = has_stores, .draw = draw_stores, .below_log = true},
    {.name = "Setup", .is_there = has_run, .page = PhonePage::setup, .draw = draw_setup, .place = PanelPlace::side,
     .side_width = 320, .folds_timeline = true},
    {.name = "Model checker", .key = '7', .is_there = has_run, .draw = draw_search},
    {.name = "Servers", .is_there = is_live, .draw = draw_live_servers, .place = PanelPlace::side, .side_width = 300},
    {.name = "Recording", .is_there = is_recorded, .draw = draw_recording_panel, .place = PanelPlace::side, .side_width = 300},
    {.name = "Timeline", .is_there = on_phone, .draw = draw_timeline},
    {.name = "Compare", .is_there = is_compared, .draw = draw_compare, .below_log = true},
    {.name = "Algorithm", .is_there = has_algorithm, .page = PhonePage::algorithm, .draw = draw_algorithm,
     .place = PanelPlace::side, .side_width = kAlgorithmWidth},
};

}  // namespace

std::span<const Panel> panels() { return kPanels; }

std::string name_of(const Panel& panel, const Observation& observation) {
  return panel.name != nullptr ? panel.name : capital(observation.words.epoch) + "s";
}

}  // namespace paxoscope::ui
