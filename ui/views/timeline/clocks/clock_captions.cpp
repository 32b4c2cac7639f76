#include "ui/views/timeline/clocks/clock_captions.h"

#include "base/text.h"

namespace paxoscope::ui {

std::string clock_event_caption(const Frame& frame, const LogicalClocks& clocks, size_t event) {
  const Observation& seen = frame.observation;
  const MessageEnd& end = clocks.messages(event).front();
  const ArrowRecord& arrow = frame.timeline.arrows[end.arrow];
  const bool is_promise = arrow.traits.persisted == Persisted::promise;
  const bool refuses = arrow.traits.reply == ReplyKind::negative;
  if (!arrow.traits.is_reply()) {
    if (arrow.family == MessageFamily::heartbeat)
      return end.received ? "gets a heartbeat" : "sends heartbeats";
    return concat(end.received ? "gets " : "sends ", arrow.name);
  }
  if (!end.received) {
    if (is_promise) return concat("sends its ", seen.words.promise);
    return concat(refuses ? "refuses " : "replies to ", server_name(seen, arrow.to));
  }
  for (const LeaderSpan& span : frame.timeline.leaders)
    if (span.has_followers && span.server == arrow.to && span.elected_event == arrow.end_event)
      return concat("wins ", seen.words.epoch, " ", epoch_name(seen, span.epoch));
  return concat("gets ", server_name(seen, arrow.from), "'s ",
                is_promise ? seen.words.promise
                : refuses  ? "refusal"
                           : "reply");
}

}  // namespace paxoscope::ui
