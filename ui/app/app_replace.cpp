// Replacing the lab's run without losing the user's actions.
#include <algorithm>
#include <utility>

#include "base/text.h"
#include "protocols.h"
#include "ui/app/app.h"

namespace paxoscope::ui {
namespace {

/// Removes the disabled rules that the chosen protocol does not have, and returns a sentence that names them.
std::string drop_foreign_rules(RunOptions& options) {
  const auto* protocol = find_protocol(options.protocol);
  std::string dropped;
  std::erase_if(options.switches_off, [&](const std::string& rule) {
    SwitchSet unused;
    if (protocol == nullptr || protocol->info().turn_off(rule, unused)) return false;
    dropped += concat(dropped.empty() ? "" : ", ", rule);
    return true;
  });
  return dropped.empty() ? ""
                         : concat(protocol_name(options.protocol), " has no rule ", dropped, " to disable. ");
}

std::string replay_summary(size_t total, const std::vector<SkippedAction>& skipped) {
  constexpr size_t kMaxListed = 3;
  if (skipped.empty())
    return total == 1 ? "Replayed your action. " : concat("Replayed your ", total, " actions. ");
  std::string summary =
      total == 1 ? "Could not replay your action: "
                 : concat("Replayed ", total - skipped.size(), " of your ", total, " actions. Skipped: ");
  for (size_t i = 0; i < std::min(skipped.size(), kMaxListed); ++i) {
    const SkippedAction& one = skipped[i];
    summary += concat(i == 0 ? "" : "; ", describe_action(one.action), " at ", time_label(one.time_us), " (",
                      one.reason, ")");
  }
  if (skipped.size() > kMaxListed) summary += concat("; and ", skipped.size() - kMaxListed, " more");
  return summary + ". ";
}

}  // namespace

void App::keep_run(std::vector<JournalEntry> initial_actions) {
  if (own_run_) {
    if (has_user_actions(*own_run_)) previous_runs_.push(std::move(own_run_), std::move(initial_actions));
    return;
  }
  // A lesson owns its run, so the lab keeps a copy of what the user did to it.
  const Run* shared = lesson_screen_.in_front() ? nullptr : lesson_screen_.run();
  if (shared == nullptr || shared->journal().empty()) return;
  auto copy = Run::create(shared->scenario(), shared->options());
  if (!copy || !(*copy)->load_journal(shared->journal())) return;
  (*copy)->seek(shared->event());
  previous_runs_.push(std::move(*copy), std::move(initial_actions));
}

void App::start_over(RunOptions options, bool replay) {
  std::string notice = drop_foreign_rules(options);
  auto created = Run::create(run()->scenario(), options);
  if (!created) return show_error(created.error().text);
  std::unique_ptr<Run> fresh = std::move(*created);
  const size_t actions = run()->journal().size();
  if (replay && actions > 0) notice += replay_summary(actions, fresh->replay_actions_of(*run()));
  if (own_run_ ? has_user_actions(*own_run_) : actions > 0) notice += "Undo restores the previous run.";
  keep_run(fresh->journal());
  set_run(std::move(fresh));
  if (!notice.empty()) show_notice(notice);
  if (replay) show_warnings();
}

void App::restore_previous_run() {
  if (previous_runs_.top() == nullptr) return;
  const bool untouched = previous_runs_.undo_restores(*run()) && run()->branches().size() == 1;
  std::unique_ptr<Run> previous = previous_runs_.pop();
  if (!untouched) keep_run({});
  set_run(std::move(previous));
}

void App::undo() {
  if (previous_runs_.undo_restores(*run())) return restore_previous_run();
  run()->undo();
  playback_.stop();
  show_moment(false);
}

void App::offer_previous_run() {
  const Run* previous = run() != nullptr ? previous_runs_.top() : nullptr;
  run_menu_.previous_run = previous == nullptr ? "" : protocol_name(previous->options().protocol);
  run_menu_.undo_restores = previous != nullptr && previous_runs_.undo_restores(*run());
}

}  // namespace paxoscope::ui
