#include "ui/views/subjects/election/election_view.h"

#include <algorithm>
#include <cmath>
#include <string>
#include <vector>

#include "analysis/subjects/ballot_table.h"
#include "base/text.h"
#include "engine/file/lesson_text.h"
#include "ui/kit/scroll.h"
#include "ui/kit/widgets.h"
#include "ui/views/common/server_following.h"
#include "ui/views/subjects/election/election_text.h"
#include "ui/views/subjects/picture_line.h"
#include "ui/views/subjects/picture_table.h"
#include "view/lookup.h"

namespace paxoscope::ui {
namespace {

/// The table, and under it the replies for which its rows have no room.
class ElectionLayout {
 public:
  ElectionLayout(const Context& context, const Rect& area, const ElectionStyle& style)
      : seen_(context.frame.observation),
        size_(std::round(13 * style.zoom)),
        area_{{area.min.x + px(8), area.min.y + px(4)}, {area.max.x - px(8), area.max.y}} {
    table_ = ballot_table(seen_, {.shows_replies = true, .shows_hand_over = true});
    const bool has_replies = min_picture_table_width(table_, size_) <= area_.width();
    if (!has_replies) table_ = ballot_table(seen_, {.shows_hand_over = true});
    if (style.explanation && !seen_.servers.empty()) {
      const ServerView* selected = server_of(seen_, chosen_server(context));
      explained_ = selected != nullptr ? selected : &seen_.servers.front();
    }
    const Emphasis* emphasis = context.frame.emphasis;
    for (PictureTable::Row& row : table_.rows) {
      const ServerView& server = *server_of(seen_, row.server);
      row.is_highlighted = &server == explained_ || (emphasis != nullptr && emphasis->has_server(server.id));
      if (!has_replies && server.election && (!style.explanation || &server == explained_))
        add_replies(server);
    }
  }

  [[nodiscard]] float height() const {
    return explanation_top() - area_.min.y + px(8) +
           (explained_ != nullptr ? explanation(nullptr) + px(8) : 0);
  }

  void draw(Context& context) const {
    draw_picture_table(context, area_, table_, seen_, size_);
    for (size_t i = 0; i < table_.rows.size(); ++i) {
      const ServerView& server = *server_of(seen_, table_.rows[i].server);
      const Rect row = picture_table_row(area_, table_, i, size_);
      const std::string key = concat("election ", server.id),
                        name = "Election at " + server_name(seen_, server.id);
      if (explained_ == nullptr)
        context.semantics.add(key, SemanticRole::text, name, election_summary(server), row);
      else if (hot_area(context, key, row, name, election_summary(server)))
        ask(context, cmd::SelectServer{server.id});
    }
    float y = replies_top();
    for (const PictureLine& line : replies_) {
      draw_picture_line(context.frame, {area_.min.x + px(8), std::round(y + line_pitch() / 2)}, line, size_);
      y += line_pitch();
    }
    if (explained_ == nullptr) return;
    const Rect words{{area_.min.x, explanation_top()},
                     {area_.max.x, explanation_top() + explanation(&canvas())}};
    context.semantics.add("election explanation", SemanticRole::text, "Explanation",
                          without_marks(election_explanation(*explained_)), words);
  }

 private:
  void add_replies(const ServerView& server) {
    PictureLine line = heard_ballots(seen_, *server.election, server.election->round == 0);
    line.insert(line.begin(),
                {concat("Replies at ", server_name(seen_, server.id), ":"), PictureSpan::Tone::faint});
    for (PictureLine& part : wrap_picture_line(line, size_, area_.width() - px(16)))
      replies_.push_back(std::move(part));
  }

  [[nodiscard]] float line_pitch() const { return px(size_ * 2); }
  [[nodiscard]] float replies_top() const {
    return area_.min.y + picture_table_height(table_, size_) + px(4);
  }
  [[nodiscard]] float explanation_top() const {
    return replies_top() + line_pitch() * static_cast<float>(replies_.size()) + px(4);
  }
  /// Returns the explanation's height. Without a canvas it only measures.
  float explanation(Canvas* target) const {
    return paragraph(target, {area_.min.x + px(8), explanation_top()}, area_.width() - px(16), size_,
                     std::round(size_ * 1.5f), ink.body, election_explanation(*explained_));
  }

  const Observation& seen_;
  float size_;
  Rect area_;
  PictureTable table_;
  std::vector<PictureLine> replies_;
  const ServerView* explained_ = nullptr;
};

}  // namespace

float election_view_height(const Context& context, float width, const ElectionStyle& style) {
  return ElectionLayout(context, {{0, 0}, {width, 0}}, style).height();
}

void draw_election_view(Context& context, const Rect& area, const ElectionStyle& style) {
  ElectionLayout(context, area, style).draw(context);
}

void draw_election(Context& context, const Rect& area) {
  const float height = election_view_height(context, area.width(), {});
  auto& scroll = context.memory.of<Scroll>("election");
  scroll.begin(context, area, height);
  {
    const Within within(context, area);
    draw_election_view(context, {{area.min.x, scroll.top()}, {area.max.x, scroll.top() + height}}, {});
  }
  scroll.end(height);
}

}  // namespace paxoscope::ui
