#include "ui/screens/lab/annotations.h"

#include <algorithm>

#include "engine/run/run.h"
#include "ui/views/common/sentence.h"
#include "ui/views/tools/script/predict.h"

namespace paxoscope::ui {

void MarkedMoment::choose_window(const Observation& current) {
  constexpr LogIndex kReach = 64;  // Entries on either side of the longest log's end.
  LogIndex longest = 0;
  for (const ServerView& server : current.servers) longest = std::max(longest, server.log_length);
  window_ = {longest > kReach ? longest - kReach : 1, static_cast<uint32_t>(2 * kReach)};
}

void MarkedMoment::mark(const RunSource& source) {
  choose_window(source.observe({1, 0}));
  const Run* run = source.simulator();
  marked_ = Marked{source.observe(window_),
                   run != nullptr ? run->branches()[run->branches().current()].name : "marked"};
}

void MarkedMoment::mark_branch(Run& run, size_t branch) {
  if (branch >= run.branches().size() || branch == run.branches().current()) return;
  choose_window(run.observe({1, 0}));
  const size_t own_branch = run.branches().current();
  const uint64_t own_event = run.event(), other_event = run.branches()[branch].event;
  const TimeUs now_us = run.now_us();
  run.branches().switch_to(branch);
  run.seek_time(now_us);
  marked_ = Marked{run.observe(window_), run.branches()[branch].name};
  run.seek(other_event);
  run.branches().switch_to(own_branch);
  run.seek(own_event);
}

void MarkedMoment::refresh(const RunSource& source) {
  if (marked_) current_ = source.observe(window_);
}

void MarkedMoment::add_to(FrameSetting& frame) const {
  if (!marked_) return;
  frame.marked = &*marked_;
  frame.compared = &current_;
}

std::string Predictions::answer(const Run& run, size_t step, size_t choice) {
  if (std::any_of(answers_.begin(), answers_.end(),
                  [&](const GivenAnswer& given) { return given.step == step; }))
    return {};
  answers_.push_back({step, choice, right_answer(run, step)});
  judged_journal_ = run.journal();
  return spoken(script_question(*run.lesson()[step].question, &answers_.back()).verdict());
}

void Predictions::refresh(const Run& run) {
  if (answers_.empty() || judged_journal_ == run.journal()) return;
  judged_journal_ = run.journal();
  for (GivenAnswer& given : answers_) given.right = right_answer(run, given.step);
}

}  // namespace paxoscope::ui
