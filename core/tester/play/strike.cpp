#include "play/strike.h"

#include <utility>

namespace paxoscope::testing {

Strike::Strike(Testbed& testbed, TimeUs election_timeout_us, uint64_t seed)
    : rng(seed),
      leader(testbed.status().leader()),
      testbed_(testbed),
      election_timeout_us_(election_timeout_us) {
  PAXO_ASSERT(leader != 0);
  follower = status().after(leader, static_cast<uint32_t>(rng.between(1, status().size() - 1)));
  term = status()[leader].term;
}

bool Strike::matches(Rule& rule, const Message& sent) {
  if (!rule.filter || !rule.filter(sent)) return false;
  if (!std::exchange(rule.counted, true)) ++faults_;
  return true;
}

bool Strike::intercept(const Message& sent) {
  if (testbed_.network().is_cut(sent.from, sent.to)) return false;
  if (matches(holds_, sent)) {
    held_.push_back(sent.id);
    testbed_.hold(sent.id);
    return true;
  }
  if (!matches(drops_, sent)) return false;
  testbed_.drop(sent.id);
  return true;
}

void Strike::end() {
  separate(0);
  drop({});
  release_all();
  clerks().set_rule({});
  clerks().release_held();
  for (const ServerId server : servers_in(slowed_)) testbed_.delay_service(server, 0);
}

void Strike::separate(ServerSet servers) {
  replace_cut(servers != 0 ? std::optional(Cut{servers, status().all() & ~servers}) : std::nullopt);
}

void Strike::deafen(ServerId server) {
  replace_cut(Cut{status().all(), server_bit(server), false});
}

void Strike::replace_cut(const std::optional<Cut>& links) {
  // The new cut comes first, so that links in both do not flicker in the trace.
  std::optional<Testbed::CutId> next;
  if (links) {
    next = testbed_.cut(*links);
    ++faults_;
  }
  if (cut_) testbed_.heal(*cut_);
  cut_ = next;
}

void Strike::hold(MessageFilter filter) {
  holds_ = {std::move(filter)};
}

void Strike::hold_one(const Message& sent) {
  hold([id = sent.id](const Message& other) { return other.id == id; });
  testbed_.time_out(sent.id, election_timeout_us_ / 8);
}

void Strike::drop(MessageFilter filter) {
  drops_ = {std::move(filter)};
}

void Strike::favor(ServerId candidate) {
  drop([candidate](const Message& sent) {
    return sent.raft.type == RaftType::vote_request && sent.from != candidate;
  });
}

void Strike::release(MessageId id) {
  if (std::erase(held_, id) != 0) testbed_.release(id);
}

void Strike::release_all() {
  hold({});
  for (const MessageId id : std::exchange(held_, {})) testbed_.release(id);
}

void Strike::restart(ServerId server) {
  ++faults_;
  testbed_.crash(server, 100);
}

void Strike::slow_down(ServerId server, TimeUs delay_us) {
  ++faults_;
  slowed_ |= server_bit(server);
  testbed_.delay_service(server, delay_us);
}

void Strike::propose(ServerId server, uint32_t count) {
  for (uint32_t i = 0; i < count; ++i) testbed_.propose(server);
}

bool Strike::has_waited(uint32_t quarters) const {
  return testbed_.now_us() - step_began_us_ >= election_timeout_us_ * quarters / 4;
}

}  // namespace paxoscope::testing
