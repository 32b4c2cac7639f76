// Tells the teacher what an import did, and lists the rows that gave no result.
#pragma once

#include <string>
#include <string_view>

#include "grading/import_ledger.h"
#include "ui/screens/common/form.h"

namespace paxoscope::ui {

class ImportOutcome {
 public:
  /// Announces the outcome of importing `pasted`, and leaves only the rows that need correcting in it.
  /// `result_noun` names what a code adds to the table.
  void report(Context& context, Result<grading::ImportReport> report, grading::CodeKind kind,
              std::string_view result_noun, std::string& pasted);
  /// `ledger` may be null.
  void draw(Context& context, Form& form, const grading::ImportLedger* ledger);

 private:
  std::string summary_;
  bool failed_ = false;
  bool showing_all_ = false;
};

}  // namespace paxoscope::ui
