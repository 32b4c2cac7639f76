// Raft, elections: terms, votes, PreVote, CheckQuorum (rules R1, R2, R8, R9). Part of raft.h.
#pragma once

namespace paxoscope::raft {

template <class T, class Log, class State, class Observer>
void Raft<T, Log, State, Observer>::reset_election_timer() {
  backoff_.disturb(now_);
  election_timer_.reset();
}

template <class T, class Log, class State, class Observer>
Servers Raft<T, Log, State, Observer>::others_who_vote() const {
  Servers others = membership_->voters;
  for (ServerId id : membership_->outgoing) others.add(id);
  others.remove(config_.id);
  return others;
}

/// R9: it has heard a leader within the least election timeout, or leads itself.
template <class T, class Log, class State, class Observer>
bool Raft<T, Log, State, Observer>::hears_leader() const {
  if (role_ == Role::leader || now_ < promises_.inherited_until() || bound_by_promise()) return true;
  return role_ == Role::follower && leader_ != 0 && now_ - heard_at_ < config_.election_ticks;
}

template <class T, class Log, class State, class Observer>
bool Raft<T, Log, State, Observer>::up_to_date(LogIndex last_index, Term last_term) const {
  return !ends_in_older_term(last_term) && !is_shorter_in_same_term(last_index, last_term);
}

/// R2: explains a refusal by the values that decided it. The last indexes matter only if the last terms are equal.
template <class T, class Log, class State, class Observer>
void Raft<T, Log, State, Observer>::note_outdated_log(const char* sentence, ServerId candidate, LogIndex last_index,
                                                      Term last_term) {
  const NoteValue who = note_server("candidate", candidate);
  const NoteValue its_term = note_count("candidate's last term", last_term);
  const NoteValue own_term = note_count("own last term", storage_.marks.last_term());
  if (ends_in_older_term(last_term)) return note(Rule::R2, sentence, {who, its_term, own_term});
  note(Rule::R2, sentence,
       {who, its_term, own_term, note_index("candidate's last index", last_index), note_index("own last index", log_length())});
}

template <class T, class Log, class State, class Observer>
void Raft<T, Log, State, Observer>::campaign(bool transfer) {
  reset_election_timer();
  PAXO_LINE(lines_, "timeout.restart", "{} ms", election_timeout_ticks(), line_server(leader_), role_ == Role::candidate);
  if (!may_campaign()) return;
  if (config_.pre_vote && !transfer &&
      PAXO_STEP(lines_, "timeout.prevote", on(Switch::R8_prevote), true, "{}, {}\n{}, {}", term() + 1,
                line_server(config_.id), log_length(), storage_.marks.last_term()))
    pre_campaign();
  else
    hold_election(transfer);
}

/// R8: asks without raising the term.
template <class T, class Log, class State, class Observer>
void Raft<T, Log, State, Observer>::pre_campaign() {
  role_ = Role::pre_candidate;
  leader_ = 0;
  moved(Move::follower);
  tally_.begin(config_.id);
  note(Rule::R8, "{s} sends PreVote for term {0}: it checks that it could win before it increments its term", {note_count("term", term() + 1)});
  for (ServerId peer : others_who_vote()) {
    PreVoteRequest& request = send<PreVoteRequest>(peer, term() + 1);
    request.last_index = log_length();
    request.last_term = storage_.marks.last_term();
  }
  count_votes();
}

/// R1: the new term and the vote for itself are one write, and the requests leave after it.
template <class T, class Log, class State, class Observer>
void Raft<T, Log, State, Observer>::hold_election(bool transfer) {
  PAXO_ASSERT(role_ != Role::leader);
  PAXO_LINE(lines_, "elect.term", "{} → {}", term(), term() + 1);
  PAXO_LINE(lines_, "elect.vote", "{} → {}", line_server(values().vote), line_server(config_.id));
  if (role_ == Role::pre_candidate && !uses(Optimization::step_down_restart)) reset_election_timer();
  become_follower(term() + 1, 0);
  PAXO_ASSERT(values().vote == 0 || term() == UINT32_MAX);  // §5.2: one vote per term. The last term has no successor.
  backoff_.start_election(term());
  role_ = Role::candidate;
  edit().vote = config_.id;
  tally_.begin(config_.id);
  moved(Move::candidate);
  note(Rule::R1, "{s} becomes a candidate in term {0}: it votes for itself and sends RequestVote",
       {note_count("term", term()), note_index("log length", log_length()),
        note_count("last term", storage_.marks.last_term())});
  const Write write = commit_writes();
  (void)PAXO_STEP(lines_, "elect.persist", on(Switch::R1_durable), !write.done(storage_.state.durable()), "{}, {}", term(),
                  line_server(values().vote));
  PAXO_LINE(lines_, "elect.send", "{}, {}\n{}, {}", term(), line_server(config_.id), log_length(), storage_.marks.last_term());
  for (ServerId peer : others_who_vote())
    send_after(write, peer, VoteRequest{log_length(), storage_.marks.last_term(), transfer});
  count_votes();
}

template <class T, class Log, class State, class Observer>
void Raft<T, Log, State, Observer>::count_votes(bool after_reply) {
  if (role_ != Role::candidate && role_ != Role::pre_candidate) return;
  const bool own_counts =
      role_ == Role::pre_candidate || !on(Switch::R1_durable) || term_write_.done(storage_.state.durable());
  const VoteResult result = quorum_vote(*membership_, [&](ServerId id) {
    if (id == config_.id && !own_counts) return Vote::missing;
    return tally_.vote_of(id);
  });
  const bool concedes = uses(Optimization::early_concession);
  const bool ends = result == VoteResult::won || (result == VoteResult::lost && concedes);
  if (!ends && !after_reply) return;
  if (concedes && PAXO_IF(lines_, "tally.lost", result == VoteResult::lost, "{}", line_value(tally_.refused())))
    return become_follower(term(), 0);
  if (PAXO_IF(lines_, "tally.pending", result != VoteResult::won, "{}", line_value(tally_.granted()), membership_->voters.size() / 2 + 1,
              membership_->joint(), own_counts, result == VoteResult::lost))
    return;
  if (PAXO_IF(lines_, "tally.prevote", role_ == Role::pre_candidate, ""))
    hold_election(false);
  else
    become_leader();
}

template <class T, class Log, class State, class Observer>
void Raft<T, Log, State, Observer>::become_leader() {
  PAXO_ASSERT(role_ == Role::candidate && (values().vote == config_.id || !on(Switch::R1_once)));  // Election Safety
  role_ = Role::leader;
  leader_ = config_.id;
  election_timer_.restart();
  heartbeat_elapsed_ = 0;
  heartbeat_due_ = true;
  lease_.begin_term();
  rounds_.begin_term();
  timeout_now_sent_ = false;
  heard_count_ = 0;
  persisted_at_collect_ = own_match();
  own_reads_.request_again();
  progress_.clear();
  refresh_progress();
  moved(Move::leader);
  note(Rule::R1, "{s} becomes leader in term {0}: a majority voted for it",
       {note_count("term", term()), note_count("votes", tally_.granted().size())});
  PAXO_LINE(lines_, "lead.become", "term {}\n{}", term(), log_length() + 1);
  if (uses(Optimization::no_op) && PAXO_STEP(lines_, "lead.no-op", on(Switch::R5_noop), true, "index {}", log_length() + 1))
    append(T{}, Mark{term(), EntryKind::no_op, nullptr});
  PAXO_LINE(lines_, "lead.announce", "");
}

/// A newer term, or the end of the own part in this one. `leader`: of that term, if it is known.
template <class T, class Log, class State, class Observer>
void Raft<T, Log, State, Observer>::become_follower(Term term, ServerId leader) {
  PAXO_ASSERT(term >= values().term || values().term == UINT32_MAX);  // §5.1: currentTerm never decreases.
  if (term > values().term) {
    edit().term = term;
    edit().vote = 0;
    term_dirty_ = true;
    drop_superseded_messages(term);
    agreed_ = reported_ = 0;
    answer_due_ = false;
    due_beat_ = {};
    pending_acks_.clear();
    incoming_.reset();
    leader_ = 0;
  }
  if (role_ == Role::leader || (role_ != Role::follower && uses(Optimization::step_down_restart))) reset_election_timer();
  if (role_ == Role::leader) {
    commit_membership_ = nullptr;
    progress_.clear();
    pending_reads_.clear();
    if (wanted_)
      note(Rule::R7, "{s} abandons the membership change: it is no longer leader, so the request must go to the new leader", {});
    wanted_.reset();
    transfer_to_ = 0;
    timeout_now_due_ = heartbeat_due_ = false;
    leader_ = 0;
  }
  role_ = Role::follower;
  moved(Move::follower);
  if (leader != 0)
    follow(leader);
  else
    leader_ = 0;
}

/// The leader of this term was heard.
template <class T, class Log, class State, class Observer>
void Raft<T, Log, State, Observer>::follow(ServerId leader) {
  if (role_ != Role::follower) become_follower(term(), 0);
  if (leader_ != leader) {
    leader_ = leader;
    own_reads_.request_again();
  }
  heard_at_ = now_;
  election_timer_.restart();
  relax_timeout();
}

/// What the term of a message means. False: the message is done with.
template <class T, class Log, class State, class Observer>
bool Raft<T, Log, State, Observer>::take_term(const Message<T>& m) {
  if (m.term == 0) return true;
  if (std::holds_alternative<PreVoteRequest>(m.body)) {
    if (m.term >= term()) return true;
    (void)PAXO_IF(lines_, "prevote.stale", true, "{} ≤ {}", m.term, term());
    send<PreVoteAnswer>(m.from).granted = false;
    return false;
  }
  if (!PAXO_IF(lines_, term_lines(m).stale, m.term < term(), "{} < {}", m.term, term())) {
    if (!PAXO_IF(lines_, term_lines(m).newer, m.term > term(), "{} > {}", m.term, term())) return true;
    const auto* answer = std::get_if<PreVoteAnswer>(&m.body);
    if (answer != nullptr && PAXO_IF(lines_, "term.prevote", answer->granted, "")) return true;
    const auto* request = std::get_if<VoteRequest>(&m.body);
    // R11: a leader that transfers its leadership has given up its lease.
    if (request != nullptr && request->transfer) promises_.release();
    if (request != nullptr && !request->transfer && config_.check_quorum &&
        PAXO_RULE(lines_, "vote.sticky", on(Switch::R9_sticky), hears_leader(), "{}", line_server(leader_))) {
      note(Rule::R9, "{s} ignores {0}'s RequestVote: it has recently heard from the leader of term {1}",
           {note_server("candidate", m.from), note_count("term", term())});
      return false;
    }
    PAXO_LINE(lines_, term_lines(m).adopt, "{} → {}\n{} → null", term(), m.term, line_server(values().vote));
    become_follower(m.term, 0);
    return true;
  }
  if (std::holds_alternative<VoteRequest>(m.body)) {
    send_after(written_term(), m.from, VoteAnswer{false});
  } else if (std::holds_alternative<AppendEntries<T>>(m.body) || std::holds_alternative<Heartbeat>(m.body) ||
             std::holds_alternative<InstallSnapshot<T>>(m.body)) {
    // R9: otherwise a server whose term ran ahead would neither follow nor be voted for.
    if (PAXO_STEP(lines_, term_lines(m).refuse, on(Switch::R9_free), true, "{}", term())) refuse_stale_leader(m);
  }
  return false;
}

/// An ordinary reply names index 0, so that a receiver who leads the newer term by then takes it for an outdated one.
template <class T, class Log, class State, class Observer>
void Raft<T, Log, State, Observer>::refuse_stale_leader(const Message<T>& m) {
  if (uses(Optimization::refused_message) || std::holds_alternative<Heartbeat>(m.body))
    send<Refused>(m.from);
  else if (std::holds_alternative<InstallSnapshot<T>>(m.body))
    send<SnapshotAnswer>(m.from);
  else
    send_after(written_term(), m.from, AppendAnswer{.taken = false, .has_hint = false});
}

template <class T, class Log, class State, class Observer>
void Raft<T, Log, State, Observer>::handle_pre_vote_request(ServerId from, Term term, const PreVoteRequest& m) {
  const bool hears = hears_leader();
  const bool good = up_to_date(m.last_index, m.last_term);
  const bool granted = !PAXO_IF(lines_, "prevote.stale", term <= values().term, "{} ≤ {}", term, values().term) &&
                       !PAXO_IF(lines_, "prevote.leader", hears, "{}", line_server(leader_)) &&
                       !PAXO_IF(lines_, "prevote.log", !good, "{}, {}", log_length(), storage_.marks.last_term());
  if (granted) PAXO_LINE(lines_, "prevote.grant", "{}, true", term);
  if (hears)
    note(Rule::R8, "{s} rejects {0}'s PreVote: it has recently heard from the leader of term {1}",
         {note_server("candidate", from), note_count("term", values().term)});
  else if (!good)
    note_outdated_log("{s} rejects {0}'s PreVote: its own log is more up-to-date", from, m.last_index, m.last_term);
  PreVoteAnswer& answer = send<PreVoteAnswer>(from, granted ? term : values().term);
  answer.granted = granted;
}

template <class T, class Log, class State, class Observer>
void Raft<T, Log, State, Observer>::handle_pre_vote_answer(ServerId from, Term term, const PreVoteAnswer& m) {
  if (PAXO_IF(lines_, "tally.role", role_ != Role::pre_candidate || (m.granted && term != values().term + 1), "")) return;
  tally_.record(from, m.granted);
  PAXO_LINE(lines_, "tally.add", "{}", line_value(tally_.granted()));
  count_votes(true);
}

template <class T, class Log, class State, class Observer>
void Raft<T, Log, State, Observer>::handle_vote_request(ServerId from, const VoteRequest& m) {
  // R10: whoever asks knows the newer membership; a learner that was promoted may not have heard of it.
  if (!membership_->votes(config_.id) && !PAXO_STEP(lines_, "vote.learner", on(Switch::R10_vote), true, "")) return;
  const bool heeds_leader = uses(Optimization::known_leader_refusal);
  const bool free = values().vote == from || (values().vote == 0 && (leader_ == 0 || !heeds_leader));
  const bool good = up_to_date(m.last_index, m.last_term) || !on(Switch::R2_uptodate);
  const Term own_term = storage_.marks.last_term();
  const auto is_shorter = [&] {
    // The textbook listing has a line for each half of this condition.
    if (PAXO_TRACING(lines_) && PAXO_IF(lines_, "vote.same-term", m.last_term == own_term, "{} = {}", m.last_term, own_term))
      (void)PAXO_RULE(lines_, "vote.shorter", on(Switch::R2_uptodate), m.last_index < log_length(), "{} < {}", m.last_index,
                      log_length());
    return PAXO_RULE(lines_, "vote.log-index", on(Switch::R2_uptodate), is_shorter_in_same_term(m.last_index, m.last_term),
                     "{} = {}\n{} < {}", m.last_term, own_term, m.last_index, log_length());
  };
  // Disabling R1.once changes nothing for a candidate that the election restriction refuses.
  if (PAXO_RULE(lines_, "vote.once", on(Switch::R1_once), !free && (on(Switch::R1_once) || good), heeds_leader ? "{}\n{}" : "{}",
                line_server(values().vote), line_server(leader_)) ||
      PAXO_RULE(lines_, "vote.log-term", on(Switch::R2_uptodate), ends_in_older_term(m.last_term), "{} < {}", m.last_term,
                own_term) ||
      is_shorter()) {
    if (!good)
      note_outdated_log("{s} refuses to vote for {0}: its own log is more up-to-date", from, m.last_index, m.last_term);
    else if (values().vote != 0)
      note(Rule::R1, "{s} refuses to vote for {0}: it has already voted for {2} in term {1}",
           {note_server("candidate", from), note_count("term", term()), note_server("votedFor", values().vote)});
    else
      note(Rule::R1, "{s} refuses to vote for {0}: {2} is already the leader of term {1}",
           {note_server("candidate", from), note_count("term", term()), note_server("leader", leader_)});
    send_after(written_term(), from, VoteAnswer{false});
    return;
  }
  // Stickiness covers only requests with a newer term, but any other message may have brought that term first.
  if (PAXO_IF(lines_, "vote.lease", bound_by_promise() && !m.transfer && values().vote != from, ""))
    return note(Rule::R12, "{s} ignores {0}'s RequestVote: a leader's lease may still rely on its promise not to vote",
                {note_server("candidate", from), note_count("term", term())});
  PAXO_LINE(lines_, "vote.grant", "{} → {}", line_server(values().vote), line_server(from));
  PAXO_ASSERT(free || !on(Switch::R1_once));  // §5.2: one vote per term.
  PAXO_ASSERT(up_to_date(m.last_index, m.last_term) || !on(Switch::R2_uptodate));  // §5.4.1: the election restriction.
  if (values().vote != from) {
    edit().vote = from;
    term_dirty_ = true;
  }
  if (role_ == Role::pre_candidate) role_ = Role::follower;
  reset_election_timer();
  note(Rule::R1, "{s} votes for {0} in term {1}", {note_server("candidate", from), note_count("term", term())});
  const Write write = written_term();
  (void)PAXO_STEP(lines_, "vote.persist", on(Switch::R1_durable), !write.done(storage_.state.durable()), "{}, {}", term(),
                  line_server(from));
  PAXO_LINE(lines_, "vote.reply", "{}, true", term());
  send_after(write, from, VoteAnswer{true});
}

template <class T, class Log, class State, class Observer>
void Raft<T, Log, State, Observer>::handle_vote_answer(ServerId from, const VoteAnswer& m) {
  if (PAXO_IF(lines_, "tally.role", role_ != Role::candidate, "")) return;
  tally_.record(from, PAXO_IF(lines_, "tally.granted", m.granted, ""));
  PAXO_LINE(lines_, "tally.add", "{}", line_value(tally_.granted()));
  count_votes(true);
}

template <class T, class Log, class State, class Observer>
void Raft<T, Log, State, Observer>::handle_timeout_now() {
  if (role_ == Role::leader) return;
  note(Rule::R11, "{s} starts an election immediately: the leader sent TimeoutNow to transfer leadership", {note_count("term", term())});
  PAXO_LINE(lines_, "transfer.elect", "");
  promises_.release();
  campaign(true);
}

/// R9: once per election timeout a leader looks whether it heard a quorum since.
template <class T, class Log, class State, class Observer>
void Raft<T, Log, State, Observer>::check_quorum() {
  const bool heard = quorum_vote(*membership_, [&](ServerId id) {
                       const Progress<T>* p = find(id);
                       return id == config_.id || (p != nullptr && p->active) ? Vote::yes : Vote::no;
                     }) == VoteResult::won;
  const Servers& voters = membership_->voters;
  heard_count_ = voters.contains(config_.id) ? 1 : 0;
  // Who is new counts as active until the next check, answered or not.
  for (const Progress<T>& p : progress_) heard_count_ += p.active && p.acked_round != 0 && voters.contains(p.id) ? 1 : 0;
  for (Progress<T>& p : progress_) p.active = false;
  if (!config_.check_quorum ||
      !PAXO_RULE(lines_, "check.quorum", on(Switch::R9_quorum), !heard, "{} of {}", heard_count_, voters.size()))
    return;
  note(Rule::R9, "{s} steps down in term {0}: it has not heard from a majority for an election timeout (CheckQuorum)",
       {note_count("term", term()), with_id(kQuorumConnectedNote, note_boolean("quorum-connected", false))});
  backoff_.abandon_replies(now_ - std::min<uint64_t>(now_, min_election_ticks()));
  become_follower(term(), 0);
}

/// R9: with PreVote or CheckQuorum, a follower that hears the leader refuses to vote. A leader that needs its own stalled
/// disk for a majority would therefore block the healthy servers forever, so it steps down.
template <class T, class Log, class State, class Observer>
void Raft<T, Log, State, Observer>::check_disk() {
  if (role_ != Role::leader) return;
  const bool stalled = watchdog_.check(min_election_ticks(), storage_.state.written(), storage_.state.durable());
  const bool commits = commit_index() >= std::exchange(length_at_last_check_, log_length());
  if (!config_.pre_votes() && !config_.sticky()) return;
  // With fewer than two other voters, there is no majority without this server.
  if (!PAXO_RULE(lines_, "check.disk", on(Switch::R9_disk), stalled && !commits && others_who_vote().size() >= 2, "")) return;
  note(Rule::R9, "{s} steps down in term {0}: it cannot commit because its own disk has stalled",
       {note_count("term", term()), note_index("commitIndex", commit_index()), note_index("log length", log_length())});
  become_follower(term(), 0);
}

}  // namespace paxoscope::raft
