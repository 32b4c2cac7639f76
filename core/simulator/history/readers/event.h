// The events of a history file, independent of its syntax.
#pragma once

#include <cstdint>
#include <functional>
#include <string>
#include <string_view>

#include "base/json_writer.h"
#include "base/result.h"
#include "base/text.h"
#include "history/readers/recorded_history.h"
#include "history/readers/text_input.h"

namespace paxoscope::histories {

/// A JSON or EDN value. See EdnParser for how EDN maps to it.
using Value = nlohmann::json;

/// Returns a value that JSON has no type for, such as a keyword, given its source text. It is shown as a
/// string, but equals no string.
inline Value make_atom(std::string_view text) {
  return Value::binary(Value::binary_t::container_type(text.begin(), text.end()));
}

inline bool has_text(const Value& value) {
  return value.is_string() || value.is_binary();
}

/// Returns the text of a string or an atom, and "" for any other value.
inline std::string_view text_of(const Value& value) {
  if (value.is_string()) return value.get_ref<const std::string&>();
  if (!value.is_binary()) return {};
  return {reinterpret_cast<const char*>(value.get_binary().data()), value.get_binary().size()};
}

/// Applies `change` to every value in `value` that is not a collection.
template <class Change>
void change_scalars(Value& value, const Change& change) {
  if (!value.is_structured()) return change(value);
  for (Value& element : value) change_scalars(element, change);
}

/// An invocation, a completion or a nemesis event.
struct Event {
  Value fields;       ///< An object with Jepsen's field names: process, type, f, value.
  uint32_t line = 0;  ///< The line on which the event starts.
  uint32_t lane = 0;  ///< Keeps apart the operations of one client that overlap, which only records may do.
  bool is_whole_line = false;  ///< It comes from a record that has its line to itself.

  /// The field with this name, or nullptr.
  const Value* find(const char* name) const {
    const auto found = fields.find(name);
    return found == fields.end() ? nullptr : &*found;
  }
  /// A string or keyword field without the keyword's colon. Empty if it is missing or of another type.
  std::string_view word(const char* name) const {
    const Value* field = find(name);
    if (field == nullptr) return {};
    const std::string_view text = text_of(*field);
    return text.substr(text.starts_with(':') ? 1 : 0);
  }
  /// Whether the event comes from Jepsen's fault injector rather than from a client.
  bool from_nemesis() const { return word("process").find("nemesis") != std::string_view::npos; }
};

/// An error in the form "LINE: reason".
inline tl::unexpected<Error> fail_at(uint32_t line, const std::string& reason, std::string_view id = {}) {
  return fail_as(id, concat(line, ": ", reason));
}

/// Returns the value as JSON, with atoms as strings.
inline std::string to_json_text(Value value) {
  change_scalars(value, [](Value& scalar) {
    if (scalar.is_binary()) scalar = std::string(text_of(scalar));
  });
  return json_line(value);
}

/// Returns the value of a JSON text, or a discarded value if it is none. An integer beyond 64 bits becomes an
/// atom.
Value parse_json_value(std::string_view text);

inline bool is_pair(const Value& value) {
  return value.is_array() && value.size() == 2;
}

inline bool is_blank(int c) {
  return c == ' ' || c == '\t' || c == '\n' || c == '\f';
}

inline std::string event_too_large_message() {
  return concat("the event exceeds the limit of ", kMaxEventBytes >> 20, " MiB");
}

inline std::string nested_too_deeply_message() {
  return concat("values are nested more than ", kMaxNesting, " levels deep");
}

/// Receives each event in file order. An error stops the reader, which returns it.
using EventSink = std::function<Result<void>(Event)>;

/// Determines the format from the start of the input. Consumes only leading blanks and comments.
Format detect_format(TextInput& input);

/// Reads JSON objects, which stand either one after another or, if `in_array`, in one array.
Result<void> read_json_events(TextInput& input, bool in_array, const EventSink& sink);
/// Reads EDN maps, which stand either one after another or in one vector or list.
Result<void> read_edn_events(TextInput& input, const EventSink& sink);
/// Reads lines that contain "PROCESS :TYPE :F VALUE" after any prefix, and skips all other lines.
Result<void> read_log_events(TextInput& input, const EventSink& sink);

}  // namespace paxoscope::histories
