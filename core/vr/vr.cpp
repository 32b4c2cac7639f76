#include "vr/vr.h"

namespace paxoscope::vr {

Vr::Vr(const Config& config, Storage storage) : config_(config), storage_(std::move(storage)) {
  edit().members = config.members;
  const bool first = ++edit().starts == 1;
  if (!config.disks) {
    starts_.resize(kMaxServers);
    starts_[config.id - 1] = values().starts;
  }
  if (!first && config.disks) {
    return_from_disk();
  } else if (!first) {
    PAXO_LINE(lines_, "recover.on", "");
    PAXO_LINE(lines_, "recover.nonce", "{}", values().starts);
    PAXO_LINE(lines_, "recover.status", "");
    status_ = Status::recovering;
  }
  wait_for_word();
  beat();
  View own = 1;
  while (primary_of(own) != config.id) ++own;
  if (first && config.leads_first && own != 1) change_to(own);
}

ServerId Vr::primary(ServerSet members, View view) {
  if (view == 0 || members == 0) return 0;
  uint32_t place = (view - 1) % count_of(members);
  for (ServerId id = 1;; ++id)
    if (contains(members, id) && place-- == 0) return id;
}

void Vr::handle(const Message& message) {
  const ServerId from = message.from;
  if (message.to != config_.id || !contains(config_.members, from)) return;
  if (message.starts.size() != starts_.size()) return;
  if (!starts_.empty() && message.starts[from - 1] < starts_[from - 1]) {
    PAXO_LINE(lines_, "recover.outdated", "{} < {}", message.starts[from - 1], starts_[from - 1]);
    if (PAXO_STEP(lines_, "recover.drop", on(Switch::V7_starts), true, "")) return;
  }
  hear_of_starts(message.starts);
  const Body& body = message.body;
  const bool silent = status_ == Status::recovering;
  if (const auto* answer = std::get_if<RecoveryAnswer>(&body)) return handle_recovery_answer(from, *answer);
  const auto* change = std::get_if<StartViewChange>(&body);
  const auto* told = std::get_if<DoViewChange>(&body);
  if (silent) {
    PAXO_LINE(lines_, "recover.message", "from {}", line_server(from));
    if (PAXO_STEP(lines_, "recover.silent", on(Switch::V7_silent), change != nullptr || told != nullptr, ""))
      return;
  }
  notice_late_message(from, body);
  if (change != nullptr) handle_start_view_change(from, *change);
  if (told != nullptr) handle_do_view_change(from, *told);
  const auto hear_commit = [&](View view, LogIndex commit) {
    PAXO_LINE(lines_, "commit.on", "{}, {}", view, commit);
    hear(from, view, commit);
  };
  if (silent) return;
  if (const auto* beat = std::get_if<Heartbeat>(&body)) hear_commit(beat->view, beat->commit);
  if (const auto* request = std::get_if<Request>(&body)) handle_request(*request);
  if (const auto* prepare = std::get_if<Prepare>(&body)) handle_prepare(from, *prepare);
  if (const auto* ok = std::get_if<PrepareOk>(&body)) handle_prepare_ok(from, *ok);
  if (const auto* commit = std::get_if<Commit>(&body)) hear_commit(commit->view, commit->commit);
  if (const auto* start = std::get_if<StartView>(&body)) handle_start_view(*start);
  if (const auto* asked = std::get_if<GetState>(&body)) handle_get_state(from, *asked);
  if (const auto* state = std::get_if<NewState>(&body)) handle_new_state(*state);
  if (const auto* recovery = std::get_if<Recovery>(&body)) handle_recovery(from, *recovery);
}

// --- time

void Vr::tick(uint32_t ticks) {
  now_ += ticks;
  if (now_ >= silent_at_) {
    if (status_ == Status::normal) suspected_view_ = values().view;
    change_view();
  } else if (status_ == Status::normal) {
    backoff_.record_stability(ticks);
  }
  if (now_ >= beat_at_) beat();
  if (now_ >= repair_at_) repair();
}

const char* Vr::next_timer() const {
  if (silent_at_ <= std::min(beat_at_, repair_at_)) return "election";
  return beat_at_ <= repair_at_ ? "heartbeat" : "resend";
}

/// A primary says that it is there; who changes the view, or recovers, asks again.
void Vr::beat() {
  beat_at_ = kNever;
  if (status_ == Status::normal && !leads()) return;
  beat_at_ = now_ + heartbeat_ticks();
  PAXO_LINE(lines_, "beat.on", "");
  if (PAXO_IF(lines_, "beat.primary", leads(), "")) {
    if (disk_has_stalled()) return;
    if (!uses(Optimization::heartbeat_message)) {
      PAXO_LINE(lines_, "beat.commit", "{}\n{}", values().view, values().commit, values().commit > announced_);
      return send_commit(view_write_);
    }
    PAXO_LINE(lines_, "beat.heartbeat", "{}\n{}", values().view, values().commit);
    return send_to(others(), Heartbeat{values().view, values().commit}, view_write_);
  }
  if (PAXO_IF(lines_, "beat.recovering", status_ == Status::recovering, ""))
    return send_to(others(), Recovery{values().starts}, view_write_);
  PAXO_LINE(lines_, "beat.changing", "");
  PAXO_LINE(lines_, "beat.change", "{}", values().view);
  send_to(others(), StartViewChange{values().view}, view_write_);
  if (!told_primary_) return;
  PAXO_LINE(lines_, "beat.repeat", "");
  tell_primary();
}

/// Whatever had no answer for so long may be lost.
void Vr::repair() {
  repair_at_ = kNever;
  PAXO_LINE(lines_, "resend.on", "");
  if (!waiting_.empty() && waiting_.front().sent_at + config_.resend_ticks <= now_) {
    PAXO_LINE(lines_, "resend.request", "{}", waiting_.size());
    offer_all();
  }
  const LogIndex last = log().length();
  if (leads() && values().commit < last) {
    // Who lacks more than the newest operation asks for it.
    if (prepared_at_ + config_.resend_ticks <= now_ && log().at(last) != nullptr) {
      prepared_at_ = now_;
      PAXO_LINE(lines_, "resend.prepare", "op-number {}", last);
      for (ServerId to : servers_in(others()))
        if (acknowledged_[to - 1] < last)
          send(to, Prepare{values().view, last, *log().at(last), values().commit}, this_write());
    }
    expect_answers();
  }
  if (!waiting_.empty()) expect_answers();
}

// --- leaving

void Vr::send(ServerId to, Body body, uint64_t write) {
  // §4.3: a recovering replica takes part in neither request processing nor view changes.
  PAXO_ASSERT(status_ != Status::recovering || std::holds_alternative<Recovery>(body) || !has_all_rules());
  // §4.1: requests are processed only in the normal status.
  const bool processes = std::holds_alternative<Prepare>(body) || std::holds_alternative<PrepareOk>(body);
  PAXO_ASSERT(!processes || status_ == Status::normal || !has_all_rules());
  outbox_.send_after(write, {config_.id, to, std::move(body), starts_});
}

void Vr::take_outgoing(std::vector<Message>& out) {
  if (has_all_rules()) {
    PAXO_ASSERT(log().gone() <= values().commit && values().commit <= log().length());  // §4.1, §5.1
    // §4.2: the last normal view is the current one exactly while no view change is in progress.
    PAXO_ASSERT(status_ == Status::changing ? values().last_normal < values().view : values().last_normal == values().view);
  }
  if (std::exchange(dirty_, false)) storage_.state.commit();
  outbox_.release(out, [&](const Message&) { return storage_.state.durable(); });
}

ServerSet Vr::told_by() const {
  ServerSet servers = 0;
  for (const auto& told : told_) servers |= server_bit(told.server);
  return servers;
}

void Vr::add_to(Hasher& hasher) const {
  HashWriter all(hasher);
  all(status_, next_number_, early_, asked_by_, told_primary_, starts_, dirty_);
  for (const uint64_t at : {silent_at_, beat_at_, repair_at_, std::max(ask_at_, now_)}) hasher.add(at - now_);
  hasher.add(now_ - prepared_at_);
  backoff_.add_to(hasher);
  for (const Waiting& request : waiting_) {
    all(request.number, request.value);
    hasher.add(now_ - request.sent_at);
  }
  for (const LogIndex number : acknowledged_) hasher.add(number);
  for (const auto& told : told_) all(told.server, told.answer);
  for (const auto& answer : answers_) all(answer.server, answer.answer);
  for (const auto& [write, message] : outbox_.waiting) {
    hasher.add(write - std::min(write, storage_.state.durable()));
    all(message);
  }
}

}  // namespace paxoscope::vr
