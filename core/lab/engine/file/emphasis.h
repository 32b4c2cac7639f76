// What a lesson step is about: the entries, servers, messages and fields that its `emphasize` key lists.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "base/result.h"
#include "view/observation.h"

namespace paxoscope {

/// The delivery time of a lost message that a step draws. Only a lesson or a story adds such messages.
inline constexpr TimeUs kNeverDelivered = INT64_MAX;

inline bool is_lost(const MessageView& message) {
  return message.deliver_us == kNeverDelivered;
}

/// One item of `emphasize`, such as "index 2" or "server A,B: voted_for".
struct StepSubject {
  enum class Kind : uint8_t { index, entry, last_entries, servers, message, lost_message };

  Kind kind = Kind::last_entries;
  LogIndex index = 0;
  ServerSet servers = 0;
  ServerId from = 0;  ///< A message's sender, or 0 for any link.
  ServerId to = 0;
  std::string name = {};                 ///< An entry's command, or a message's type.
  std::vector<std::string> fields = {};  ///< The keys of the fields whose values are printed.
  std::string written = {};              ///< The whole item, with letters for servers.

  [[nodiscard]] bool matches(const ServerView& server, const LogCell& cell) const;
  [[nodiscard]] bool matches(const MessageView& message) const;
};

Result<StepSubject> parse_step_subject(std::string_view text);

/// Everything that one step emphasizes.
struct Emphasis {
  std::vector<StepSubject> subjects = {};

  [[nodiscard]] bool has_index(LogIndex index) const;
  [[nodiscard]] bool has_server(ServerId server) const;
  [[nodiscard]] bool has_cell(const ServerView& server, const LogCell& cell) const;
  /// Returns the first subject that names the message, or null.
  [[nodiscard]] const StepSubject* find(const MessageView& message) const;
};

/// Returns the key by which a subject names a field, such as "voted_for" or "next_index[B]".
std::string field_key(const Field& field);
/// Returns the values of the subject's fields, as in "lastLogIndex = 4, lastLogTerm = 2".
std::string field_values(const StepSubject& subject, const std::vector<Field>& fields);
/// Encloses an owner's name in printed values. It is not Markdown, because a value may contain any symbol.
inline constexpr char kOwnerMark[] = "\x1f";
/// Returns the values that a step prints, each after its owner. It is empty if there are none.
std::string printed_values(const Emphasis& emphasis, const Observation& seen);

}  // namespace paxoscope
