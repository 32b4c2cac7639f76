// The one observer to which a Raft server's parts report.
#pragma once

#include <vector>

#include "raft/config.h"
#include "raft/explain/explainer.h"
#include "raft/state/steps.h"
#include "replica/observer.h"

namespace paxoscope::raft::detail {

/// Passes reports to the explainer, and keeps the steps of Config::trace.
template <class Entry>
class Observer : paxoscope::detail::Observer<RuleSet, LineTracerFor<Entry>> {
  using Base = paxoscope::detail::Observer<RuleSet, LineTracerFor<Entry>>;

 public:
  explicit Observer(const Config& config)
      : Base({config.switches, config.optimizations}, config.id, config.explain),
        keeps_steps_(config.trace) {}

  template <class Report>
  PAXO_INLINE_REPORT void report(const Report report, HookPlace place = HookPlace::here()) {
    Base::report(report, place);
  }

  /// A const function can make only a report that has no note.
  template <class Report>
  PAXO_INLINE_REPORT void report(const Report report, HookPlace place = HookPlace::here()) const {
    static_assert(!Base::template kHasNotes<Report>);
    Base::trace(report, place);
  }

  template <class Server>
  void report(const StepTaken<Server> step) {
    if (keeps_steps_) steps_.push_back(step.server.step(step.move, step.mark));
  }

  using Base::trace_lines;
  std::vector<Note> take_notes() { return this->notes().take(); }
  [[nodiscard]] const std::vector<Step>& steps() const { return steps_; }

 private:
  bool keeps_steps_;
  std::vector<Step> steps_;
};

}  // namespace paxoscope::raft::detail
