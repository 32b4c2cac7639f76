#include "play/node_schedules.h"

#include <algorithm>

namespace paxoscope::testing::steps {
namespace {

bool has_succeeded(Strike& s, const Message* /*sent*/) {
  return s.clients().has_result(s.operation);
}

/// Sends a write to the server in `role`, and waits until it has succeeded.
ScheduleStep write_at(ServerId Strike::*role) {
  return {[=](Strike& s) { s.operation = s.request(s.*role, OperationKind::write); }, has_succeeded};
}

/// The old leader is in touch with a majority until the election begins, and gets a read as soon as its
/// successor has confirmed a write. With `holds`, replies from before the election reach it after the read.
Steps read_at_old_leader(bool holds) {
  return {{[](Strike& s) { s.pauses_client = true; }, quarters_of_a_timeout(0)},
          write_at(&Strike::leader),
          {do_nothing, quarters_of_a_timeout(1)},
          {[=](Strike& s) {
             s.drop([&s](const Message& sent) {
               const ServerSet ends = server_bit(sent.from) | server_bit(sent.to);
               return ends == (server_bit(s.leader) | server_bit(s.follower));
             });
             if (holds)
               s.hold([&s](const Message& sent) { return sent.to == s.leader && sent.raft.term == s.term; });
           },
           [](Strike& s, const Message* sent) {
             return sent != nullptr && sent->from == s.follower &&
                    (sent->raft.pre_vote || has_type(sent, RaftType::vote_request));
           }},
          {[](Strike& s) { s.separate(server_bit(s.leader)); }, rival_elected},
          write_at(&Strike::rival),
          {[](Strike& s) {
             s.request(s.leader, OperationKind::read);
             s.release_all();
           },
           quarters_of_a_timeout(2)}};
}

/// The new leader gets a read before it has learned that its predecessor's last write is committed.
Steps read_at_new_leader() {
  return {write_at(&Strike::leader),
          {[](Strike& s) {
             s.pauses_client = true;
             s.operation = s.request(s.leader, OperationKind::write);
             s.index = s.status()[s.leader].applied;
             s.drop([&s](const Message& sent) { return sent.raft.leader_commit > s.index; });
           },
           has_succeeded},
          {[](Strike& s) {
             s.separate(server_bit(s.leader));
             s.drop([](const Message& sent) { return carries_entries(&sent); });
           },
           rival_elected},
          {[](Strike& s) { s.request(s.rival, OperationKind::read); }, quarters_of_a_timeout(2)}};
}

/// Returns whether a follower would take an entry of the leader's own term from `sent`. A request that it
/// refuses must arrive, or else the leader would never go back to the older entries.
bool spreads_own_entry(const Strike& s, const Message& sent) {
  return carries_entries(&sent) && sent.raft.entries.back().term == sent.raft.term &&
         sent.raft.log_index <= std::max(s.status()[sent.to].applied, s.index);
}

bool is_refusal_by(const Message& sent, ServerId follower) {
  return has_type(&sent, RaftType::append_reply) && sent.from == follower && sent.raft.accepted == false;
}

bool others_have_later_terms(Strike& s, const Message* /*sent*/) {
  for (const ServerId server : servers_in(s.status().all() & ~server_bit(s.leader)))
    if (s.status()[server].term <= s.term) return false;
  return true;
}

}  // namespace

Steps deposed_read(Strike& strike) {
  return strike.rng.chance_permille(400) ? read_at_new_leader()
                                         : read_at_old_leader(strike.rng.chance_permille(500));
}

Steps reelected_leader(Strike& /*strike*/) {
  return {strand_leader(4),
          {[](Strike& s) {
             // The rival hears only refusals, so it repairs the old leader's log but commits nothing.
             s.drop([&s](const Message& sent) {
               return sent.to == s.rival && carries_entries(accepted_append(s, &sent));
             });
             s.separate(0);
             s.operation = s.request(s.rival, OperationKind::write);
           },
           [](Strike& s, const Message*) { return s.status()[s.leader].newest_command >= s.operation; }},
          replace_leader(&Strike::rival, &Strike::leader),
          write_at(&Strike::leader)};
}

Steps old_entry(Strike& /*strike*/) {
  return {{[](Strike& s) {
             s.index = s.status()[s.leader].applied;
             s.drop([&s](const Message& sent) {
               return has_type(&sent, RaftType::append) && sent.from != s.leader;
             });
           },
           quarters_of_a_timeout(0)},
          strand_leader(3),
          {[](Strike& s) {
             s.separate(server_bit(s.rival));
             // A leader whose requests are all dropped learns of the later term only from a vote request.
             s.drop([&s](const Message& sent) {
               return sent.from == s.leader ? spreads_own_entry(s, sent)
                                            : has_type(&sent, RaftType::vote_request) && sent.to != s.leader;
             });
             s.hold([&s](const Message& sent) { return carries_entries(accepted_append(s, &sent)); });
           },
           elected(&Strike::leader)},
          {do_nothing, [](Strike& s, const Message*) { return !s.held().empty(); }},
          {[](Strike& s) { s.propose(s.leader, 1); }, quarters_of_a_timeout(1)},
          {[](Strike& s) { s.release_all(); }, quarters_of_a_timeout(2)}};
}

Steps repeated_refusal(Strike& /*strike*/) {
  return {{[](Strike& s) {
             s.pauses_client = true;
             s.separate(server_bit(s.follower));
           },
           quarters_of_a_timeout(0)},
          commit_at(&Strike::leader, 2),
          {[](Strike& s) {
             // A new leader begins with a nextIndex beyond the follower's log.
             s.separate(server_bit(s.leader));
             s.hold([&s](const Message& sent) { return is_refusal_by(sent, s.follower); });
           },
           rival_elected},
          {[](Strike& s) { s.separate(0); },
           [](Strike& s, const Message*) {
             return static_cast<int64_t>(s.held().size()) > s.index + 2 || s.has_waited(12);
           }},
          {[](Strike& s) { s.release_all(); }, quarters_of_a_timeout(2)}};
}

Steps minority_down(Strike& strike) {
  const ServerSet minority =
      strike.status().minority_from(strike.rng.chance_permille(500) ? strike.leader : strike.follower);
  return {{[=](Strike& s) {
             s.separate(minority);
             s.leave_out(minority);
           },
           quarters_of_a_timeout(0)}};
}

Steps stale_heartbeat(Strike& /*strike*/) {
  return {{[](Strike& s) {
             s.separate(server_bit(s.leader));
             s.drop([](const Message& sent) { return has_type(&sent, RaftType::vote_reply); });
           },
           others_have_later_terms},
          {[](Strike& s) {
             s.deafen(s.leader);
             // Its vote requests would keep any Raft without PreVote from making progress.
             s.drop([&s](const Message& sent) {
               return sent.from == s.leader &&
                      !(has_type(&sent, RaftType::append) && sent.raft.term == s.term);
             });
             s.leave_out(server_bit(s.leader));
           },
           quarters_of_a_timeout(0)}};
}

}  // namespace paxoscope::testing::steps
