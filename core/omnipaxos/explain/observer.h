// Receives the protocol's reports, and passes each to the explainer if somebody is watching.
#pragma once

#include <type_traits>

#include "base/rules.h"
#include "omnipaxos/config.h"
#include "omnipaxos/explain/explainer.h"
#include "omnipaxos/explain/writers.h"
#include "replica/line_tracer.h"

// Inlining lets the compiler build a report only in the branch that uses it. Without optimization, the
// debugger's script needs report() as a frame of its own.
#ifdef __OPTIMIZE__
#define PAXO_INLINE_REPORT [[gnu::always_inline]]
#else
#define PAXO_INLINE_REPORT
#endif

namespace paxoscope::omnipaxos::detail {

/// A handler calls report() as an ordinary statement. It returns nothing and changes no protocol state, so
/// watching cannot change a run. An observer is neither hashed nor stored.
///
/// A report can become pseudo-code lines, a note and a line for the logger. Each costs one branch if the
/// explainer has it for that report, and nothing otherwise. With NoLineTracer, no code for pseudo-code lines
/// is generated.
template <class Tracer>
class Observer {
 public:
  /// Keeps no notes and writes no log.
  Observer() = default;
  explicit Observer(const Config& config)
      : rules_{config.switches, config.optimizations},
        tracer_(config.lines),
        logger_(config.logger),
        configuration_(config.configuration),
        pid_(config.pid),
        keeps_notes_(config.explain) {}

  /// The debugger's Source tool leads from each pseudo-code line to `place`.
  template <class Report>
  PAXO_INLINE_REPORT void report(const Report report, [[maybe_unused]] HookPlace place = HookPlace::here()) {
    // Each branch passes a copy, so that `report` itself never needs an address.
    if constexpr (Tracer::kCompiled && requires(LineWriter lines) { write_lines(lines, report); }) {
      if (tracer_.attached()) [[unlikely]]
        write_lines(LineWriter(tracer_, rules_, pid_, place), Report(report));
    }
    if constexpr (requires(NoteWriter notes) { write_notes(notes, report); }) {
      if (keeps_notes_) write_notes(NoteWriter(notes_, rules_, pid_), Report(report));
    }
    if constexpr (requires(LogWriter log) { write_log(log, report); }) {
      if (logger_ != nullptr) write_log(LogWriter(*logger_, rules_, configuration_, pid_), Report(report));
    }
  }

  Notes& notes() { return notes_; }
  void move_notes_to(Notes& other) {
    for (const Note& note : notes_.take()) other.add(note);
  }
  void trace_lines(LineTracer lines) { tracer_ = lines; }
  void set_rules(const RuleSet& rules) { rules_ = rules; }

 private:
  RuleSet rules_;
  [[no_unique_address]] Tracer tracer_;
  Notes notes_;
  Logger* logger_ = nullptr;
  ConfigurationId configuration_ = 0;
  ServerId pid_ = 0;
  bool keeps_notes_ = false;
};

/// The observer of a server whose log entries have type `Entry`. Only the simulator's are traced line by
/// line.
template <class Entry>
using ObserverFor = Observer<LineTracerFor<Entry>>;

}  // namespace paxoscope::omnipaxos::detail

#undef PAXO_INLINE_REPORT
