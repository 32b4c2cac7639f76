#include "play/schedules.h"

#include "play/clerk_schedules.h"
#include "play/node_schedules.h"
#include "play/schedule_steps.h"

namespace paxoscope::testing {
namespace {

using namespace steps;

int64_t last_index_of(const Message& append) {
  return append.raft.log_index.value_or(0) + static_cast<int64_t>(append.raft.entries.size());
}

/// Lets the server in `role` stand for election although its log should disqualify it, and gives it a
/// command.
Steps tempt_voters(ServerId Strike::*deposed, ServerId Strike::*candidate) {
  return {{replace_leader(deposed, candidate).begin,
           [won = elected(candidate)](Strike& s, const Message* sent) {
             return won(s, sent) || s.has_waited(12);
           }},
          {[=](Strike& s) { s.propose(s.*candidate, 1); }, quarters_of_a_timeout(1)}};
}

Steps late_append(Strike& strike) {
  const bool heartbeat = strike.rng.chance_permille(300);
  return {{[=](Strike& s) { s.propose(s.leader, heartbeat ? 0 : 1); },
           [=](Strike& s, const Message* sent) {
             if (!has_type(sent, RaftType::append) || sent->to != s.follower ||
                 carries_entries(sent) == heartbeat)
               return false;
             s.hold_one(*sent);
             s.message = sent->id;
             s.index = last_index_of(*sent);
             return true;
           }},
          {[](Strike& s) { s.propose(s.leader, 1); },
           [](Strike& s, const Message* sent) {
             const Message* append = accepted_append(s, sent);
             return append != nullptr && append->to == s.follower && last_index_of(*append) > s.index;
           }},
          {[](Strike& s) { s.release_all(); },
           [](Strike& s, const Message* sent) {
             return (sent != nullptr && sent->likely_request() == s.message) || s.has_waited(1);
           }},
          replace_leader(&Strike::leader, &Strike::follower)};
}

bool is_reply_to_leader(const Strike& s, const Message& sent) {
  return sent.likely_type() == RaftType::append_reply && sent.to == s.leader;
}

/// The replies arrive when the leader's log has grown by entries that nobody else has.
Steps replies_after_more_entries() {
  return {{[](Strike& s) {
             s.hold([&s](const Message& sent) { return is_reply_to_leader(s, sent); });
             s.propose(s.leader, 1);
           },
           [](Strike& s, const Message*) { return s.has_waited(2) && !s.held().empty(); }},
          {[](Strike& s) {
             s.separate(server_bit(s.leader));
             s.propose(s.leader, 3);
           },
           quarters_of_a_timeout(1)},
          {[](Strike& s) { s.release_all(); }, quarters_of_a_timeout(2)}};
}

/// The replies arrive when the same server leads again, with other entries at the indexes that they
/// acknowledge. If they are not held, the leader may instead remember the acknowledgements from its earlier
/// term.
Steps replies_in_a_later_term(bool holds) {
  return {{[=](Strike& s) {
             if (holds) s.hold([&s](const Message& sent) { return is_reply_to_leader(s, sent); });
           },
           quarters_of_a_timeout(holds ? 1 : 0)},
          strand_leader(4),
          commit_at(&Strike::rival, 1),
          {[](Strike& s) {
             s.hold({});
             s.separate(0);
           },
           [](Strike& s, const Message*) { return s.status()[s.leader].applied >= s.index; }},
          {[](Strike& s) {
             replace_leader(&Strike::rival, &Strike::leader).begin(s);
             // A fresh reply from the first minority would correct what the leader remembers.
             s.hold([&s](const Message& sent) {
               return sent.raft.type == RaftType::append && sent.from == s.leader &&
                      contains(s.status().minority_from(s.leader), sent.to);
             });
           },
           elected(&Strike::leader)},
          {[](Strike& s) {
             // This minority lies before the leader, so it shares no follower with the first one.
             const uint32_t size = s.status().size();
             s.separate(s.status().minority_from(s.status().after(s.leader, size + 1 - (size - 1) / 2)));
             s.propose(s.leader, 4);
           },
           quarters_of_a_timeout(1)},
          {[](Strike& s) { s.release_all(); }, quarters_of_a_timeout(2)}};
}

Steps stale_reply(Strike& strike) {
  // With three servers, an entry that a follower has acknowledged is on a majority, and is rarely replaced.
  if (strike.rng.chance_permille(strike.status().size() > 3 ? 200 : 750)) return replies_after_more_entries();
  return replies_in_a_later_term(strike.rng.chance_permille(500));
}

Steps stale_vote(Strike& /*strike*/) {
  return {{[](Strike& s) {
             s.drop([&s](const Message& sent) {
               return sent.raft.type == RaftType::append ||
                      (sent.raft.type == RaftType::vote_request && sent.from != s.follower);
             });
             s.hold([&s](const Message& sent) { return is_granted_vote(&sent) && sent.to == s.follower; });
           },
           [](Strike& s, const Message* sent) {
             if (!has_type(sent, RaftType::vote_request) || sent->from != s.follower) return false;
             if (s.held().size() < s.status().size() / 2) return false;
             const Message& vote = s.transcript().message(s.held().back());
             if (vote.reply_to == 0 || sent->raft.term <= s.transcript().message(vote.reply_to).raft.term)
               return false;
             s.drop([](const Message& other) { return other.raft.type == RaftType::vote_request; });
             return true;
           }},
          {[](Strike& s) { s.release_all(); }, quarters_of_a_timeout(1)}};
}

Steps figure_8(Strike& /*strike*/) {
  return {{[](Strike& s) {
             // The rival must append its entry without sending it.
             s.drop([&s](const Message& sent) {
               return sent.raft.type == RaftType::append && sent.from != s.leader;
             });
           },
           quarters_of_a_timeout(0)},
          strand_leader(1),
          {[](Strike& s) {
             s.separate(server_bit(s.rival));
             s.propose(s.rival, 1);
             s.favor(s.leader);
           },
           elected(&Strike::leader)},
          {do_nothing, quarters_of_a_timeout(6)},
          replace_leader(&Strike::leader, &Strike::rival),
          commit_at(&Strike::rival, 1)};
}

Steps short_candidate(Strike& strike) {
  // The candidate's log is either shorter than the voters', or longer but from an earlier term.
  if (strike.rng.chance_permille(500))
    return joined({strand_leader(4), commit_at(&Strike::rival, 1)},
                  tempt_voters(&Strike::rival, &Strike::leader));
  return joined({{[](Strike& s) { s.separate(server_bit(s.follower)); }, quarters_of_a_timeout(0)},
                 commit_at(&Strike::leader, 2)},
                tempt_voters(&Strike::leader, &Strike::follower));
}

Steps stale_tail(Strike& /*strike*/) {
  return {strand_leader(3),
          commit_at(&Strike::rival, 3),
          {[](Strike& s) {
             s.hold([&s](const Message& sent) { return carries_entries(&sent) && sent.to == s.leader; });
             s.separate(0);
           },
           quarters_of_a_timeout(3)},
          {[](Strike& s) { s.release_all(); }, quarters_of_a_timeout(2)}};
}

/// Returns a held request of the same term as `request` from another candidate, or 0.
MessageId rival_request(const Strike& s, const Message& request) {
  for (const MessageId id : s.held())
    if (const Message& other = s.transcript().message(id);
        other.from != request.from && other.raft.term == request.raft.term)
      return id;
  return 0;
}

// The voter is the old leader, because it is the one server that does not time out and vote for itself.
Steps crash_after_vote(Strike& strike) {
  // If refusals tell the voter of the new term first, its vote is the only thing that the request changes.
  const bool learns_term_first = strike.rng.chance_permille(400);
  return {{[](Strike& s) { s.pauses_client = true; }, quarters_of_a_timeout(2)},
          {[=](Strike& s) {
             s.hold([&s](const Message& sent) {
               return sent.raft.type == RaftType::vote_request && sent.to == s.leader;
             });
             s.drop([=, &s](const Message& sent) {
               if (sent.raft.type != RaftType::append) return sent.raft.type == RaftType::vote_request;
               return !learns_term_first || s.status()[sent.to].term <= s.term;
             });
           },
           [](Strike& s, const Message* sent) {
             if (!has_type(sent, RaftType::vote_request) || sent->to != s.leader) return false;
             const MessageId first = rival_request(s, *sent);
             if (first == 0) return false;
             s.message = sent->id;
             s.release(first);
             return true;
           }},
          {do_nothing,
           [](Strike& s, const Message* sent) { return is_granted_vote(sent) && sent->from == s.leader; }},
          {[](Strike& s) {
             s.restart(s.leader);
             s.release(s.message);
           },
           quarters_of_a_timeout(1)}};
}

Steps crash_after_ack(Strike& /*strike*/) {
  return {{[](Strike& s) {
             s.separate(s.status().minority_from(s.status().after(s.leader, 1)));
             s.propose(s.leader, 1);
           },
           [](Strike& s, const Message* sent) {
             if (!carries_entries(accepted_append(s, sent))) return false;
             s.restart(sent->from);
             return true;
           }},
          {[](Strike& s) { s.separate(server_bit(s.leader)); }, rival_elected},
          commit_at(&Strike::rival, 1)};
}

/// Cuts off the follower until the leader has compacted entries that the follower lacks.
Steps leave_follower_behind() {
  return {{[](Strike& s) { s.separate(server_bit(s.follower)); }, quarters_of_a_timeout(0)},
          commit_at(&Strike::leader, 12)};
}

Steps late_snapshot(Strike& /*strike*/) {
  return joined(leave_follower_behind(),
                {{[](Strike& s) { s.separate(0); },
                  [](Strike& s, const Message* sent) {
                    if (!has_type(sent, RaftType::snapshot) || sent->to != s.follower) return false;
                    s.hold_one(*sent);
                    s.leader = sent->from;
                    s.index = s.status()[s.leader].applied;
                    return true;
                  }},
                 {[](Strike& s) { s.propose(s.leader, static_cast<uint32_t>(s.rng.between(1, 12))); },
                  [](Strike& s, const Message*) { return s.status()[s.follower].applied > s.index; }},
                 {[](Strike& s) { s.release_all(); }, quarters_of_a_timeout(2)}});
}

constexpr TimeUs kSlowServiceUs = 100'000;

/// A snapshot reaches the follower while its service is still working through earlier entries.
Steps snapshot_overtakes_applier(Strike& strike) {
  const auto backlog = static_cast<uint32_t>(strike.rng.between(3, 24));
  const auto hears_of_commit = [](Strike& s, const Message* sent) {
    const Message* append = accepted_append(s, sent);
    return (append != nullptr && append->to == s.follower && append->raft.leader_commit >= s.index) ||
           s.has_waited(2);
  };
  return joined(
      joined({{[](Strike& s) { s.slow_down(s.follower, kSlowServiceUs); }, quarters_of_a_timeout(0)},
              commit_at(&Strike::leader, backlog),
              {do_nothing, hears_of_commit}},
             leave_follower_behind()),
      {{[](Strike& s) {
          s.separate(0);
          s.propose(s.leader, 1);
        },
        [](Strike& s, const Message* sent) {
          return has_type(sent, RaftType::snapshot) && sent->to == s.follower;
        }},
       {[](Strike& s) { s.propose(s.status().latest_leader(), static_cast<uint32_t>(s.rng.between(0, 12))); },
        [](Strike& s, const Message*) { return s.status()[s.follower].applied > s.index; }}});
}

/// The follower compacts entries that the leader keeps sending, because the leader lags and hears no replies.
Steps follower_compacts_first() {
  return {{[](Strike& s) {
             s.slow_down(s.leader, kSlowServiceUs);
             s.drop([&s](const Message& sent) { return sent.from == s.follower && sent.reply_to != 0; });
             s.index = s.status()[s.leader].applied + 11;
             s.propose(s.leader, 12);
           },
           [](Strike& s, const Message*) { return s.status()[s.follower].applied >= s.index; }},
          {[](Strike& s) {
             s.drop({});
             s.propose(s.leader, 2);
           },
           quarters_of_a_timeout(4)}};
}

Steps slow_service(Strike& strike) {
  return strike.rng.chance_permille(650) ? snapshot_overtakes_applier(strike) : follower_compacts_first();
}

constexpr ScheduleInfo kSchedules[] = {
    {"stale-vote", Part::election, "votes arrive during the candidate's next election", stale_vote},
    {"late-append", Part::log, "an AppendEntries arrives after a newer one", late_append},
    {"stale-reply", Part::log, "replies arrive after the leader's log or term has changed", stale_reply},
    {"figure-8", Part::log, "an entry of an old term reaches a majority, and a rival then overwrites it",
     figure_8},
    {"short-candidate", Part::log, "only a server that lacks a committed entry may ask for votes",
     short_candidate},
    {"stale-tail", Part::log, "a deposed leader gets heartbeats, but no entries", stale_tail},
    {"crash-after-vote", Part::persist, "a voter restarts between two requests of one term",
     crash_after_vote},
    {"crash-after-ack", Part::persist, "a follower restarts just after it has acknowledged an entry",
     crash_after_ack},
    {"late-snapshot", Part::snapshot, "a snapshot arrives after the follower has applied beyond it",
     late_snapshot},
    {"slow-service", Part::snapshot, "one server's service is slow, so snapshots overtake entries",
     slow_service},
    {"deposed-read", Part::store, "a read reaches a deposed leader, or a new one before its first commit",
     deposed_read, true},
    {"reelected-leader", Part::store,
     "a leader commits other entries at the indexes that its clients wait for", reelected_leader, true},
    {"old-entry", Part::log, "an old entry is acknowledged just after the leader has appended a new one",
     old_entry, true},
    {"repeated-refusal", Part::log, "many refusals of the same AppendEntries arrive together",
     repeated_refusal, true},
    {"minority-down", Part::election, "a minority stays cut off, and the majority must make progress",
     minority_down, true},
    {"stale-heartbeat", Part::election,
     "a deposed leader's heartbeats keep arriving while there is no leader", stale_heartbeat, true},
    {"late-request", Part::log, "a Clerk's request arrives after its next one", late_request, false, true},
    {"replaced-entry", Part::log, "a new leader's entry takes the index at which a request waits",
     replaced_entry, false, true},
    {"isolated-get", Part::log, "a Get reaches a deposed leader after its successor's write", isolated_get,
     false, true},
    {"hidden-commit", Part::log, "a write commits although its leader is deposed before it can reply",
     hidden_commit, false, true},
    {"slow-commit", Part::log, "an entry commits 3 s late, after its handler may have given up", slow_commit,
     false, true},
    {"leader-down", Part::log, "the leader that the Clerks know stays unreachable", leader_down, false, true},
    {"long-retry", Part::log, "a Clerk reaches no server for 25 s", long_retry, false, true},
    {"submit-during-replay", Part::persist, "Clerks submit while restarted servers replay their logs",
     submit_during_replay, false, true},
    {"retry-around-snapshot", Part::snapshot,
     "one write is retried before a restart from snapshots, and one after it", retry_around_snapshot, false,
     true},
    {"stale-snapshot", Part::snapshot, "a follower gets an old snapshot late, and is then elected",
     stale_snapshot, false, true},
    {"long-log", Part::snapshot, "one Clerk writes one key 250 times, for the limits on sizes", long_log,
     false, true},
    {"late-get", Part::log, "a write is followed by its Clerk's older Get, and then by a duplicate", late_get,
     false, true},
    {"waiting-handler", Part::log, "a deposed leader is elected again while its handler still waits",
     waiting_handler, false, true},
    {"retry-after-snapshot", Part::snapshot,
     "a write is retried after every server has restarted from a snapshot", retry_after_snapshot, false,
     true},
};

}  // namespace

std::span<const ScheduleInfo> schedules() {
  return kSchedules;
}

const ScheduleInfo* find_schedule(std::string_view name) {
  for (const ScheduleInfo& schedule : kSchedules)
    if (name == schedule.name) return &schedule;
  return nullptr;
}

bool can_play(const ScheduleInfo& schedule, const TestPlan& plan) {
  if (schedule.needs_clerks != plan.front_end.has_clerks()) return false;
  if (schedule.nodes_only && !plan.front_end.clients) return false;
  if (plan.front_end.clients && schedule.part == Part::snapshot) return false;
  if (plan.front_end.clients && schedule.part == Part::persist)
    return plan.front_end.restarts && plan.part >= Part::log;
  return schedule.part <= plan.part;
}

}  // namespace paxoscope::testing
