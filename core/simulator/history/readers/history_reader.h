// Reads recorded client histories: JSON lines, JSON arrays, Jepsen EDN and Jepsen log text.
#pragma once

#include <string>
#include <string_view>

#include "base/result.h"
#include "history/readers/recorded_history.h"
#include "history/readers/text_input.h"

namespace paxoscope::histories {

/// "register", "cas-register" or "kv".
const char* model_name(HistoryModel model);
/// The inverse of model_name().
Result<HistoryModel> parse_model(std::string_view name);

/// The state that `text` describes, written as for `ReadOptions::initial`.
HistoryDigest parse_initial_state(const std::string& text, HistoryModel model, Format format);

/// Streams a history from `source` and detects its format. Errors have the form "NAME:LINE: reason".
Result<RecordedHistory> read_history(ByteSource source, const std::string& name, const ReadOptions& options);
/// Reads a history that is already in memory.
Result<RecordedHistory> read_history_text(std::string_view text, const std::string& name,
                                          const ReadOptions& options);

}  // namespace paxoscope::histories
