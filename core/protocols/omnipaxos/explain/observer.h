// The observer to which OmniPaxos's parts report.
#pragma once

#include "omnipaxos/config/config.h"
#include "omnipaxos/explain/explainer.h"
#include "replica/observer.h"

namespace paxoscope::omnipaxos::detail {

/// The observer of a server whose log entries have type `Entry`. Only the simulator's are traced line by
/// line.
template <class Entry>
class ObserverFor : public paxoscope::detail::Observer<RuleSet, LineTracerFor<Entry>> {
 public:
  ObserverFor() = default;
  explicit ObserverFor(const Config& config)
      : ObserverFor::Observer({config.switches, config.optimizations}, config.pid, config.explain) {
    this->trace_lines(config.lines);
  }

  void move_notes_to(Notes& other) {
    for (const Note& note : this->notes().take()) other.add(note);
  }
};

}  // namespace paxoscope::omnipaxos::detail
