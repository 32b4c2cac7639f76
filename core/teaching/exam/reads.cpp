// Kind 3: a leader of Raft is asked for a value. What it cannot know decides.
#include <optional>

#include "base/text.h"
#include "exam/draft.h"
#include "exam/kinds.h"

namespace paxoscope::exam {

namespace {

constexpr TimeUs kStepUs = 10'000;

size_t on_the_way_to(const Draft& run, ServerId server) {
  size_t count = 0;
  for (const World::Flight* flight : run.world().flights()) count += flight->info.to == server ? 1 : 0;
  return count;
}

/// Lets time pass. Returns the run as it stood when something last reached `server`.
Draft pass(Draft& run, ServerId server, TimeUs length_us) {
  Draft heard = run;
  const TimeUs end_us = run.world().now_us() + length_us;
  for (size_t before = on_the_way_to(run, server); run.step(end_us); before = on_the_way_to(run, server))
    if (run.world().touched() == server && on_the_way_to(run, server) < before) heard = run;
  return heard;
}

/// Another run, from when `leader` last heard of anybody: it hears nothing more, and before `until_us` another server leads and writes.
std::optional<Draft> other_run(const Draft& heard, ServerId leader, TimeUs until_us) {
  Draft waiting = heard;
  waiting.act("isolate " + server_label(leader));
  for (TimeUs at_us = heard.world().now_us(); at_us < until_us; at_us += kStepUs) {
    while (waiting.step(at_us)) continue;
    for (const World::Host& host : waiting.world().hosts()) {
      Draft trial = waiting;
      if (host.id == leader || !campaign(trial, host.id).won) continue;
      trial.act(concat("propose ", server_label(host.id), " x=2"));
      const LogIndex wanted = trial.host(host.id).facts.length;
      while (trial.host(host.id).facts.decided < wanted && trial.step(until_us)) continue;
      if (trial.host(host.id).facts.decided < wanted || trial.world().now_us() > until_us) continue;
      trial.pass(until_us - trial.world().now_us());
      return trial;
    }
  }
  return std::nullopt;
}

}  // namespace

bool draw_read(Rng& rng, Level level, Question& question) {
  const uint64_t way = by_level(level, 2 * wanted(question, 2), wanted(question, 4), 1 + wanted(question, 2));  // no lease; one that has run out; one that lasts
  const bool lease = way != 0, lasts = way > 1;
  const uint32_t servers = by_level(level, 3, rng.below(2) == 0 ? 3 : 5, 5);
  Draft run(in_mode_of(question, {"Can the leader serve the read?", lease ? "raft-checkquorum" : "raft", servers, "", "", "400ms",
                                  lease ? "reads = \"lease\"\n" : ""}),
            1 + rng.below(1000));
  const ServerId leader = pick(rng, all_servers(servers));
  if (!campaign(run, leader).won) return false;
  const std::string name = server_label(leader);
  run.act(concat("propose ", name, " x=1"));
  run.settle();
  Draft heard = pass(run, leader, static_cast<TimeUs>(rng.between(100'000, 500'000)));
  const bool over = lease && !lasts;
  if (over || level == Level::hard || rng.below(2) == 0) {
    run = heard;
    run.act("isolate " + name);
    run.pass(static_cast<TimeUs>(over ? rng.between(430, 780) : rng.between(level == Level::hard ? 200 : 60, 330)) * 1'000);
  }
  const TimeUs now_us = run.world().now_us(), silent_us = now_us - heard.world().now_us();
  for (const World::Host& host : run.world().hosts())
    if (bool(host.facts.leads) != (host.id == leader)) return false;
  if (silent_us < 2 * kStepUs) return false;
  const std::optional<Draft> other = other_run(heard, leader, now_us);
  if (other.has_value() == lasts) return false;
  Draft asked = run;
  asked.act(concat("propose ", name, " get x"));
  // A server's clock starts a little late, so the lease of a very early leader can outlast the stated time.
  if ((asked.host(leader).facts.waiting == 0) != lasts) return false;

  question.text = concat("Raft leader **", name, "** receives a read of `x`. Can it reply immediately?");
  question.detail = concat(
      "A majority last acknowledged its heartbeats ", silent_us / 1000, " ms ago. ",
      lease ? "Each acknowledgement grants a lease: the follower will not vote for another server for 400 "
              "ms. Messages take 10 ms, and clock rates differ by at most 5%."
            : "There are no leases, and a follower may time out or vote for another server at any time.");
  question.options = {{"Yes, because it is the leader", false},
                      {"Yes, its lease is still valid", lasts},
                      {"No, it must contact a majority first", !lasts}};
  question.answer = lasts ? "Yes: no other leader can be elected during its lease."
                          : "No: a new leader may already have changed `x`.";
  question.rule = lasts ? concat("Only ", silent_us / 1000,
                                 " ms of the 400 ms have passed. A lease starts when the acknowledged "
                                 "heartbeat was sent, and ends slightly early to allow for clock drift.")
                        : concat("There is another execution in which **", name,
                                 "** has received exactly the same messages, but `x` is already 2.");
  question.at = run.moment();
  if (other) question.proofs.push_back({"The other execution", other->moment(), 0, heard.world().event()});
  asked.pass(4 * kStepUs);
  question.proofs.push_back({lasts ? name + " replies" : name + " contacts a majority", asked.moment()});
  return true;
}

}  // namespace paxoscope::exam
