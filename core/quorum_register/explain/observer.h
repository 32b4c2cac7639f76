// The observer to which a server's roles report.
#pragma once

#include <initializer_list>
#include <vector>

#include "base/note_callback.h"
#include "quorum_register/explain/explainer.h"
#include "replica/observer.h"

namespace paxoscope::quorum_register::detail {

using ObserverBase = paxoscope::detail::Observer<RuleSet, LineTracer>;

/// Passes reports to the explainer, and its notes to the application's own observer, `User`, if there is one.
template <class User>
class ObserverFor : public ObserverBase {
 public:
  explicit ObserverFor(const Config& config)
      : ObserverBase({config.switches}, config.id, config.explain || User::enabled), self_(config.id) {}

  template <class Report>
  PAXO_INLINE_REPORT void report(const Report report, HookPlace place = HookPlace::here()) {
    ObserverBase::report(report, place);
    if constexpr (User::enabled) {
      const auto add = [&](uint8_t rule, const char* sentence, std::initializer_list<NoteValue> values) {
        user_.add(rule, self_, sentence, values);
      };
      forward_notes<uint8_t>(this->notes(), add);
    }
  }

  std::vector<Note> take_notes() {
    if constexpr (User::enabled) return user_.take();
    return this->notes().take();
  }

 private:
  ServerId self_;
  [[no_unique_address]] User user_;
};

}  // namespace paxoscope::quorum_register::detail
