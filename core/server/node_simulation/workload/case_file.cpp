#include "node_simulation/workload/case_file.h"

#include <algorithm>
#include <optional>
#include <vector>

#include "base/text.h"
#include "base/toml_document.h"
#include "base/toml_writer.h"
#include "base/words.h"

namespace paxoscope::native::sim::workload {

namespace {

constexpr const char* kCaseVersionKey = "server_case";
/// Version 2 adds the bandwidths. Version 3 drops the servers of older releases: the setting `number_writes`
/// and the task `upgrade`.
constexpr int64_t kCaseVersion = 3;
constexpr TimeUs kMaxCaseTime = 60'000'000;

using Names = std::vector<std::string_view>;

template <class Enum>
Names names_of_enumerators(size_t count) {
  Names names;
  for (size_t i = 0; i < count; ++i) names.push_back(name_of(static_cast<Enum>(i)));
  return names;
}

Names action_names() {
  Names names;
  for (const ActionInfo& action : kActions) names.emplace_back(action.id);
  return names;
}

// Each of these lists a table's keys once, for both a CaseTableWriter and a CaseTableReader.

template <class Table>
void case_keys(Table& table, ServerSettings& settings) {
  constexpr int64_t kMaxBytes = int64_t{1} << 30;
  table.number("election_ms", settings.election_ms, 50, 60'000);
  table.number("timeout_ms", settings.timeout_ms, 1, 600'000);
  table.choice("reads", settings.reads, {"log", "quorum", "lease"});
  table.number("snapshot_bytes", settings.snapshot_bytes, 1, kMaxBytes);
  table.number("retained_bytes", settings.retained_bytes, 0, kMaxBytes);
  table.number("peer_queue_bytes", settings.peer_queue_bytes, 1, kMaxBytes);
}

template <class Table>
void case_keys(Table& table, CaseStep& step) {
  table.number("at_us", step.at, 0, kMaxCaseTime);
  table.choice("action", step.action, action_names());
  if (!is_operator_task(step.action)) table.number("client", step.client, 0, kMaxCaseClients - 1);
  table.number("server", step.server, 0, UINT32_MAX);
  table.number("detail", step.detail, 0, UINT32_MAX);
}

template <class Table>
void case_keys(Table& table, Fault& fault) {
  table.number("at_us", fault.at, 0, kMaxCaseTime);
  table.choice("kind", fault.kind, names_of_enumerators<FaultKind>(kFaultKinds));
  table.number("duration_us", fault.duration, 0, kMaxCaseTime);
  table.choice("trigger", fault.trigger, names_of_enumerators<Trigger>(kTriggers));
  table.choice("victim", fault.victim, {"picked", "leader", "follower", "source", "any"});
  table.number("pick", fault.pick, 0, UINT32_MAX);
  table.seed("seed", fault.seed);
}

template <class Table>
void case_keys(Table& table, ServerCase& whole, int64_t version) {
  constexpr int64_t kMaxBytesPerSecond = int64_t{1} << 40;
  table.seed("seed", whole.seed);
  table.flag("leases", whole.leases);
  table.flag("warm_up", whole.warm_up);
  table.number("duration_us", whole.duration, 0, kMaxCaseTime);
  if (version >= 2) {
    table.number("disk_bytes_per_second", whole.bandwidth.disk, 0, kMaxBytesPerSecond);
    table.number("link_bytes_per_second", whole.bandwidth.link, 0, kMaxBytesPerSecond);
  }
  table.list("servers", whole.servers);
  table.list("tasks", whole.tasks);
  table.list("faults", whole.faults);
  table.list("requests", whole.requests);
}

class CaseTableWriter : public TomlWriter {
 public:
  template <class Number>
  void number(const char* name, Number value, int64_t /*min*/, int64_t /*max*/) {
    key(name, value);
  }
  /// TOML's integers are signed, so a seed is a string.
  void seed(const char* name, uint64_t value) { text(name, concat(value)); }
  template <class Enum>
  void choice(const char* name, Enum value, const Names& names) {
    text(name, names[static_cast<size_t>(value)]);
  }
  template <class Element>
  void list(const char* name, std::vector<Element>& elements) {
    std::string lines;
    for (Element& element : elements) {
      CaseTableWriter table;
      case_keys(table, element);
      lines += concat("\n  ", table.take_inline(), ",");
    }
    key(name, concat("[", lines, lines.empty() ? "]" : "\n]"));
  }
};

/// Keeps the first error, and leaves the values that it cannot read as they are.
class CaseTableReader {
 public:
  CaseTableReader(const TomlNode& table, int64_t version, std::optional<std::string>& error)
      : table_(table), version_(version), error_(error) {}

  template <class Number>
  void number(const char* key, Number& value, int64_t min, int64_t max) {
    const std::string expected = concat("an integer from ", min, " to ", max);
    const TomlNode* node = find(key, TomlType::integer, expected);
    if (node == nullptr) return;
    if (node->number < min || node->number > max) return refuse(*node, concat(key, " must be ", expected));
    value = static_cast<Number>(node->number);
  }
  void flag(const char* key, bool& value) {
    if (const TomlNode* node = find(key, TomlType::boolean, "true or false")) value = node->number != 0;
  }
  void seed(const char* key, uint64_t& value) {
    constexpr const char* kExpected = "a whole number in quotes";
    const TomlNode* node = find(key, TomlType::string, kExpected);
    if (node == nullptr) return;
    const auto parsed = parse_integer<uint64_t>(node->text);
    if (!parsed) return refuse(*node, concat(key, " must be ", kExpected));
    value = *parsed;
  }
  template <class Enum>
  void choice(const char* key, Enum& value, const Names& names) {
    const TomlNode* node = find(key, TomlType::string, "a string");
    if (node == nullptr) return;
    const auto found = std::find(names.begin(), names.end(), node->text);
    if (found != names.end()) {
      value = static_cast<Enum>(found - names.begin());
      return;
    }
    std::string choices;
    for (const std::string_view name : names) choices += concat(choices.empty() ? "" : ", ", name);
    refuse(*node, concat(key, " cannot be ", quote(node->text), "; choose one of ", choices));
  }
  template <class Element>
  void list(const char* key, std::vector<Element>& elements) {
    const TomlNode* node = find(key, TomlType::array, "an array of tables");
    if (node == nullptr) return;
    for (const TomlNode& item : *node) {
      if (!item.is(TomlType::table)) return refuse(item, concat(key, " must be an array of tables"));
      CaseTableReader table(item, version_, error_);
      // The older servers of such a case play as current ones.
      if (version_ < 3) {
        if (is_upgrade_task(item)) continue;
        table.known_.emplace_back("number_writes");
      }
      case_keys(table, elements.emplace_back());
      table.refuse_other_keys();
    }
  }
  void refuse_other_keys() {
    for (const TomlNode& node : table_)
      if (std::find(known_.begin(), known_.end(), node.key) == known_.end())
        refuse(node, concat("unknown key ", quote(node.key)));
  }

 private:
  static bool is_upgrade_task(const TomlNode& step) {
    const TomlNode* action = step.get("action");
    return action != nullptr && action->is(TomlType::string) && action->text == "upgrade";
  }
  const TomlNode* find(const char* key, TomlType type, const std::string& expected) {
    known_.emplace_back(key);
    const TomlNode* node = table_.get(key);
    if (node != nullptr && node->is(type)) return node;
    node == nullptr ? refuse(table_, concat("the key ", key, " is missing"))
                    : refuse(*node, concat(key, " must be ", expected));
    return nullptr;
  }
  void refuse(const TomlNode& node, const std::string& reason) {
    if (!error_) error_ = concat("line ", node.place.line, ": ", reason);
  }

  const TomlNode& table_;
  int64_t version_;
  std::optional<std::string>& error_;
  Names known_;
};

Result<void> check_steps(const std::vector<CaseStep>& steps, const ProtocolInfo& protocol, bool are_tasks) {
  const char* list = are_tasks ? "tasks" : "requests";
  for (const CaseStep& step : steps) {
    const char* action = info_of(step.action).id;
    if (is_operator_task(step.action) != are_tasks)
      return fail(concat("the action ", action, " does not belong in ", list));
    if (!supports(protocol, step.action))
      return fail(concat(protocol.id, " does not support the action ", action));
  }
  if (std::ranges::is_sorted(steps, [](const auto& a, const auto& b) { return a.at < b.at; })) return {};
  return fail(concat(list, " must be in order of at_us"));
}

Result<void> check_whole_case(const ServerCase& whole) {
  if (whole.servers.empty() || whole.servers.size() > kMaxFounders)
    return fail(concat("servers must list 1 to ", kMaxFounders, " servers"));
  for (const ServerSettings& settings : whole.servers)
    if (settings.reads == ReadPath::lease && !whole.leases)
      return fail("reads = \"lease\" requires leases = true, which bounds the clocks' drift");
  const ProtocolInfo& protocol = whole.protocol->info();
  return check_steps(whole.requests, protocol, false).and_then([&] {
    return check_steps(whole.tasks, protocol, true);
  });
}

}  // namespace

std::string write_server_case(const ServerCase& saved) {
  ServerCase copy = saved;
  CaseTableWriter table;
  table.line("# Replay this case with: paxoscope fuzz --target server --replay FILE");
  table.number(kCaseVersionKey, kCaseVersion, 0, 0);
  table.choice("protocol", size_t{0}, {saved.protocol->info().id});
  case_keys(table, copy, kCaseVersion);
  return table.take();
}

Result<ServerCase> read_server_case(std::string_view text, NodeCore::Protocols protocols) {
  TomlDocument document;
  if (const std::optional<TomlError> error = document.parse(text, kMaxCaseFileBytes))
    return fail(concat("line ", error->place.line, ": ", error->text));
  const TomlNode* mark = document.root().get(kCaseVersionKey);
  if (mark == nullptr)
    return fail(
        concat("this is not a case that fuzz --target server saved: it has no key ", kCaseVersionKey));
  if (mark->is(TomlType::integer) && mark->number > kCaseVersion)
    return fail(concat("the case has format version ", mark->number,
                       ", but this release reads only versions 1 to ", kCaseVersion, "; upgrade Paxoscope"));

  std::optional<std::string> error;
  CaseTableReader table(document.root(), mark->number, error);
  int64_t version = 0;
  table.number(kCaseVersionKey, version, 1, kCaseVersion);
  Names protocol_ids;
  for (const Protocol<Payload>* protocol : protocols) protocol_ids.emplace_back(protocol->info().id);
  size_t protocol = 0;
  table.choice("protocol", protocol, protocol_ids);
  ServerCase whole;
  case_keys(table, whole, version);
  table.refuse_other_keys();
  if (error) return fail(*error);
  whole.protocol = protocols[protocol];
  return check_whole_case(whole).map([&] { return whole; });
}

}  // namespace paxoscope::native::sim::workload
