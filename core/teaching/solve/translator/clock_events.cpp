// Reads the statements that say which events a process has: "P1: a send(m1) b", "P1 sends m1 to P2".
#include <algorithm>

#include "base/ascii.h"
#include "base/text.h"
#include "base/words.h"
#include "solve/translator/clock_translator.h"

namespace paxoscope::solve::clocks {
namespace {

class EventReader {
 public:
  EventReader(std::vector<Statement>& statements, Draft& execution)
      : statements_(statements), execution_(execution) {}

  Result<void> read();

 private:
  [[nodiscard]] const std::string& text(size_t at) const { return statement_->words[at].text; }
  [[nodiscard]] bool is(size_t at, Kinds kinds) const { return statement_->is(at, kinds); }
  /// Returns whether the word is a verb such as "sends", which needs a subject.
  [[nodiscard]] bool is_finite_verb(size_t at) const { return is(at, kVerb) && text(at).back() == 's'; }
  /// Returns whether the word is a name that begins a statement as a process does, or looks like "P2".
  [[nodiscard]] bool names_process(size_t at) const;
  /// Returns whether another process's events begin at this word, in the middle of a statement.
  [[nodiscard]] bool begins_process(size_t at) const;
  /// Returns whether the statement lists events. If it does, moves to its subject or its first event.
  bool read_opening();
  /// Returns whether commas or semicolons separate the statement's events.
  [[nodiscard]] bool has_separators() const;
  Result<void> read_list();
  Result<void> read_event(Event& event, bool is_first);
  void read_action(Event& event);

  std::vector<Statement>& statements_;
  Draft& execution_;
  std::vector<std::string>
      heads_;  ///< The names that are followed by a colon or a verb at a statement's start.
  Statement* statement_ = nullptr;
  size_t at_ = 0;
  std::string process_;       ///< The process that the next event belongs to, if the list may continue.
  bool is_open_ = false;      ///< The previous line was a bare "P1:", or it ended with a separator.
  bool has_subject_ = false;  ///< The process is the subject of a verb, as in "P1 sends m1".
  bool has_line_per_event_ = false;
  std::string label_;  ///< The "a" of "a: P1 sends m1", or the "m1" of "m1: P1 -> P2".
};

bool EventReader::names_process(size_t at) const {
  if (!is(at, kAnyName)) return false;
  return is_numbered(text(at), 'p') || std::find(heads_.begin(), heads_.end(), text(at)) != heads_.end();
}

bool EventReader::begins_process(size_t at) const {
  if (!is(at, kAnyName) || !resemble(text(at), process_)) return false;
  return is(at + 1, kColon | kHas) || is_finite_verb(at + 1) || (is(at + 1, kVerb) && names_process(at));
}

bool EventReader::read_opening() {
  const Statement& statement = *statement_;
  at_ = 0;
  has_subject_ = false;
  label_.clear();
  if (statement.is_question || (statement.begins_with_order && !statement.matches({kName, kColon})) ||
      statement.has(kStart | kCompare | kCut | kIncrement | kCondition | kVector))
    return false;
  if (is(0, kEventNoun) && is(1, kName)) ++at_;
  if (is(at_, kName) && is(at_ + 1, kAssignment) && is(at_ + 2, kAnyName) && !is_numbered(text(at_), 'p') &&
      (is(at_ + 3, kVerb | kHas) || (is(at_ + 3, kArrow) && is_message_name(text(at_)))) &&
      (is_numbered(text(at_ + 2), 'p') ||
       (is_capitalized(text(at_ + 2)) && (!is_capitalized(text(at_)) || is_numbered(text(at_), 'e'))))) {
    label_ = text(at_);
    at_ += 2;
  } else if (is(0, kNumber) && is(1, kAnyName) && is(2, kVerb | kHas)) {
    ++at_;
  }
  bool mentions_event = false;
  for (size_t at = at_; at < statement.size(); ++at)
    mentions_event = mentions_event || (is(at, kName) && execution_.find_event(text(at)) != kNone);

  // A line may continue the list above it.
  if (!process_.empty() && !mentions_event && !is(0, kWord) && label_.empty()) {
    if (is(0, kVerb) && !statement.has(kMessagesNoun) && (!statement.has(kWord) || statement.size() <= 5))
      return true;
    if (is(0, kName) && !names_process(0) && !is(1, kColon | kHas) && is_open_ &&
        !resemble(text(0), process_))
      return true;
    if (is(0, kName) && is(1, kAssignment) && is(2, kVerb) && is_open_ && !is_capitalized(text(0)) &&
        !resemble(text(0), process_))
      return true;
  }
  if (!is(at_, kAnyName)) return false;
  const std::string& name = text(at_);
  const bool is_numbered_process = is_numbered(name, 'p') && execution_.find_event(name) == kNone;
  if (is(at_ + 1, kAssignment | kHas)) {
    const size_t first = at_ + (is(at_ + 2, kOpen) ? 3 : 2);
    if (execution_.find_event(name) != kNone && mentions_event && is(first, kSend | kReceive)) return false;
    if (!is_numbered_process) {
      // This is a message with its name, or a heading.
      if (is_message_name(name) && (mentions_event || statement.has(kArrow | kTo | kFrom)) &&
          !is(first, kVerb))
        return false;
      if (is(first, kName) && execution_.find_event(text(first)) != kNone) {
        // "C1 = {a, e}" is a cut.
        if (name[0] == 'C' && first == 3 && !resemble(name, execution_.processes[0].name))
          statement_->words[0].kind = kCut;
        if (statement.has(kArrow | kSend | kTo | kFrom | kCut)) return false;
      }
      if (is(first, kWord) && text(first).size() > 2 && name.size() > 1) return false;
      if (is(at_, kWord) && (!is(first, kVerb | kName | kEventNoun | kEnd) ||
                             (is(first, kName) && is_numbered(text(first), 'p')) ||
                             (is(at_ + 1, kHas) && !is_capitalized(name))))
        return false;
    }
    process_ = name;
    at_ += 2;
    return true;
  }
  has_subject_ = is(at_ + 1, kVerb | kArrow);
  if (mentions_event ||
      !(is_numbered_process ? is(at_ + 1, kVerb | kArrow | kName | kEnd) : is(at_ + 1, kVerb)))
    return false;
  // "The sender sends ..." is prose, and "M1 is received by P2" has no process for its subject.
  if ((is(at_, kWord) && !is_capitalized(name)) || (is_message_name(name) && !is_finite_verb(at_ + 1)))
    return false;
  // Beside processes with other names, the subject is more likely a mistyped event.
  if (!is_numbered_process && !is_capitalized(name) && !execution_.processes.empty() &&
      !resemble(name, execution_.processes[0].name))
    return false;
  process_ = name;
  ++at_;
  return true;
}

/// Reads a verb with its message, its peers and the name of its event.
void EventReader::read_action(Event& event) {
  const bool is_local = is(at_, kLocal | kEventNoun), is_arrow = is(at_, kArrow);
  Endpoint end{.event = static_cast<uint32_t>(execution_.events.size()),
               .line = statement_->line,
               .is_send = is(at_, kSend | kArrow),
               .is_broadcast = is(at_, kSend) && ascii_lower(text(at_)[0]) != 's'};
  if (!is_local && is_message_name(event.name) && has_subject_) end.message.swap(event.name);
  if (!is_arrow) ++at_;
  if (is(at_, kEventNoun) && (!is(at_ + 1, kName) || !event.name.empty())) ++at_;
  if (!is_local) {
    if (is(at_, kOpen) && is(at_ + 1, kAnyName)) {
      end.message = text(at_ + 1);
      for (at_ += 2; is(at_, kSeparator | kArrow | kTo | kFrom) && is(at_ + 1, kAnyName); at_ += 2)
        end.peers.push_back(text(at_ + 1));
      if (is(at_, kClose)) ++at_;
    } else if (is(at_, kAnyName) && !is(at_ + 1, kAssignment) && !is_finite_verb(at_ + 1)) {
      end.message = text(at_++);
    }
    const bool has_bracket = is(at_, kOpen) && is(at_ + 1, end.is_send ? kTo : kFrom);
    if (has_bracket) ++at_;
    // An arrow before anything but a process only separates two events.
    if (is(at_, end.is_send ? kTo : kFrom) || is_arrow ||
        (is(at_, end.is_send ? kArrow : kBackArrow) && names_process(at_ + 1))) {
      if (is(at_ + 1, kAll)) {
        end.is_broadcast = true;
        for (++at_; is(at_, kAll);) ++at_;
      } else if (is(at_ + 1, kAnyName)) {
        do {
          end.peers.push_back(text(at_ + 1));
          at_ += 2;
        } while (end.is_send && is(at_, kSeparator) &&
                 (names_process(at_ + 1) ||
                  (has_subject_ && is(at_ + 1, kAnyName) && resemble(text(at_ + 1), process_))) &&
                 !begins_process(at_ + 1));
      }
    }
    if (has_bracket && is(at_, kClose)) ++at_;
    if (is_arrow && is(at_, kColon) && is(at_ + 1, kAnyName)) {
      end.message = text(at_ + 1);
      at_ += 2;
    }
  }
  // The event's name may follow: "at b", "at event b", "(b)".
  size_t name = at_ + (is(at_, kAt | kOpen) ? 1 : 0);
  name += is(name, kEventNoun) ? 1 : 0;
  if (name != at_ && is(name, kName) && !names_process(name) && (!is(at_, kOpen) || is(name + 1, kClose))) {
    std::string& place = is_message_name(text(name)) && !is_local ? end.message : event.name;
    if (place.empty()) {
      place = text(name);
      at_ = name + 1;
    }
  }
  if (event.name.empty()) event.action = "local";
  if (!is_local) execution_.endpoints.push_back(std::move(end));
}

bool EventReader::has_separators() const {
  int depth = 0;
  for (size_t at = 0; !is(at, kEnd); ++at) {
    depth += is(at, kOpen) && is(at - 1, kSend | kReceive) ? 1 : is(at, kClose) && depth > 0 ? -1 : 0;
    if (depth == 0 && (text(at) == "," || text(at) == ";") && !is(at + 1, kEnd) && !names_process(at + 1))
      return true;
  }
  return false;
}

Result<void> EventReader::read_event(Event& event, bool is_first) {
  if (is(at_, kEventNoun) && is(at_ + 1, kName)) ++at_;
  bool has_action = is(at_, kVerb | kEventNoun | kArrow);
  if (is(at_, kName) && event.name.empty()) {
    const std::string& name = event.name = text(at_++);
    if (const Event* previous = is_first ? nullptr : &execution_.events.back();
        previous != nullptr && parse_integer<uint32_t>(name) &&
        parse_integer<uint32_t>(previous->name) > parse_integer<uint32_t>(name))
      return refuse(
          event.line,
          "these numbers could be events or a vector; write a vector in brackets, as in 'f: [2,7,1]'");
    if (is_message_name(name) && name.size() > 1 && !execution_.endpoints.empty())
      return refuse(event.line, concat(name, " looks like a message, but has no verb; write send(", name,
                                       ") or recv(", name, ")"));
    if (is(at_, kColon) && resemble(name, process_))
      return refuse(event.line, concat(name, " could be a process or an event; write ", name,
                                       "=send(m1) for an event, or start a new line for a process"));
    has_action = (is(at_, kAssignment | kOpen) && is(at_ + 1, kVerb)) || is_finite_verb(at_);
    if (has_action && !is(at_, kVerb)) ++at_;
    if (!has_action && is(at_, kVerb)) {
      // Commas, or a line for each event, show where an event ends.
      has_action = has_separators() || (is_first && (at_ == 1 || has_line_per_event_));
      if (has_action)
        execution_.warn(Reading::name_before_verb,
                        concat("'", name, " ", text(at_), "' is read as one event (a comma makes it two)"));
      else if (is_first)
        execution_.doubts.push_back(
            {statement_->line, concat("'", name, " ", text(at_), "' could be two events or one; write '",
                                      name, ", ", text(at_), "' or '", name, "=", text(at_), "'")});
    }
  }
  if (has_action) read_action(event);
  // The brackets in "a(3)" say something about the event that would be lost.
  if ((has_action || !event.name.empty()) &&
      (is(at_, kVerb | kEnd | kSeparator | kArrow | kClose | kName | kEventNoun) || begins_process(at_)))
    return {};
  return refuse(event.line, concat("cannot read ", quote(is(at_, kEnd) ? statement_->text : text(at_)),
                                   " among the events of ", process_,
                                   "; write short names such as a or e12, or send(m1), recv(m1) and local"));
}

Result<void> EventReader::read_list() {
  const Statement& statement = *statement_;
  // A word and a colon may be a heading, so they make a process only once it has an event.
  if (!is(0, kWord) || !is(at_, kEnd))
    if (Result<void> selected = execution_.add_process(process_, statement.line); !selected) return selected;
  if (!statement.dropped_name.empty() && !statement.has(kVerb | kEventNoun))
    execution_.doubts.push_back({statement.line, concat(quote(statement.dropped_name),
                                                        " could be a remark or an event; remove it, or ",
                                                        "put it in quotation marks")});
  const bool continues = at_ == 0;
  is_open_ = statement.ends_with(kSeparator | kColon | kArrow) || is(at_, kEnd) || (is_open_ && continues);
  for (uint32_t count = 0; !is(at_, kEnd);) {
    if (is(at_, kSeparator | kOpen | kClose | kHas) || (is(at_, kArrow) && !(has_subject_ && count == 0))) {
      ++at_;
      continue;
    }
    if (count > 0 && begins_process(at_)) {
      process_ = text(at_);
      has_subject_ = !is(at_ + 1, kColon | kHas);
      at_ += is(at_ + 1, kColon) ? 2 : 1;
      count = 0;
      if (Result<void> selected = execution_.add_process(process_, statement.line); !selected)
        return selected;
      continue;
    }
    Event event{.process = execution_.find_process(process_), .line = statement.line};
    event.name.swap(label_);
    if (Result<void> done = read_event(event, ++count == 1); !done) return done;
    bool& is_listed = execution_.processes[event.process].is_listed;
    if (has_subject_ && is_listed)
      return refuse(statement.line,
                    concat("the events of ", process_,
                           " are already listed; say which event sends and which receives, as in 'a -> d'"));
    if (!has_subject_ && (count > 1 || continues) && !(statement.has(kHas) && statement.has(kVerb)))
      is_listed = true;
    // Each receiver of the broadcast s1 has an r1.
    if (const uint32_t same = is_numbered(event.name, 'r') ? execution_.find_event(event.name) : kNone;
        same != kNone && execution_.events[same].process != event.process)
      event.action.swap(event.name);
    if (Result<void> added = execution_.add_event(std::move(event)); !added) return added;
  }
  return {};
}

Result<void> EventReader::read() {
  for (const Statement& statement : statements_) {
    if (!statement.is(0, kAnyName) || !statement.is(1, kVerb | kColon | kHas)) continue;
    const std::string& name = statement.words[0].text;
    if (std::find(heads_.begin(), heads_.end(), name) == heads_.end())
      heads_.push_back(name);
    else if (statement.is(1, kColon))
      has_line_per_event_ = true;
  }
  std::vector<std::pair<const Statement*, std::string>> headings;  // Each is a process if events follow.
  std::vector<uint32_t> sections, parts;  // Those in which each process first appears.
  uint32_t interruptions = 0;
  for (Statement& statement : statements_) {
    statement_ = &statement;
    if (!read_opening()) {
      process_.clear();
      ++interruptions;
      continue;
    }
    // A list that goes on after a heading or a message may belong to another execution. After "(b)", it does.
    const uint32_t row = execution_.find_process(process_), section = statement.part + interruptions;
    if (row < sections.size() && statement.part > parts[row])
      return refuse(statement.line,
                    concat(process_, " appears again in another part; type one execution at a time"));
    if (row < sections.size() && sections[row] != section && execution_.processes[row].is_listed)
      execution_.doubts.push_back(
          {statement.line,
           concat(process_, " appears again, as if a second execution began; list all of its ",
                  "events on one line, as in '", process_, ": a b c'")});
    if (Result<void> done = read_list(); !done) return done;
    if (execution_.find_process(process_) == kNone) {
      headings.emplace_back(&statement, process_);
      ++interruptions;
    }
    sections.resize(execution_.processes.size(), section);
    parts.resize(sections.size(), statement.part);
    statement.words.clear();
  }
  for (const auto& [statement, name] : headings)
    if (execution_.find_process(name) == kNone)
      add_skipped(execution_.skipped, statement->line, statement->text);
  return {};
}

}  // namespace

Result<void> read_events(std::vector<Statement>& statements, Draft& execution) {
  return EventReader(statements, execution).read();
}

}  // namespace paxoscope::solve::clocks
