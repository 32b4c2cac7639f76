#include "ui/screens/lesson/sides.h"

#include <algorithm>
#include <cmath>
#include <optional>

#include "base/text.h"
#include "ui/chrome/wrapped_text.h"
#include "ui/kit/values.h"
#include "ui/kit/widgets.h"
#include "ui/screens/lesson/parts.h"
#include "ui/screens/player/comparison_painter.h"
#include "ui/views/logs/entry_claims.h"

namespace paxoscope::ui {
namespace {

const LessonSizes kBeside = {36, 44, 20, 28,             35, 16,  //
                                 26, {100, 31},        14, 12.5f, 30, 34,         //
                                 13, 36,   64, 76, 18,       72, 48, 20};
const LessonSizes kTight = {24, 32, 16, 22,             28, 14,  //
                                22, {58, 26},         13, 11, 24, 26,            //
                                12, 30,   44, 52, 16,       64, 40, 16};

/// What a side's client has requested last, and what has become of that.
struct ClientStatus {
  std::string place;  ///< " at A", or empty.
  std::string command;
  std::string word;
  std::string time;
  ImU32 colour = ink.line2;  ///< It is this neutral one while the client waits.
};

std::optional<ClientStatus> client_status_of(const LessonLook& look) {
  const OperationView* last = nullptr;
  for (const OperationView& operation : look.seen.operations)
    if (look.client_status && operation.invoked_us <= look.shown_us) last = &operation;
  if (last == nullptr) return std::nullopt;
  // A signing client hears from every server, so it is at none of them.
  ClientStatus status{look.seen.byzantine.is_signed ? "" : concat(" at ", server_name(look.seen, last->server)),
                      last->command, "Waiting", "for " + seconds(look.shown_us - last->invoked_us)};
  if (last->end == OperationEnd::open || last->returned_us > look.shown_us) return status;
  status.time = "after " + seconds(last->returned_us - last->invoked_us);
  status.colour = last->end == OperationEnd::ok ? ink.ok : ink.danger;
  status.word = last->end == OperationEnd::failed ? "Failed"
                : last->end != OperationEnd::ok   ? "No reply"
                : last->result.empty()            ? "Succeeded"
                                                  : "Returned " + last->result;
  return status;
}

/// Returns the width of the status's mark, command and word.
float client_status_width(const ClientStatus& status, float size) {
  return px(size * 1.55f) + text_width(Font::regular, size, status.command + ":") +
         text_width(Font::semibold, size, status.word);
}

/// Writes the status in one row. As room gets scarce, it leaves out the client, the time and the command.
void write_status(const Rect& row, Align align, float size, const ClientStatus& status, bool with_details) {
  constexpr float kDetailSize = 14;
  const std::string client = "client" + status.place;
  const float gap = px(10), middle = row.middle().y, radius = size * 0.47f;
  float width = client_status_width(status, size);
  const bool has_command = width <= row.width();
  const auto adds = [&](const std::string& detail) {
    const float more = gap + text_width(Font::regular, kDetailSize, detail);
    if (!with_details || width + more > row.width()) return false;
    width += more;
    return true;
  };
  const bool has_time = adds(status.time), has_client = has_time && adds(client);
  float x = align == Align::right && has_command ? row.max.x - width : row.min.x;
  if (has_client) x += text({x, middle + px(1)}, Font::regular, kDetailSize, ink.text2, client) + gap;
  const ImVec2 mark{x + px(radius), middle};
  if (status.colour == ink.line2) {
    canvas().AddCircle(mark, px(radius - 1), ink.line2, 32, line_width(2.5f));
    arc(canvas(), mark, px(radius - 1), 0.7f, ink.text, line_width(2.5f));
  } else {
    quorum_mark(canvas(), mark, radius, status.colour == ink.ok);
  }
  x += px(size * 1.3f);
  if (has_command) x += text({x, middle}, Font::regular, size, ink.text, status.command + ":") + px(size * 0.25f);
  x += elided_text({x, middle}, Font::semibold, size, ink.text, status.word, row.max.x - x + 1);
  if (has_time) text({x + gap, middle + px(1)}, Font::regular, kDetailSize, ink.text2, status.time);
}

bool shows_clients(const LessonSides& sides) {
  return !is_compact(sides.form) || sides.question == nullptr || sides.question->about.has(Topic::clients);
}

/// A side's name and its client's status. They share the head's row, or stand in the cluster's corner.
class SideHead {
 public:
  SideHead(const ComparisonLayout& layout, const LessonSides& sides, size_t side)
      : name_(sides.names[side]), title_(name_), box_(layout[side].head), is_corner_(box_.width() <= 0) {
    // A lesson's text says left and right even of stacked sides. Some sides are called that already.
    if (is_stacked(layout) && name_ != kSidePlaces[side])
      title_ = concat(kSidePlaces[side], ": ", name_);
    if (shows_clients(sides)) status_ = client_status_of(sides.looks[side]);
    const bool is_large = is_corner_ ? sides.form == LessonForm::lecture : box_.height() > px(48);
    size_ = is_corner_ ? (is_large ? 18 : 13) : is_large ? 22 : 16;
    title_size_ = !is_large ? 15 : is_corner_ ? 23 : 20;
    if (!is_corner_) {
      box_.max.y -= px(4);
      return;
    }
    const Rect& cluster = layout[side].cluster;
    const float left = cluster.min.x + px(12), width = std::round(cluster.width() * 0.39f);
    title_size_ = fitting_size(Font::semibold, title_size_, size_, title_, width);
    box_ = {{left, cluster.min.y},
            {left + width, cluster.min.y + wrapped_text(nullptr, {}, width, title_style(), title_) + px(size_ * 1.3f)}};
  }

  [[nodiscard]] const Rect& box() const { return box_; }

  void draw(Context& context) const {
    Rect row = box_;
    if (is_corner_) {
      row.min.y += wrapped_text(&canvas(), box_.min, box_.width(), title_style(), title_);
    } else {
      const ImU32 colour = status_ ? status_->colour : ink.line2;
      rounded_rect(canvas(), box_, px(8), colour == ink.ok ? mix(ink.bg0, ink.ok, 0.2f) : ink.bg1, colour,
                   line_width(colour == ink.line2 ? 1 : 2));
      row.min.x += px(size_ * 0.8f);
      row.max.x -= px(size_ * 0.8f);
      // A long name gives way to the status.
      const float room = std::max(row.width() - (status_ ? client_status_width(*status_, size_) + px(14) : 0), row.width() * 0.4f);
      row.min.x += elided_text({row.min.x, row.middle().y}, Font::semibold,
                               fitting_size(Font::semibold, title_size_, 13, title_, room), ink.text, title_, room) + px(12);
    }
    if (status_) write_status(row, is_corner_ ? Align::left : Align::right, size_, *status_, !is_corner_);
    context.semantics.add("side", SemanticRole::heading, name_,
                          status_ ? concat("Client", status_->place, ", ", status_->command, ": ", status_->word, " ", status_->time) : "",
                          box_);
  }

 private:
  [[nodiscard]] TextStyle title_style() const { return {Font::semibold, title_size_, title_size_ * 1.25f, ink.text}; }

  std::string name_;
  std::string title_;
  std::optional<ClientStatus> status_;
  Rect box_;
  bool is_corner_;
  float size_ = 0;
  float title_size_ = 0;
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

/// Returns the clock's place on the divider. It is empty if the sides are stacked, or have no head row.
Rect clock_place(const ComparisonLayout& layout) {
  const Rect& head = layout[0].head;
  if (is_stacked(layout) || head.width() <= 0) return {};
  return around({std::round((head.max.x + layout[1].head.min.x) / 2), head.max.y + px(head.height() > px(48) ? 27 : 15)}, px(43), px(13));
}

void draw_clock(Context& context, const Rect& pill, TimeUs shown_us) {
  const float middle = pill.middle().y;
  rounded_rect(canvas(), pill, pill.height() / 2, ink.bg0, ink.line2, px(1));
  text(canvas(), {pill.min.x + px(17), middle}, Align::centre, Font::icon, 13, ink.text2, icon::clock);
  text({pill.min.x + px(29), middle}, Font::mono, 14, ink.text, seconds(shown_us));
  context.semantics.add("clock", SemanticRole::text, "Simulated time", seconds(shown_us), pill);
}

/// Returns the shape of sides that have a head row, and their logs if `area` is wide enough.
ComparisonShape roomy_shape(const Rect& area, const LessonSides& sides, float reserve) {
  const LessonSizes& s = side_sizes(sides.form);
  const bool large = area.width() >= px(1000);
  ComparisonShape shape{false, px(large ? 16 : 8), px(6)};
  SideShape side{px(large ? 56 : 40)};
  if (area.width() >= px(1200)) {
    const auto rows = static_cast<float>(sides.looks[0].seen.servers.size());
    // The rows get closer during a question, so that the logs need not move beside the cluster.
    const float body = area.height() - side.head, table = px(s.header + s.pitch.y * rows + s.count),
                tight = std::min(table, px(s.header + 24 * rows + s.count));
    const bool below = body - tight > reserve + px(sides.form == LessonForm::wide ? 215 : 240);
    side.table = below ? std::clamp(body - px(260), tight, table) : table;
    if (!below) shape.cluster_width = shape.side_width(area.width()) * 0.56f;
  }
  shape.sides = {side, side};
  return shape;
}

}  // namespace

const LessonSizes& side_sizes(LessonForm form) {
  return is_compact(form) ? sizes_of(form) : form == LessonForm::wide ? kBeside : kTight;
}

void draw_lesson_side(Context& context, const ComparisonLayout& layout, LessonSides& sides, size_t side) {
  LessonLook& look = sides.looks[side];
  const SideLayout& place = layout[side];
  const SideHead head(layout, sides, side);
  const Rect& box = head.box();
  look.clients = false;  // The head speaks of them.
  ClusterStyle style = cluster_style_of(look);
  style.instance = static_cast<int>(side) + 1;
  if (is_compact(sides.form)) {
    const bool lecture = sides.form == LessonForm::lecture;
    // Both sides keep the same corner free, so that their servers stand alike.
    const float note = shows_violation(sides.looks[0]) || shows_violation(sides.looks[1]) ? px(lecture ? 28 : 19) : 0;
    const float corner = std::max(box.height(), SideHead(layout, sides, 1 - side).box().height()) + note;
    style.keep_clear = {place.cluster.min, {box.max.x, box.min.y + corner}};
    style.crown_in_label = true;
    style.cell_count = 1;
    style.max_radius = lecture ? 44 * kLecture : 22;
    style.min_radius = lecture ? 40 * kLecture : 16;
    style.label_size = lecture ? 18 : 12;
    style.message_size = lecture ? 18 : 11;
    style.cell = {style.label_size * 4.6f, std::round(style.label_size * 1.6f)};
    if (lecture) style.links = ClusterStyle::Links::bold;
    if (sides.question != nullptr) focus_on_question(*sides.question, look, style);
  } else {
    style.keep_clear = clock_place(layout);
    style.min_radius = std::max(style.min_radius, 23.5f);
    // Full-size servers would hide the links of a flattened ring.
    if (look.seen.servers.size() > 4 && place.cluster.height() < px(280)) style.max_radius = style.min_radius = 25;
    // Beside the logs a larger cluster has no room for cells.
    if (look.seen.servers.size() > 3 && place.table.min.x > place.cluster.min.x) style.cell_count = 0;
  }
  head.draw(context);
  draw_lesson_cluster(context, place.cluster, style, look);
  const bool at_right = side == 1 && !is_compact(sides.form);  // The clock is at its left.
  draw_violation_note(context, look, {at_right ? box.max.x : box.min.x, box.max.y}, is_compact(sides.form) ? style.label_size : 16,
                      at_right ? Align::right : Align::left);
}

void draw_lesson_sides(Context& context, const Rect& area, LessonSides& sides, LessonLook& look, bool with_legends, float reserve) {
  const bool stacked = stacks_sides(area), compact = is_compact(sides.form);
  const float legend = with_legends && !stacked && !compact ? px(side_sizes(sides.form).legend_row) : 0;
  const Rect room{area.min, {area.max.x, area.max.y - legend}};
  ComparisonShape shape = compact ? ComparisonShape{.margin = px(sides.form == LessonForm::lecture ? 8 : 0)} : roomy_shape(room, sides, reserve);
  shape.is_stacked = stacked;
  const ComparisonLayout layout = lay_out_sides(room, shape);
  draw_sides(context, layout, [&](size_t side) {
    LessonLook& own = sides.looks[side];
    const SideLayout& place = layout[side];
    draw_lesson_side(context, layout, sides, side);
    if (place.table.width() > 0) draw_lesson_logs(context, place.table, own);
    if (legend > 0) draw_lesson_legend(context, {{place.whole.min.x, room.max.y}, {place.whole.max.x, area.max.y}}, own);
    if (own.picked) look.picked = own.picked;
  });
  if (const Rect pill = clock_place(layout); pill.width() > 0) draw_clock(context, pill, look.shown_us);
  const SymbolSet& right = sides.looks[1].drawn;
  look.drawn = sides.looks[0].drawn;
  look.drawn.bits |= right.bits;
  if (look.drawn.unlabelled_requests.empty()) look.drawn.unlabelled_requests = right.unlabelled_requests;
  if (look.drawn.unlabelled_replies.empty()) look.drawn.unlabelled_replies = right.unlabelled_replies;
}

std::vector<LegendItem> lecture_legend(Context& context, const Rect& row, const LessonSides& sides, const LessonLook& look) {
  SymbolSet symbols = look.drawn;
  // Labels in the picture explain these, and the two protocols have different words for the states of entries.
  for (const Symbol symbol : {Symbol::leader, Symbol::down, Symbol::decided, Symbol::accepted}) symbols.remove(symbol);
  if (symbols.unlabelled_requests.empty()) symbols.remove(Symbol::request);
  if (symbols.unlabelled_replies.empty()) symbols.remove(Symbol::reply);
  std::vector<LegendItem> items = legend_items(symbols, frame_of(context, look), true);
  if (!shows_clients(sides)) return items;
  const auto draw_face = [](const Context& /*context*/, const Rect& rect) {
    clock_symbol(canvas(), rect.middle(), rect.width() / 2, ink.text2);
  };
  items.insert(items.begin(), {seconds(look.shown_us), 0.9f, draw_face});
  context.semantics.add("clock", SemanticRole::text, "Simulated time", seconds(look.shown_us), around(row.middle(), px(43), px(13)));
  return items;
}

}  // namespace paxoscope::ui
