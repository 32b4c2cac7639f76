#include "play/case_file.h"

#include <span>

#include "base/text.h"
#include "base/toml_writer.h"
#include "base/words.h"
#include "play/schedules.h"
#include "world/toml_reader.h"

namespace paxoscope::testing {
namespace {

// Format 2 added the keys for nodes, and format 3 added `architecture` and `go_version`.
constexpr int64_t kCaseFormat = 3;
constexpr size_t kMaxVersionBytes = 200;
constexpr size_t kMaxCommandWords = 1'000;
constexpr int64_t kMaxCaseTimeUs = 600'000'000;
constexpr size_t kMaxCaseOptions = 64;

class CaseReader {
 public:
  SavedCase read(const TomlNode& root) {
    SavedCase saved;
    reader_.check_keys(root, "in a test case",
                       {"test_case_format",
                        "program",
                        "command",
                        "restarts",
                        "real_time",
                        "architecture",
                        "go_version",
                        "found_by_seed",
                        "check",
                        "skip",
                        "fields",
                        "seed",
                        "part",
                        "servers",
                        "election_timeout_us",
                        "faults_until_us",
                        "max_latency_us",
                        "speeds_up",
                        "loss_permille",
                        "late_permille",
                        "duplicate_permille",
                        "init_delay_us",
                        "command_interval_us",
                        "max_commands",
                        "snapshot_every",
                        "service_delay_us",
                        "schedule",
                        "strikes",
                        "fault",
                        "message_fault"});
    for (const char* key : {"program", "seed", "part", "servers", "election_timeout_us", "faults_until_us"})
      reader_.require(root, "in a test case", key);
    if (const auto program = reader_.string(root, "program")) saved.program = program->text;
    for (const TomlString& word : reader_.strings(root, "command", kMaxCommandWords))
      saved.command.emplace_back(word.text);
    reader_.boolean(root, "restarts", saved.restarts);
    reader_.boolean(root, "real_time", saved.real_time);
    reader_.text(root, "architecture", saved.architecture, kMaxVersionBytes);
    reader_.text(root, "go_version", saved.go_version, kMaxVersionBytes);
    read_seed(root, "found_by_seed", saved.found_by_seed);
    reader_.text(root, "check", saved.check, 64);
    for (const TomlString& id : reader_.strings(root, "skip", kMaxCaseOptions))
      saved.skipped_checks.emplace_back(id.text);
    for (const TomlString& name : reader_.strings(root, "fields", kMaxCaseOptions))
      saved.field_names.emplace_back(name.text);
    read_case(root, saved.test_case);
    const TestPlan plan{
        .part = saved.test_case.part,
        .front_end = saved.command.empty() ? FrontEnd{} : node_front_end(saved.restarts, true)};
    if (!reader_.error() && !check_plan(plan))
      reader_.report(*root.get("part"),
                     saved.command.empty()
                         ? "'part' can be store only in a case with a 'command'"
                         : "'part' must be election, log or store in a case with a 'command'");
    return saved;
  }

  [[nodiscard]] const std::optional<TomlError>& error() const { return reader_.error(); }

 private:
  void read_case(const TomlNode& root, TestCase& c) {
    read_seed(root, "seed", c.seed);
    read_choice(root, "part", kPartNames, c.part);
    reader_.integer(root, "servers", c.servers, kMinTestServers, kMaxTestServers);
    read_time(root, "election_timeout_us", c.election_timeout_us, 10'000, 10'000'000);
    read_time(root, "faults_until_us", c.faults_until_us, 0, kMaxCaseTimeUs);
    read_time(root, "max_latency_us", c.max_latency_us, 1'000, 1'000'000);
    reader_.boolean(root, "speeds_up", c.speeds_up);
    reader_.integer(root, "loss_permille", c.loss_permille, 0, 1000);
    reader_.integer(root, "late_permille", c.late_permille, 0, 1000);
    reader_.integer(root, "duplicate_permille", c.duplicate_permille, 0, 1000);
    read_time(root, "init_delay_us", c.init_delay_us, 0, kMaxCaseTimeUs);
    read_time(root, "command_interval_us", c.command_interval_us, 1'000, kMaxCaseTimeUs);
    reader_.integer(root, "max_commands", c.max_commands, 0, 2'000);
    reader_.integer(root, "snapshot_every", c.snapshot_every, 0, 1'000);
    read_time(root, "service_delay_us", c.service_delay_us, 0, 1'000'000);
    if (const auto name = reader_.string(root, "schedule")) {
      c.schedule = name->text;
      if (find_schedule(name->text) == nullptr)
        reader_.report(*name->node, "unknown schedule " + quote(name->text));
    }
    reader_.integer(root, "strikes", c.strikes, 0, 100);
    for (const TomlNode* table : reader_.tables(root, "fault", kMaxListedFaults))
      c.faults.push_back(read_fault(*table));
    for (const TomlNode* table : reader_.tables(root, "message_fault", kMaxListedFaults))
      c.message_faults.push_back(read_message_fault(*table));
  }

  Fault read_fault(const TomlNode& table) {
    Fault fault;
    reader_.check_keys(table, "in [[fault]]", {"kind", "after_leader", "at_us", "lasts_us"});
    for (const char* key : {"kind", "at_us", "lasts_us"}) reader_.require(table, "in [[fault]]", key);
    read_choice(table, "kind", kFaultKindNames, fault.kind);
    reader_.integer(table, "after_leader", fault.after_leader, 0, kMaxTestServers - 1);
    read_time(table, "at_us", fault.at_us, 0, kMaxCaseTimeUs);
    read_time(table, "lasts_us", fault.lasts_us, 0, kMaxCaseTimeUs);
    return fault;
  }

  MessageFault read_message_fault(const TomlNode& table) {
    MessageFault fault;
    reader_.check_keys(table, "in [[message_fault]]", {"from", "to", "number", "delay_us", "duplicated"});
    for (const char* key : {"from", "to", "number"}) reader_.require(table, "in [[message_fault]]", key);
    // The file numbers the servers as the program does, from 0.
    reader_.integer(table, "from", fault.from, 0, kMaxTestServers - 1);
    reader_.integer(table, "to", fault.to, 0, kMaxTestServers - 1);
    ++fault.from;
    ++fault.to;
    reader_.integer(table, "number", fault.number, 1, UINT32_MAX);
    read_time(table, "delay_us", fault.delay_us, 0, kMaxCaseTimeUs);
    reader_.boolean(table, "duplicated", fault.duplicated);
    return fault;
  }

  void read_time(const TomlNode& table, std::string_view key, TimeUs& time_us, TimeUs min_us, TimeUs max_us) {
    if (const TomlNode* node = table.get(key))
      time_us = reader_.integer_of(*node, key, min_us, max_us).value_or(time_us);
  }

  /// Seeds are strings, because TOML's integers are signed.
  void read_seed(const TomlNode& table, std::string_view key, uint64_t& seed) {
    const auto value = reader_.string(table, key);
    if (!value) return;
    const auto parsed = parse_integer<uint64_t>(value->text);
    if (!parsed) reader_.report(*value->node, concat("'", key, "' must be a whole number in quotes"));
    seed = parsed.value_or(seed);
  }

  template <class Enum>
  void read_choice(const TomlNode& table, std::string_view key, std::span<const std::string_view> names,
                   Enum& choice) {
    const auto value = reader_.string(table, key);
    if (!value) return;
    std::string list;
    for (size_t i = 0; i < names.size(); ++i) {
      if (names[i] == value->text) {
        choice = static_cast<Enum>(i);
        return;
      }
      list += concat(i == 0 ? "" : ", ", names[i]);
    }
    reader_.report(*value->node, concat("'", key, "' must be one of ", list));
  }

  TomlReader reader_;
};

}  // namespace

std::string write_case_file(const SavedCase& saved) {
  const TestCase& c = saved.test_case;
  TomlWriter out;
  out.line("# A failing case. Run it again with: paxoscope test --replay THIS-FILE");
  out.key("test_case_format", kCaseFormat);
  out.text("program", saved.program);
  if (!saved.command.empty()) out.texts("command", saved.command);
  if (saved.restarts) out.flag("restarts", true);
  if (saved.real_time) out.flag("real_time", true);
  if (!saved.architecture.empty()) out.text("architecture", saved.architecture);
  if (!saved.go_version.empty()) out.text("go_version", saved.go_version);
  out.text("found_by_seed", concat(saved.found_by_seed));
  out.text("check", saved.check);
  if (!saved.skipped_checks.empty()) out.texts("skip", saved.skipped_checks);
  if (!saved.field_names.empty()) out.texts("fields", saved.field_names);
  out.line("");
  out.text("seed", concat(c.seed));
  out.text("part", kPartNames[static_cast<size_t>(c.part)]);
  out.key("servers", c.servers);
  out.key("election_timeout_us", c.election_timeout_us);
  out.key("faults_until_us", c.faults_until_us);
  out.key("max_latency_us", c.max_latency_us);
  if (c.speeds_up) out.flag("speeds_up", true);
  out.key("loss_permille", c.loss_permille);
  out.key("late_permille", c.late_permille);
  if (c.duplicate_permille != 0) out.key("duplicate_permille", c.duplicate_permille);
  if (c.init_delay_us != 0) out.key("init_delay_us", c.init_delay_us);
  out.key("command_interval_us", c.command_interval_us);
  out.key("max_commands", c.max_commands);
  out.key("snapshot_every", c.snapshot_every);
  out.key("service_delay_us", c.service_delay_us);
  if (!c.schedule.empty()) {
    out.text("schedule", c.schedule);
    out.key("strikes", c.strikes);
  }
  for (const Fault& fault : c.faults) {
    out.line("\n[[fault]]");
    out.text("kind", kFaultKindNames[static_cast<size_t>(fault.kind)]);
    out.key("after_leader", fault.after_leader);
    out.key("at_us", fault.at_us);
    out.key("lasts_us", fault.lasts_us);
  }
  for (const MessageFault& fault : c.message_faults) {
    out.line("\n[[message_fault]]");
    out.key("from", fault.from - 1);
    out.key("to", fault.to - 1);
    out.key("number", fault.number);
    if (fault.delay_us != 0) out.key("delay_us", fault.delay_us);
    if (fault.duplicated) out.flag("duplicated", true);
  }
  return out.take();
}

Result<SavedCase> read_case_file(std::string_view text, std::string_view name) {
  const auto located = [name](const TomlError& error) {
    return fail(concat(name, ":", error.place.line, ":", error.place.column, ": ", error.text));
  };
  // A caller may have read only the start of the file, so the text's size says nothing about the file's.
  if (text.size() > kMaxCaseFileBytes)
    return fail(concat(name, " is larger than ", kMaxCaseFileBytes / 1024,
                       " KiB, the limit for a saved case; --replay takes a file such as seed-17.toml"));
  TomlDocument document;
  if (const std::optional<TomlError> error = document.parse(text, kMaxCaseFileBytes)) return located(*error);
  const TomlNode* format = document.root().get("test_case_format");
  if (format == nullptr || !format->is(TomlType::integer))
    return fail(concat(name, " is not a case that 'paxoscope test' saved: it has no test_case_format"));
  if (format->number < 1 || format->number > kCaseFormat)
    return fail(concat(name, " has format ", format->number,
                       ", but this version of Paxoscope reads only formats 1 to ", kCaseFormat));
  CaseReader reader;
  SavedCase saved = reader.read(document.root());
  if (reader.error()) return located(*reader.error());
  return saved;
}

}  // namespace paxoscope::testing
