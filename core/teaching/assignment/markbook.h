// Marks a class's hand-in codes by replaying each against the teacher's assignment.
#pragma once

#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "assignment/hand_in.h"
#include "assignment/referee.h"
#include "grading/gradebook.h"

namespace paxoscope::assignment {

/// `invalid`: a move is forbidden, impossible or over a limit, which the student's screen never allows.
enum class Outcome : uint8_t { reached, not_reached, invalid };
const char* outcome_label(Outcome outcome);

struct MarkedCode {
  std::string code = {};
  std::string source = {};  ///< The file that held the code; empty if it was pasted.
  size_t line = 0;          ///< Where the code's row begins.
  Student student = {};
  uint32_t variant = 0;
  uint32_t attempt = 1;  ///< Counts the codes with this student_key(), in the order of import.
  Outcome outcome = Outcome::not_reached;
  uint32_t moves = 0;        ///< Up to the goal if it was reached, and otherwise all valid ones.
  size_t valid_actions = 0;  ///< How many of the code's actions could be replayed.
  std::string detail = {};   ///< Explains the outcome.
  /// Different students share a group, numbered from 1, if their moves to the goal are the same apart from
  /// their variants' names for the servers, drops and the proposed values. 0: nobody else has this solution.
  uint32_t identical_group = 0;
};

/// Returns "Li", or "Li (42)" if there is a student number.
std::string student_label(const Student& student);
/// Returns the name, followed by the student number and the attempt where they apply: "Li (42), attempt 2".
std::string student_label(const MarkedCode& row);
/// Returns the row's code without its first invalid action and all later ones, so that it can be opened.
std::string replayable_code(const MarkedCode& row);

// The lines of the CSV export. A row has the column of notes only if it is given a note, which may be empty.
std::string csv_headings(bool has_notes);
/// `code` may be null.
std::string csv_row(const Student& student, const MarkedCode* code, std::string_view goal,
                    std::optional<std::string_view> note);
std::string csv_row(const grading::UnmarkedEntry& problem);

class Markbook {
 public:
  explicit Markbook(Assignment assignment) : assignment_(std::move(assignment)) {}

  /// Queues the codes in `text`, which may be wrapped and have other text around them. It rejects those that
  /// are damaged or for another assignment. Fails, and adds nothing, beyond grading::kMaxPastedBytes.
  Result<grading::ImportReport> read_codes(std::string_view text, const grading::CodeSource& source = {});
  /// Records a file that has no code.
  void add_unmarked(grading::UnmarkedEntry entry) { ledger_.add(std::move(entry)); }
  /// Replays about `actions` more actions. Returns whether every code has been marked.
  bool advance(size_t actions);

  [[nodiscard]] const Assignment& assignment() const { return assignment_; }
  /// Returns the number of codes, including those that are not marked yet.
  [[nodiscard]] size_t size() const { return rows_.size(); }
  /// Returns all codes. Only those of marked() have their outcomes.
  [[nodiscard]] std::span<const MarkedCode> rows() const { return rows_; }
  /// Returns the account of what gave no row.
  [[nodiscard]] const grading::ImportLedger& ledger() const { return ledger_; }
  [[nodiscard]] std::span<const MarkedCode> marked() const { return {rows_.data(), marked_}; }
  /// Returns "2 of 3 codes reached the goal. The shortest solution has 5 moves."
  [[nodiscard]] std::string summary() const;
  /// Returns the marked codes and the ledger's problems as CSV, with the conventions of
  /// grading::Gradebook::csv().
  [[nodiscard]] std::string csv() const;

 private:
  /// The replay of `rows_[marked_]`.
  struct Replay {
    std::unique_ptr<Referee> referee;
    std::vector<Action> moves;
    std::vector<ServerId> original_names;  ///< Undoes the variant's renaming.
    Hasher solution;
  };

  grading::Admission admit(const std::string& code, const grading::PastedRow& row, std::string_view source);
  void begin_replay();
  void continue_replay();
  void finish_replay(Outcome outcome, std::string detail);
  void flag_identical();

  Assignment assignment_;
  std::string id_ = assignment_id(assignment_);
  std::vector<MarkedCode> rows_;
  size_t marked_ = 0;
  Replay replay_;
  grading::ImportLedger ledger_{grading::CodeKind::hand_in};
  std::map<std::string, size_t> rows_by_code_;
  std::map<std::string, uint32_t> attempts_;           ///< By student_key().
  std::map<uint64_t, std::vector<size_t>> solutions_;  ///< The rows with each solution's hash.
  uint32_t groups_ = 0;
};

}  // namespace paxoscope::assignment
