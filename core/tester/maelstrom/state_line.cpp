#include "maelstrom/state_line.h"

#include "base/text.h"
#include "maelstrom/node_json.h"
#include "model/body_fields.h"
#include "trace/limits.h"

namespace paxoscope::testing {
namespace {

constexpr std::string_view kStateMarker = "paxoscope-state";

// Each of these returns the values that the field may have if it has another one, and otherwise null.

const char* read_state_number(const JsonValue& field, std::optional<int64_t>& member) {
  const std::optional<int64_t> number = json_integer(field);
  // A log whose first index is 0 needs -1 to say that nothing is committed.
  if (!number || *number < -1 || *number > static_cast<int64_t>(traces::kMaxTraceIndex))
    return "an integer from -1 to 10^12";
  member = number;
  return nullptr;
}

const char* read_state_role(const JsonValue& field, ServerState& state) {
  const std::string text = json_text(field);
  const std::string role = fold_name(text.substr(text.rfind('.') + 1));  // Python writes Role.LEADER.
  if (role != "leader" && role != "candidate" && role != "follower")
    return R"("leader", "candidate" or "follower")";
  state.leads = role == "leader";
  state.campaigns = role == "candidate";
  return nullptr;
}

const char* read_state_vote(const JsonValue& field, uint32_t servers, ServerState& state) {
  const ServerId server = server_named(json_text(field), servers);
  const bool nobody = !field.given() || (field.type == JsonType::string && field.text.empty());
  if (server == 0 && !nobody) return R"(a server's name, such as "n0", or null)";
  state.voted_for = server;
  return nullptr;
}

const char* read_state_log(const JsonValue& field, FieldNames& names, ServerState& state) {
  // Go writes an empty slice as null.
  if (field.given() && field.type != JsonType::array) return "a list of entries";
  state.log = read_node_entries(json_to_value(field), names);
  return nullptr;
}

}  // namespace

std::optional<std::string_view> state_line_json(std::string_view line) {
  const size_t marker = line.find(kStateMarker);
  if (marker == std::string_view::npos) return std::nullopt;
  const size_t start = line.find_first_not_of(": \t", marker + kStateMarker.size());
  if (start == std::string_view::npos || line[start] != '{') return std::nullopt;
  return line.substr(start);
}

std::string StateLineReader::update(std::string_view json, ServerState& state) {
  const Result<const JsonValue*> fields = parser_.parse_line(json);
  if (!fields) return fields.error().text;
  std::string first_problem;
  for (const JsonValue& field : **fields)
    if (std::string problem = read_field(field, state); first_problem.empty())
      first_problem = std::move(problem);
  return first_problem;
}

std::string StateLineReader::read_field(const JsonValue& field, ServerState& state) {
  const std::string name = fold_name(field.key);
  const std::string shown = line_excerpt(field.key, 40);
  const char* expected = nullptr;
  if (name == "term")
    expected = read_state_number(field, state.term);
  else if (name == "commitindex")
    expected = read_state_number(field, state.commit_index);
  else if (name == "lastapplied")
    expected = read_state_number(field, state.last_applied);
  else if (name == "firstindex")
    expected = read_state_number(field, state.first_index);
  else if (name == "role")
    expected = read_state_role(field, state);
  else if (name == "votedfor")
    expected = read_state_vote(field, servers_, state);
  else if (name == "log")
    expected = read_state_log(field, entry_names_, state);
  else
    return concat("\"", shown,
                  "\" is not one of term, role, voted_for, commit_index, last_applied, first_index and log");
  return expected == nullptr ? ""
                             : concat("\"", shown, "\" must be ", expected, ", not ", json_excerpt(field));
}

}  // namespace paxoscope::testing
