#include "play/clerk_schedules.h"

#include <memory>
#include <utility>

namespace paxoscope::testing::steps {
namespace {

using Fate = ClerkPool::Fate;
constexpr uint32_t kVictim = 4, kWitness = 5, kFirstBurstClerk = 6;
constexpr const char* kKey = kClerkKeys[0];
constexpr const char* kOtherKey = kClerkKeys[1];
/// Enough to exceed maxraftstate, however briefly a solution encodes its entries.
constexpr uint32_t kWritesPerSnapshot = 40;

Condition is_idle(uint32_t clerk) {
  return [clerk](Strike& s, const Message*) { return s.clerks().is_idle(clerk); };
}

/// Lets a Clerk perform an operation, and waits until it has returned.
ScheduleStep perform(uint32_t clerk, ClerkAction action, const char* key = kKey) {
  return {[=](Strike& s) {
            s.pauses_client = true;
            s.clerks().enqueue(clerk, action, key);
          },
          is_idle(clerk)};
}

Steps perform_many(uint32_t count, uint32_t clerk, ClerkAction action, const char* key) {
  return Steps(count, perform(clerk, action, key));
}

/// Lets both Clerks find the leader, and the key's version.
Steps warm_up() {
  return {perform(kVictim, ClerkAction::append), perform(kWitness, ClerkAction::get)};
}

/// Sets a rule for the victim's calls alone.
void rule_victim(Strike& s, std::function<Fate(const ClerkCall&, bool is_reply)> rule) {
  s.clerks().set_rule(
      [rule = std::move(rule)](const ClerkCall& call, const ClerkOperation& operation, bool is_reply) {
        return operation.clerk == kVictim ? rule(call, is_reply) : Fate::pass;
      });
}

/// The victim reaches only the old leader, and the other Clerks only the other servers.
void pin_victim_to_leader(Strike& s) {
  s.clerks().set_rule([&s](const ClerkCall& call, const ClerkOperation& operation, bool) {
    return (operation.clerk == kVictim) == (call.server == s.leader) ? Fate::pass : Fate::drop;
  });
}

/// The victim's next request to the leader arrives, but it then hears nothing and reaches nobody.
void silence_victim_after_one_request(Strike& s) {
  rule_victim(s, [&s, sent = std::make_shared<bool>()](const ClerkCall& call, bool is_reply) {
    return !is_reply && call.server == s.leader && !std::exchange(*sent, true) ? Fate::pass : Fate::drop;
  });
}

/// Ends every rule and cut, waits for the victim, and reads the key.
Steps heal_and_read() {
  return {{[](Strike& s) { s.end(); }, is_idle(kVictim)},
          {do_nothing, quarters_of_a_timeout(2)},
          perform(kWitness, ClerkAction::get)};
}

ScheduleStep depose_leader() {
  return {[](Strike& s) {
            s.separate(server_bit(s.leader));
            pin_victim_to_leader(s);
          },
          rival_elected};
}

/// Performs an operation whose first request to the leader is held back.
ScheduleStep perform_with_held_request(ClerkAction action) {
  return {[=](Strike& s) {
            rule_victim(s, [&s, held = std::make_shared<bool>()](const ClerkCall& call, bool) {
              return call.server == s.leader && !std::exchange(*held, true) ? Fate::hold : Fate::pass;
            });
            s.clerks().enqueue(kVictim, action, kKey);
          },
          is_idle(kVictim)};
}

ScheduleStep write_without_reply() {
  return {[](Strike& s) {
            silence_victim_after_one_request(s);
            s.clerks().enqueue(kVictim, ClerkAction::append, kKey);
          },
          quarters_of_a_timeout(1)};
}

/// Keeps the rival from committing, and lets only the old leader ask for votes. With `is_unheard`, the old
/// leader also misses the rival's heartbeats.
void hinder_rival(Strike& s, bool is_unheard) {
  s.drop([&s, is_unheard](const Message& sent) {
    if (has_type(&sent, RaftType::vote_request)) return sent.from != s.leader;
    if (is_unheard && sent.from == s.rival && sent.to == s.leader) return true;
    return sent.to == s.rival && accepted_append(s, &sent) != nullptr;
  });
}

MessageFilter replies_to_leader(Strike& s) {
  return [&s](const Message& sent) { return sent.to == s.leader && sent.reply_to != 0; };
}

ScheduleStep restart_everyone() {
  return {[](Strike& s) {
            for (const ServerId server : servers_in(s.status().all())) s.restart(server);
          },
          quarters_of_a_timeout(1)};
}

/// No request arrives until the same leader has been elected again.
Steps restart_with_silent_clerks() {
  return {{[](Strike& s) {
             s.clerks().set_rule([](const ClerkCall&, const ClerkOperation&, bool) { return Fate::drop; });
             s.favor(s.leader);
           },
           quarters_of_a_timeout(0)},
          restart_everyone(),
          {do_nothing, elected(&Strike::leader)}};
}

Steps first_request_after_restart(ClerkAction action) {
  return joined(restart_with_silent_clerks(),
                {{pin_victim_to_leader, quarters_of_a_timeout(0)}, perform(kVictim, action)});
}

/// Waits in several steps, because one step may last only a few election timeouts.
Steps wait_for(const Strike& strike, TimeUs time_us) {
  return Steps(static_cast<size_t>(time_us / strike.election_timeout_us()) + 1,
               {do_nothing, quarters_of_a_timeout(4)});
}

Steps chain(std::initializer_list<Steps> parts) {
  Steps all;
  for (const Steps& part : parts) all = joined(std::move(all), part);
  return all;
}

}  // namespace

Steps late_request(Strike& strike) {
  if (strike.rng.chance_permille(500))
    return chain({warm_up(),
                  {perform_with_held_request(ClerkAction::append), perform(kVictim, ClerkAction::append)},
                  heal_and_read()});
  // The late request is a read, and arrives while the Clerk's next read waits for its entry.
  return chain({warm_up(),
                {perform_with_held_request(ClerkAction::get),
                 perform(kWitness, ClerkAction::append),
                 {[](Strike& s) {
                    s.hold(replies_to_leader(s));
                    s.clerks().enqueue(kVictim, ClerkAction::get, kKey);
                  },
                  quarters_of_a_timeout(1)},
                 {[](Strike& s) { s.clerks().release_held(); }, quarters_of_a_timeout(1)}},
                heal_and_read()});
}

Steps long_retry(Strike& strike) {
  const bool arrives = strike.rng.chance_permille(500);
  return chain({warm_up(),
                {{[arrives](Strike& s) {
                    if (arrives)
                      silence_victim_after_one_request(s);
                    else
                      rule_victim(s, [](const ClerkCall&, bool) { return Fate::drop; });
                    s.clerks().enqueue(kVictim, ClerkAction::append, kKey);
                  },
                  quarters_of_a_timeout(0)}},
                wait_for(strike, kLongOutageUs),
                {perform(kWitness, ClerkAction::put, kOtherKey)},
                heal_and_read()});
}

Steps replaced_entry(Strike& strike) {
  const ClerkAction action = strike.rng.chance_permille(700) ? ClerkAction::append : ClerkAction::get;
  const ScheduleStep submit = {[action](Strike& s) { s.clerks().enqueue(kVictim, action, kKey); },
                               quarters_of_a_timeout(1)};
  if (strike.rng.chance_permille(600))
    return chain({warm_up(),
                  {depose_leader(), perform(kWitness, ClerkAction::put, kOtherKey),
                   perform(kWitness, ClerkAction::get, kOtherKey), submit},
                  heal_and_read()});
  // The entries that replace the victim's are its own earlier ones.
  return chain({warm_up(),
                {depose_leader(),
                 {[](Strike& s) {
                    rule_victim(s, [&s](const ClerkCall& call, bool) {
                      return call.server == s.leader ? Fate::drop : Fate::pass;
                    });
                  },
                  quarters_of_a_timeout(0)},
                 perform(kVictim, ClerkAction::get),
                 perform(kVictim, ClerkAction::append),
                 {pin_victim_to_leader, quarters_of_a_timeout(0)},
                 submit},
                heal_and_read()});
}

Steps isolated_get(Strike& /*strike*/) {
  return chain(
      {warm_up(),
       {depose_leader(),
        perform(kWitness, ClerkAction::append),
        {[](Strike& s) { s.clerks().enqueue(kVictim, ClerkAction::get, kKey); }, quarters_of_a_timeout(4)}},
       heal_and_read()});
}

Steps slow_commit(Strike& strike) {
  constexpr TimeUs kHandlerPatienceUs = 3'000'000;
  return chain({warm_up(),
                {{[](Strike& s) {
                    s.drop(replies_to_leader(s));
                    silence_victim_after_one_request(s);
                    s.clerks().enqueue(kVictim, ClerkAction::append, kKey);
                  },
                  quarters_of_a_timeout(0)}},
                wait_for(strike, kHandlerPatienceUs),
                {{[](Strike& s) { s.drop({}); }, quarters_of_a_timeout(2)}},
                heal_and_read()});
}

Steps hidden_commit(Strike& /*strike*/) {
  return chain({warm_up(),
                {{[](Strike& s) {
                    s.drop(replies_to_leader(s));
                    s.clerks().enqueue(kVictim, ClerkAction::append, kKey);
                  },
                  quarters_of_a_timeout(1)},
                 depose_leader(),
                 // The old leader learns of the new term, but not yet that its entry is committed.
                 {[](Strike& s) { s.end(); }, is_idle(kVictim)}},
                heal_and_read()});
}

Steps leader_down(Strike& /*strike*/) {
  return chain({warm_up(),
                {{[](Strike& s) {
                    s.separate(server_bit(s.leader));
                    s.clerks().set_rule([&s](const ClerkCall& call, const ClerkOperation&, bool) {
                      return call.server == s.leader ? Fate::drop : Fate::pass;
                    });
                    s.clerks().enqueue(kVictim, ClerkAction::append, kKey);
                  },
                  quarters_of_a_timeout(1)},
                 {[](Strike& s) {
                    s.clerks().fail_calls_at(s.leader);
                    s.leave_out(server_bit(s.leader));
                  },
                  quarters_of_a_timeout(0)}}});
}

Steps submit_during_replay(Strike& strike) {
  // The leader restarts twice, and each time a request is its first, so a counter would give both one ID.
  if (strike.rng.chance_permille(600))
    return chain({warm_up(), first_request_after_restart(ClerkAction::append),
                  first_request_after_restart(ClerkAction::get), heal_and_read()});
  // Two leaders each get their first request, at the same index, so counters would give both one ID.
  if (strike.rng.chance_permille(600))
    return chain({warm_up(),
                  restart_with_silent_clerks(),
                  {{[](Strike& s) { s.drop({}); }, quarters_of_a_timeout(1)},
                   depose_leader(),
                   perform(kWitness, ClerkAction::put, kOtherKey),
                   {[](Strike& s) { s.clerks().enqueue(kVictim, ClerkAction::append, kKey); },
                    quarters_of_a_timeout(1)}},
                  heal_and_read()});
  const ScheduleStep burst = {
      [](Strike& s) {
        for (uint32_t clerk = kFirstBurstClerk; clerk < kFirstProbingClerk; ++clerk)
          for (const ClerkAction action : {ClerkAction::append, ClerkAction::get, ClerkAction::append})
            s.clerks().enqueue(clerk, action, kClerkKeys[clerk % 2]);
      },
      is_idle(kFirstProbingClerk - 1)};
  return chain({warm_up(), {burst, burst, restart_everyone(), burst}, heal_and_read()});
}

Steps retry_after_snapshot(Strike& /*strike*/) {
  return chain({warm_up(),
                {write_without_reply()},
                perform_many(kWritesPerSnapshot, kWitness, ClerkAction::put, kOtherKey),
                {{do_nothing, quarters_of_a_timeout(2)}, restart_everyone()},
                heal_and_read()});
}

Steps stale_snapshot(Strike& /*strike*/) {
  const auto holds_snapshot = [](Strike& s, const Message* sent) {
    if (sent == nullptr || sent->to != s.follower ||
        (sent->snapshot_index == 0 && sent->raft.type != RaftType::snapshot))
      return false;
    s.hold_one(*sent);
    return true;
  };
  const auto has_caught_up = [](Strike& s, const Message*) {
    return s.status()[s.follower].applied >= s.status()[s.leader].applied;
  };
  return chain({warm_up(),
                {{[](Strike& s) {
                    s.separate(server_bit(s.follower));
                    s.favor(s.leader);
                  },
                  quarters_of_a_timeout(0)}},
                perform_many(kWritesPerSnapshot, kWitness, ClerkAction::put, kOtherKey),
                {{[](Strike& s) { s.separate(0); }, holds_snapshot},
                 perform(kWitness, ClerkAction::get),
                 {do_nothing, has_caught_up},
                 perform(kWitness, ClerkAction::append),
                 {do_nothing, has_caught_up},
                 {[](Strike& s) { s.release_all(); }, quarters_of_a_timeout(1)},
                 {[](Strike& s) {
                    s.term = s.status()[s.follower].term;
                    s.favor(s.follower);
                    s.separate(server_bit(s.status().latest_leader()));
                  },
                  elected(&Strike::follower)}},
                heal_and_read()});
}

Steps long_log(Strike& /*strike*/) {
  constexpr uint32_t kWrites = 250;
  return perform_many(kWrites, kVictim, ClerkAction::put, kKey);
}

Steps late_get(Strike& /*strike*/) {
  return chain({warm_up(),
                {perform_with_held_request(ClerkAction::get),
                 perform_with_held_request(ClerkAction::append),
                 {[](Strike& s) { s.clerks().release_held(1); }, quarters_of_a_timeout(2)}},
                heal_and_read()});
}

// Handlers soon time out, so the victim's request comes as late as possible: the entry that will replace it
// is already in the rival's log. That entry stays uncommitted until the old leader leads again.
Steps waiting_handler(Strike& /*strike*/) {
  const ScheduleStep rival_appends = {
      [](Strike& s) {
        hinder_rival(s, false);
        s.clerks().enqueue(kWitness, ClerkAction::put, kOtherKey);
      },
      [](Strike& s, const Message* sent) { return carries_entries(sent) && sent->from == s.rival; }};
  const ScheduleStep victim_submits = {
      [](Strike& s) {
        s.clerks().set_rule([&s](const ClerkCall& call, const ClerkOperation& operation, bool) {
          return operation.clerk == kVictim && call.server == s.leader ? Fate::pass : Fate::drop;
        });
        s.clerks().enqueue(kVictim, ClerkAction::append, kKey);
      },
      [](Strike& s, const Message* sent) {
        return (carries_entries(sent) && sent->from == s.leader) || s.has_waited(1);
      }};
  const ScheduleStep entry_is_replaced = {[](Strike& s) { s.separate(0); },
                                          [](Strike& s, const Message* sent) {
                                            return accepted_append(s, sent) != nullptr &&
                                                   sent->from == s.leader;
                                          }};
  const ScheduleStep leader_campaigns = {[](Strike& s) { hinder_rival(s, true); },
                                         [](Strike& s, const Message* sent) {
                                           return has_type(sent, RaftType::vote_request) &&
                                                  sent->from == s.leader;
                                         }};
  const ScheduleStep leader_commits = {[](Strike& s) {
                                         s.end();
                                         for (uint32_t clerk = kFirstBurstClerk; clerk < kFirstProbingClerk;
                                              ++clerk)
                                           s.clerks().enqueue(clerk, ClerkAction::put, kOtherKey);
                                       },
                                       is_idle(kVictim)};
  return chain({warm_up(),
                {depose_leader(), rival_appends, victim_submits, entry_is_replaced, leader_campaigns,
                 replace_leader(&Strike::rival, &Strike::leader), leader_commits},
                heal_and_read()});
}

// The first retry shows whether the service has a duplicate table that a snapshot could lose.
Steps retry_around_snapshot(Strike& strike) {
  return chain({warm_up(), {write_without_reply()}, heal_and_read(), retry_after_snapshot(strike)});
}

}  // namespace paxoscope::testing::steps
