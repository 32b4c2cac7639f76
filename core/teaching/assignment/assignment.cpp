#include "assignment/assignment.h"

#include <algorithm>

#include "assignment/log_lines.h"
#include "assignment/packed_text.h"
#include "base/plain_line.h"
#include "base/quantity.h"
#include "base/text.h"
#include "base/words.h"

namespace paxoscope::assignment {
namespace {

constexpr PackedFormat kAssignmentFormat{"task", "assignment's link", kMaxAssignmentBytes};

/// The text form begins with the title, the description, the protocol and a line of numbers. Each later line
/// is an item of a list, after that list's tag.
constexpr size_t kAssignmentHeaderLines = 4;
struct TaggedList {
  char tag;
  std::vector<std::string> Assignment::*items;
  size_t max_items;
  const char* noun;
};
constexpr TaggedList kTaggedLists[] = {{'L', &Assignment::logs, kMaxLogItems, "lines of initial logs"},
                                       {'O', &Assignment::opening, kMaxOpeningActions, "opening moves"},
                                       {'R', &Assignment::disabled_rules, 16, "disabled rules"},
                                       {'G', &Assignment::goal, kMaxGoalClaims, "claims in its goal"}};

}  // namespace

const char* permission_label(Permission permission) {
  switch (permission) {
    case Permission::drop:
      return "Drop messages";
    case Permission::timeout:
      return "Time out servers";
    case Permission::propose:
      return "Propose commands";
    case Permission::crash:
      return "Crash servers";
    case Permission::restart:
      return "Restart servers";
    case Permission::partition:
      return "Cut and heal links";
    case Permission::duplicate:
      return "Duplicate messages";
  }
  return "";
}

bool Assignment::permits(ActionKind kind) const {
  switch (kind) {
    case ActionKind::deliver:
      return true;
    case ActionKind::drop:
      return permits(Permission::drop);
    case ActionKind::fire:
      return permits(Permission::timeout);
    case ActionKind::propose:
      return permits(Permission::propose);
    case ActionKind::crash:
      return permits(Permission::crash);
    case ActionKind::restart:
      return permits(Permission::restart);
    case ActionKind::duplicate:
      return permits(Permission::duplicate);
    case ActionKind::cut:
    case ActionKind::heal:
    case ActionKind::heal_all:
    case ActionKind::isolate:
    case ActionKind::partition:
      return permits(Permission::partition);
    default:
      return false;
  }
}

Result<void> check_limits(const Assignment& assignment) {
  if (assignment.title.empty() || assignment.title.size() > kMaxTitleBytes)
    return fail(concat("An assignment needs a title of at most ", kMaxTitleBytes, " bytes."));
  if (assignment.description.size() > kMaxDescriptionBytes)
    return fail(concat("The instructions are longer than the limit of ", kMaxDescriptionBytes, " bytes."));
  if (assignment.servers < kMinClusterSize || assignment.servers > kMaxClusterSize)
    return fail(concat("An assignment needs ", kMinClusterSize, " to ", kMaxClusterSize, " servers."));
  if (assignment.max_moves == 0 || std::max(assignment.max_moves, assignment.max_crashes) > kMaxMoves)
    return fail(
        concat("An assignment must allow 1 to ", kMaxMoves, " moves, and no more crashes than that."));
  if (assignment.permissions >> std::size(kPermissions) != 0)
    return fail("The assignment permits an action that this version of Paxoscope does not recognize.");
  if (assignment.goal.empty()) return fail("An assignment needs a goal.");
  for (const TaggedList& list : kTaggedLists)
    if ((assignment.*list.items).size() > list.max_items)
      return fail(concat("An assignment can have at most ", list.max_items, " ", list.noun, "."));
  if (format_assignment(assignment).size() > kMaxAssignmentBytes)
    return fail("The assignment is too long for a link. Shorten its logs or its opening moves.");
  return {};
}

std::string format_assignment(const Assignment& assignment) {
  std::vector<std::string> lines = {
      assignment.title, assignment.description, assignment.protocol,
      concat(assignment.servers, assignment.textbook ? " 1 " : " 0 ", assignment.permissions, " ",
             assignment.max_moves, " ", assignment.max_crashes, assignment.has_variants ? " 1" : " 0")};
  for (const TaggedList& list : kTaggedLists)
    for (const std::string& item : assignment.*list.items) lines.push_back(list.tag + item);
  for (std::string& line : lines) line = plain_line(line);
  return pack_lines(kAssignmentFormat, lines);
}

Result<Assignment> parse_assignment(std::string_view text) {
  const auto lines = unpack_lines(kAssignmentFormat, text);
  if (!lines) return tl::unexpected<Error>(lines.error());
  if (lines->size() < kAssignmentHeaderLines) return damaged_text(kAssignmentFormat);
  Assignment assignment{.title = (*lines)[0], .description = (*lines)[1], .protocol = (*lines)[2]};
  WordReader numbers((*lines)[3]);
  const auto next = [&] {
    return static_cast<uint32_t>(read_number(numbers.take(), UINT32_MAX).value_or(0));
  };
  assignment.servers = next();
  assignment.textbook = next() != 0;
  assignment.permissions = next();
  assignment.max_moves = next();
  assignment.max_crashes = next();
  assignment.has_variants = next() != 0;
  for (size_t i = kAssignmentHeaderLines; i < lines->size(); ++i)
    for (const TaggedList& list : kTaggedLists)
      if ((*lines)[i].starts_with(list.tag)) (assignment.*list.items).push_back((*lines)[i].substr(1));
  // An assignment has exactly one text form. This rejects bad numbers, unknown tags and control characters.
  if (format_assignment(assignment) != text) return damaged_text(kAssignmentFormat);
  if (const auto valid = check_limits(assignment); !valid) return tl::unexpected<Error>(valid.error());
  return assignment;
}

Result<Assignment> find_assignment(std::string_view text) {
  Result<Assignment> found =
      fail("This is not an assignment's link. Use the link that the students were given.");
  // An earlier match may be part of the site's address, as in "/task1.html".
  const std::string_view mark = kAssignmentFormat.mark;
  for (size_t at = find_packed(mark, text); !found && at != std::string_view::npos;
       at = find_packed(mark, text, at + 1))
    found = parse_assignment(unwrap_packed(text.substr(at)));
  return found;
}

std::string assignment_id(const Assignment& assignment) {
  const std::string text = format_assignment(assignment);
  return text.substr(text.size() - kPackedChecksumDigits);
}

std::vector<std::string> permitted_actions(const Assignment& assignment) {
  std::vector<std::string> labels = {"Deliver messages"};
  for (const Permission permission : kPermissions)
    if (assignment.permits(permission)) labels.emplace_back(permission_label(permission));
  return labels;
}

std::string describe_limits(const Assignment& assignment) {
  std::string text = concat("Use at most ", quantity(assignment.max_moves, "move"));
  if (assignment.permits(Permission::crash))
    text += concat(", including at most ", quantity(assignment.max_crashes, "crash", "crashes"));
  return concat(text, assignment.permits(Permission::drop) ? ". Drops are free." : ".");
}

}  // namespace paxoscope::assignment
