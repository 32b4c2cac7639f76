// Finds result codes and hand-in codes in text from e-mails, spreadsheets and LMSs.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace paxoscope::grading {

/// An exam gives a result code, and an assignment a hand-in code.
enum class CodeKind : uint8_t { result, hand_in };
/// Returns "result code" or "hand-in code".
const char* code_noun(CodeKind kind);

struct PastedCode {
  size_t begin = 0;  ///< The code's range in the text, including whatever was inserted into it.
  size_t end = 0;
  std::string text;  ///< The code without wrapping and escapes.
  CodeKind kind = CodeKind::result;
  bool intact = false;
};

/// Returns whether a code can be read, which includes verifying its checksum.
using CodeCheck = bool (*)(std::string_view code);

/// Returns everything in `text` that looks like a code of either kind, in order and without overlaps. A code
/// may be wrapped, escaped or interrupted by markup. Since that is ambiguous, it tries several decodings, and
/// takes the one that passes `is_intact`.
std::vector<PastedCode> find_codes(std::string_view text, CodeCheck is_intact);

}  // namespace paxoscope::grading
