#include "play/schedule_steps.h"

namespace paxoscope::testing::steps {

bool has_type(const Message* message, RaftType type) {
  return message != nullptr && message->likely_type() == type;
}

bool carries_entries(const Message* message) {
  return has_type(message, RaftType::append) && !message->raft.entries.empty();
}

bool is_granted_vote(const Message* message) {
  return has_type(message, RaftType::vote_reply) && message->raft.accepted == true;
}

const Message* accepted_append(const Strike& strike, const Message* reply) {
  if (!has_type(reply, RaftType::append_reply) || reply->raft.accepted != true) return nullptr;
  return &strike.transcript().message(reply->likely_request());
}

void do_nothing(Strike& /*strike*/) {}

Condition quarters_of_a_timeout(uint32_t quarters) {
  return [quarters](Strike& s, const Message*) { return s.has_waited(quarters); };
}

Condition elected(ServerId Strike::*role) {
  return [role](Strike& s, const Message*) {
    const ServerStatus& server = s.status()[s.*role];
    if (!server.leads || server.term <= s.term) return false;
    s.term = server.term;
    return true;
  };
}

bool rival_elected(Strike& s, const Message* /*sent*/) {
  const ServerId leader = s.status().leader();
  if (leader == 0 || leader == s.leader || s.status()[leader].term <= s.term) return false;
  s.rival = leader;
  s.term = s.status()[leader].term;
  return true;
}

ScheduleStep commit_at(ServerId Strike::*role, uint32_t commands) {
  return {[=](Strike& s) {
            s.index = s.status()[s.*role].applied + commands;
            s.propose(s.*role, commands);
          },
          [=](Strike& s, const Message*) { return s.status()[s.*role].applied >= s.index; }};
}

ScheduleStep replace_leader(ServerId Strike::*deposed, ServerId Strike::*successor) {
  return {[=](Strike& s) {
            // A test of nodes has too few seeds to waste a strike on an unplanned election.
            const ServerId leader = s.status().leader();
            if (s.transcript().front_end.clients && leader != 0 && leader != s.*successor)
              s.*deposed = leader;
            s.separate(server_bit(s.*deposed));
            s.favor(s.*successor);
          },
          elected(successor)};
}

ScheduleStep strand_leader(uint32_t commands) {
  return {[=](Strike& s) {
            s.pauses_client = true;
            s.separate(s.status().minority_from(s.leader));
            s.propose(s.leader, commands);
          },
          rival_elected};
}

Steps joined(Steps first, const Steps& second) {
  first.insert(first.end(), second.begin(), second.end());
  return first;
}

}  // namespace paxoscope::testing::steps
