#include "scenarios/run/event_text.h"

#include <algorithm>

#include "base/text.h"
#include "view/describe_text.h"

namespace paxoscope {

namespace {

std::string with_value(const MessageView& message) {
  return message.value.empty() ? message.name : concat(message.name, " ", message.value);
}

/// Names a message together with its term or ballot: "Prepare 5·A", "RequestVote (term 2)", "Accept 8 (ballot 5·A)".
std::string message_caption(const MessageView& message, const ProtocolWords& words) {
  if (!message.epoch) return with_value(message);
  const std::string epoch = epoch_label(message.epoch);
  const std::string suffix = concat(" (", words.epoch, " ", epoch, ")");
  if (message.value != epoch) return with_value(message) + suffix;
  if (!message.epoch.is_term) return with_value(message);
  // A bare number is the term only in these messages. In the others it is an index that happens to equal the term.
  const bool value_is_term =
      message.name == "RequestVote" || message.name == "PreVote" || message.name == "Refused" || message.name == "StartViewChange";
  return (value_is_term ? message.name : with_value(message)) + suffix;
}

/// "Prepare", "Accept and Decide": what left that is no heartbeat.
std::string sent_names(const std::vector<MessageView>& sent) {
  std::vector<std::string> names;
  for (const MessageView& message : sent) {
    if (message.family == MessageFamily::heartbeat) continue;
    if (std::find(names.begin(), names.end(), message.name) == names.end()) names.push_back(message.name);
  }
  std::string text;
  for (size_t i = 0; i < names.size(); ++i) {
    if (i > 0) text += i + 1 == names.size() ? " and " : ", ";
    text += names[i];
  }
  return text;
}

/// Counting (who is heard, how many have promised) is less news than what follows from it.
const NoteView& main_note(const std::vector<NoteView>& notes) {
  for (const NoteView& note : notes)
    if (note.rule != "B1" && note.rule != "P2") return note;
  return notes[0];
}

/// A rule's sentence without its reasons.
std::string headline(const std::string& sentence) {
  const size_t end = std::min(sentence.find(": "), sentence.find("; "));
  return sentence.substr(0, end);
}

std::string plain_title(const EventParts& parts, const ProtocolWords& words) {
  const EventInfo& info = parts.info;
  if (parts.moment) return kMomentWords;
  const std::string server = server_label(info.server);
  switch (info.kind) {
    case EventKind::initial: return "The run starts";
    case EventKind::action:
    case EventKind::script: return capital(describe_action(info.action));
    case EventKind::timer: return concat(server, "'s ", info.timer, " timer fires");
    case EventKind::disk:
      if (info.lied) return server + "'s disk falsely reports a write as durable";
      return server + "'s disk write completes";
    case EventKind::client: {
      for (const HistoryEvent& one : parts.clients) {
        if (one.ends()) continue;
        const char* verb = one.kind == HistoryEventKind::asked ? " resends " : " sends ";
        return concat("Client k", one.command.client, verb, one.command.label(), " to ", server);
      }
      return "A client's timer fires";
    }
    case EventKind::delivery:
      if (!parts.arrived) return "A message reaches " + server;
      if (parts.arrived_lost) return concat(message_caption(*parts.arrived, words), " from ", server_label(parts.arrived->from),
                                             " is lost because ", server, " is down");
      return concat(server, " receives ", message_caption(*parts.arrived, words), " from ", server_label(parts.arrived->from));
  }
  return {};
}

/// What clients heard, and which futures ended without an answer that tells it: "; k1 gets 3; op#1 is resolved at 8".
std::string ends_text(const EventParts& parts) {
  std::string text;
  for (const HistoryEvent& one : parts.clients) {
    if (!one.ends() || one.command.client == 0) continue;
    const std::string result(one.text.view());
    const std::string client = concat("k", one.command.client);
    const std::string id = operation_id(one.command.client, one.command.number);
    switch (one.kind) {
      case HistoryEventKind::ok: text += concat("; ", client, " receives ",
                                                 result.empty() ? "its reply" : result); break;
      case HistoryEventKind::failed: text += concat("; ", id, " fails: ", result); break;
      default: text += concat("; ", client, " gives up on ", id);
    }
  }
  for (const FutureRecord& one : parts.settled) {
    const std::string id = operation_id(one.command.client, one.command.number);
    if (one.state == FutureState::cancelled) text += concat("; future ", id, " is cancelled");
    if (one.state == FutureState::unknown) text += concat("; future ", id, " is lost");
    if (one.state == FutureState::resolved && one.command.client == 0)
      text += one.index == 0 ? concat("; ", id, " completes") : concat("; future ", id, " resolves at index ", one.index);
  }
  return text;
}

std::string title_of(const EventParts& parts, const ProtocolWords& words) {
  const bool by_hand = parts.info.kind == EventKind::action || parts.info.kind == EventKind::script;
  if (by_hand && parts.info.action.kind == ActionKind::deliver && parts.arrived) {
    EventParts delivery = parts;  // what the message does says more than its number
    delivery.info.kind = EventKind::delivery;
    delivery.info.server = parts.arrived->to;
    return title_of(delivery, words);
  }
  const bool explained = !parts.notes.empty() && !by_hand && parts.info.kind != EventKind::client;
  std::string title = plain_title(parts, words);
  if (explained) title = headline(main_note(parts.notes).sentence);
  const std::string names = sent_names(parts.sent);
  const bool names_them = explained && title.find(" sends ") != std::string::npos;
  if (!names.empty() && !by_hand && !names_them) {
    const bool server_is_subject = explained || parts.info.kind == EventKind::delivery;
    title += concat(server_is_subject ? " and" : "; " + server_label(parts.info.server), " sends ", names);
  }
  return title;
}

struct LinkCount {
  size_t up = 0;
  size_t cut = 0;
  std::vector<ServerId> full;  ///< servers all of whose links are up
};

LinkCount count_links(const Observation& seen) {
  LinkCount count;
  const auto is_up = [&](ServerId from, ServerId to) {
    for (const LinkView& link : seen.links)
      if (link.from == from && link.to == to) return link.up;
    return false;
  };
  for (const ServerView& a : seen.servers) {
    bool all = true;
    for (const ServerView& b : seen.servers) {
      if (a.id == b.id) continue;
      const bool both = is_up(a.id, b.id) && is_up(b.id, a.id);
      all = all && both;
      if (a.id < b.id) ++(both ? count.up : count.cut);
    }
    if (all) count.full.push_back(a.id);
  }
  return count;
}

std::string subtitle_of(const Observation& after) {
  std::string text = links_sentence(after);
  for (const ServerView& server : after.servers) {
    if (server.status == ServerStatus::up) continue;
    text += concat("; ", server_label(server.id), server.status == ServerStatus::down ? " is down" : " is paused");
  }
  return text;
}

}  // namespace

std::string links_sentence(const Observation& seen) {
  const LinkCount count = count_links(seen);
  const auto links = [](size_t n) { return concat(n, n == 1 ? " link" : " links"); };
  if (seen.servers.size() == 1) return "A single server";
  if (count.cut == 0) return count.up == 1 ? "The only link is up" : concat("All ", links(count.up), " are up");
  std::string text = concat(links(count.up), " up, ", count.cut, " cut");
  if (count.full.size() == 1 && seen.servers.size() > 2)
    text = concat("Only ", server_label(count.full[0]), " can reach every server: ", text);
  return text;
}

EventView describe_event(const EventParts& parts, const Observation& after) {
  EventView view;
  view.number = parts.info.number;
  view.time_us = parts.info.time_us;
  view.kind = parts.info.kind;
  view.server = parts.info.server;
  view.message_id = parts.info.message_id;
  view.heartbeat = parts.chatter;
  view.notes = parts.notes;
  view.notes.insert(view.notes.end(), parts.change_notes.begin(), parts.change_notes.end());
  view.cause_event = parts.info.cause_event;
  if (parts.arrived && parts.info.cause_event != 0)
    view.cause_text = concat(message_caption(*parts.arrived, after.words), " from ", server_label(parts.arrived->from));
  if (parts.info.kind == EventKind::disk && parts.info.cause_event != 0)
    view.cause_text = server_label(parts.info.server) + "'s disk write";
  view.title = title_of(parts, after.words) + ends_text(parts);
  view.subtitle = subtitle_of(after);
  return view;
}

const char* event_kind_name(EventKind kind) {
  switch (kind) {
    case EventKind::initial: return "initial";
    case EventKind::delivery: return "delivery";
    case EventKind::timer: return "timer";
    case EventKind::client: return "client";
    case EventKind::disk: return "disk";
    case EventKind::action: return "action";
    case EventKind::script: return "script";
  }
  return "";
}

}  // namespace paxoscope
