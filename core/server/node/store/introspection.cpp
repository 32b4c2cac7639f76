#include "node/store/introspection.h"

#include <algorithm>
#include <string>
#include <utility>
#include <vector>

#include "base/text.h"
#include "node/store/glob.h"

namespace paxoscope::native {

namespace {

/// Describes a member as "id=2,at=127.0.0.1:7102,connected,leads", with `flag_suffix` after each flag.
std::string describe_member(const NodeStatus::Member& member, const NodeStatus& status,
                            const char* flag_suffix) {
  const ServerId id = member.address.id;
  const char* link = member.connected ? ",connected" : ",unreachable";
  if (!member.problem.empty()) link = ",refused";
  std::string line = concat("id=", id, ",at=", native::text_of(member.address),
                            id == status.id ? ",this" : link, flag_suffix);
  if (id == status.leader) line += concat(",leads", flag_suffix);
  return line;
}

std::string info_server_section(const NodeStatus& status, int64_t process_id) {
  return concat(
      "id:", status.id, "\r\nprotocol:", status.protocol, "\r\nstarts:", status.incarnation,
      "\r\nleader:", status.leader, "\r\nepoch:", status.epoch.number, "\r\napplied:", status.applied,
      "\r\nlog_begins:", status.begins, "\r\nlog_length:", status.length, "\r\nwaiting:", status.waiting,
      "\r\nids_left:", status.ids_left, "\r\nserver_name:paxoscope\r\nredis_version:", kRedisVersion,
      "\r\nredis_mode:standalone\r\nprocess_id:", process_id, "\r\n");
}

std::string info_members_section(const NodeStatus& status) {
  std::string lines;
  // Client libraries parse these lines as name=value pairs, and some fail on a bare flag.
  for (const NodeStatus::Member& member : status.members)
    lines += concat("member", member.address.id, ":", describe_member(member, status, "=1"), "\r\n");
  for (const NodeStatus::Member& member : status.learners)
    lines +=
        concat("member", member.address.id, ":", describe_member(member, status, "=1"), ",learner=1\r\n");
  return lines;
}

ClientCounts counts_seen_by(const Client& client) {
  return client.counts ? *client.counts : ClientCounts{};
}

void write_command_info(const ClientCommand& command, resp::Replies& out) {
  out.list(10);
  out.text(resp::lower_case(command.name));
  out.number(command.least_words == command.most_words ? command.least_words : -int64_t{command.least_words});
  out.list(1);
  if (command.write != nullptr)
    out.status("write");
  else
    out.status(command.read != nullptr ? "readonly" : "fast");
  out.number(command.first_key);
  out.number(command.last_key);
  out.number(command.key_step);
  // ACL categories, tips, key specifications and subcommands.
  for (int i = 0; i < 4; ++i) out.list(0);
}

void write_command_docs(const ClientCommand& command, resp::Replies& out) {
  out.text(resp::lower_case(command.name));
  out.map(2);
  out.text("summary");
  out.text(concat(command.summary, ". Usage: ", command.name, command.arguments.empty() ? "" : " ",
                  command.arguments));
  out.text("group");
  out.text(command.read != nullptr || command.write != nullptr ? "string" : "server");
}

/// Looks up each name; an unknown one gives null. Without names, returns all commands.
std::vector<const ClientCommand*> commands_named(resp::Words names) {
  std::vector<const ClientCommand*> commands;
  for (const std::string_view name : names) commands.push_back(client_command_named(name));
  if (names.empty())
    for (const ClientCommand& command : client_commands()) commands.push_back(&command);
  return commands;
}

}  // namespace

void reply_to_info(const Client& client, resp::Words words, const Here& here, resp::Replies& out) {
  const NodeStatus status = here.status();
  const ClientCounts counts = counts_seen_by(client);
  const std::pair<std::string_view, std::string> sections[] = {
      {"Server", info_server_section(status, counts.process_id)},
      {"State", here.state()},
      {"Members", info_members_section(status)},
      {"Clients", concat("connected_clients:", counts.connected, "\r\nmaxclients:", counts.limit, "\r\n")},
      {"Memory", concat("used_memory:", here.bytes, "\r\nmaxmemory:", Requests::kMostStateBytes,
                        "\r\nmaxmemory_policy:noeviction\r\n")},
      {"Persistence", "loading:0\r\n"},
      {"Stats", concat("total_connections_received:", counts.accepted, "\r\nrejected_connections:",
                       counts.rejected, "\r\ntotal_commands_processed:", counts.commands, "\r\n")},
      // Every server accepts writes, so to a Redis client each one is a standalone master.
      {"Replication", "role:master\r\nconnected_slaves:0\r\n"},
      {"Cluster", "cluster_enabled:0\r\n"},
      {"Keyspace",
       here.keys == 0 ? std::string() : concat("db0:keys=", here.keys, ",expires=0,avg_ttl=0\r\n")},
  };
  const auto requested = [&](std::string_view section) {
    return std::any_of(words.begin() + 1, words.end(),
                       [&](std::string_view word) { return resp::equals_keyword(word, section); });
  };
  const bool all = words.size() == 1 || requested("ALL") || requested("DEFAULT") || requested("EVERYTHING");
  std::string text;
  for (const auto& [name, lines] : sections)
    if (all || requested(name)) text += concat(text.empty() ? "# " : "\r\n# ", name, "\r\n", lines);
  out.text(text);
}

void reply_to_members(const NodeStatus& status, resp::Replies& out) {
  out.list(status.members.size() + status.learners.size());
  for (const NodeStatus::Member& member : status.members) out.text(describe_member(member, status, ""));
  for (const NodeStatus::Member& member : status.learners)
    out.text(describe_member(member, status, "") + ",learner");
}

void reply_to_command(resp::Words words, resp::Replies& out) {
  const std::string subcommand = words.size() == 1 ? "info" : resp::lower_case(words[1]);
  const resp::Words names = words.subspan(std::min<size_t>(words.size(), 2));
  std::vector<const ClientCommand*> commands = commands_named(names);
  if (subcommand == "info") {
    out.list(commands.size());
    for (const ClientCommand* command : commands)
      command == nullptr ? out.null() : write_command_info(*command, out);
  } else if (subcommand == "docs") {
    std::erase(commands, nullptr);
    out.map(commands.size());
    for (const ClientCommand* command : commands) write_command_docs(*command, out);
  } else if (subcommand == "count") {
    out.number(static_cast<int64_t>(commands.size()));
  } else {
    out.list(commands.size());
    for (const ClientCommand* command : commands) out.text(resp::lower_case(command->name));
  }
}

void reply_to_config(const Client& client, resp::Words words, resp::Replies& out) {
  std::vector<std::pair<std::string_view, std::string>> settings = {
      {"appendfsync", "always"},
      {"appendonly", "yes"},
      {"databases", "1"},
      {"maxclients", std::to_string(counts_seen_by(client).limit)},
      {"maxmemory", std::to_string(Requests::kMostStateBytes)},
      {"maxmemory-policy", "noeviction"},
      {"save", ""},
  };
  std::erase_if(settings, [&](const auto& setting) {
    return std::none_of(words.begin() + 2, words.end(), [&](std::string_view pattern) {
      return glob_matches(resp::lower_case(pattern), setting.first);
    });
  });
  out.map(settings.size());
  for (const auto& [name, value] : settings) {
    out.text(name);
    out.text(value);
  }
}

}  // namespace paxoscope::native
