#include "history/readers/edn_parser.h"
#include "history/readers/event.h"

namespace paxoscope::histories {

Result<void> read_edn_events(TextInput& input, const EventSink& sink) {
  EdnParser parser(input);
  Result<int> next = parser.skip_to_value();
  // The enclosing collection is opened here rather than parsed, so that only one event is in memory.
  int closer = TextInput::kEnd;
  if (next && (*next == '[' || *next == '(')) closer = input.get() == '[' ? int{']'} : int{')'};
  while ((next = parser.skip_to_value()) && *next != closer) {
    const uint32_t line = input.line();
    if (*next == TextInput::kEnd)
      return fail_at(line, "the list of events is not closed; is the file truncated?");
    Result<Value> fields = parser.parse();
    if (!fields) return fail_at(line, fields.error().text);
    if (!fields->is_object()) return fail_at(line, quote(to_json_text(*fields)) + " is not an EDN map");
    if (auto taken = sink({std::move(*fields), line}); !taken) return taken;
  }
  if (next) {
    input.get();
    next = parser.skip_to_value();
  }
  if (!next) return fail_at(input.line(), next.error().text);
  if (*next != TextInput::kEnd)
    return fail_at(input.line(), "unexpected text after the end of the list of events");
  return {};
}

}  // namespace paxoscope::histories
