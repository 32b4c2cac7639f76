#include "model/clerks.h"

#include <algorithm>

#include "base/text.h"
#include "model/rpc_name.h"

namespace paxoscope::testing {

ClerkOperation::Outcome ClerkOperation::outcome() const {
  if (!returned) return Outcome::unknown;
  if (result.error.empty() || result.error == "OK") return Outcome::ok;
  if (!writes()) return result.error == "ErrNoKey" ? Outcome::ok : Outcome::unknown;
  return result.error == "ErrVersion" || result.error == "ErrNoKey" ? Outcome::wrong_version
                                                                    : Outcome::unknown;
}

std::string ClerkOperation::text(ClerkInterface interface) const {
  const bool is_conditional = writes() && interface == ClerkInterface::versions;
  return concat("C", clerk, "'s ", action_name(action), "(", key, writes() ? ", " : "", value,
                is_conditional ? concat(", version ", version) : "", ")");
}

std::string ClerkOperation::result_text(ClerkInterface interface) const {
  constexpr size_t kMaxShownBytes = 40;
  if (writes() || (!result.error.empty() && result.error != "OK")) return result.error;
  size_t hidden = result.value.size() - std::min(result.value.size(), kMaxShownBytes);
  while (hidden < result.value.size() && (result.value[hidden] & 0xC0) == 0x80)
    ++hidden;  // Inside a character.
  return concat("\"", hidden != 0 ? "…" : "", result.value.substr(hidden), "\"",
                interface == ClerkInterface::versions ? concat(" with version ", result.version) : "");
}

bool ClerkCall::was_refused() const {
  return std::ranges::any_of(reply.items, [](const Value& field) {
    const auto says_refusal = [](const std::string& text) {
      return RpcName(text).has({"wrongleader", "notleader", "timeout", "timedout"});
    };
    if (field.kind == Value::Kind::text) return says_refusal(field.text);
    return field.kind == Value::Kind::boolean && field.number != 0 && says_refusal(field.name);
  });
}

std::string clerk_value(size_t number) {
  return concat("v", number, ".");
}

std::string_view action_name(ClerkAction action) {
  constexpr std::string_view kNames[] = {"Get", "Put", "Append"};
  return kNames[static_cast<size_t>(action)];
}

}  // namespace paxoscope::testing
