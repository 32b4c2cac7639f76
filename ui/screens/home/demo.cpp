#include "ui/screens/home/demo.h"

#include <algorithm>
#include <cmath>
#include <string>
#include <utility>

#include "base/text.h"
#include "ui/kit/widgets.h"
#include "ui/screens/common/simulated_source.h"
#include "ui/views/cluster/cluster_view.h"
#include "ui/views/tools/script/steps.h"

namespace paxoscope::ui {
namespace {

constexpr char kDemoScenario[] = R"(title = "Partition and recovery"
protocols = ["omnipaxos"]
duration = "1350ms"

[cluster]
servers = 5
first_leader = "A"
election_timeout = "150ms"

[network]
latency = "30ms"

[[step]]
at = "0s"
say = "Replication"
text = "The leader, A, sends each write to its followers. A write is committed once a majority has stored it."

[[step]]
at = "290ms"
do = "propose A x=1"

[[step]]
when = "decided E 1"
then = "60ms"
do = ["partition A,B|C,D,E", "propose A x=9"]
say = "Network partition"
text = "Servers A and B are cut off. They are not a majority, so they cannot commit x=9."

[[step]]
when = "leader E"
do = "propose E x=2"
say = "Leader election"
text = "The majority (C, D, E) elects a new leader and keeps committing."

[[step]]
when = "decided C 2"
do = "propose E x=3"

[[step]]
when = "decided C 3"
then = "20ms"
do = "heal all"
say = "Recovery"
text = "The network heals. A and B adopt the new leader's log, and all five servers agree again."
)";

constexpr TimeUs kDemoStartUs = 250'000;           ///< The first leader has been elected by then.
constexpr TimeUs kFreePlayUs = 2'000'000;          ///< How long the run continues after the user first acts.
constexpr float kDemoSpeed = 1.375f;               ///< One round takes 20 seconds.
constexpr TimeUs kStillAfterElectionUs = 130'000;  ///< The moment shown with reduced motion.

std::unique_ptr<Run> create_demo_run(const Scenario& scenario) {
  return std::move(Run::create(scenario, {}).value());
}

}  // namespace

void HomeDemo::show(std::unique_ptr<Run> run) {
  player_.show(std::make_unique<SimulatedSource>(*run));
  run_ = std::move(run);
  player_.playback().speed = kDemoSpeed;
}

void HomeDemo::restart(bool reduced_motion) {
  std::unique_ptr<Run> run = create_demo_run(load_scenario(kDemoScenario, "partition-and-recovery").value());
  run->seek_time(kDemoStartUs);
  if (reduced_motion) {
    run->step(StepUnit::narration);
    run->step(StepUnit::narration);
    run->seek_time(run->now_us() + kStillAfterElectionUs);
  }
  show(std::move(run));
  scripted_ = true;
  reduced_motion_ = reduced_motion;
  player_.play(!reduced_motion);
}

void HomeDemo::drop_script() {
  Scenario scenario = run_->scenario();
  const std::vector<PerformedAction> performed = run_->simulation().performed_actions();
  auto actions = static_cast<size_t>(std::count_if(
      performed.begin(), performed.end(),
      [&](const PerformedAction& action) { return action.action && action.event <= run_->event(); }));
  size_t kept = 0;
  for (; kept < scenario.steps.size() && scenario.steps[kept].actions.size() <= actions; ++kept)
    actions -= scenario.steps[kept].actions.size();
  scenario.steps.resize(kept);
  scenario.duration_us = run_->now_us() + kFreePlayUs;
  std::unique_ptr<Run> run = create_demo_run(scenario);
  run->seek_time(player_.playback().shown_us());
  const bool playing = player_.playback().playing();
  show(std::move(run));
  player_.play(playing);
  scripted_ = false;
}

bool HomeDemo::advance(const Shell& shell) {
  if (!run_ || (scripted_ && reduced_motion_ != shell.reduced_motion)) restart(shell.reduced_motion);
  const bool was_playing = player_.advance(shell.now_s);
  if (scripted_ && was_playing && !player_.playback().playing() && !shell.reduced_motion) restart(false);
  player_.refresh([](const Observation& /*last*/) { return LogWindow{1, 16}; });
  return was_playing || player_.playback().playing();
}

void HomeDemo::apply(const Command& command, Shell& shell) {
  if (!run_) return;
  if (is_command<cmd::StartOver>(command)) return restart(shell.reduced_motion);
  if (is_command<cmd::Perform>(command) && scripted_) drop_script();
  if (const auto* own = std::get_if<PlayerCommand>(&command)) player_.apply(*own, shell);
}

std::unique_ptr<Run> HomeDemo::take_run() {
  player_.show(nullptr);
  return std::move(run_);
}

void HomeDemo::draw(Context& context, const Rect& card, const Shell& shell) {
  rounded_rect(canvas(), card, px(8), ink.bg0, ink.line, px(1));
  if (!run_) return;
  const Frame frame = player_.frame(shell);
  Context demo = context.with(frame);
  const Rect caption{{card.min.x, card.max.y - px(phone() ? 88 : 52)}, card.max};
  const float middle = card.min.y + px(20);
  canvas().AddCircleFilled({card.min.x + px(20), middle}, px(4), frame.playing ? ink.ok : ink.text3);
  text({card.min.x + px(32), middle}, Font::regular, 12, ink.text2,
       frame.playing ? "Live simulation" : "Paused");
  text(canvas(), {card.max.x - px(16), middle}, Align::right, Font::regular, 12, ink.text2,
       phone() ? "Tap a link to cut it" : "Click a link to cut or restore it");
  const Rect cluster{{card.min.x + px(8), card.min.y + px(28)}, {card.max.x - px(8), caption.min.y}};
  draw_cluster(demo, cluster, card_cluster_style());
  draw_caption(demo, caption);
}

void HomeDemo::draw_caption(Context& context, const Rect& row) const {
  const Frame& frame = context.frame;
  canvas().AddRectFilled({row.min.x + px(1), row.min.y}, {row.max.x - px(1), row.max.y - px(1)}, ink.bg1,
                         px(7));
  const float half = px(phone() ? 22 : 16), middle = row.middle().y;
  const Rect toggle = around({row.min.x + px(10) + half, middle}, half, half);
  if (button(context, "demo play", toggle, ButtonStyle::outline,
             frame.playing ? "Pause the animation" : "Play the animation", "",
             frame.playing ? icon::pause : icon::play))
    ask(context, play_or_pause(frame.playing));
  float right = row.max.x - px(10);
  std::string words;
  if (scripted_) {
    const LessonStep& phase = frame.lesson[static_cast<size_t>(std::max(present_step(frame.lesson), 0))];
    words = concat("**", phase.title, ".** ", phase.text);
    context.semantics.add("demo caption", SemanticRole::text, phase.title, phase.text,
                          {toggle.max.x, row.min.y}, row.max);
  } else {
    const Rect open{{right - px(140), middle - half}, {right, middle + half}};
    const Rect replay = around({open.min.x - px(8) - half, middle}, half, half);
    if (button(context, "demo lab", open, ButtonStyle::primary, "Open in the lab", "Open in the lab",
               icon::flask))
      ask(context, cmd::OpenLab{});
    if (button(context, "demo restart", replay, ButtonStyle::outline, "Restart the animation", "",
               icon::again))
      ask(context, cmd::StartOver{});
    right = replay.min.x - px(8);
    if (!phone()) words = "**The script has stopped.** You are now in control.";
  }
  const float left = toggle.max.x + px(12), height = paragraph(nullptr, {}, right - left, 13, 18, 0, words);
  if (!words.empty())
    paragraph(&canvas(), {left, std::round(middle - height / 2)}, right - left, 13, 18, ink.body, words);
}

}  // namespace paxoscope::ui
