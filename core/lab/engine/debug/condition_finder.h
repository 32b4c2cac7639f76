// Leads from a condition of the pseudo-code to the C++ statement that decides it.
#pragma once

#include <filesystem>
#include <string>
#include <string_view>

#include "engine/debug/source_outline.h"

namespace paxoscope {

/// A handler reports a decision after making it, and the protocol's explainer turns the report into lines of
/// pseudo-code. So the running program knows only the place of the report. This class reads the source to go
/// back from there: the explainer says which outcome, switch or field a line stands for, and the handler, or
/// a rule that it calls, has the statement that produces it.
class ConditionFinder {
 public:
  /// Reads the protocol in `directory`, such as "core/protocols/raft", of the checkout at `root`. If that
  /// does not exist, nothing will be found.
  ConditionFinder(const std::filesystem::path& root, const std::string& directory);

  /// Returns the statement that decides `hook`, which the report at `file` and `line` has reached. Returns
  /// null if the hook is neither a condition nor has a switch, or if no other statement than the report
  /// decides it.
  [[nodiscard]] const SourceStatement* find(std::string_view file, int line, std::string_view hook) const;

 private:
  SourceOutline protocol_, explainer_;
};

}  // namespace paxoscope
