#include "solve/server_notation.h"

#include <algorithm>

#include "base/text.h"
#include "notation/translator/log_words.h"

namespace paxoscope::solve::servers {
namespace {

std::string acceptor_text(const TypedServers& typed, size_t position) {
  const InitialLog& log = typed.logs()[position];
  std::string text;
  uint32_t highest = 0;
  for (const AcceptorStep& step : typed.steps()) {
    if (step.log != position) continue;
    append_item(text, " ", request_text(step.ballot, step.value));
    highest = std::max(highest, step.ballot);
  }
  if (highest != 0) return log.term > highest ? concat(text, " ", request_text(*log.term, "")) : text;
  if (log.term) text = concat("promised ", *log.term);
  if (!log.value.empty()) append_item(text, " ", "accepted ", log.terms[0], " value ", log.value);
  return text;
}

std::string log_text(const TypedServers& typed, size_t position, bool has_indexes) {
  const InitialLog& log = typed.logs()[position];
  std::string text;
  for (size_t index = typed.reading.first_index; index <= log.terms.size(); ++index) {
    const uint32_t term = log.terms[index - 1];
    std::string entry = term == 0 ? "-" : has_indexes ? concat(index, ".", term) : concat(term);
    for (const TypedCommand& command : typed.reading.commands)
      if (command.log == position && command.index == index)
        entry = command.text.find(' ') == std::string::npos ? concat(entry, ":", command.text)
                                                            : concat("(", entry, ", ", command.text, ")");
    append_item(text, " ", entry);
  }
  if (log.term) append_item(text, " ", "term ", *log.term);
  if (log.accepted != 0) append_item(text, " ", "accepted ", log.accepted);
  if (const uint32_t decided = typed.reading.decided[position])
    append_item(text, " ", "decidedIdx ", decided);
  return text;
}

}  // namespace

std::string request_text(uint32_t ballot, const std::string& value) {
  if (value.empty()) return concat("prepare(", ballot, ")");
  const char* quotes = log_syntax::is_reserved(value) ? "\"" : "";
  return concat("accept(", ballot, ", ", quotes, value, quotes, ")");
}

std::string message_text(const TypedServers& typed, const PaxosMessage& message) {
  std::string receivers;
  for (const size_t position : message.receivers)
    append_item(receivers, ", ", typed.name(typed.logs()[position].server));
  if (message.is_crash()) return concat(receivers, message.receivers.size() == 1 ? " is down" : " are down");
  return concat(message.sender, " -> ", receivers, ": ", request_text(message.ballot, message.value));
}

std::vector<std::string> plain_lines(const TypedServers& typed, bool has_indexes) {
  std::vector<std::string> lines;
  if (!typed.messages().empty()) {
    std::string names;
    for (const InitialLog& log : typed.logs()) append_item(names, ", ", typed.name(log.server));
    lines.push_back("acceptors: " + names);
    for (const PaxosMessage& message : typed.messages()) lines.push_back(message_text(typed, message));
    return lines;
  }
  size_t longest = 0;
  for (const InitialLog& log : typed.logs()) longest = std::max(longest, log.terms.size());
  if (typed.reading.first_index > 1) {
    std::string indexes;
    for (size_t index = typed.reading.first_index;
         index <= std::max<size_t>(longest, typed.reading.first_index); ++index)
      append_item(indexes, ", ", index);
    lines.push_back("index: " + indexes);
  }
  for (size_t position = 0; position < typed.logs().size(); ++position) {
    const InitialLog& log = typed.logs()[position];
    std::string text = typed.protocol->supports.initial_acceptors ? acceptor_text(typed, position)
                                                                  : log_text(typed, position, has_indexes);
    if (log.voted_for)
      append_item(text, " ", "voted ", *log.voted_for == 0 ? "none" : typed.name(*log.voted_for));
    lines.push_back(
        concat(typed.name(log.server), ": ", text.empty() ? "empty" : text, log.is_down ? " down" : ""));
  }
  return lines;
}

}  // namespace paxoscope::solve::servers
