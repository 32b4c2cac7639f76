// One server's log on its way into the plain notation, and the doubts that its shape raises.
#pragma once

#include "notation/translator/log_words.h"

namespace paxoscope::log_syntax {

/// An error, or a doubt: text with two readings. A doubt shows how to write each, and the draft has the
/// first.
struct Finding {
  Place place = {};
  std::string text = {};
  bool is_plausible = false;  ///< The first reading is plausible, so a link to Solve keeps it.
};

struct DraftEntry {
  uint32_t term = 0;  ///< 0 for an empty slot, and for a command that has no term yet.
  std::string command = {};
};

struct LogDraft {
  std::string name = {};
  Place place = {};
  std::vector<DraftEntry> entries = {};
  std::string state = {};  ///< In the plain notation.
  uint32_t accepted = 0;   ///< The accepted ballot's round.
  bool lists_commands =
      false;  ///< Its entries are Sequence Paxos's commands, which have no ballots of their own.

  // How it was typed.
  bool has_omnipaxos_terms = false;
  bool has_colon = false;  ///< A colon or an equals sign follows the name.
  bool has_equals = false;
  bool follows_short_name = false;    ///< It begins within the line of a server such as A or S1.
  bool has_title = false;             ///< It follows "Server", or is one of several names for one log.
  bool has_details = false;           ///< It has a keyword, an index or a command, which a label seldom has.
  bool is_among_lists = false;        ///< Its line has an empty list, "[]".
  bool begins_with_dash = false;      ///< Its first slot is empty only if a hyphen means that.
  std::vector<Word> bare_terms = {};  ///< The entries that have neither an index nor a command.
};

/// Returns the draft's entries in the plain notation, each after a space.
std::string plain_entries(std::span<const DraftEntry> entries);

/// Compares each log with the others, and each entry with its neighbours. What differs in shape may be a
/// label or a setting instead. If that is likely, it is added to `doubts`, and otherwise to the returned
/// warning.
std::string compare_shapes(std::span<const LogDraft> logs, std::vector<Finding>& doubts);

}  // namespace paxoscope::log_syntax
