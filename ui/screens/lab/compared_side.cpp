#include "ui/screens/lab/compared_side.h"

#include <algorithm>
#include <cmath>
#include <utility>

#include "base/text.h"
#include "engine/file/emphasis.h"
#include "ui/chrome/wrapped_text.h"
#include "ui/kit/widgets.h"

namespace paxoscope::ui {
namespace {

constexpr float kComparedClusterShare = 0.44f;

float compared_text_size() {
  return phone() ? 12 : 16;
}

/// Returns the first sentence, and as many more as fit into about two lines.
std::string opening_sentences(const std::string& text) {
  constexpr size_t kMaxBytes = 150;
  if (text.size() <= kMaxBytes) return text;
  const size_t end = text.rfind(". ", kMaxBytes);
  return end != std::string::npos ? text.substr(0, end + 1) : first_sentence_of(text);
}

}  // namespace

void ComparedSide::set_words(std::string name, ToldStep told, std::string note) {
  name_ = std::move(name);
  told_ = std::move(told);
  note_ = std::move(note);
}

void ComparedSide::describe(const Moment& moment) {
  constexpr uint32_t kShownEntries = 8;
  constexpr size_t kMaxRows = 6;
  LogIndex longest = 0;
  for (const World::Host& host : moment.run.world().hosts()) longest = std::max(longest, host.facts.length);
  const LogWindow window{longest - std::min<LogIndex>(longest, kShownEntries) + 1, kShownEntries};
  seen_ = moment.run.observe(window);
  const SubjectCatalogue& catalogue = moment.cursor.story().catalogue();
  // Half a screen has no room for a shadow log.
  const Subject subject =
      moment.subject != Subject::futures && find_subject(catalogue, moment.subject) != nullptr
          ? moment.subject
          : Subject::logs;
  shows_election_ = subject == Subject::election;
  const std::vector<ServerSet> mergeable =
      seen_.servers.size() > kMaxRows ? moment.cursor.alike_servers() : std::vector<ServerSet>();
  scene_.describe({moment.run.simulation(), catalogue, seen_, subject,
                   moment.step != nullptr ? &leading_milestone(catalogue, *moment.step, subject) : nullptr,
                   mergeable, /*is_narrow=*/true},
                  window, moment.since);
}

float ComparedSide::write(Canvas* target, const Rect& area) const {
  const float size = compared_text_size(), name_line = px(size * 1.5f);
  if (target != nullptr) {
    const float middle = area.min.y + name_line / 2, note = text_width(Font::regular, size, note_);
    elided_text({area.min.x, middle}, Font::semibold, size, ink.accent, name_, area.width() - note - px(8));
    text(*target, {area.max.x, middle}, Align::right, Font::regular, size, ink.text2, note_);
  }
  const bool is_past = !note_.empty();
  const float title = phone() ? 16 : 22;
  const float top = name_line + wrapped_text(target, {area.min.x, area.min.y + name_line}, area.width(),
                                             {Font::semibold, title, std::round(title * 1.2f),
                                              is_past ? ink.text2 : ink.text},
                                             told_.headline);
  // Two sides share the room, so each gives only the beginning of its reason.
  return top + px(2) +
         wrapped_text(
             target, {area.min.x, area.min.y + top + px(2)}, area.width(),
             {Font::regular, phone() ? 13 : size, std::round(size * 1.3f), is_past ? ink.text2 : ink.body},
             opening_sentences(told_.reason));
}

float ComparedSide::words_height(float width) const {
  return write(nullptr, {{}, {width, 0}});
}

float ComparedSide::min_picture_height(float width) const {
  return std::max(px(phone() ? 180 : 220), subject_picture_height(width * (1 - kComparedClusterShare),
                                                                  scene_.picture(), compared_text_size()));
}

void ComparedSide::draw_words(Context& context, const Rect& area) const {
  const float height = write(&canvas(), area);
  context.semantics.add("stage title", SemanticRole::heading, concat(name_, ": ", told_.headline),
                        concat(note_, note_.empty() ? "" : ". ", told_.reason),
                        Rect{area.min, {area.max.x, area.min.y + height}});
}

void ComparedSide::draw_picture(Context& context, const Rect& area, bool ignores_pointer) const {
  const float split = area.min.x + std::round(area.width() * kComparedClusterShare);
  scene_.draw_cluster(context, {{area.min.x - px(phone() ? 8 : 14), area.min.y}, {split, area.max.y}},
                      {.has_heading = false, .shows_election = shows_election_}, ignores_pointer);
  const float height = subject_picture_height(area.max.x - split, scene_.picture(), compared_text_size()),
              top = area.min.y + std::round(std::max(area.height() - height, 0.0f) / 2);
  draw_subject_picture(context, {{split, top}, {area.max.x, top + height}}, scene_.picture(),
                       compared_text_size(), scene_.change());
}

}  // namespace paxoscope::ui
