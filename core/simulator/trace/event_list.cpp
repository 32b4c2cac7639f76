#include "trace/event_list.h"

#include <algorithm>

#include "base/address.h"
#include "base/text.h"
#include "trace/line_decoder.h"

namespace paxoscope::traces {
namespace {

/// Returns the server, twin or client with this label, or 0.
ServerId labelled_server(std::string_view label) {
  for (ServerId address = kMaxServerId + 1; label.size() > 1 && address <= kMaxTraceAddress; ++address)
    if ((is_twin(address) || is_client(address)) && label == server_label(address)) return address;
  return label.size() == 1 && label[0] >= 'A' && label[0] <= 'Z' ? static_cast<ServerId>(label[0] - 'A' + 1)
                                                                 : 0;
}

/// Up to release 0.1.0, only a title such as "C receives Prepare 2·A from A and sends Promise" named the
/// message and its sender.
void read_delivery_title(std::string_view title, TextPool& texts, TraceLine& line) {
  constexpr std::string_view kVerb = " receives ", kFrom = " from ";
  const size_t verb = title.find(kVerb);
  const size_t from = verb == std::string_view::npos ? verb : title.find(kFrom, verb + kVerb.size());
  if (from == std::string_view::npos) return;
  const std::string_view caption = title.substr(verb + kVerb.size(), from - verb - kVerb.size());
  line.name = texts.intern(caption.substr(0, caption.find(' ')));
  line.family = guess_family(caption);
  line.peer = labelled_server(title.substr(from + kFrom.size(), 1));
}

void read_delivery(const JsonValue& json, TextPool& texts, TraceLine& line) {
  if (!json["from"].given()) return read_delivery_title(texts.raw(line.title), texts, line);
  line.peer = labelled_server(json["from"].text);
  line.name = intern_json(texts, json["name"]);
  const auto* family = std::find(std::begin(kFamilyNames), std::end(kFamilyNames), json["family"].text);
  if (family != std::end(kFamilyNames))
    line.family = static_cast<MessageFamily>(family - std::begin(kFamilyNames));
}

}  // namespace

bool EventListReader::recognizes(const JsonValue& json) {
  return json["event"].present() && json["time_us"].given() && json["kind"].given();
}

Result<void> EventListReader::add(const JsonValue& json, uint32_t file, uint32_t file_line) {
  const auto number = json["event"].whole_number();
  const auto time_us = json["time_us"].scaled(1, kMaxTraceTimeUs);
  if (!number || !time_us) return fail(R"(an event needs the numbers "event" and "time_us")");
  if (const uint64_t version = json["version"].whole_number().value_or(1); version > kEventListVersion)
    return fail(concat("this list of events has version ", version, "; open it with a newer release"));
  if (!events_.empty() && *number <= events_.rbegin()->first)
    return fail(concat("event ", *number, " follows event ", events_.rbegin()->first,
                       "; a file holds one run, in order"));
  const auto joined_line = [](const TraceLine& first, LineKind kind) {
    TraceLine line;
    line.kind = kind;
    line.server = first.server;
    line.file = first.file;
    line.file_line = first.file_line;
    line.time_us = first.time_us;
    line.same_step = true;
    return line;
  };

  TraceLine line;
  line.server = labelled_server(json["server"].text);
  line.file = file;
  line.file_line = file_line;
  line.time_us = *time_us;
  line.title = intern_json(texts_, json["title"]);
  line.same_step = *number == 0;
  line.quiet = json["heartbeat"].is_true();
  if (line.server != 0 && json["kind"].text == "timer") line.kind = LineKind::timer;
  if (line.server != 0 && json["kind"].text == "delivery") {
    line.kind = LineKind::receive;
    line.id = texts_.intern(concat("event ", file, ".", *number));
    read_delivery(json, texts_, line);
    const auto cause = events_.find(json["cause"].whole_number().value_or(0));
    if (cause != events_.end()) {
      TraceLine send = joined_line(cause->second.front(), LineKind::send);
      if (line.peer != 0) send.server = line.peer;
      send.peer = line.server;
      send.id = line.id;
      send.name = line.name;
      send.family = line.family;
      if (send.server != 0) cause->second.push_back(std::move(send));
    }
  }
  std::vector<TraceLine>& lines = events_[*number];
  lines.push_back(std::move(line));
  if (json["reasons"].given()) {
    TraceLine note = joined_line(lines.front(), LineKind::note);
    note.text = intern_json(texts_, json["reasons"]);
    note.reasons = true;
    lines.push_back(std::move(note));
  }
  for (const JsonValue& listed : json["notes"]) {
    TraceLine note = joined_line(lines.front(), LineKind::note);
    note.server = labelled_server(listed["server"].text);
    note.name = intern_json(texts_, listed["rule"]);
    note.text = intern_json(texts_, listed["text"]);
    lines.push_back(std::move(note));
  }
  for (const JsonValue& listed : json["violations"]) {
    TraceLine note = joined_line(lines.front(), LineKind::note);
    note.name = intern_json(texts_, listed["check"]);
    note.text = intern_json(texts_, listed["text"]);
    note.violation = note.name != 0;
    lines.push_back(std::move(note));
  }
  return {};
}

TracePart EventListReader::finish() {
  TracePart part;
  for (auto& [number, lines] : events_)
    for (TraceLine& line : lines) part.lines.push_back(std::move(line));
  events_.clear();
  return part;
}

}  // namespace paxoscope::traces
