#include "engine/recording/line_titles.h"

#include <algorithm>

#include "base/text.h"
#include "view/describe_text.h"

namespace paxoscope::traces {

std::string role_label(Role role) {
  std::string label(kRoleNames[static_cast<size_t>(role)]);
  std::replace(label.begin(), label.end(), '_', ' ');
  return capital(label);
}

std::string state_change(const std::string& name, const ServerState& before, const ServerState& after,
                         const ProtocolWords& words) {
  if (wins_election(before, after))
    return concat(name, " becomes leader in ", words.epoch, " ", epoch_label(after.leads));
  // Stopping resets the role, which is not a step of the protocol.
  if (before.reported_us < 0 || (after.stopped && !before.stopped)) return {};
  if (before.membership != nullptr && after.membership->runs > before.membership->runs)
    return concat(name, " starts configuration ", after.membership->runs);
  const auto in_epoch = [&] {
    return after.promised ? concat(" in ", words.epoch, " ", epoch_label(after.promised)) : "";
  };
  if (after.role != before.role) {
    const bool is_noun =
        after.role == Role::follower || after.role == Role::candidate || after.role == Role::learner;
    const std::string role = after.role == Role::old_leader
                                 ? "an old leader"
                                 : std::string(kRoleNames[static_cast<size_t>(after.role)]);
    return concat(name, is_noun ? " becomes a " : " is ", role, in_epoch());
  }
  if (epoch_label(after.promised) != epoch_label(before.promised))
    return concat(name, " moves to ", words.epoch, " ", epoch_label(after.promised));
  if (after.length > before.length)
    return concat(name, after.length == before.length + 1 ? " appends entry " : " appends entries ",
                  range_text(before.length + 1, after.length - before.length));
  if (after.length < before.length) return concat(name, " truncates its log after index ", after.length);
  if (after.decided > before.decided) return concat(name, " ", words.decide, "s up to index ", after.decided);
  if (after.trimmed > before.trimmed) return concat(name, " compacts its log up to index ", after.trimmed);
  return {};
}

std::string state_title(const std::string& name, const ServerState& before, const ServerState& after,
                        const ProtocolWords& words) {
  const std::string change = state_change(name, before, after, words);
  return change.empty() ? name + " reports its state" : change;
}

std::string message_title(const TraceLine& line, const ArrowRecord* arrow, const TextPool& texts,
                          const ServerNames& names) {
  std::string message = arrow != nullptr ? arrow->name
                        : line.name != 0 ? texts.shown(line.name)
                                         : "a message";
  if (line.text != 0) message += " " + texts.shown(line.text);
  const bool sends = is_send(line.kind);
  const ServerId peer = arrow == nullptr ? line.peer : sends ? arrow->to : arrow->from;
  if (line.kind == LineKind::drop || line.kind == LineKind::hold) {
    const char* fate = line.kind == LineKind::drop ? " is lost" : " is held back";
    return arrow == nullptr
               ? concat("A message", fate)
               : concat(message, " from ", names.of(arrow->from), " to ", names.of(arrow->to), fate);
  }
  std::string title = concat(names.of(line.server), sends ? " sends " : " receives ", message);
  if (peer != 0) title += concat(sends ? " to " : " from ", peer == line.server ? "itself" : names.of(peer));
  return title;
}

std::string operation_title(const TraceLine& line, const std::string& label, const TextPool& texts,
                            const ServerNames& names) {
  const std::string server = names.of(line.server);
  if (line.kind == LineKind::ask) return concat("A client sends ", label, " to ", server);
  if (line.operation->end == OperationEnd::failed) return concat(server, " answers that ", label, " failed");
  if (line.operation->end == OperationEnd::unknown)
    return concat("The outcome of ", label, " at ", server, " is unknown");
  return concat(server, " answers ", label, line.text != 0 ? " with " + texts.shown(line.text) : "");
}

std::string plain_title(const TraceLine& line, const TextPool& texts, const ServerNames& names) {
  static constexpr const char* kStops[] = {" crashes", " exits", " is paused", " is unreachable"};
  const std::string server = names.of(line.server), subject = "Server " + server;
  switch (line.kind) {
    case LineKind::start:
      return subject + " starts";
    case LineKind::stop:
      return concat(subject, kStops[static_cast<size_t>(line.why)], line.text != 0 ? ": " : "",
                    texts.shown(line.text));
    case LineKind::resume:
      return subject + " is back";
    case LineKind::byzantine:
      return subject + " is Byzantine from now on";
    case LineKind::link:
      return concat("The link from ", server, " to ", names.of(line.peer),
                    line.up ? " is restored" : " is cut");
    case LineKind::write:
      return concat(server, " begins disk write ", line.number);
    case LineKind::durable:
      return concat(server, "'s disk write ", line.number, " completes");
    case LineKind::timer:
      return concat(server, "'s ", texts.shown(line.name), line.name != 0 ? " " : "", "timer fires");
    case LineKind::step:
      return line.text != 0 ? concat(server, " applies ", texts.shown(line.text), " at index ", line.number)
                            : concat(server, " applies the log up to index ", line.number);
    case LineKind::print:
      return concat(line.server != 0 ? server : "The program", " prints: ", texts.shown(line.text));
    case LineKind::story:
    case LineKind::violation:
      return line.text != 0 ? texts.shown(line.text) : "The test reports a failure";
    case LineKind::passed:
      return "The test ends";
    case LineKind::note:
      return texts.shown(line.text);
    case LineKind::gap:
      return line.server != 0 ? concat("Events from ", server, " are missing here")
                              : "Events are missing here";
    case LineKind::late_send:
      return message_title(line, nullptr, texts, names) + " (reported after it arrived)";
    default: {
      const std::string kind = line.kind == LineKind::other
                                   ? texts.shown(line.name)
                                   : std::string(kLineKindNames[static_cast<size_t>(line.kind)]);
      return line.server != 0 ? concat(subject, ": ", kind) : kind;
    }
  }
}

}  // namespace paxoscope::traces
