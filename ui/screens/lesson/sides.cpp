#include "ui/screens/lesson/sides.h"

#include <algorithm>
#include <cmath>

#include "base/text.h"
#include "protocols.h"
#include "ui/chrome/topbar.h"
#include "ui/kit/values.h"
#include "ui/kit/widgets.h"
#include "ui/screens/lesson/parts.h"
#include "ui/views/logs/entry_claims.h"

namespace paxoscope::ui {
namespace {

const LessonSizes kBeside = {36, 44, 20, 28,             35, 16,  //
                                 26, {100, 31},        14, 12.5f, 30, 34,         //
                                 13, 36,   64, 76, 18,       72, 48, 20};
const LessonSizes kTight = {24, 32, 16, 22,             28, 14,  //
                                22, {58, 26},         13, 11, 24, 26,            //
                                12, 30,   44, 52, 16,       64, 40, 16};

constexpr const char* kSideNames[] = {"Left", "Right"};

/// A lesson's text says left and right even where the sides are stacked, so this goes before a stacked side's name. Sides with one
/// protocol are called that already.
std::string stacked_side_prefix(const std::array<LessonLook*, 2>& looks, size_t side, bool is_stacked) {
  return is_stacked && looks[0]->seen.protocol != looks[1]->seen.protocol ? concat(kSideNames[side], ": ") : std::string();
}

/// What was asked last, and what has become of it.
const OperationView* asked_last(const LessonLook& look) {
  const OperationView* last = nullptr;
  for (const OperationView& operation : look.seen.operations)
    if (look.client_status && operation.invoked_us <= look.shown_us) last = &operation;
  return last;
}

const LogCell* cell_of(const OperationView& operation, const Observation& seen, bool* final) {
  for (const ServerView& server : seen.servers)
    for (const LogCell& cell : server.cells) {
      if (cell.attempt_id != operation.attempt_id || cell.label != operation.command) continue;
      *final = *final || cell.index <= server.decided_index;
      if (*final || &server == &seen.servers.back()) return &cell;
    }
  return nullptr;
}

/// Returns " at A". A signing client hears from every server, so it is at none of them.
std::string client_place(const OperationView& operation, const Observation& seen) {
  return seen.byzantine.is_signed ? std::string() : concat(" at ", server_name(seen, operation.server));
}

struct SideAnswer {
  std::string word, time;
  ImU32 colour;
};

SideAnswer answer_of(const OperationView& operation, const LessonLook& look) {
  const bool ended = operation.end != OperationEnd::open && operation.returned_us <= look.shown_us;
  if (!ended) return {"Waiting", "for " + seconds(look.shown_us - operation.invoked_us), ink.line2};
  const std::string after = "after " + seconds(operation.returned_us - operation.invoked_us);
  if (operation.end == OperationEnd::ok) return {operation.result.empty() ? "Succeeded" : "Returned " + operation.result, after, ink.ok};
  return {operation.end == OperationEnd::failed ? "Failed" : "No reply", after, ink.danger};
}

/// Three quarters of a ring.
void waiting_mark(ImVec2 centre, float radius) {
  canvas().AddCircle(centre, radius, ink.line2, 32, line_width(2.5f));
  arc(canvas(), centre, radius, 0.7f, ink.text, line_width(2.5f));
}

/// The name of the side, and what its client was told: that is what differs first.
void draw_band(Context& context, const Rect& band, const std::string& prefix, const std::string& name, const LessonLook& look) {
  const std::string title = prefix + name;
  const OperationView* operation = asked_last(look);
  const float unit = band.height() / px(52), middle = band.middle().y;
  const SideAnswer answer = operation != nullptr ? answer_of(*operation, look) : SideAnswer{"", "", ink.line2};
  const bool done = answer.colour == ink.ok, ended = answer.colour != ink.line2;
  rounded_rect(canvas(), band, px(8), done ? mix(ink.bg0, ink.ok, 0.2f) : ink.bg1, ended ? answer.colour : ink.line2,
               line_width(ended ? 2 : 1));
  const float word_css = std::clamp(26 * unit, 17.0f, 26.0f), small = 14;
  // A long name gives way to the answer. A wide band also keeps room for the command, without which the answer could be
  // taken for that of a later one.
  const float command = band.width() < px(400) ? 0 : px(78 * unit + 16);
  const float told = operation == nullptr ? 0 : text_width(Font::semibold, word_css, answer.word) + px(word_css * 1.4f + 8) + command;
  const float room = band.width() - px(40 * unit) - told, wished = std::clamp(20 * unit, 15.0f, 20.0f);
  const float name_css = text_width(Font::semibold, wished, title) <= room ? wished : 13;
  const float name_end = band.min.x + px(20 * unit) + text_width(Font::semibold, name_css, title);
  text({band.min.x + px(20 * unit), middle}, Font::semibold, name_css, ink.text, title, room);
  if (operation == nullptr) {
    context.semantics.add("side", SemanticRole::heading, name, "", band);
    return;
  }
  // From the right end; what has no room is left out.
  float x = band.max.x - px(20 * unit);
  const auto room_for = [&](float width) { return x - width > name_end + px(16); };
  if (const float width = text_width(Font::regular, small, answer.time);
      room_for(width + text_width(Font::semibold, word_css, answer.word) + px(word_css * 1.6f + 10 + 60))) {
    text(canvas(), {x, middle + px(1)}, Align::right, Font::regular, small, ink.text2, answer.time);
    x -= width + px(10);
  }
  x -= text_width(Font::semibold, word_css, answer.word);
  text({x, middle}, Font::semibold, word_css, ink.text, answer.word);
  x -= px(word_css * 0.9f);
  const ImVec2 mark{x, middle};
  if (!ended) waiting_mark(mark, px(word_css * 0.5f));
  else quorum_mark(canvas(), mark, word_css * 0.5f, done);
  x -= px(word_css * 0.5f + 14 * unit);
  const float cell = std::max(px(64 * unit), text_width(Font::mono, look.sizes.cell_words, operation->command) + px(12));
  if (room_for(cell)) {
    const Rect box{{std::round(x - cell), middle - px(14 * unit)}, {std::round(x), middle + px(14 * unit)}};
    bool final = false;
    // A client that has no answer does not know what has become of its entry.
    const LogCell* entry = done ? cell_of(*operation, look.seen, &final) : nullptr;
    const Frame frame = frame_of(context, look);
    const RequestColours colours(look.seen, look.timeline);
    if (entry != nullptr)
      draw_log_cell(context.with(frame), box, *entry, final,
                    {.text_size = look.sizes.words, .shows_epoch = false, .details = false, .colours = &colours});
    else {
      rounded_rect(canvas(), box, px(4), ink.bg0, ink.line2, px(1));
      text(canvas(), {box.middle().x, middle}, Align::centre, Font::mono, look.sizes.words, ink.text, operation->command);
    }
    x = box.min.x - px(10);
  }
  const std::string client = "client" + client_place(*operation, look.seen);
  if (room_for(text_width(Font::regular, small, client)))
    text(canvas(), {x, middle + px(1)}, Align::right, Font::regular, small, ink.text2, client);
  context.semantics.add("side", SemanticRole::heading, name,
                        concat("Client", client_place(*operation, look.seen), ", ", operation->command, ": ",
                               answer.word, " ", answer.time), band);
}

/// A side's name in the upper left corner of its cluster: the protocol, its addition, and a line for the client's status.
class Corner {
 public:
  Corner(const Rect& area, const SideName& name, bool lecture, const std::string& prefix)
      : name_(name.whole()), protocol_(prefix + name.title), addition_(name.addition),
        size_(lecture ? 18 : 13), title_size_(lecture ? 23 : 15), line_(px(size_ * 1.3f)), width_(std::round(area.width() * 0.39f)),
        at_{area.min.x + px(12), area.min.y} {
    title_size_ = fitting_size(Font::semibold, title_size_, size_, protocol_, width_);
    title_width_ = text_width(Font::semibold, title_size_, protocol_);
    one_line_ = title_width_ + px(6) + text_width(Font::regular, size_, addition_) <= width_;
  }

  /// The space that it takes with a status.
  Rect rect() const {
    const float addition = one_line_ ? 0 : sentence(nullptr, at_, width_, style(), addition_);
    return {at_, {at_.x + width_, at_.y + px(title_size_ * 1.25f) + addition + line_}};
  }

  /// `operation` null: there is no status.
  void draw(Context& context, const OperationView* operation, const LessonLook& look) const {
    const float title_line = px(title_size_ * 1.25f);
    text({at_.x, at_.y + title_line / 2}, Font::semibold, title_size_, ink.text, protocol_);
    if (one_line_ && operation != nullptr) text({at_.x + title_width_ + px(6), at_.y + title_line / 2 + px(1)}, Font::regular, size_, ink.text2, addition_);
    else sentence(&canvas(), {at_.x, at_.y + title_line}, width_, style(), addition_);
    std::string status;
    if (operation != nullptr) {
      const SideAnswer answer = answer_of(*operation, look);
      const float radius = size_ * 0.45f, left = at_.x + px(2 * radius + 6);
      const ImVec2 mark{at_.x + px(radius), rect().max.y - line_ / 2};
      if (answer.colour == ink.line2) waiting_mark(mark, px(radius - 1));
      else quorum_mark(canvas(), mark, radius, answer.colour == ink.ok);
      const std::string whole = concat(operation->command, ": ", answer.word);
      const bool fits = left + text_width(Font::regular, size_, whole) <= at_.x + width_;
      elided_text({left, mark.y}, Font::regular, size_, ink.text, fits ? whole : answer.word, at_.x + width_ - left);
      status = concat("Client", client_place(*operation, look.seen), ", ", whole, " ", answer.time);
    }
    context.semantics.add("side", SemanticRole::heading, name_, status, rect());
  }

 private:
  SentenceStyle style() const { return {size_, size_ * 1.3f, ink.text2, false, 0, Align::left}; }

  std::string name_, protocol_, addition_;
  float size_, title_size_, line_, width_;
  ImVec2 at_;
  float title_width_ = 0;
  bool one_line_ = false;  ///< the addition fits after the protocol
};

/// Leaves in the picture only what an open question is about, and what its step emphasizes.
void focus_on_question(const Asked& question, const LessonLook& look, ClusterStyle& style) {
  const Observation& seen = look.seen;
  const Topics& about = question.about;
  const auto is_named = [&](const MessageView& message) {
    return about.has_message_type(type_of(message)) || (look.emphasis != nullptr && look.emphasis->find(message) != nullptr);
  };
  style.messages = about.has(Topic::messages) || std::any_of(seen.messages.begin(), seen.messages.end(), is_named);
  if (!about.has(Topic::timers)) style.timers = ClusterStyle::Timers::none;
  const auto is_in_log = [](const StepSubject& subject) {
    using Kind = StepSubject::Kind;
    return subject.kind == Kind::index || subject.kind == Kind::entry || subject.kind == Kind::last_entries;
  };
  if (look.emphasis != nullptr && std::any_of(look.emphasis->subjects.begin(), look.emphasis->subjects.end(), is_in_log)) return;
  if (!about.has(Topic::logs) && entry_named(seen, question.entry).index == 0 && !logs_differ(seen)) style.entry_index = 0;
}

bool shows_violation(const LessonLook& look) { return !look.hides && has_violated_invariant(look.seen); }

/// Says so if a side has violated an invariant, which its client's status may not show.
void draw_violation_note(Context& context, const LessonLook& look, ImVec2 top, float size, Align align) {
  if (!shows_violation(look)) return;
  constexpr char kWords[] = "Safety violated";
  const float half = text_width(Font::semibold, size, kWords) / 2;
  const ImVec2 middle{align == Align::left ? top.x + half : top.x - half, top.y + px(size)};
  text(canvas(), middle, Align::centre, Font::semibold, size, ink.danger, kWords);
  context.semantics.add("violation", SemanticRole::text, kWords, "", around(middle, half, px(size) / 2));
}

void draw_clock(Context& context, const SidesLayout& layout, TimeUs shown_us) {
  if (layout.clock.width() <= 0) return;
  const Rect& pill = layout.clock;
  const float x = pill.middle().x, middle = pill.middle().y;
  if (!layout.stacked) hairline(canvas(), {x, pill.max.y}, {x, layout.parts[0].legend.min.y}, ink.line);
  rounded_rect(canvas(), pill, pill.height() / 2, ink.bg0, ink.line2, px(1));
  text(canvas(), {pill.min.x + px(17), middle}, Align::centre, Font::icon, 13, ink.text2, icon::clock);
  text({pill.min.x + px(29), middle}, Font::mono, 14, ink.text, seconds(shown_us));
  context.semantics.add("clock", SemanticRole::text, "Simulated time", seconds(shown_us), pill);
}

}  // namespace

const LessonSizes& side_sizes(LessonForm form) {
  return form == LessonForm::wide || form == LessonForm::lecture ? kBeside : kTight;
}

SidesLayout lay_out_sides(LessonForm form, const Rect& area, size_t rows, bool legends, float reserve) {
  const LessonSizes& s = side_sizes(form);
  SidesLayout layout;
  layout.stacked = form == LessonForm::phone || (area.width() < px(900) && area.height() > area.width() * 0.7f);
  const bool large = area.width() >= px(1000), logs = area.width() >= px(1200);
  const float margin = px(large ? 24 : 12), band = px(large ? 52 : 36);
  const float table = px(s.header + s.pitch.y * static_cast<float>(rows) + s.count);
  for (size_t i = 0; i < 2; ++i) {
    const auto at = static_cast<float>(i);
    Rect side = area;
    const float half = (layout.stacked ? area.height() : area.width()) / 2;
    if (layout.stacked) side.min.y = std::round(area.min.y + half * at), side.max.y = std::round(side.min.y + half);
    else side.min.x = std::round(area.min.x + half * at), side.max.x = std::round(side.min.x + half);
    SidesLayout::Part& part = layout.parts[i];
    // The outer margin is twice as wide as the inner one, so that both bands keep apart by as much.
    const float left = layout.stacked || i == 0 ? margin : margin / 2, right = layout.stacked || i == 1 ? margin : margin / 2;
    part.band = {{side.min.x + left, side.min.y}, {side.max.x - right, side.min.y + band}};
    part.stage = {{part.band.min.x, part.band.max.y + px(4)}, {part.band.max.x, side.max.y}};
    if (layout.stacked) continue;
    part.legend = {{part.band.min.x, side.max.y - px(legends ? s.legend_row : 0)}, {part.band.max.x, side.max.y}};
    part.stage.max.y = part.legend.min.y;
    if (!logs) continue;
    // The rows get closer during a question, so that the logs need not move beside the cluster.
    const float tight = std::min(table, px(s.header + 24 * static_cast<float>(rows) + s.count));
    const bool below = part.stage.height() - tight > reserve + px(form == LessonForm::wide ? 215 : 240);
    part.logs = part.stage;
    if (below) {
      part.logs.min.y = part.stage.max.y = part.stage.max.y - std::clamp(part.stage.height() - px(260), tight, table);
    } else {
      part.logs.min.x = part.stage.max.x = std::round(part.stage.min.x + part.stage.width() * 0.56f);
      const float free = part.logs.height() - table;
      if (free > 0) part.logs.min.y += std::round(free / 2), part.logs.max.y -= std::round(free / 2);
    }
  }
  if (layout.stacked) return layout;
  const float x = std::round(area.middle().x), top = layout.parts[0].band.max.y + px(large ? 18 : 6);
  layout.clock = {{x - px(43), top}, {x + px(43), top + px(26)}};
  return layout;
}

std::array<SideName, 2> side_names(const Observation& left, const Observation& right, std::array<bool, 2> introduced) {
  if (left.protocol == right.protocol) return {{{"Left"}, {"Right"}}};
  const auto name_of = [](const std::string& id, bool known) -> SideName {
    const auto* protocol = find_protocol(id);
    const char* extension = protocol != nullptr ? protocol->info().extension : nullptr;
    if (extension == nullptr) return {protocol_name(id)};
    return {protocol_name(id.substr(0, id.find('-'))), concat("with ", known ? extension : "an extension")};
  };
  return {name_of(left.protocol, introduced[0]), name_of(right.protocol, introduced[1])};
}

void draw_sides(Context& context, const SidesLayout& layout, const std::array<SideName, 2>& names,
                const std::array<LessonLook*, 2>& looks) {
  for (size_t i = 0; i < 2; ++i) {
    LessonLook& look = *looks[i];
    const SidesLayout::Part& part = layout.parts[i];
    context.semantics.name_side(kSideNames[i]);
    draw_band(context, part.band, stacked_side_prefix(looks, i, layout.stacked), names[i].whole(), look);
    ClusterStyle style = cluster_style_of(look);
    style.instance = static_cast<int>(i) + 1;
    style.keep_clear = layout.clock;
    style.min_radius = std::max(style.min_radius, 23.5f);
    // Full-size servers would hide the links of a flattened ring.
    if (look.seen.servers.size() > 4 && part.stage.height() < px(280)) style.max_radius = style.min_radius = 25;
    // Beside the logs a larger cluster has no room for cells.
    if (look.seen.servers.size() > 3 && part.logs.width() > 0 && part.logs.min.x > part.stage.min.x) style.cell_count = 0;
    draw_lesson_cluster(context, part.stage, style, look);
    if (part.logs.width() > 0) draw_lesson_logs(context, part.logs, look);
    draw_violation_note(context, look, {i == 0 ? part.band.min.x : part.band.max.x, part.band.max.y}, 16, i == 0 ? Align::left : Align::right);
    if (part.legend.height() > 0) draw_lesson_legend(context, part.legend, look);
  }
  context.semantics.name_side({});
  draw_clock(context, layout, looks[0]->shown_us);
}

bool draw_bare_sides(Context& context, const std::array<Rect, 2>& areas, const std::array<SideName, 2>& names,
                     const std::array<LessonLook*, 2>& looks, const Asked* question) {
  const bool lecture = looks[0]->form == LessonForm::lecture;
  const bool with_status = question == nullptr || question->about.has(Topic::clients);
  const bool is_stacked = areas[0].min.y < areas[1].min.y;
  const std::array<Corner, 2> corners{Corner(areas[0], names[0], lecture, stacked_side_prefix(looks, 0, is_stacked)),
                                      Corner(areas[1], names[1], lecture, stacked_side_prefix(looks, 1, is_stacked))};
  // Both sides keep the same corner free, so that their servers stand alike.
  const float note = shows_violation(*looks[0]) || shows_violation(*looks[1]) ? px(lecture ? 28 : 19) : 0;
  const float corner_height = std::max(corners[0].rect().height(), corners[1].rect().height()) + note;
  for (size_t i = 0; i < 2; ++i) {
    LessonLook& look = *looks[i];
    ClusterStyle style = cluster_style_of(look);
    style.instance = static_cast<int>(i) + 1;
    style.crown_in_label = true;
    style.keep_clear = {areas[i].min, {corners[i].rect().max.x, areas[i].min.y + corner_height}};
    style.cell_count = 1;
    style.max_radius = lecture ? 44 * kLecture : 22;
    style.min_radius = lecture ? 40 * kLecture : 16;
    style.label_size = lecture ? 18 : 12;
    style.message_size = lecture ? 18 : 11;
    style.cell = {style.label_size * 4.6f, std::round(style.label_size * 1.6f)};
    if (lecture) style.links = ClusterStyle::Links::bold;
    if (question != nullptr) focus_on_question(*question, look, style);
    context.semantics.name_side(kSideNames[i]);
    corners[i].draw(context, with_status ? asked_last(look) : nullptr, look);
    draw_violation_note(context, look, {corners[i].rect().min.x, corners[i].rect().max.y}, style.label_size, Align::left);
    draw_lesson_cluster(context, areas[i], style, look);
  }
  context.semantics.name_side({});
  return with_status;
}

}  // namespace paxoscope::ui
