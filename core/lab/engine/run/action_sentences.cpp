#include "engine/run/action_sentences.h"

#include <cstdlib>
#include <utility>
#include <vector>

#include "base/address.h"
#include "base/quantity.h"
#include "base/text.h"
#include "protocols.h"
#include "view/describe_text.h"
#include "view/lookup.h"
#include "view/named_text.h"
#include "view/spoken.h"
#include "world/action_text.h"
#include "world/describe_names.h"
#include "world/disk.h"

namespace paxoscope {

namespace {

struct LinkCount {
  size_t up = 0;
  size_t cut = 0;
  std::vector<ServerId> hubs;  ///< The servers whose links are all up.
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
      if (identity_of(a.id) == identity_of(b.id)) continue;
      const bool both = is_up(a.id, b.id) && is_up(b.id, a.id);
      all = all && both;
      if (a.id < b.id) ++(both ? count.up : count.cut);
    }
    if (all) count.hubs.push_back(a.id);
  }
  return count;
}

/// Returns "The link between A and B is", "The link from A to B is" or "3 links are".
std::string links_as_subject(const Action& action, const Observation& seen) {
  if (!action.more.empty()) return action_text::counted_links(action) + " are";
  return concat(action.directed ? "The link from " : "The link between ", server_name(seen, action.a),
                action.directed ? " to " : " and ", server_name(seen, action.b), " is");
}

std::string partition_headline(const Action& action, const Observation& seen) {
  std::string groups;
  for (size_t i = 0; i < action.groups.size(); ++i) {
    std::string names = name_list(seen.names, action.groups[i]);
    for (const ServerId server : servers_in(i < action.twin_groups.size() ? action.twin_groups[i] : 0))
      append_item(names, ", ", server_name(seen, twin_address(server)));
    append_item(groups, " | ", names);
  }
  return concat("The network is partitioned: ", groups, ".");
}

std::string running_sentence(const Observation& seen) {
  ServerSet running = 0;
  for (const ServerView& server : seen.servers)
    if (server.status == ServerStatus::up) running |= server_bit(server.id);
  if (running == 0) return "No server is running.";
  return concat(spoken_servers(running, seen.names), count_of(running) == 1 ? " is" : " are",
                " still running, and nobody is told.");
}

bool has_lost_state(const Observation& seen, ServerId id) {
  const ServerView* server = server_of(seen, id);
  return server != nullptr && server->state_lost;
}

StepSentences message_action_sentences(const Action& action, const MessageView& message,
                                       const Observation& seen) {
  const std::string name =
      concat(server_name(seen, message.from), "'s ", message.name, " to ", server_name(seen, message.to));
  switch (action.kind) {
    case ActionKind::deliver:
      return {
          concat(name, " has to wait."),
          {concat(server_name(seen, message.to), " is paused, and handles the message when it resumes.")}};
    case ActionKind::drop:
      if (!action.more_messages.empty())
        return {concat(action.more_messages.size() + 1, " messages are dropped."),
                {"No server is told that they are lost."}};
      return {concat(name, " is dropped."), {"Neither server is told that the message is lost."}};
    case ActionKind::duplicate:
      return {concat(name, " is duplicated."), {"Two copies are now on their way."}};
    default:
      return {concat(name, " is delayed."),
              {concat("It will arrive ", duration_value(action.amount).text, " later than it would have.")}};
  }
}

/// Returns "every link", "the link A–B", "the link A→B" or "3 links".
std::string links_as_object(const Action& action, const Observation& seen) {
  if (action.a == 0) return "every link";
  if (!action.more.empty()) return action_text::counted_links(action);
  return concat("the link ", server_name(seen, action.a), action.directed ? "→" : "–",
                server_name(seen, action.b));
}

std::string setting_headline(const Action& action, const Observation& seen) {
  const std::string percent = action_text::decimal(std::abs(action.amount), 10, 1) + "%";
  const std::string duration = duration_value(std::abs(action.amount)).text;
  const std::string server = server_name(seen, action.a);
  switch (action.kind) {
    case ActionKind::set_latency:
      return concat("The latency of ", links_as_object(action, seen), " is now ", duration, ".");
    case ActionKind::set_loss:
      return concat("From now on, ", percent, " of the messages on ", links_as_object(action, seen),
                    " are lost.");
    case ActionKind::set_duplication:
      return concat("From now on, ", percent, " of the messages on ", links_as_object(action, seen),
                    " arrive twice.");
    case ActionKind::flap:
      if (action.amount == 0) return concat("The flapping of ", links_as_object(action, seen), " stops.");
      return concat("From now on, ", links_as_object(action, seen), " will be down for ", duration,
                    " and up for ", duration, " in turn.");
    case ActionKind::set_clock:
      return concat(server, "'s clock is now ", duration, action.amount < 0 ? " behind." : " ahead.");
    case ActionKind::set_rate:
      if (action.amount == 0) return server + "'s clock runs at the right speed again.";
      return concat(server, "'s clock now runs ", action_text::decimal(std::abs(action.amount), 10'000, 4),
                    action.amount < 0 ? "% slow." : "% fast.");
    default:
      return action_sentence(action, seen.names);
  }
}

/// Returns what an action that only changes a setting means for the run.
const char* consequence_of_setting(const Action& action) {
  switch (action.kind) {
    case ActionKind::set_latency:
    case ActionKind::set_loss:
    case ActionKind::set_duplication:
    case ActionKind::flap:
      return "This applies to the messages that are sent from now on.";
    case ActionKind::set_clock:
      return "Timeouts measure durations, so an offset does not change them.";
    case ActionKind::set_rate:
      return "A fast clock makes its timeouts and leases end early, and a slow one makes them end late.";
    case ActionKind::set_disk:
      if (action.slows_disk())
        return "The server keeps running, but whatever must be persisted first is late.";
      if (action.disk_state() == DiskState::full)
        return "Its writes no longer complete, so whatever waits for the disk stalls.";
      return action.disk_state() == DiskState::lies
                 ? "A crash will lose what the server believes to be durable."
                 : "Writes that were waiting can now complete.";
    case ActionKind::add_client:
      return action.open_loop ? "It sends operations at that rate, without waiting for the replies."
                              : "It waits for each reply before it sends its next operation.";
    case ActionKind::remove_client:
      return "An operation that it was waiting for may still take effect.";
    case ActionKind::add_spare:
      return "It takes no part until a reconfiguration makes it a member.";
    case ActionKind::set_retry:
      return action.amount != 0 ? "A server proposes a cancelled entry again by itself."
                                : "A cancelled proposal stays cancelled unless its client retries it.";
    case ActionKind::reseed:
      return "No server's state changes. From here on, the run is another future that could have happened.";
    case ActionKind::snapshot:
    case ActionKind::trim:
      return "Only entries that can never change are removed from the log.";
    case ActionKind::reconfigure:
      return "The members change only once the cluster has agreed on it.";
    case ActionKind::set_priority:
      return "A priority decides between ballots with the same number.";
    case ActionKind::reconnect:
      return "Messages may have been lost while the connection was down.";
    default:
      return "The receivers cannot tell a lost message from a slow one.";
  }
}

}  // namespace

std::string links_sentence(const Observation& seen) {
  const LinkCount count = count_links(seen);
  const auto links = [](size_t n) { return quantity(n, "link", "links"); };
  if (seen.servers.size() == 1) return "A single server";
  if (count.cut == 0)
    return count.up == 1 ? "The only link is up" : concat("All ", links(count.up), " are up");
  std::string text = concat(links(count.up), " up, ", count.cut, " cut");
  if (count.hubs.size() == 1 && seen.servers.size() > 2)
    text = concat("Only ", server_name(seen, count.hubs[0]), " can reach every server: ", text);
  return text;
}

StepSentences initial_sentences(const Observation& seen) {
  ServerSet leaders = 0;
  bool has_entries = false;
  for (const ServerView& server : seen.servers) {
    if (server.leads) leaders |= server_bit(server.id);
    has_entries = has_entries || server.log_length != 0;
  }
  const size_t count = seen.servers.size();
  StepSentences sentences{concat("The run starts with ", quantity(count, "server", "servers"), ".")};
  if (has_entries)
    sentences.reasons.emplace_back(
        find_protocol(seen.protocol)->info().supports.initial_acceptors
            ? "The acceptors start with the promises and values that the setup gives."
            : "The logs start with the entries that the setup gives.");
  if (count_of(leaders) == 1)
    sentences.reasons.push_back(concat(spoken_servers(leaders, seen.names), " leads from the start."));
  for (const ServerView& server : seen.servers)
    if (server.role == Role::candidate && !server.leads)
      sentences.reasons.push_back(concat("Server ", server_name(seen, server.id),
                                         " campaigns at once, because the setup makes it the first leader."));
  if (count > 1) sentences.reasons.push_back(links_sentence(seen) + ".");
  sentences.reasons.emplace_back("Each step delivers a message, fires a timeout or completes a disk write.");
  return sentences;
}

StepSentences action_sentences(const Action& action, const MessageView* message, const Observation& seen) {
  if (message != nullptr) return message_action_sentences(action, *message, seen);
  const std::string server = server_name(seen, action.a);
  const auto cut = [&](std::string headline) -> StepSentences {
    return {std::move(headline),
            {links_sentence(seen) + ".", "Messages on a cut link are lost, and the servers are not told."}};
  };
  const auto healed = [&](std::string headline) -> StepSentences {
    return {std::move(headline),
            {links_sentence(seen) + ".", "New messages get through, but those that were lost stay lost."}};
  };
  switch (action.kind) {
    case ActionKind::cut:
      return cut(links_as_subject(action, seen) + " cut.");
    case ActionKind::isolate:
      return cut(is_client(action.a) ? concat("Client ", server, " is cut off from every server.")
                                     : concat("Server ", server, " is cut off from all the others."));
    case ActionKind::partition:
      return cut(partition_headline(action, seen));
    case ActionKind::only:
      return cut(concat("Every link that does not touch ", server, " is cut."));
    case ActionKind::heal:
      return healed(links_as_subject(action, seen) + " healed.");
    case ActionKind::heal_all:
      return healed("The network heals.");
    case ActionKind::crash:
      return {concat("Server ", server, " crashes."),
              {has_lost_state(seen, action.a) ? "It loses all of its state, because it has no disk."
                                              : "It keeps what is on its disk, and loses everything else.",
               running_sentence(seen)}};
    case ActionKind::wipe:
      return {concat("Server ", server, " crashes and loses its disk."),
              {concat("It forgets everything, including every ", seen.words.promise, " that it has given."),
               running_sentence(seen)}};
    case ActionKind::restart:
      return {concat("Server ", server, " restarts."), {"It continues with only what is on its disk."}};
    case ActionKind::pause:
      return {concat("Server ", server, " is paused."),
              {"It keeps its state but handles nothing, so to the others it looks crashed."}};
    case ActionKind::resume:
      return {concat("Server ", server, " resumes."),
              {"It continues with its old state, and the messages that waited for it can now arrive."}};
    default:
      return {setting_headline(action, seen), {consequence_of_setting(action)}};
  }
}

}  // namespace paxoscope
