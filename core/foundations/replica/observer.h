// Receives a protocol's reports, and passes each to that protocol's explainer if somebody is watching.
#pragma once

#include "base/rules.h"
#include "replica/line_tracer.h"
#include "replica/report_writers.h"

// Inlining lets the compiler build a report only in the branch that uses it. Without optimization, the
// debugger's script needs report() as a frame of its own.
#ifdef __OPTIMIZE__
#define PAXO_INLINE_REPORT [[gnu::always_inline]]
#else
#define PAXO_INLINE_REPORT
#endif

namespace paxoscope::detail {

/// A handler calls report() as an ordinary statement. It returns nothing and changes no protocol state, so
/// watching cannot change a run. An observer is neither hashed nor stored.
///
/// The explainer consists of overloads of write_lines() and write_notes() in the report's namespace. Each
/// costs one branch if it exists for a report, and nothing otherwise. With NoLineTracer, no code for lines is
/// generated.
template <class Rules, class Tracer>
class Observer {
 public:
  template <class Report>
  static constexpr bool kHasLines = requires(LineWriter<Rules> lines, Report report) {
    write_lines(lines, report);
  };
  template <class Report>
  static constexpr bool kHasNotes = requires(NoteWriter<Rules> notes, Report report) {
    write_notes(notes, report);
  };

  Observer() = default;
  Observer(const Rules& rules, ServerId self, bool keeps_notes)
      : rules_(rules), self_(self), keeps_notes_(keeps_notes) {}

  /// The debugger's Source tool leads from each pseudo-code line to `place`.
  template <class Report>
  PAXO_INLINE_REPORT void report(const Report report, HookPlace place = HookPlace::here()) {
    trace(report, place);
    if constexpr (kHasNotes<Report>) {
      if (keeps_notes_) write_notes(NoteWriter<Rules>(notes_, rules_, self_), Report(report));
    }
  }

  /// Does what report() does, except for notes, so a const function can call it.
  template <class Report>
  PAXO_INLINE_REPORT void trace([[maybe_unused]] const Report report,
                                [[maybe_unused]] HookPlace place = HookPlace::here()) const {
    if constexpr (Tracer::kCompiled && kHasLines<Report>) {
      // The explainer gets a copy, so that `report` itself never needs an address.
      if (tracer_.attached()) [[unlikely]]
        write_lines(LineWriter<Rules>(tracer_, rules_, self_, place), Report(report));
    }
  }

  Notes& notes() { return notes_; }
  void keep_notes() { keeps_notes_ = true; }
  void trace_lines(LineTracer lines) { tracer_ = lines; }
  void set_rules(const Rules& rules) { rules_ = rules; }

 private:
  Rules rules_;
  [[no_unique_address]] Tracer tracer_;
  Notes notes_;
  ServerId self_ = 0;
  bool keeps_notes_ = false;
};

}  // namespace paxoscope::detail
