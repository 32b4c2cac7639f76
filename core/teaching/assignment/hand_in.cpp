#include "assignment/hand_in.h"

#include "assignment/packed_text.h"
#include "base/text.h"
#include "grading/submission.h"

namespace paxoscope::assignment {
namespace {

constexpr PackedFormat kHandInFormat{kHandInMark, "hand-in code", kMaxHandInBytes};
/// The assignment's ID, the name and the student number precede the moves.
constexpr size_t kHandInHeaderLines = 3;

}  // namespace

std::string format_hand_in(const HandIn& hand_in) {
  std::vector<std::string> lines = {hand_in.assignment_id, grading::clean_name(hand_in.student.name),
                                    grading::clean_name(hand_in.student.number)};
  // Most moves are deliveries, so those are shortened to the message's number.
  for (const Action& move : hand_in.moves)
    lines.push_back(move.kind == ActionKind::deliver && move.message_id != 0 ? concat(move.message_id)
                                                                             : format_action(move));
  return pack_lines(kHandInFormat, lines);
}

Result<HandIn> parse_hand_in(std::string_view code) {
  const auto lines = unpack_lines(kHandInFormat, code);
  if (!lines) return tl::unexpected<Error>(lines.error());
  if (lines->size() < kHandInHeaderLines) return damaged_text(kHandInFormat);
  if (lines->size() > kHandInHeaderLines + kMaxActions)
    return fail(concat("The hand-in code has more than ", kMaxActions, " actions."));
  HandIn hand_in{(*lines)[0], {grading::clean_name((*lines)[1]), grading::clean_name((*lines)[2])}};
  for (size_t i = kHandInHeaderLines; i < lines->size(); ++i) {
    const std::string& line = (*lines)[i];
    auto move = parse_action(read_number(line, UINT32_MAX) ? concat("deliver ", line) : line);
    if (!move) return damaged_text(kHandInFormat);
    hand_in.moves.push_back(std::move(*move));
  }
  return hand_in;
}

}  // namespace paxoscope::assignment
