// A history as read from a file: the checker's input, and what a report needs to point back into the file.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "history/history.h"
#include "history/observed_prefixes.h"

namespace paxoscope::histories {

// The IDs (Error::id) of the errors that setting ReadOptions::independent avoids.
inline constexpr std::string_view kNeedsIndependentNo = "needs_independent_no";
inline constexpr std::string_view kNeedsIndependentYes = "needs_independent_yes";

inline constexpr uint64_t kMaxFileBytes = uint64_t{2} << 30;
inline constexpr uint64_t kMaxEventBytes = uint64_t{16} << 20;
inline constexpr uint32_t kMaxNesting = 200;

enum class Format : uint8_t { json_lines, json_array, edn, log_text };

/// How to interpret a file. Whatever is left unset is detected from the content.
struct ReadOptions {
  std::optional<HistoryModel> model = std::nullopt;
  /// Whether every value is a Jepsen `[key value]` pair. Setting it also permits collections as values.
  std::optional<bool> independent = std::nullopt;
  /// The value of every key before its first write, as JSON or EDN. Any other text is taken as a string.
  std::optional<std::string> initial = std::nullopt;
  /// A read that returns null matches any value, as in Knossos. By default it means that the key is absent.
  bool null_reads_match_any = false;
  /// A cas that completes with `fail` found a different value. By default it only had no effect.
  bool failed_cas_is_mismatch = false;
  uint64_t max_bytes = kMaxFileBytes;
};

/// An operation as the file describes it.
struct RecordedOperation {
  const char* f = "";    ///< The operation's name, such as "read". Points to static storage.
  std::string value;     ///< JSON: the argument, or a read's result. Empty if there is none.
  uint32_t process = 0;  ///< Index into `RecordedHistory::processes`.
  uint32_t invoked_line = 0;
  uint32_t returned_line = 0;   ///< 0 if the operation never returned.
  uint64_t abandoned = kNever;  ///< The order number of its `info` completion, if it has one.
  bool is_whole_line = false;   ///< One line records all of it, and nothing else.
};

/// A write, an append or a cas that completed with `fail`.
struct FailedWrite {
  uint64_t key = 0;
  HistoryValue value;
  uint64_t invoked = 0;
  uint32_t line = 0;  ///< The line of its completion.
};

/// A time during which a fault of Jepsen's nemesis was in effect, in order numbers.
struct NemesisInterval {
  std::string name;  ///< The operation that began it, such as "start-partition".
  uint64_t began = 0;
  uint64_t ended = kNever;
};

/// The order numbers in `operations` count the file's events from 1, including skipped ones.
struct RecordedHistory {
  Format format = Format::json_lines;
  HistoryModel model = HistoryModel::register_;
  HistoryDigest initial{};
  std::vector<HistoryOperation> operations;  ///< Failed operations are left out.
  std::vector<RecordedOperation> records;    ///< One per operation.
  std::vector<std::string> processes;        ///< JSON: a number or a string.
  std::vector<std::string> keys;  ///< JSON, indexed by `HistoryOperation::key`. Empty for the unnamed key.
  std::optional<ObservedPrefixes> observed;  ///< Set for the kv model if the history has appends.
  std::vector<NemesisInterval> nemesis;
  std::vector<FailedWrite> failed_writes;
  std::vector<std::string> warnings;  ///< Sentences on how the file was read. They quote nothing from it.

  /// Checks the history, with every key starting at `state`.
  LinearizabilityResult check(HistoryDigest state, const LinearizabilityBudget& budget) const {
    return check_linearizable(operations, state, budget, observed ? &*observed : nullptr);
  }
};

}  // namespace paxoscope::histories
