#include "tests/scramble/report/facts.h"

#include <algorithm>
#include <cctype>
#include <map>

#include "base/text.h"
#include "kinds/kinds.h"
#include "view/state_table.h"

namespace paxoscope::scramble {
namespace {

/// Joins numbers, flags and enumerators.
template <class... Values>
std::string numbers(Values... values) {
  std::string text;
  ((text += concat(" ", static_cast<int64_t>(values))), ...);
  return text;
}

std::string epoch_facts(const Epoch& epoch) {
  return numbers(epoch.configuration, epoch.number, epoch.owner);
}

std::string field_facts(const std::vector<Field>& fields) {
  std::string text;
  for (const Field& field : fields)
    text += concat(" [", field.id, numbers(field.peer, field.value.kind, field.value.number),
                   epoch_facts(field.value.epoch), numbers(field.old.has_value(), field.on_disk.has_value()),
                   "]");
  return text;
}

std::string server_facts(const ServerView& server) {
  std::string text = concat("server", numbers(server.id, server.status, server.role, server.role_id),
                            epoch_facts(server.epoch), numbers(server.decided_index, server.log_length),
                            field_facts(server.fields), field_facts(server.details), " discarded",
                            field_facts(server.discarded));
  for (const LogCell& cell : server.cells)
    text += concat(" (", numbers(cell.index, cell.state, cell.content, cell.outcome, cell.attempt_id),
                   numbers(cell.changed, cell.durable, cell.will_be_overwritten), ")");
  return text + "\n";
}

std::string table_facts(const StateTable& table) {
  std::string text = "table";
  for (const StateTable::Row& row : table.rows)
    for (const StateTable::Cell& cell : row.cells)
      text += concat(" (", numbers(cell.style, cell.changed, cell.durable), epoch_facts(cell.epoch), ")");
  return text + "\n";
}

std::string_view attribute_of(std::string_view tag, std::string_view opening) {
  const size_t start = tag.find(opening);
  if (start == std::string_view::npos) return {};
  return tag.substr(start, tag.find('"', start + opening.size()) + 1 - start);
}

void count_words(std::string_view text, std::map<std::string, int>& counts) {
  std::string word;
  for (const char c : concat(text, " ")) {
    const auto byte = static_cast<unsigned char>(c);
    if (std::isalnum(byte) != 0) {
      word += static_cast<char>(std::tolower(byte));
    } else if (!word.empty()) {
      std::sort(word.begin(), word.end());
      ++counts[word];
      word.clear();
    }
  }
}

std::string counts_line(const char* heading, const std::map<std::string, int>& counts) {
  std::string line = heading;
  for (const auto& [what, count] : counts) line += concat("; ", count, " ", what);
  return line + "\n";
}

}  // namespace

std::string facts_of(const Observation& seen) {
  const EventView& event = seen.event;
  std::string text = concat("event", numbers(event.number, event.kind, event.cause_event, event.heartbeat));
  for (const NoteView& note : event.notes) text += concat(" ", note.rule, numbers(note.server));
  text += "\n";
  for (const ServerView& server : seen.servers) text += server_facts(server);
  for (const MessageView& message : seen.messages)
    text += concat("message ", type_of(message), numbers(message.id, message.family, message.stale),
                   numbers(message.traits.reply, message.traits.persisted, message.acknowledged),
                   field_facts(message.fields), "\n");
  text += "checks";
  for (const CheckView& check : seen.checks) text += concat(" ", check.id, numbers(check.holds));
  text += "\nfutures";
  for (const FutureView& future : seen.futures)
    text += concat(" ", future.id, numbers(future.state, future.index));
  text += "\noperations";
  for (const OperationView& one : seen.operations)
    text += concat(" ", one.id, numbers(one.end, one.point_us));
  text += "\n";
  if (const auto table = kind_of(seen).state_table) text += table_facts(table(seen));
  return text;
}

std::string facts_of(const Timeline& timeline) {
  std::map<std::string_view, int64_t> arrival_sums;
  for (const ArrowRecord& arrow : timeline.arrows) arrival_sums[type_of(arrow)] += arrow.end_us;
  std::string text = concat("timeline", numbers(timeline.arrows.size(), timeline.leaders.size()));
  for (const auto& [type, sum] : arrival_sums) text += concat(" ", type, numbers(sum));
  for (const MarkRecord& mark : timeline.marks) text += numbers(mark.kind, mark.event);
  return text + "\n";
}

std::string facts_of(const std::vector<Violation>& violations) {
  std::string text = "violations";
  for (const Violation& violation : violations) {
    text += " " + violation.check;
    for (const uint64_t event : violation.events) text += numbers(event);
  }
  return text + "\n";
}

std::string shapes_of(std::string_view svg) {
  std::map<std::string, int> counts;
  std::map<std::string, int> words;
  for (size_t at = svg.find('<'); at != std::string_view::npos; at = svg.find('<', at + 1)) {
    const std::string_view tag = svg.substr(at + 1, svg.find('>', at) - at - 1);
    if (tag.starts_with('/')) continue;
    const std::string_view content = svg.substr(at + tag.size() + 2);
    if (tag.starts_with("text")) count_words(content.substr(0, content.find('<')), words);
    ++counts[concat(tag.substr(0, tag.find(' ')), attribute_of(tag, " fill=\""),
                    attribute_of(tag, " stroke=\""))];
  }
  return counts_line("shapes", counts) + counts_line("words", words);
}

}  // namespace paxoscope::scramble
