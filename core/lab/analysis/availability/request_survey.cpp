#include "analysis/availability/request_survey.h"

#include <algorithm>
#include <utility>

#include "world/connectivity.h"

namespace paxoscope {

RequestSurvey::RequestSurvey(World world, const TrialOutcome& idle)
    : world_(std::move(world)),
      events_per_server_(kMaxEvents / world_.hosts().size()),
      events_left_(events_per_server_),
      keeps_clients_(!idle.has_reached_limit) {
  const Connectivity network(world_);
  const ServerSet running = network.running() & set_of(world_.config().servers);
  outlook_.unanswered = running & idle.unanswered;
  if (outlook_.unanswered != 0) record_silence(idle.length_us);
  for (const ServerSet group : {network.possible_leaders(), ~network.possible_leaders()})
    for (const ServerId id : servers_in(running & group & ~idle.unanswered))
      if (network.is_running(id)) waiting_.insert(waiting_.begin(), id);
}

void RequestSurvey::advance(uint64_t& budget) {
  const ServerId server = waiting_.back();
  if (!trial_) {
    trial_.emplace(world_, TrialPlan{TrialPlan::Load::one_request, server, outlook_.samples[server].played,
                                     events_left_, keeps_clients_});
    charge_for_copy(world_, budget);
  }
  if (!trial_->advance(budget)) return;
  record(server, trial_->outcome());
  if (trial_->outcome().answer_us < 0 && !failed_) failed_ = std::move(trial_);
  trial_.reset();
}

void RequestSurvey::record(ServerId server, const TrialOutcome& outcome) {
  RequestOutlook::Samples& samples = outlook_.samples[server];
  const bool is_answered = outcome.answer_us >= 0;
  // Later samples send their request later, so their waits do not count from now.
  const bool is_first_sample = samples.played == 0;
  if (!outcome.is_inconclusive) ++samples.played;
  if (is_answered) {
    ++samples.answered;
    outlook_.is_prompt |= outcome.is_prompt;
    if (outlook_.first_answer_us < 0 || (is_first_sample && outcome.answer_us < outlook_.first_answer_us)) {
      outlook_.first_answer_us = outcome.answer_us;
      outlook_.elected_first = outcome.last_elected;
    }
    if (is_first_sample && outcome.answer_us > outlook_.last_answer_us) {
      outlook_.last_answer_us = outcome.answer_us;
      outlook_.slowest = server;
    }
  } else {
    record_silence(outcome.length_us);
  }
  events_left_ -= std::min(events_left_, outcome.events);
  const bool depends_on_luck = samples.played > 1 || outcome.is_unreliable || outcome.elections > 0;
  if (depends_on_luck && samples.played < kSamples && !outcome.is_inconclusive && events_left_ > 0) return;

  (samples.played == 0                  ? outlook_.unknown
   : samples.answered == 0              ? outlook_.unanswered
   : samples.answered == samples.played ? outlook_.answered
                                        : outlook_.sometimes) |= server_bit(server);
  waiting_.pop_back();
  events_left_ = events_per_server_;
}

void RequestSurvey::record_silence(TimeUs silence_us) {
  outlook_.silence_us = outlook_.silence_us == 0 ? silence_us : std::min(outlook_.silence_us, silence_us);
}

}  // namespace paxoscope
