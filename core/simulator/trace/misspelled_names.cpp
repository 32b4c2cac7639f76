#include "trace/misspelled_names.h"

#include <algorithm>
#include <span>
#include <string>

#include "base/ascii.h"
#include "base/text.h"
#include "base/words.h"

namespace paxoscope::traces {
namespace {

/// A name that some check depends on.
struct CheckedName {
  std::string_view name;
  std::string_view synonyms = {};  ///< Without case or punctuation. Each stands between two spaces.
};

constexpr CheckedName kCheckedHeaderKeys[] = {{"protocol"}, {"complete"}, {"terms"}, {"clock"}};
constexpr CheckedName kCheckedStateKeys[] = {
    {"role", " state "},
    {"promised", " term currentterm ballot epoch view "},
    {"voted_for", " vote "},
    {"leads"},
    {"first", " firstindex "},
    {"entries", " log entry "},
    {"length", " lastindex lastlogindex loglength "},
    {"decided", " commit committed commitindex decidedindex decidedidx "},
    {"snapshot", " snapshotindex lastincludedindex "},
    {"trimmed"},
    {"disk_promised", " diskterm "},
    {"disk_length"}};
constexpr CheckedName kCheckedEntryKeys[] = {{"label", " command cmd value data "},
                                             {"epoch", " term ballot view "}};
constexpr CheckedName kCheckedSendKeys[] = {
    {"epoch", " term ballot view "}, {"promises"}, {"acks", " ack "}, {"write"}};
constexpr CheckedName kCheckedAskKeys[] = {{"f"}, {"key"}, {"value", " val "}, {"expected", " expect old "}};
constexpr CheckedName kCheckedAnswerKeys[] = {{"value", " val output "},
                                              {"result", " status outcome ok success error err "}};
constexpr CheckedName kCheckedKinds[] = {{"start", " restart reboot "},
                                         {"stop", " crash kill "},
                                         {"state"},
                                         {"send", " sent "},
                                         {"receive", " recv received "},
                                         {"write"},
                                         {"durable"},
                                         {"ask", " invoke "},
                                         {"answer"},
                                         {"gap"}};
constexpr CheckedName kCheckedOperations[] = {{"get", " read "},
                                              {"put", " write set "},
                                              {"del", " delete remove "},
                                              {"append"},
                                              {"cas", " compareandset compareandswap "}};

std::string without_case_or_punctuation(std::string_view name) {
  std::string plain = ascii_lowercase(name);
  std::erase_if(plain, [](char c) { return !is_ascii_alphanumeric(c); });
  return plain;
}

/// Returns the name that `typed` stands for, or "". A short name may have two letters swapped, but any other
/// typing error would too often be a different word.
std::string_view intended_name(std::string_view typed, std::span<const CheckedName> names, bool allows_typo) {
  constexpr size_t kMaxNameBytes = 32, kMinTypoBytes = 5;
  if (typed.size() > kMaxNameBytes) return {};
  const std::string plain = without_case_or_punctuation(typed);
  if (plain.empty()) return {};
  for (const CheckedName& checked : names) {
    const std::string name = without_case_or_punctuation(checked.name);
    if (checked.synonyms.find(concat(" ", plain, " ")) != std::string_view::npos) return checked.name;
    if (plain.front() != name.front()) continue;
    if (std::is_permutation(plain.begin(), plain.end(), name.begin(), name.end()) ||
        (allows_typo && plain.size() >= kMinTypoBytes && edit_distance(plain, name) == 1))
      return checked.name;
  }
  return {};
}

/// A key beside the one that it resembles is only extra information.
Result<void> check_key_spelling(const JsonValue& object, std::span<const CheckedName> keys) {
  if (object.type != JsonType::object) return {};
  for (const JsonValue& member : object) {
    if (member.looked_up || !member.given() || (member.type == JsonType::string && member.text.empty()))
      continue;
    const std::string_view intended = intended_name(member.key, keys, true);
    if (!intended.empty() && !object[intended].present())
      return fail(concat("the key ", quote(member.key), " is unknown, so the checks would miss it; write \"",
                         intended, "\""));
  }
  return {};
}

Result<void> check_kind_spelling(const JsonValue& event) {
  const std::string_view kind = event["k"].text;
  std::string_view intended = intended_name(kind, kCheckedKinds, false);
  for (const char* key : {"promised", "decided", "leads"})
    if (intended.empty() && event[key].given()) intended = "state";
  if (intended.empty() &&
      std::find(std::begin(kRoleNames), std::end(kRoleNames), event["role"].text) != std::end(kRoleNames))
    intended = "state";
  if (intended.empty()) return {};
  return fail(concat("the kind ", quote(kind),
                     R"( is unknown, so the checks would miss this event; write "k":")", intended, "\""));
}

Result<void> check_operation_spelling(std::string_view operation) {
  const std::string_view intended = intended_name(operation, kCheckedOperations, false);
  if (intended.empty() || intended == operation) return {};
  return fail(concat("the operation ", quote(operation),
                     R"( is unknown, so its key would not be checked; write "f":")", intended,
                     R"(", or "f":"other" if it is something else)"));
}

}  // namespace

Result<void> check_header_spelling(const JsonValue& header) {
  return check_key_spelling(header, kCheckedHeaderKeys);
}

Result<void> check_event_spelling(const JsonValue& event, LineKind kind) {
  if (kind == LineKind::other) return check_kind_spelling(event);
  if (is_send(kind)) return check_key_spelling(event, kCheckedSendKeys);
  if (kind == LineKind::answer) return check_key_spelling(event, kCheckedAnswerKeys);
  if (kind == LineKind::ask)
    return check_key_spelling(event, kCheckedAskKeys).and_then([&] {
      return check_operation_spelling(event["f"].text);
    });
  if (kind != LineKind::state) return {};
  for (const JsonValue& entry : event["entries"])
    if (Result<void> checked = check_key_spelling(entry, kCheckedEntryKeys); !checked) return checked;
  return check_key_spelling(event, kCheckedStateKeys);
}

}  // namespace paxoscope::traces
