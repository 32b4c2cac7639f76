#include "ui/screens/lesson/messages.h"

#include <algorithm>
#include <cmath>
#include <limits>

#include "base/text.h"
#include "ui/kit/draw.h"
#include "ui/kit/widgets.h"

namespace paxoscope::ui {
namespace {

const LogCell* cell_of(uint64_t attempt, const Observation& seen) {
  for (const ServerView& server : seen.servers)
    for (const LogCell& cell : server.cells)
      if (cell.attempt_id == attempt) return &cell;
  return nullptr;
}

/// "x=1", "x=1, x=2", "4 entries"
std::string carried(const MessageView& message, const Observation& seen) {
  std::string words;
  for (uint64_t attempt : message.attempts) {
    const LogCell* cell = cell_of(attempt, seen);
    if (cell == nullptr) return message.value;
    if (message.attempts.size() > 2 || (message.attempts.size() == 2 && cell->label == kEmptyEntry))
      return concat(message.attempts.size(), " entries");
    words += (words.empty() ? "" : ", ") + cell->label;
  }
  return words;
}

void name_message(LessonMessage& capsule, const Observation& seen) {
  const MessageView& message = *capsule.message;
  capsule.refused = message.family == MessageFamily::refusal;
  capsule.outlined = capsule.refused || message.family == MessageFamily::reply;
  capsule.told = message.family == MessageFamily::decision;
  capsule.heartbeat = message.family == MessageFamily::heartbeat;
  capsule.name = message.name;
  if (message.epoch) capsule.epoch = concat(seen.words.epoch, " ", epoch_label(message.epoch));
  // In single-decree Paxos the value matters in both phases, because a Promise reports one.
  const bool shows_value = capsule.told || (seen.decides_one_value && !capsule.refused && message.name != "Accepted");
  const bool vote = message.value == "yes" || message.value == "no";
  capsule.value = shows_value || vote ? message.value : capsule.outlined ? "" : carried(message, seen);
  if (message.epoch && capsule.value == epoch_label(message.epoch)) capsule.value.clear();
}

/// Returns a capsule's second line, such as "term 2, x=1".
std::string details(const LessonMessage& capsule) {
  return concat(capsule.epoch, capsule.epoch.empty() || capsule.value.empty() ? "" : ", ", capsule.value);
}

/// Returns both lines as one, such as "AppendEntries (term 2, x=1)".
std::string full_label(const LessonMessage& capsule) {
  const std::string more = details(capsule);
  return more.empty() ? capsule.name : concat(capsule.name, " (", more, ")");
}

// These type sizes are in the small font atlas with which the first lesson starts.
float label_size(const LessonLook& look) { return look.sizes.words >= 18 ? 15.0f : look.sizes.words >= 14 ? 13.0f : 11.0f; }
float details_size(const LessonLook& look) { return std::min(label_size(look), 14.0f); }

float capsule_height(const LessonMessage& capsule, const LessonLook& look) {
  return px(capsule.labelled ? label_size(look) * 2.7f : look.sizes.capsule);
}

/// Returns the width of the cross or tick before the label, if there is one.
float mark_width(const LessonMessage& capsule, const LessonLook& look) {
  return capsule.refused || capsule.told ? px(label_size(look)) : 0;
}

float words_width(const LessonMessage& capsule, const LessonLook& look) {
  const float size = label_size(look);
  return mark_width(capsule, look) + std::max(text_width(Font::semibold, size, capsule.name), text_width(Font::regular, details_size(look), details(capsule)));
}

/// Whether both directions between two servers carry capsules: then they keep to the right.
bool answered(const Observation& seen, const MessageView& message) {
  return std::any_of(seen.messages.begin(), seen.messages.end(), [&](const MessageView& other) {
    return other.from == message.to && other.to == message.from && other.family != MessageFamily::heartbeat;
  });
}

/// How many of those that left the same server in the same moment fly about the same way.
int companions(const LessonMessage& capsule, const std::vector<LessonMessage>& others) {
  int count = 0;
  for (const LessonMessage& other : others)
    count += !other.heartbeat && other.from == capsule.from && other.to != capsule.to &&
             std::abs(other.message->sent_us - capsule.message->sent_us) < 1000 &&
             other.unit.x * capsule.unit.x + other.unit.y * capsule.unit.y > 0.8f;
  return count;
}

bool leads(ServerId id, const LessonLook& look) {
  return std::any_of(look.seen.servers.begin(), look.seen.servers.end(),
                     [&](const ServerView& server) { return server.id == id && server.role == Role::leader; });
}

/// At rest a capsule that lies on something moves along its link to where it covers least. False: that is still much.
bool step_aside(LessonMessage& capsule, const LessonLook& look, const std::vector<LessonMessage>& others,
                const std::vector<Rect>& taken) {
  const auto covered = [&](const Rect& box) {
    float area = 0;
    for (const Rect& other : taken) area += common_area(grown(other, px(6)), box);
    for (const LessonMessage& other : others)
      if (!other.heartbeat) area += common_area(box_of(other, look), box);
    return area;
  };
  const ImVec2 centre = capsule.centre;
  const float step = px(look.sizes.capsule * 0.4f);
  float least = std::numeric_limits<float>::max(), best = 0;
  for (const int way : {0, 1, -1, 2, -2, 3, -3, 4, -4, 5, -5, 6, -6}) {
    const float by = step * static_cast<float>(way);
    if (by < -capsule.back || by > capsule.forth) continue;
    capsule.centre = along(centre, capsule.unit, by);
    if (const float area = covered(box_of(capsule, look)); area < least) least = area, best = by;
  }
  capsule.centre = along(centre, capsule.unit, best);
  capsule.behind += best;
  const Rect box = box_of(capsule, look);
  return least < 0.3f * box.width() * box.height();
}

void lose_words(LessonMessage& capsule, const LessonLook& look) {
  capsule.labelled = false;
  capsule.half = px(look.sizes.capsule) / 2;
}

/// Whether one that is there already says the same.
bool is_said(const LessonMessage& capsule, const std::vector<LessonMessage>& others) {
  return std::any_of(others.begin(), others.end(), [&](const LessonMessage& other) {
    return !other.heartbeat && other.labelled && full_label(other) == full_label(capsule);
  });
}

/// Returns what the legend calls the requests or the replies whose labels appear nowhere; empty if there are none.
std::string legend_label(const std::vector<LessonMessage>& capsules, bool replies) {
  std::vector<const LessonMessage*> kinds;
  for (const LessonMessage& capsule : capsules) {
    if (capsule.heartbeat || capsule.outlined != replies || is_said(capsule, capsules)) continue;
    const auto same_name = [&](const LessonMessage* other) { return other->name == capsule.name; };
    if (std::none_of(kinds.begin(), kinds.end(), same_name)) kinds.push_back(&capsule);
  }
  std::string label;
  for (const LessonMessage* kind : kinds) label += concat(label.empty() ? "" : " or ", kind->name);
  return label;
}

/// Takes up what another one says. False: there is nothing to add.
bool join(LessonMessage& capsule, const LessonMessage& other) {
  if (capsule.outlined != other.outlined) {
    const bool more = capsule.message->attempts.empty() && !other.message->attempts.empty();
    if (capsule.outlined || !more || capsule.message->sent_us != other.message->sent_us) return false;
    capsule = other;
    return true;
  }
  const bool entries = capsule.name == other.name && capsule.epoch == other.epoch && !capsule.outlined && !capsule.message->attempts.empty() && !other.message->attempts.empty();
  if (!entries || capsule.value == other.value || capsule.value.size() + other.value.size() > 12) return false;
  capsule.value += ", " + other.value;
  return true;
}

bool place(LessonMessage& capsule, const StagePlaces& stage, const LessonLook& look, const std::vector<LessonMessage>& others) {
  const ServerPlace *from = stage.find(capsule.from), *to = stage.find(capsule.to);
  if (from == nullptr || to == nullptr || from == to) return false;
  const MessageView& message = *capsule.message;
  capsule.unit = direction(from->centre, to->centre);
  const float length = distance(from->centre, to->centre) - 2.42f * stage.radius;
  if (length < px(8)) return false;
  const double flight = static_cast<double>(std::max<TimeUs>(message.deliver_us - message.sent_us, 1));
  const auto share = static_cast<float>(std::clamp(static_cast<double>(look.shown_us - message.sent_us) / flight, 0.0, 1.0));
  float first = 0, last = length, aside = 0;
  if (!capsule.heartbeat) {
    capsule.labelled = true;
    capsule.half = std::round(words_width(capsule, look) / 2 + px(label_size(look) * 0.75f));
    float edge = reach(capsule.half, capsule_height(capsule, look) / 2, capsule.unit);
    const float head = px(look.sizes.capsule * 0.62f);
    if (length < 2 * edge + head) {  // no room for words
      lose_words(capsule, look);
      edge = capsule.half;
    }
    // It shows where it came from and where it goes, also right after it was sent.
    const float ahead = static_cast<float>(companions(capsule, others)) * px(look.sizes.capsule * 1.9f);
    first = std::min(edge + head * 0.7f + ahead, length * 0.6f);
    last = std::max(length - edge - head, first);
    // Above a leader is its crown.
    const float crown = std::max(0.0f, -capsule.unit.y - 0.4f) * stage.radius * 1.3f;
    if (leads(capsule.from, look)) first = std::min(first + crown, last);
    const float below = std::max(0.0f, capsule.unit.y - 0.4f) * stage.radius * 1.3f;
    if (leads(capsule.to, look)) last = std::max(last - below, first);
    if (answered(look.seen, message)) aside = capsule_height(capsule, look) * 0.58f / std::max(std::fabs(capsule.unit.x), 0.7f);
  }
  const float at = first + (last - first) * share;
  capsule.behind = at;
  capsule.back = at - first, capsule.forth = last - at;
  capsule.centre =
      along(along(from->centre, capsule.unit, stage.radius * 1.21f + at), {-capsule.unit.y, capsule.unit.x}, aside);
  capsule.centre = {std::round(capsule.centre.x), std::round(capsule.centre.y)};
  return true;
}

void draw_capsule(const LessonMessage& capsule, const EpochColours& colours, const LessonLook& look) {
  Canvas& list = canvas();
  const Rect box = box_of(capsule, look);
  const float size = label_size(look), unit = px(look.sizes.capsule) / px(32);
  const float edge = reach(capsule.half, box.height() / 2, capsule.unit);
  const float tail = std::min(px(72) * unit, capsule.behind);
  if (tail > edge) wedge(list, along(capsule.centre, capsule.unit, -tail), capsule.centre, px(9) * unit, colours.stroke);
  arrow_head(list, along(capsule.centre, capsule.unit, edge + px(18) * unit), capsule.unit, px(16) * unit, colours.stroke);
  rounded_rect(list, box, px(look.sizes.capsule) / 2, capsule.outlined ? ink.bg0 : colours.fill, colours.stroke,
               line_width(2 * unit));
  const float mark = mark_width(capsule, look), middle = capsule.centre.y;
  const float left = capsule.centre.x - (capsule.labelled ? words_width(capsule, look) : mark * 0.6f) / 2;
  if (capsule.refused) cross(list, {left + px(size * 0.3f), middle}, px(size * 0.26f), ink.danger, line_width(2));
  if (capsule.told) tick(list, {left + px(size * 0.3f), middle}, ink.text);
  if (!capsule.labelled) return;
  const std::string more = details(capsule);
  const float x = capsule.centre.x + mark / 2, half_line = more.empty() ? 0 : px(size * 0.56f);
  text(list, {x, middle - half_line}, Align::centre, Font::semibold, size, ink.text, capsule.name);
  text(list, {x, middle + half_line}, Align::centre, Font::regular, details_size(look), ink.text, more);
}

}  // namespace

float common_area(const Rect& a, const Rect& b) {
  return std::max(0.0f, std::min(a.max.x, b.max.x) - std::max(a.min.x, b.min.x)) *
         std::max(0.0f, std::min(a.max.y, b.max.y) - std::max(a.min.y, b.min.y));
}

Rect box_of(const LessonMessage& capsule, const LessonLook& look) {
  return around(capsule.centre, capsule.half, capsule_height(capsule, look) / 2);
}

std::vector<LessonMessage> place_lesson_messages(const StagePlaces& stage, const LessonLook& look, const std::vector<Rect>& taken) {
  std::vector<LessonMessage> capsules;
  for (const MessageView& message : look.seen.messages) {
    if (message.family == MessageFamily::heartbeat && !look.heartbeats) continue;
    if (message.family == MessageFamily::decision && !look.news) continue;
    if (message.sent_us > look.shown_us) continue;
    LessonMessage capsule;
    capsule.message = &message, capsule.from = message.from, capsule.to = message.to;
    name_message(capsule, look.seen);
    if (!place(capsule, stage, look, capsules)) continue;
    // Of several on the same way that would lie on each other, the first to arrive is shown: with what the next ones carry, or
    // in place of a question without entries the answer with some that left beside it.
    const auto covers = [&](const LessonMessage& other) {
      return !other.heartbeat && other.from == capsule.from && other.to == capsule.to &&
             overlap(box_of(other, look), box_of(capsule, look));
    };
    const auto covered = capsule.heartbeat ? capsules.end() : std::find_if(capsules.begin(), capsules.end(), covers);
    if (covered != capsules.end()) {
      if (!join(*covered, capsule)) continue;
      place(*covered, stage, look, {});
      continue;
    }
    if (!capsule.heartbeat && look.rests && !step_aside(capsule, look, capsules, taken) && is_said(capsule, capsules)) {
      lose_words(capsule, look);
      step_aside(capsule, look, capsules, taken);
    }
    capsules.push_back(std::move(capsule));
  }
  return capsules;
}

void draw_lesson_messages(Context& context, const std::vector<LessonMessage>& messages, LessonLook& look) {
  look.drawn.unlabelled_request = legend_label(messages, false);
  look.drawn.unlabelled_reply = legend_label(messages, true);
  for (const LessonMessage& capsule : messages) {
    const MessageView& message = *capsule.message;
    if (capsule.heartbeat) {
      canvas().AddCircleFilled(capsule.centre, px(5), ink.neutral.stroke, 16);
      context.semantics.add(concat("message ", message.id), SemanticRole::text,
                            concat("Heartbeat from ", server_label(capsule.from), " to ", server_label(capsule.to)), "",
                            capsule.centre, capsule.centre);
      continue;
    }
    (capsule.outlined ? look.drawn.answer : look.drawn.request) = true;
    draw_capsule(capsule, colours_of(message.epoch, look.timeline), look);
    const Rect box = box_of(capsule, look);
    const std::string name = concat(full_label(capsule), " from ", server_label(capsule.from), " to ", server_label(capsule.to));
    const std::string key = concat("message ", message.id);
    if (look.aim != Aim::message) {
      context.semantics.add(key, SemanticRole::text, name, "", box);
      continue;
    }
    look.drawn.target = true;
    const Rect ring = grown(box, px(5));
    dashed_rect(canvas(), ring, ring.height() / 2, ink.accent, px(2), px(7), px(6));
    if (hot_area(context, key, box, name, "", SemanticRole::button, 0, 16))
      look.picked = Item{Item::Kind::message, 0, 0, message.id};
  }
}

}  // namespace paxoscope::ui
