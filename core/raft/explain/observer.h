// The one observer to which a Raft server's parts report.
#pragma once

#include <initializer_list>
#include <vector>

#include "base/note_callback.h"
#include "raft/config.h"
#include "raft/explain/explainer.h"
#include "raft/state/steps.h"
#include "replica/observer.h"

namespace paxoscope::raft::detail {

/// Passes reports to the explainer, and serves the two ways of watching that the library offers besides: the
/// steps of Config::trace, and an observer of the application's own, `User`.
template <class Entry, class User>
class Observer : paxoscope::detail::Observer<RuleSet, LineTracerFor<Entry>> {
  using Base = paxoscope::detail::Observer<RuleSet, LineTracerFor<Entry>>;

 public:
  explicit Observer(const Config& config)
      : Base({config.switches, config.optimizations}, config.id, config.explain || User::enabled),
        self_(config.id),
        keeps_steps_(config.trace) {}

  template <class Report>
  PAXO_INLINE_REPORT void report(const Report report, HookPlace place = HookPlace::here()) {
    Base::report(report, place);
    if constexpr (User::enabled && Base::template kHasNotes<Report>) {
      const auto add = [&](Rule rule, const char* sentence, std::initializer_list<NoteValue> values) {
        user_.add(static_cast<uint8_t>(rule), self_, sentence, values);
      };
      forward_notes<Rule>(this->notes(), add);
    }
  }

  /// A const function can make only a report that has no note.
  template <class Report>
  PAXO_INLINE_REPORT void report(const Report report, HookPlace place = HookPlace::here()) const {
    static_assert(!Base::template kHasNotes<Report>);
    Base::trace(report, place);
  }

  template <class Server>
  void report(const StepTaken<Server> step) {
    auto& raft = static_cast<typename Server::RaftType&>(step.server);
    Move move = step.move;
    const Mark* mark = step.mark;
    if (keeps_steps_) steps_.push_back(raft.step(move, mark));
    if constexpr (requires { user_.moved(move, raft, mark); }) user_.moved(move, raft, mark);
  }

  using Base::trace_lines;
  std::vector<Note> take_notes() {
    if constexpr (User::enabled) return user_.take();
    return this->notes().take();
  }
  [[nodiscard]] const User& user() const { return user_; }
  [[nodiscard]] const std::vector<Step>& steps() const { return steps_; }

 private:
  ServerId self_;
  bool keeps_steps_;
  std::vector<Step> steps_;
  [[no_unique_address]] User user_;
};

}  // namespace paxoscope::raft::detail
