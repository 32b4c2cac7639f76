#include "ui/views/logs/ballot_columns.h"

#include <algorithm>
#include <cmath>

#include "base/text.h"
#include "engine/run/properties/log_ballots.h"
#include "ui/kit/draw.h"
#include "ui/kit/layout_recorder.h"
#include "ui/kit/widgets.h"

namespace paxoscope::ui {
namespace {

constexpr float kBallotColumnGap = 8;

float ballot_heading_size(float text_size) {
  return std::max(11.0f, std::round(text_size * 0.75f));
}

std::string log_ballot_name(const Observation& seen, const Epoch& ballot) {
  return ballot ? epoch_name(seen, ballot) : "none";
}

}  // namespace

BallotColumns plan_ballot_columns(const Observation& seen, float text_size, float width) {
  // These widths are multiples of the text's size, so that a figure can be sized before it has fonts.
  constexpr float kMonoByteWidth = 0.6f, kHeadingWidth = 4.7f, kMaxShareOfWidth = 0.27f;
  if (!accepts_whole_logs(seen)) return {};
  size_t bytes = 4;  // The dot's second byte makes room for the chip's padding.
  for (const ServerView& server : seen.servers)
    if (const Epoch* accepted = accepted_ballot(server))
      bytes = std::max({bytes, epoch_name(seen, server.epoch).size(), epoch_name(seen, *accepted).size()});
  const float pitch =
      kBallotColumnGap + std::ceil(std::max(static_cast<float>(bytes) * kMonoByteWidth * text_size,
                                            kHeadingWidth * ballot_heading_size(text_size)));
  return {2 * pitch <= width * kMaxShareOfWidth ? 2U : 1U, pitch, text_size};
}

void draw_ballot_headings(const BallotColumns& columns, ImVec2 at) {
  at.x += px(columns.pitch - kBallotColumnGap) / 2;
  for (uint32_t left = columns.count; left > 0; --left, at.x += px(columns.pitch))
    text(canvas(), at, Align::centre, Font::regular, ballot_heading_size(columns.text_size), ink.text2,
         left == 2 ? "Promised" : "Accepted");
}

void draw_log_ballots(const Frame& frame, const BallotColumns& columns, ImVec2 at, float max_height,
                      const ServerView& server) {
  const Epoch* accepted = columns.count > 0 ? accepted_ballot(server) : nullptr;
  if (accepted == nullptr) return;
  const float height = std::min(max_height, px(columns.text_size * 1.7f));
  const float size =
      std::clamp(std::floor(height / scale() * 0.75f), 11.0f, std::max(columns.text_size, 11.0f));
  at.x += px(columns.pitch - kBallotColumnGap) / 2;
  for (uint32_t left = columns.count; left > 0; --left, at.x += px(columns.pitch)) {
    const Epoch& ballot = left == 2 ? server.epoch : *accepted;
    const std::string name = log_ballot_name(frame.observation, ballot);
    if (ballot) {
      const EpochColours colours = colours_of(ballot, frame.timeline);
      const Rect chip =
          around(at, std::ceil(text_width(Font::mono, size, name) / 2 + px(size * 0.3f)), height / 2);
      register_label(chip, name);
      rounded_rect(canvas(), chip, px(4), colours.fill, colours.stroke, line_width(1.5f));
    }
    text(canvas(), at, Align::centre, Font::mono, size, ballot ? ink.text : ink.text2, name);
  }
}

std::string describe_log_ballots(const Observation& seen, const ServerView& server) {
  const Epoch* accepted = accepted_ballot(server);
  if (accepted == nullptr) return {};
  return concat("promised ", log_ballot_name(seen, server.epoch), ", accepted ballot ",
                log_ballot_name(seen, *accepted));
}

}  // namespace paxoscope::ui
