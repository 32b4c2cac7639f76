// What a frame of the whole screen costs the processor: laying out, describing and listing what is to be drawn, without
// a window. Prints median and 99th percentile of each case.
#include <algorithm>
#include <chrono>
#include <cstdio>
#include <string>
#include <vector>

#include "base/text.h"
#include "engine/file/scenario.h"
#include "engine/run/run.h"
#include "tests/lab/history/example_histories.h"
#include "tests/ui/screen.h"
#include "ui/app/app.h"
#include "ui/views/cluster/messages.h"
#include "ui/views/cluster/stage_layout.h"

namespace paxoscope::ui {
namespace {

constexpr int kFrames = 200, kFirstFrames = 10;

struct Case {
  const char* name;
  const char* toml;
  TimeUs until_us;
  double aim_ms;
  bool whole_run = false;  ///< on the timeline
};

std::string crowd() {
  std::string toml =
      "title = \"Crowded\"\nduration = \"20s\"\n[cluster]\nservers = 9\nfirst_leader = \"A\"\nelection_timeout = \"2s\"\n"
      "[network]\nlatency = [\"300ms\", \"400ms\"]\n";
  for (int i = 0; i < 8; ++i)
    toml += "[[client]]\nserver = \"A\"\nloop = \"open\"\nevery = \"2ms\"\noutstanding = 64\ntimeout = \"10s\"\n";
  return toml;
}

std::string long_log() {
  std::string toml =
      "title = \"Long\"\nduration = \"60s\"\n[cluster]\nservers = 3\nfirst_leader = \"A\"\n[network]\nlatency = \"1ms\"\n";
  for (int i = 0; i < 4; ++i) toml += "[[client]]\nserver = \"A\"\nloop = \"open\"\nevery = \"1ms\"\noutstanding = 64\n";
  return toml;
}

bool measure(const Case& one) {
  Screen screen;
  App app;
  app.set_size(1440, 900, 1);
  const auto scenario = load_scenario(one.toml, "bench");
  if (!scenario) return std::printf("%s\n", scenario.error().text.c_str()), false;
  auto run = Run::create(*scenario, {});
  if (!run) return std::printf("%s\n", run.error().text.c_str()), false;
  app.load(std::move(*run));
  app.run()->run_until(one.until_us);
  app.run_changed();
  if (one.whole_run) ImGui::GetIO().AddInputCharacter('0');
  std::vector<double> costs_ms;
  for (int i = 0; i < kFirstFrames + kFrames; ++i) {
    const auto before = std::chrono::steady_clock::now();
    app.frame(i / 60.0);
    const std::chrono::duration<double, std::milli> cost = std::chrono::steady_clock::now() - before;
    if (i >= kFirstFrames) costs_ms.push_back(cost.count());
  }
  std::sort(costs_ms.begin(), costs_ms.end());
  const Observation seen = app.run()->observe({});
  LogIndex longest = 0;
  for (const ServerView& server : seen.servers) longest = std::max(longest, server.log_length);
  std::printf("%-8s %zu servers, %zu messages in flight, %llu entries, event %llu: median %.2f ms, 99 %% %.2f ms (aim %.0f)\n",
              one.name, seen.servers.size(), seen.messages.size(), static_cast<unsigned long long>(longest),
              static_cast<unsigned long long>(app.run()->event()), costs_ms[kFrames / 2], costs_ms[kFrames * 99 / 100], one.aim_ms);
  return true;
}

/// Adds about a thousand messages that are in flight among `servers` servers at `now_us`.
void add_thousand_messages(Observation& observation, ServerId servers, TimeUs now_us) {
  for (uint64_t id = 1000; id < 2000; ++id) {
    MessageView message;
    message.id = id;
    message.from = static_cast<ServerId>(id % servers + 1);
    message.to = static_cast<ServerId>((id / servers + id) % servers + 1);
    message.name = id % 3 != 0 ? "Accept" : "Decide";
    message.value = std::to_string(id);
    message.epoch = {1, 5, 0, 1};
    message.sent_us = now_us - static_cast<TimeUs>(id * 37 % 10'000);
    message.deliver_us = message.sent_us + 10'000;
    if (message.from != message.to) observation.messages.push_back(message);
  }
}

/// Prints the mean time of `work` after a warm-up. Returns false if it exceeds `limit_ms`.
template <class Work>
bool within_limit(const char* name, const char* what, double limit_ms, Work work) {
  constexpr int kRepeats = 20;
  for (int i = 0; i < kFirstFrames; ++i) work(i);
  const auto before = std::chrono::steady_clock::now();
  for (int i = 0; i < kRepeats; ++i) work(kFirstFrames + i);
  const double mean_ms = std::chrono::duration<double, std::milli>(std::chrono::steady_clock::now() - before).count() / kRepeats;
  std::printf("%-8s %s: mean %.2f ms (limit %.0f)\n", name, what, mean_ms, limit_ms);
  return mean_ms < limit_ms;
}

bool measure_placing() {
  Screen screen;
  Observation observation;
  add_thousand_messages(observation, 9, 10'000);
  const Timeline timeline;
  const Scenario scenario;
  const std::vector<LessonStep> lesson;
  const StageLayout layout = lay_out_stage({{0, 0}, {1100, 500}}, first_servers(9), 1);
  std::vector<Capsule> capsules;
  return within_limit("placing", "positions of a thousand messages among 9 servers", 50, [&](int i) {
    place_messages({{scenario, lesson, 10'000 + i}, observation, timeline}, layout, capsules);
  });
}

bool measure_thousand(const std::string& toml) {
  const auto scenario = load_scenario(toml, "bench");
  if (!scenario) return false;
  const auto run = Run::create(*scenario, {});
  if (!run) return false;
  (*run)->run_until(1'000'000);
  App::Fixed fixed{(*run)->observe({}), (*run)->timeline(), *scenario, {}, (*run)->now_us(), (*run)->end_us()};
  add_thousand_messages(fixed.observation, 5, fixed.shown_us);
  Screen screen;
  App app;
  app.set_size(1440, 900, 1);
  app.show_fixed(std::move(fixed));
  return within_limit("thousand", "a frame with a thousand messages among 5 servers", 100, [&](int i) { app.frame(i / 60.0); });
}

/// Returns the id of the item with this accessible name, or 0.
uint32_t item_named(App& app, std::string_view name) {
  for (const SemanticItem& item : app.semantics().items())
    if (std::string_view(app.semantics().text()).substr(item.label_at, item.label_length) == name) return item.id;
  return 0;
}

/// Presses a control and draws frames until the App is idle. Returns whether `awaited` is then shown.
bool press_and_wait(App& app, std::string_view control, std::string_view awaited) {
  app.frame(0);
  const uint32_t id = item_named(app, control);
  app.semantics().activate(id);
  for (int frame = 1; app.frame(frame / 60.0); ++frame) continue;  // Transitions end only if time passes.
  return id != 0 && item_named(app, awaited) != 0;
}

bool measure_plots() {
  constexpr uint64_t kEvents = 100'000;
  std::string toml = "title = \"Plots\"\nduration = \"60s\"\n[cluster]\nservers = 5\nfirst_leader = \"A\"\n";
  for (int i = 0; i < 10; ++i) toml += "[[client]]\nserver = \"D\"\n";
  toml += "[[step]]\nat = \"20s\"\ndo = \"partition A,B|C,D,E\"\n[[step]]\nat = \"40s\"\ndo = \"heal all\"\n";
  const auto scenario = load_scenario(toml, "bench");
  if (!scenario) return false;
  auto run = Run::create(*scenario, {.protocol = "omnipaxos", .switches_off = {}, .right = RightSide{"raft"}});
  if (!run) return false;
  (*run)->seek(kEvents);
  if ((*run)->event() != kEvents) return false;
  Screen screen;
  App app;
  app.set_size(1440, 900, 1);
  app.load(std::move(*run));
  return press_and_wait(app, "Metrics", "Commit latency plot") &&
         within_limit("plots", "a frame with the metrics of two protocols at event 100,000", 5, [&](int i) { app.frame(i / 60.0); });
}

bool measure_history_view() {
  Screen screen;
  App app;
  app.set_size(1440, 900, 1);
  return app.open_history("bench.log", test::overlapping_rounds(100'000, 10)) && press_and_wait(app, "Show the whole history", "Visible part") &&
         within_limit("history", "a frame with all 200,000 operations of a recorded history", 5, [&](int i) { app.frame(i / 60.0); });
}

/// Times an edit of the experiment, from the press to the frame that shows its outcome. Every fault is repaired at rest.
bool measure_edit(uint32_t servers, int faults, bool has_client) {
  Screen screen;
  App app;
  app.set_size(1440, 900, 1);
  app.set_reduced_motion(true);
  app.navigate_to(Section::lab);
  app.lab_screen().apply(cmd::SetServers{servers});
  Run& run = *app.run();
  run.seek_time(900'000);
  if (has_client && !run.perform(*parse_action("client add B"))) return false;
  for (int i = 0; i < 2 * faults; ++i) {
    if (!run.perform(*parse_action(i % 2 == 0 ? concat("isolate ", server_label(i / 2 % servers + 1)) : "heal all"))) return false;
    run.run_until(run.now_us() + 2'000'000);
  }
  app.run_changed();
  if (!press_and_wait(app, "Experiment", "Election timeout")) return false;
  const uint32_t later = [&] {
    app.lab_screen().model().subjects.experiment().select(has_client ? 3 : 2);
    app.frame(0);
    return item_named(app, "Move it 1 ms later");
  }();
  const std::string what = concat("an edit of ", 2 * faults, " actions among ", servers, " servers", has_client ? " with a client" : "");
  return later != 0 && within_limit("edit", what.c_str(), 10'000, [&](int) {
    app.semantics().activate(later);
    for (int frame = 0; frame < 2; ++frame) app.frame(0);  // The first takes the press, and the second shows the result.
  });
}

}  // namespace
}  // namespace paxoscope::ui

int main(int argc, char** argv) {
  using namespace paxoscope::ui;
  const std::string five = "title = \"Five\"\nduration = \"20s\"\n[cluster]\nservers = 5\nfirst_leader = \"A\"\n"
                           "[[client]]\nserver = \"A\"\nloop = \"open\"\nevery = \"20ms\"\n";
  const std::string crowded = crowd(), long_one = long_log();
  const Case cases[] = {{"five", five.c_str(), 2'000'000, 2}, {"crowd", crowded.c_str(), 5'000'000, 4}, {"long", long_one.c_str(), 6'000'000, 4},
                        {"whole", long_one.c_str(), 6'000'000, 4, true}};
  const std::string only = argc > 1 ? argv[1] : "";
  for (const Case& one : cases)
    if ((only.empty() || only == one.name) && !measure(one)) return 1;
  if ((only.empty() || only == "placing") && !measure_placing()) return 1;
  if ((only.empty() || only == "thousand") && !measure_thousand(five)) return 1;
  if ((only.empty() || only == "plots") && !measure_plots()) return 1;
  if ((only.empty() || only == "history") && !measure_history_view()) return 1;
  if ((only.empty() || only == "edit") && !(measure_edit(5, 2, false) && measure_edit(9, 6, true))) return 1;
  return 0;
}
