#include "ui/screens/practice/question_player.h"

#include <algorithm>
#include <memory>

#include "exam/kind_numbers.h"
#include "ui/screens/common/simulated_source.h"
#include "ui/views/menus/speeds.h"

namespace paxoscope::ui {
namespace {

constexpr LogWindow kQuestionWindow{1, 24};
constexpr float kProofUsPerSecond = 12'500, kMinProofSeconds = 1, kMaxProofSeconds = 7;

/// Returns the Playback::speed for a proof of this length.
float proof_speed(TimeUs length_us) {
  const auto length = static_cast<float>(length_us);
  return length / std::clamp(length / kProofUsPerSecond, kMinProofSeconds, kMaxProofSeconds) /
         kPlayedPerSecondUs;
}

/// In these kinds, what a new leader sends at once would cover the picture at rest.
bool hides_messages_at_rest(uint32_t kind) {
  return kind == exam::kElectionsKind || kind == exam::kLogMatchingKind || kind == exam::kStopSignsKind ||
         kind == exam::kJointConsensusKind;
}

}  // namespace

void QuestionPlayer::show(const exam::Question& question, bool is_explained) {
  question_ = question;
  is_explained_ = is_explained;
  proof_.reset();
  outcome_ = final_outcome_ = {};
  stand_at_moment();
  observe();
}

void QuestionPlayer::play_proof(size_t proof) {
  proof_ = std::min(proof, question_.proofs.size() - 1);
  stand_at_moment();
  Run& played = *run_;
  final_outcome_ = describe_proof_outcome({question_, asked_, played, played.observe(kQuestionWindow)});
  end_us_ = played.now_us();
  const uint64_t from = question_.proofs[*proof_].from, asked_at = question_.at.event;
  played.seek(from != 0 ? from : moment().event == asked_at ? 0 : asked_at);
  player_.follow_run();
  player_.playback().speed = proof_speed(*end_us_ - played.now_us());
  observe();
}

bool QuestionPlayer::advance(double now_s, bool still) {
  // The player pauses at a violation, which a proof may have before its end.
  if (end_us_ && shown_us() < *end_us_ && !player_.playback().playing()) player_.play(true);
  player_.advance(now_s);
  if (!end_us_) return false;
  // The last frame may have played past the end, so the run is opened again without those events.
  if (still || shown_us() >= *end_us_) stand_at_moment();
  observe();
  return true;
}

void QuestionPlayer::stand_at_moment() {
  run_ = exam::open(moment());
  player_.show(std::make_unique<SimulatedSource>(*run_));
  end_us_.reset();
}

void QuestionPlayer::observe() {
  if (!player_.refresh([](const Observation&) { return kQuestionWindow; })) return;
  seen_ = player_.observation();
  // The log is removed at the source, so that no part of the screen, such as the legend, can give it away.
  if (!is_explained_) exam::hide_log(seen_, question_.hidden);
  if (!proof_) asked_ = seen_;
  if (is_explained_ && question_.kind == exam::kHistoriesKind)
    mark_operation_to_remove(question_, asked_, seen_);
  if (!is_moving() && hides_messages_at_rest(question_.kind)) seen_.messages.clear();
  if (proof_) outcome_ = describe_proof_outcome({question_, asked_, run(), seen_});
}

}  // namespace paxoscope::ui
