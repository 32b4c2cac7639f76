// The hand-written part of each protocol's reference sheet. Rules, invariants, pseudo-code and the
// differences from the paper come from the protocols.
#pragma once

#include <span>
#include <string_view>
#include <vector>

namespace paxoscope::reference {

/// A state variable, a message or a property.
struct SheetEntry {
  std::string_view name;
  std::string_view detail;  ///< A variable's storage class, or a message's fields.
  std::string_view text;
};

/// A short heading for a rule. The rule's text is in the protocol's catalogue.
struct RuleTitle {
  std::string_view code;
  std::string_view title;
  std::string_view published_name = {};  ///< The paper's name for the rule, if it has one.
};

struct ProtocolSheet {
  std::string_view protocol;  ///< The ID of the protocol's default variant: "raft".
  std::string_view title;
  std::string_view summary;
  std::string_view paper;
  std::vector<SheetEntry> state;
  std::string_view message_note;
  /// One entry per message type. A type that is displayed under two names has both, separated by " / ".
  std::vector<SheetEntry> messages;
  std::vector<RuleTitle> rule_titles;
  /// The properties that the paper proves, with its labels as details. May be empty.
  std::vector<SheetEntry> properties = {};
};

/// Returns the sheets of data/sheets.txt in display order; none until the page has fetched it.
std::span<const ProtocolSheet> protocol_sheets();

}  // namespace paxoscope::reference
