#include "assignment/markbook.h"

#include <algorithm>

#include "base/plain_line.h"
#include "base/quantity.h"
#include "engine/run/portable_action.h"

namespace paxoscope::assignment {
namespace {

/// Creating a variant and its simulator counts as this many actions.
constexpr size_t kReplaySetupCost = 10;

/// Returns `move` without what differs between variants or is arbitrary: message numbers, names and values.
std::string comparable_move(Action move, const World& world, const std::vector<ServerId>& original_names) {
  for (const World::Flight* flight : world.flights())
    if (flight->info.id == move.message_id)
      move = make_portable(move, type_of(world.protocol().label(flight->message)), flight->info.from,
                           flight->info.to);
  if (move.kind == ActionKind::propose) move.text.clear();
  return format_action(rename_servers(std::move(move), original_names));
}

}  // namespace

const char* outcome_label(Outcome outcome) {
  switch (outcome) {
    case Outcome::reached:
      return "Reached";
    case Outcome::not_reached:
      return "Not reached";
    case Outcome::invalid:
      return "Invalid";
  }
  return "";
}

std::string student_label(const Student& student) {
  return concat(student.name.empty() ? "No name" : student.name,
                student.number.empty() ? "" : concat(" (", student.number, ")"));
}

std::string student_label(const MarkedCode& row) {
  const std::string label = student_label(row.student);
  return row.attempt == 1 ? label : concat(label, ", attempt ", row.attempt);
}

std::string replayable_code(const MarkedCode& row) {
  auto hand_in = parse_hand_in(row.code);
  PAXO_ASSERT(hand_in && row.valid_actions <= hand_in->moves.size());
  hand_in->moves.resize(row.valid_actions);
  return format_hand_in(*hand_in);
}

Result<grading::ImportReport> Markbook::read_codes(std::string_view text, const grading::CodeSource& source) {
  if (text.size() > grading::kMaxPastedBytes)
    return fail(
        "The text is longer than the limit of 1 MB, so nothing was imported. Split it into smaller parts.");
  const auto is_intact = [](std::string_view code) { return parse_hand_in(code).has_value(); };
  const auto offer = [&](const grading::PastedCode& code, const grading::PastedRow& row) {
    return admit(code.text, row, source.file);
  };
  return ledger_.import(grading::read_rows(text, source.file, is_intact), source, grading::AdmitCode(offer));
}

grading::Admission Markbook::admit(const std::string& code, const grading::PastedRow& row,
                                   std::string_view source) {
  const auto hand_in = parse_hand_in(code);
  if (!hand_in) return {tl::unexpected<Error>(hand_in.error())};
  const Student& student = hand_in->student;
  const auto reject = [&](std::string reason) {
    return grading::Admission{fail(std::move(reason)), false, student.name};
  };
  if (const auto known = rows_by_code_.find(code); known != rows_by_code_.end())
    return {known->second, false, student.name};
  if (hand_in->assignment_id != id_)
    return reject(concat("The code from ", quote(student.name), " is for assignment ",
                         quote(hand_in->assignment_id), ", not ", quote(id_),
                         ". Check the assignment's link."));
  if (rows_.size() >= grading::kMaxStudents)
    return reject(
        concat("The table is at its limit of ", grading::kMaxStudents, " codes. Mark the rest separately."));
  rows_by_code_[code] = rows_.size();
  rows_.push_back({.code = code,
                   .source = std::string(source),
                   .line = row.line,
                   .student = student,
                   .variant = variant_number(assignment_, student),
                   .attempt = ++attempts_[student_key(student)]});
  return {rows_.size() - 1, true, student.name};
}

bool Markbook::advance(size_t actions) {
  for (size_t spent = 0; spent < actions && marked_ < rows_.size(); ++spent) {
    if (replay_.referee) {
      continue_replay();
    } else {
      begin_replay();
      spent += kReplaySetupCost + assignment_.opening.size();
    }
  }
  return marked_ == rows_.size();
}

void Markbook::begin_replay() {
  const MarkedCode& row = rows_[marked_];
  const auto variant = make_variant(assignment_, row.variant);
  auto referee = variant.and_then(Referee::create);
  if (!referee)
    return finish_replay(Outcome::invalid, concat("This variant cannot start. ", referee.error().text));
  auto hand_in = parse_hand_in(row.code);
  PAXO_ASSERT(hand_in.has_value());
  replay_ = {std::move(*referee), std::move(hand_in->moves), variant->renaming, {}};
  for (ServerId id = 0; id < variant->renaming.size(); ++id)
    replay_.original_names[variant->renaming[id]] = id;
}

void Markbook::continue_replay() {
  MarkedCode& row = rows_[marked_];
  Referee& referee = *replay_.referee;
  const GoalStatus& status = referee.status();
  row.moves = status.reached ? status.moves_to_goal : status.used.moves;
  row.valid_actions = status.used.actions;
  if (row.valid_actions == replay_.moves.size())
    return finish_replay(status.reached ? Outcome::reached : Outcome::not_reached, status.sentence);
  const Action& move = replay_.moves[row.valid_actions];
  if (!status.reached && move.kind != ActionKind::drop)
    replay_.solution.add(comparable_move(move, referee.world(), replay_.original_names));
  if (const auto played = referee.play(move); !played)
    finish_replay(Outcome::invalid, concat("Action ", row.valid_actions + 1, ": ", played.error().text));
}

void Markbook::finish_replay(Outcome outcome, std::string detail) {
  rows_[marked_].outcome = outcome;
  rows_[marked_].detail = std::move(detail);
  if (outcome == Outcome::reached) flag_identical();
  replay_ = {};
  ++marked_;
}

void Markbook::flag_identical() {
  std::vector<size_t>& same = solutions_[replay_.solution.value()];
  same.push_back(marked_);
  const MarkedCode& first = rows_[same.front()];
  uint32_t group = first.identical_group;
  if (group == 0 && student_key(first.student) != student_key(rows_[marked_].student)) group = ++groups_;
  for (const size_t row : same) rows_[row].identical_group = group;
}

std::string Markbook::summary() const {
  size_t reached = 0;
  uint32_t shortest = kMaxMoves;
  for (const MarkedCode& row : marked()) {
    if (row.outcome != Outcome::reached) continue;
    ++reached;
    shortest = std::min(shortest, row.moves);
  }
  std::string text = concat(reached, " of ", quantity(marked_, "code"), " reached the goal.");
  if (reached > 0) text += concat(" The shortest solution has ", quantity(shortest, "move"), ".");
  if (groups_ > 0) text += concat(" Found ", quantity(groups_, "group"), " of identical solutions.");
  return text;
}

std::string Markbook::csv() const {
  const bool has_notes = ledger_.has_problems();
  std::string text = csv_headings(has_notes);
  for (const MarkedCode& row : marked())
    text += csv_row(row.student, &row, outcome_label(row.outcome),
                    has_notes ? std::optional<std::string_view>("") : std::nullopt);
  for (const grading::UnmarkedEntry& entry : ledger_.entries())
    if (entry.is_problem()) text += csv_row(entry);
  return text;
}

std::string csv_headings(bool has_notes) {
  return concat("\xef\xbb\xbfName,Student number,Attempt,Variant,Goal,Moves,Identical group,File",
                has_notes ? ",Note\r\n" : "\r\n");
}

std::string csv_row(const Student& student, const MarkedCode* code, std::string_view goal,
                    std::optional<std::string_view> note) {
  using grading::csv_name;
  std::string text = concat(csv_name(student.name), ",", grading::csv_student_number(student.number), ",");
  text += code == nullptr ? concat(",,", goal, ",,,")
                          : concat(code->attempt, ",", code->variant, ",", goal, ",", code->moves, ",",
                                   code->identical_group == 0 ? "" : concat(code->identical_group), ",",
                                   csv_name(plain_line(code->source)));
  if (note) text += concat(",", note->empty() ? "" : grading::csv_note({.reason = std::string(*note)}));
  return text + "\r\n";
}

std::string csv_row(const grading::UnmarkedEntry& problem) {
  using grading::csv_name;
  return concat(csv_name(problem.label), ",,,,", status_label(problem.status), ",,,",
                csv_name(plain_line(problem.place.file)), ",", csv_note(problem), "\r\n");
}

}  // namespace paxoscope::assignment
