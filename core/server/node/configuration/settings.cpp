#include "node/configuration/settings.h"

#include <algorithm>
#include <charconv>
#include <cmath>
#include <optional>

#include "base/text.h"
#include "node/configuration/duration.h"
#include "node/configuration/rust_keys.h"

namespace paxoscope::native {

using omnipaxos::Config;

namespace {

constexpr int64_t kMaxNumber = UINT32_MAX;

/// The integer that a setting holds or, in HOCON, spells out as in "3", 3.0 or 1e3.
std::optional<int64_t> integer_of(const Setting& setting) {
  if (setting.kind == Setting::Kind::number) return setting.number;
  if (!setting.converts) return std::nullopt;
  constexpr double kLargestExact = 9e15;
  const char* end = setting.text.data() + setting.text.size();
  double value = 0;
  const auto parsed = std::from_chars(setting.text.data(), end, value);
  if (parsed.ec != std::errc() || parsed.ptr != end) return std::nullopt;
  if (value != std::floor(value) || std::abs(value) > kLargestExact) return std::nullopt;
  return static_cast<int64_t>(value);
}

std::optional<bool> boolean_of(const Setting& setting) {
  if (setting.kind == Setting::Kind::boolean) return setting.number != 0;
  if (!setting.converts) return std::nullopt;
  if (setting.text == "true" || setting.text == "yes" || setting.text == "on") return true;
  if (setting.text == "false" || setting.text == "no" || setting.text == "off") return false;
  return std::nullopt;
}

/// HOCON reads an object whose keys are all indexes (`peers.0 = 2`) as a list.
bool is_list(const Setting& setting) {
  if (setting.kind == Setting::Kind::list) return true;
  const auto is_index = [](const Setting& item) {
    return !item.key.empty() && item.key.find_first_not_of("0123456789") == std::string::npos;
  };
  return setting.converts && !setting.items.empty() && std::all_of(setting.items.begin(), setting.items.end(), is_index);
}

/// A value as an error message shows it.
std::string describe_setting(const Setting& setting) {
  switch (setting.kind) {
    case Setting::Kind::number: return "the number " + std::to_string(setting.number);
    case Setting::Kind::boolean: return "a boolean";
    case Setting::Kind::text: return "the string " + quote(setting.text);
    case Setting::Kind::list: return "a list";
    case Setting::Kind::table: return "a table";
    case Setting::Kind::other: break;
  }
  if (setting.is_null) return "null";
  return setting.converts ? "the number " + setting.text : "a floating-point number or a date";
}

/// Reads one table; remembers the first thing that is wrong.
class Reader {
 public:
  Reader(const Setting& table, const std::string& name, std::string where)
      : table_(table), name_(name), where_(std::move(where)) {}

  const Setting* find(const char* key) {
    known_.push_back(key);
    const Setting* found = nullptr;
    for (const Setting& item : table_.items) {
      if (canonical_key(item.key) != key) continue;
      if (found != nullptr) report(item, "'" + item.key + "' repeats the setting '" + found->key + "'; remove one of them");
      if (found == nullptr) found = &item;
    }
    return found;
  }
  void require(const char* key) {
    if (find(key) == nullptr) report(table_, "'" + std::string(key) + "' is missing" + where_);
  }
  template <class Number>
  void number(const char* key, int64_t min, int64_t max, Number& target) {
    if (const Setting* found = find(key)) target = static_cast<Number>(checked(*found, found->key.c_str(), min, max));
  }
  /// A number of ticks, or a duration, which is rounded up to whole ticks.
  void ticks(const char* key, std::chrono::nanoseconds tick, uint32_t& target) {
    const Setting* found = find(key);
    if (found == nullptr) return;
    Setting in_ticks = *found;
    if (const auto duration = parse_duration(found->text)) {
      in_ticks.kind = Setting::Kind::number;
      in_ticks.number = (*duration + tick - std::chrono::nanoseconds(1)) / tick;
    } else if (found->kind == Setting::Kind::text && !integer_of(*found)) {
      return wrong_type(*found, found->key.c_str(), "an integer or a duration such as \"200ms\"");
    }
    target = static_cast<uint32_t>(checked(in_ticks, found->key.c_str(), 1, 1'000'000));
  }
  void duration(const char* key, std::chrono::nanoseconds& target) {
    const Setting* found = find(key);
    if (found == nullptr) return;
    const auto value = parse_duration(found->text);
    if (!value || value->count() == 0) return wrong_type(*found, key, "a duration such as \"10ms\"");
    target = *value;
  }
  /// The Rust library's `nodes` lists all members, including this server.
  void peers(ServerId pid, omnipaxos::PeerList& target) {
    const Setting* nodes = find("nodes");
    // Without either key the list stays unset, so a misspelled include cannot make a single-server cluster.
    if (nodes != nullptr || find("peers") != nullptr) target = {};
    servers(nodes != nullptr ? "nodes" : "peers", target);
    if (nodes == nullptr) return;
    if (find("peers") != nullptr) report(*nodes, "'nodes' and 'peers' both list the members; remove one of them");
    const auto own = std::find(target.begin(), target.end(), pid);
    if (own != target.end())
      target.erase(own);
    else if (find("pid") != nullptr)
      report(*nodes, concat("'nodes' must include this server's pid, ", pid));
  }
  void boolean(const char* key, bool& target) {
    const Setting* found = find(key);
    if (found == nullptr) return;
    const std::optional<bool> value = boolean_of(*found);
    if (!value) return wrong_type(*found, key, "true or false");
    target = *value;
  }
  void text(const char* key, std::string& target) {
    const Setting* found = find(key);
    if (found == nullptr) return;
    if (found->kind != Setting::Kind::text && !(found->converts && !found->text.empty()))
      return wrong_type(*found, found->key.c_str(), "a string");
    target = found->text;
  }
  void servers(const char* key, std::vector<ServerId>& target) {
    const Setting* found = find(key);
    if (found == nullptr) return;
    if (!is_list(*found)) return wrong_type(*found, key, "a list of server IDs");
    for (const Setting& item : found->items)
      target.push_back(static_cast<ServerId>(checked(item, key, 0, kMaxNumber)));
  }
  const Setting* table(const char* key) {
    const Setting* found = find(key);
    if (found != nullptr && found->kind != Setting::Kind::table) wrong_type(*found, key, "a table");
    return found != nullptr && found->kind == Setting::Kind::table ? found : nullptr;
  }
  /// Every key was asked for.
  void check_keys() {
    for (const Setting& item : table_.items)
      if (std::find(known_.begin(), known_.end(), canonical_key(item.key)) == known_.end())
        report(item, "unknown key '" + item.key + "'" + where_);
  }
  const std::optional<Error>& error() const { return error_; }

 private:
  void report(const Setting& at, const std::string& text) {
    if (!error_) error_ = setting_error(at.file.empty() ? name_ : at.file, at.line, text).value();
  }
  void wrong_type(const Setting& setting, const char* key, const char* wanted) {
    report(setting, "'" + std::string(key) + "' must be " + wanted + where_ + ", not " + describe_setting(setting));
  }
  int64_t checked(const Setting& setting, const char* key, int64_t min, int64_t max) {
    const std::optional<int64_t> number = integer_of(setting);
    if (!number) {
      wrong_type(setting, key, "an integer");
      return min;
    }
    if (*number >= min && *number <= max) return *number;
    report(setting, "'" + std::string(key) + "' must be between " + std::to_string(min) + " and " +
                             std::to_string(max) + where_ + ", not " + std::to_string(*number));
    return min;
  }

  const Setting& table_;
  const std::string& name_;
  std::string where_;
  std::vector<std::string> known_;
  std::optional<Error> error_;
};

}  // namespace

tl::unexpected<Error> setting_error(const std::string& name, uint32_t line, const std::string& text) {
  std::string full = name + (line == 0 ? "" : ":" + std::to_string(line)) + ": " + text;
  for (char& c : full)
    if (static_cast<unsigned char>(c) < 0x20 || c == 0x7f) c = ' ';
  return fail(full);
}

void sort_by_line(Setting& table) {
  std::sort(table.items.begin(), table.items.end(), [](const Setting& a, const Setting& b) {
    return std::pair(a.line, a.key) < std::pair(b.line, b.key);
  });
}

bool is_config_key(std::string_view key) {
  for (const char* known : {"config_id", "pid", "peers", "log_file_path", "buffer_size", "election_timeout", "resend_timeout",
                            "priority", "calm_takeover", "read_quorum", "write_quorum", "skip_prepare_use_leader", "nodes",
                            "batch_size", "batch_timeout", "tick_interval", "max_waiting"})
    if (canonical_key(key) == known) return true;
  return is_rust_table(key);
}

Result<Config> config_of(const Setting& root, const std::string& name) {
  Config config;
  const Setting flat = without_rust_tables(root);
  Reader reader(flat, name, "");
  reader.number("config_id", 0, kMaxNumber, config.configuration);
  reader.number("pid", 0, kMaxNumber, config.pid);
  reader.peers(config.pid, config.peers);
  reader.text("log_file_path", config.log_file_path);
  reader.number("max_waiting", 1, 10'000'000, config.max_waiting);
  int64_t buffer_capacity = 0;  // The Rust library only preallocates this much, so it must not limit anything here.
  reader.number("buffer_size", 0, INT64_MAX, buffer_capacity);
  std::chrono::nanoseconds tick = std::chrono::milliseconds(10);
  reader.duration("tick_interval", tick);
  reader.ticks("election_timeout", tick, config.election_ticks);
  reader.ticks("resend_timeout", tick, config.resend_ticks);
  reader.ticks("batch_timeout", tick, config.batch_ticks);
  reader.number("batch_size", 1, 1'000'000, config.batch_entries);
  reader.number("priority", 0, kMaxNumber, config.priority);
  reader.boolean("calm_takeover", config.calm_takeover);
  reader.number("read_quorum", 1, kMaxServers, config.read_quorum);
  reader.number("write_quorum", 1, kMaxServers, config.write_quorum);
  const Setting* named = reader.table("skip_prepare_use_leader");
  // A required key that is missing has often been misspelled, so unknown keys are reported first.
  reader.check_keys();
  reader.require("config_id");
  reader.require("pid");
  if (reader.error()) return tl::unexpected<Error>(*reader.error());
  if (named != nullptr) {
    Reader ballot(*named, name, " in skip_prepare_use_leader");
    for (const char* key : {"n", "pid"}) ballot.require(key);
    ballot.number("n", 1, kMaxNumber, config.skip_prepare_use_leader.n);
    ballot.number("priority", 0, kMaxNumber, config.skip_prepare_use_leader.priority);
    ballot.number("pid", 1, kMaxServerId, config.skip_prepare_use_leader.server);
    ballot.check_keys();
    if (ballot.error()) return tl::unexpected<Error>(*ballot.error());
  }
  std::sort(config.peers.begin(), config.peers.end());
  if (Result<void> valid = omnipaxos::validate(config); !valid) return setting_error(name, 0, valid.error().text);
  return config;
}

}  // namespace paxoscope::native
