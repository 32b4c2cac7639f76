#include "ui/desktop/trace_follower.h"

#include "base/text.h"

namespace paxoscope::ui {

bool TraceFollower::is_finished() const {
  return recording_ == nullptr || app_.lab_screen().player().source() != recording_ ||
         (has_grown_ && app_.live_session() == nullptr);
}

bool TraceFollower::wants_lines() const {
  return !has_grown_ || app_.live_session()->need() == LiveSession::Need::events;
}

void TraceFollower::take_lines(std::string_view lines, const std::string& clock) {
  if (lines.empty() && !has_grown_) return;
  if (!obstacle_.empty()) return give_up(obstacle_, "A trace is still growing. ");
  LabScreen& lab = app_.lab_screen();
  if (!std::exchange(has_grown_, true)) {
    LiveSession& session = lab.model().live.emplace(*recording_, std::move(trace_));
    session.set_headline("Following the file");
    // A user who has gone to some event stays there.
    if (recording_->event() != 0 && recording_->event() != recording_->last_event())
      session.apply(cmd::Pause{}, lab.player());
  }
  LiveSession& session = *app_.live_session();
  if (!lines.empty()) {
    clock_ = clock;
    session.append(lines);
  }
  session.set_servers(clock_, {});
  // A cluster would begin a new recording here, but a file has its servers' whole state only at its
  // beginning.
  if (session.view().state == LiveState::ended) give_up(session.view().problem);
}

void TraceFollower::take_end(const std::string& problem) {
  if (recording_ != nullptr) give_up(problem);
}

void TraceFollower::give_up(const std::string& reason, const char* outcome) {
  const std::string notice = concat(outcome, reason);  // `reason` may belong to the session that ends here.
  LabScreen& lab = app_.lab_screen();
  if (LiveSession* session = app_.live_session()) session->advance(lab.player());
  lab.model().live.reset();
  lab.model().add_notice(notice);
  recording_ = nullptr;
}

}  // namespace paxoscope::ui
