#include "view/observation.h"

#include <cinttypes>
#include <cstdio>

#include "base/address.h"
#include "base/text.h"
#include "view/describe_text.h"
#include "view/named_text.h"
#include "view/roles.h"
#include "view/server_names.h"

namespace paxoscope {

namespace {

const char kNone[] = "–";

FieldValue value_of(FieldKind kind, std::string text) {
  FieldValue value;
  value.kind = kind;
  value.text = std::move(text);
  return value;
}

/// "300 us", "20 ms", "1.5 ms", "2.340 s"
std::string duration_label(TimeUs duration_us) {
  const bool negative = duration_us < 0;
  const TimeUs value = negative ? -duration_us : duration_us;
  char buffer[48];
  if (value < 1000) {
    snprintf(buffer, sizeof buffer, "%" PRId64 " us", value);
  } else if (value < 1'000'000) {
    const TimeUs tenths = value % 1000 / 100;
    if (tenths == 0)
      snprintf(buffer, sizeof buffer, "%" PRId64 " ms", value / 1000);
    else
      snprintf(buffer, sizeof buffer, "%" PRId64 ".%" PRId64 " ms", value / 1000, tenths);
  } else {
    snprintf(buffer, sizeof buffer, "%" PRId64 ".%03" PRId64 " s", value / 1'000'000, value % 1'000'000 / 1000);
  }
  return negative ? std::string("-") + buffer : buffer;
}

std::string epoch_with_owner(const Epoch& epoch, const std::string& owner) {
  if (!epoch) return kNone;
  std::string text;
  if (epoch.configuration > 1) text = concat("c", epoch.configuration, " ");
  text += std::to_string(epoch.number);
  if (epoch.owner != 0 && !epoch.is_term) text += "·" + owner;
  return text;
}

}  // namespace

std::string server_label(ServerId id) {
  if (id == 0) return kNone;
  if (id <= 26) return std::string(1, static_cast<char>('A' + id - 1));
  if (is_twin(id)) return server_label(identity_of(id)) + "′";
  if (is_client(id)) return "k" + std::to_string(client_number(id));
  return std::to_string(id);
}

std::string epoch_label(const Epoch& epoch) { return epoch_with_owner(epoch, server_label(epoch.owner)); }

std::string ballot_name(const std::vector<std::string>& names, const Epoch& epoch) {
  return epoch_with_owner(epoch, server_name(names, epoch.owner));
}

std::string epoch_name(const Observation& seen, const Epoch& epoch) { return epoch_with_owner(epoch, server_name(seen, epoch.owner)); }

std::string server_name(const std::vector<std::string>& names, ServerId id) {
  if (is_twin(id)) return server_name(names, identity_of(id)) + "′";
  if (names.empty() || id == 0 || id > kMaxServers) return server_label(id);
  if (id <= names.size() && !names[id - 1].empty()) return names[id - 1];
  const std::string name = name_continuing(names, id - 1);  // It may join later.
  return name.empty() || name.size() > kMaxServerNameLength ? server_label(id) : name;
}

std::string server_name(const Observation& seen, ServerId id) {
  for (const ServerView& server : seen.servers)
    if (server.id == id && !server.name.empty()) return server.name;
  return server_name(seen.names, id);
}

std::string time_label(TimeUs time_us) {
  char buffer[48];
  const bool negative = time_us < 0;
  const TimeUs value = negative ? -time_us : time_us;
  snprintf(buffer, sizeof buffer, "%s%" PRId64 ".%03" PRId64 " s", negative ? "-" : "", value / 1'000'000,
           value % 1'000'000 / 1000);
  return buffer;
}

FieldValue text_value(std::string text) { return value_of(FieldKind::text, std::move(text)); }

FieldValue epoch_value(const Epoch& epoch) {
  FieldValue value = value_of(FieldKind::epoch, epoch_label(epoch));
  value.epoch = epoch;
  return value;
}

FieldValue server_value(ServerId id) {
  FieldValue value = value_of(FieldKind::server, server_label(id));
  if (id != 0) value.servers.push_back(id);
  return value;
}

FieldValue servers_value(std::vector<ServerId> ids) {
  FieldValue value = value_of(FieldKind::servers, ids.empty() ? kNone : labels_of(ids, " "));
  value.servers = std::move(ids);
  return value;
}

FieldValue index_value(LogIndex index) {
  FieldValue value = value_of(FieldKind::index, std::to_string(index));
  value.number = static_cast<int64_t>(index);
  return value;
}

FieldValue count_value(int64_t count) {
  FieldValue value = value_of(FieldKind::count, std::to_string(count));
  value.number = count;
  return value;
}

FieldValue boolean_value(bool set) {
  FieldValue value = value_of(FieldKind::boolean, set ? "yes" : "no");
  value.number = set ? 1 : 0;
  return value;
}

FieldValue duration_value(TimeUs duration_us) {
  FieldValue value = value_of(FieldKind::duration, duration_label(duration_us));
  value.number = duration_us;
  return value;
}

FieldValue named_value(FieldValue value, const std::vector<std::string>& names) {
  if (names.empty()) return value;
  if (value.kind == FieldKind::epoch) value.text = ballot_name(names, value.epoch);
  if (!value.servers.empty()) value.text = name_list(names, value.servers, " ");
  return value;
}

std::string configuration_words(const Observation& seen, const ConfigurationView& configuration) {
  if (configuration.sealed) return seen.words.ended;
  const bool newest = seen.configurations.empty() || configuration.id == seen.configurations.back().id;
  if (!configuration.committed) return configuration.joint ? "joint, not committed" : "not committed";
  if (!newest) return "being replaced";
  if (configuration.joint) return "joint";
  size_t outside = 0;  // The running members that do not take part in it yet.
  for (const ServerView& server : seen.servers)
    if (server.status == ServerStatus::up && server.configuration < configuration.id &&
        std::find(configuration.members.begin(), configuration.members.end(), server.id) != configuration.members.end())
      ++outside;
  return configuration.id > 1 && 2 * outside >= configuration.members.size() ? "starting" : "running";
}

void name_learners(Observation& seen) {
  if (seen.configurations.empty()) return;
  for (ServerId id : seen.configurations.back().learners)
    for (ServerView& server : seen.servers)
      if (server.id == id && server.role == Role::learner && server.configuration == 0 && server.log_length == 0) {
        name_role(server, RoleId::learner);
        server.activity = "Learner, not yet notified";
      }
}

}  // namespace paxoscope
