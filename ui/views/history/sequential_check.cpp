#include "ui/views/history/sequential_check.h"

#include <algorithm>
#include <cmath>
#include <optional>
#include <utility>

#include "base/hash.h"
#include "base/text.h"
#include "engine/run/run.h"
#include "history/live_history.h"
#include "history/run_consistency.h"
#include "ui/kit/reveal.h"
#include "ui/kit/widgets.h"
#include "ui/views/history/history_view.h"

namespace paxoscope::ui {
namespace {

/// The check runs within a frame, so it gets a small budget, and a long history waits for a pause.
constexpr LinearizabilityBudget kPanelCheckBudget{1'000'000, 8U << 20};
constexpr uint64_t kMaxEventsCheckedWhilePlaying = 200;
constexpr size_t kMaxNamedInVerdict = 4;

struct ConsistencyChoice {
  bool sequential = false;
  std::optional<uint64_t> checked;  ///< Identifies the history that `verdict` is about.
  SequentialVerdict verdict;
  bool revealed = false;
  uint64_t asked = 0;                ///< Identifies the history that the question was last about.
  std::optional<bool> linearizable;  ///< Whether that history has been proved linearizable.

  static ConsistencyChoice& of(Context& context) {
    return context.memory.of<ConsistencyChoice>("consistency model");
  }
};

std::string name_checked_operations(const RunConsistency& run, const std::vector<OperationView>& shown,
                                    const std::vector<uint32_t>& indexes) {
  std::string names;
  const size_t named = std::min(indexes.size(), kMaxNamedInVerdict);
  for (size_t i = 0; i < named; ++i) {
    const uint64_t key = run.operations[indexes[i]];
    names += concat(i == 0 ? "" : ", ",
                    operation_id(static_cast<uint32_t>(key >> 32), static_cast<uint32_t>(key)));
    for (const OperationView& operation : shown)
      if (operation_key(operation.client, operation.number) == key)
        names += concat(" `", operation_label(operation), "`");
  }
  return named < indexes.size() ? concat(names, " and ", indexes.size() - named, " more") : names;
}

std::string describe_run_consistency(const RunConsistency& run, const std::vector<OperationView>& shown) {
  const SequentialResult& result = run.sequential;
  if (result.verdict == ConsistencyVerdict::undecided)
    return "**Inconclusive.** The search reached its limit. Go back in the run to check a shorter history.";
  if (result.verdict == ConsistencyVerdict::no)
    return concat(
        "**The history is not sequentially consistent.** No order that respects program order explains ",
        result.conflict.empty() ? "all results" : name_checked_operations(run, shown, result.conflict), ".");
  return concat("**The history is sequentially consistent**",
                run.linearizable == ConsistencyVerdict::yes  ? " and linearizable."
                : run.linearizable == ConsistencyVerdict::no ? ", but not linearizable."
                                                             : ".",
                result.order.empty()
                    ? ""
                    : concat(" One valid order: ", name_checked_operations(run, shown, result.order), "."));
}

SequentialVerdict judge_shown_operations(const History& history, const std::vector<OperationView>& shown) {
  const RunConsistency run = check_run_consistency(history, kPanelCheckBudget);
  SequentialVerdict verdict{run.sequential.verdict, describe_run_consistency(run, shown),
                            std::vector<uint32_t>(shown.size()), std::vector<bool>(shown.size())};
  SharedMap shown_at;
  for (size_t i = 0; i < shown.size(); ++i) shown_at.set(operation_key(shown[i].client, shown[i].number), i);
  for (uint32_t i = 0; i < run.sequential.order.size(); ++i)
    if (const uint64_t* at = shown_at.find(run.operations[run.sequential.order[i]]))
      verdict.positions[static_cast<size_t>(*at)] = i + 1;
  for (const uint32_t index : run.sequential.conflict)
    if (const uint64_t* at = shown_at.find(run.operations[index]))
      verdict.conflicting[static_cast<size_t>(*at)] = true;
  return verdict;
}

uint64_t history_progress(const std::vector<OperationView>& operations) {
  uint64_t progress = operations.size();
  for (const OperationView& operation : operations)
    progress += operation.invoked_event + operation.returned_event;
  return progress;
}

}  // namespace

bool shows_history_verdict(Context& context) {
  if (context.frame.recording != nullptr) return true;
  ConsistencyChoice& choice = ConsistencyChoice::of(context);
  const uint64_t progress = history_progress(context.frame.observation.operations);
  if (std::exchange(choice.asked, progress) != progress) {
    choice.revealed &= context.frame.playing;
    choice.linearizable.reset();
  }
  return choice.revealed;
}

bool is_proved_linearizable(Context& context) {
  if (context.frame.run == nullptr || context.frame.playing) return false;
  const History& history = context.frame.run->world().history();
  std::optional<bool>& proved = ConsistencyChoice::of(context).linearizable;
  if (!proved)
    proved = !history.full() &&
             check_run_consistency(history, kPanelCheckBudget).linearizable == ConsistencyVerdict::yes;
  return *proved;
}

float draw_consistency_choice(Context& context, const Rect& area) {
  if (context.frame.recording != nullptr) return 0;
  ConsistencyChoice& choice = ConsistencyChoice::of(context);
  const float height = px(phone() ? 44 : 28);
  float top = area.min.y + px(4);
  float left = area.min.x + px(16);
  for (const bool sequential : {false, true}) {
    if (context.frame.run == nullptr) break;
    const char* word = sequential ? "Sequential consistency" : "Linearizability";
    const char* label = sequential ? "Check sequential consistency" : "Check linearizability";
    const float right = left + std::ceil(text_width(Font::semibold, 13, word)) + px(20);
    if (button(context, label, {{left, top}, {right, top + height}}, ButtonStyle::outline, label, word,
               nullptr, true, choice.sequential == sequential)) {
      choice.revealed &= choice.sequential == sequential;
      choice.sequential = sequential;
      context.animating = true;
    }
    left = right + px(6);
  }
  if (context.frame.run != nullptr && area.width() < px(680)) {
    left = area.min.x + px(16);
    top += height + px(6);
  } else if (context.frame.run != nullptr) {
    left += px(12);
  }
  reveal_row(
      context,
      {{left, top}, {std::min(area.max.x - px(16), left + px(choice.sequential ? 370 : 280)), top + height}},
      choice.sequential ? "Is this history sequentially consistent?" : "Is this history linearizable?",
      choice.revealed);
  return top + height + px(4) - area.min.y;
}

const SequentialVerdict* sequential_verdict(Context& context) {
  ConsistencyChoice& choice = ConsistencyChoice::of(context);
  if (!choice.sequential || context.frame.run == nullptr || !shows_history_verdict(context)) return nullptr;
  const History& history = context.frame.run->world().history();
  const std::vector<OperationView>& shown = context.frame.observation.operations;
  const bool waits = context.frame.playing && history.length() > kMaxEventsCheckedWhilePlaying;
  Hasher identity;
  identity.add(waits, history.length(), history.full());
  for (const OperationView& operation : shown)
    identity.add(operation.command, operation.result, operation.client, operation.server, operation.end,
                 operation.invoked_event, operation.returned_event);
  if (choice.checked == identity.value()) return &choice.verdict;
  choice.checked = identity.value();
  if (waits || history.full()) {
    choice.verdict = {ConsistencyVerdict::undecided,
                      waits ? "Pause the run to check its history for sequential consistency."
                            : "**Inconclusive.** The history is too long to be recorded in full.",
                      std::vector<uint32_t>(shown.size()), std::vector<bool>(shown.size())};
  } else {
    choice.verdict = judge_shown_operations(history, shown);
  }
  return &choice.verdict;
}

}  // namespace paxoscope::ui
