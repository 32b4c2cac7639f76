#include "vr/vr.h"

namespace paxoscope::vr {

Vr::Vr(const Config& config, Storage storage) : config_(config), storage_(std::move(storage)) {
  edit().members = config.members;
  const bool first = ++edit().starts == 1;
  if (!config.disks) {
    starts_.resize(kMaxServers);
    starts_[config.id - 1] = values().starts;
  }
  if (!first) config.disks ? return_from_disk() : void(status_ = Status::recovering);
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
  if (!starts_.empty() && message.starts[from - 1] < starts_[from - 1] && on(Switch::V7_starts)) return;
  hear_of_starts(message.starts);
  const Body& body = message.body;
  const bool silent = status_ == Status::recovering;
  if (const auto* answer = std::get_if<RecoveryAnswer>(&body)) return handle_recovery_answer(from, *answer);
  if (silent && on(Switch::V7_silent)) return;
  if (const auto* change = std::get_if<StartViewChange>(&body)) handle_start_view_change(from, *change);
  if (const auto* told = std::get_if<DoViewChange>(&body)) handle_do_view_change(from, *told);
  if (silent) return;
  if (const auto* beat = std::get_if<Heartbeat>(&body)) hear(from, beat->view, beat->commit);
  if (const auto* request = std::get_if<Request>(&body)) handle_request(*request);
  if (const auto* prepare = std::get_if<Prepare>(&body)) handle_prepare(from, *prepare);
  if (const auto* ok = std::get_if<PrepareOk>(&body)) handle_prepare_ok(from, *ok);
  if (const auto* commit = std::get_if<Commit>(&body)) hear(from, commit->view, commit->commit);
  if (const auto* start = std::get_if<StartView>(&body)) {
    const bool changing = status_ == Status::changing || !on(Switch::V5_late);
    if (start->view > values().view || (start->view == values().view && changing)) enter(start->view, start->log, start->commit);
  }
  if (const auto* asked = std::get_if<GetState>(&body)) handle_get_state(from, *asked);
  if (const auto* state = std::get_if<NewState>(&body)) handle_new_state(*state);
  if (const auto* recovery = std::get_if<Recovery>(&body)) handle_recovery(from, *recovery);
}

// --- time

void Vr::tick(uint32_t ticks) {
  now_ += ticks;
  if (now_ >= silent_at_) change_view();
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
  if (leads() && disk_has_stalled()) return;
  if (leads()) return send_to(others(), Heartbeat{values().view, values().commit}, view_write_);
  if (status_ == Status::recovering) return send_to(others(), Recovery{values().starts}, view_write_);
  send_to(others(), StartViewChange{values().view}, view_write_);
  if (told_primary_) tell_primary();
}

/// Whatever had no answer for so long may be lost.
void Vr::repair() {
  repair_at_ = kNever;
  if (!waiting_.empty() && waiting_.front().sent_at + config_.resend_ticks <= now_) offer_all();
  const LogIndex last = log().length();
  if (leads() && values().commit < last) {
    // Who lacks more than the newest operation asks for it.
    if (prepared_at_ + config_.resend_ticks <= now_ && log().at(last) != nullptr) {
      prepared_at_ = now_;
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
  outbox_.send_after(write, {config_.id, to, std::move(body), starts_});
}

void Vr::take_outgoing(std::vector<Message>& out) {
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
