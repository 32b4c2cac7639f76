// Who the members are and who leads them. The log says who they are to be, so every server knows it, and whoever leads sees to it:
// a wish survives all who have heard of it. New servers are entries, too, and get their ids in the order of the log.
#include "node/io/loop.h"

#include <algorithm>

#include "base/text.h"
#include "node/platform/clock.h"

namespace paxoscope::native {

namespace {

constexpr int64_t kPatienceMs = 30'000;  ///< a new member first fetches the log
constexpr int64_t kLookMs = 100;
const std::string kNoRoom = "a cluster can have at most " + std::to_string(kMaxServers) + " servers at a time; remove one first";
const std::string kNoIds = "all " + std::to_string(kMaxServerId) + " server IDs of this cluster have been used; restore a snapshot into a new cluster";

/// A server that wants an id.
struct Newcomer {
  Identity::Server server;
};
template <class A>
void fields(A& a, Newcomer& m) {
  a(m.server);
}

std::string text_of(ServerSet members) {
  std::string text;
  for (ServerId id : servers_in(members)) text += (text.empty() ? "" : " ") + std::to_string(id);
  return text;
}

}  // namespace

void Loop::change_voters(const std::vector<ServerId>& members, bool forced, Done done) {
  if (!protocol_->info().traits.reconfigures) return done({Kind::refused, identity_.protocol + " does not support membership changes"});
  for (const ServerId id : members)
    if (identity_.find(id) == nullptr)
      return done({Kind::refused, "there is no server " + std::to_string(id) + "; start a new server with --join, and the cluster assigns its ID"});
  for (const ServerId id : members)
    if (contains(wanted_learners_, id)) return done({Kind::refused, concat("server ", id, " is a learner; promote it instead")});
  if (members.empty()) return done({Kind::refused, "cannot remove the last member of the cluster"});
  if (members.size() + count_of(wanted_learners_) > kMaxServers) return done({Kind::refused, kNoRoom});
  // The caller cannot see servers that are still joining. They stay if they are alive; otherwise their join is abandoned.
  ServerSet wanted = set_of(members) | wanted_learners_;
  for (const ServerId id : servers_in(identity_.wanted & ~replica_->durable().facts().members))
    if ((id == identity_.id || peers_->accepted(id)) && count_of(wanted) < kMaxServers) wanted |= server_bit(id);
  const auto propose = [this, wanted](Done then) { wish({wanted, 0}, std::move(then)); };
  forced ? propose(std::move(done)) : require_majority(wanted & ~wanted_learners_, propose, std::move(done));
}

/// Calls `propose` once a majority of `voters` has answered a probe. Without one, the cluster could not even undo the change.
void Loop::require_majority(ServerSet voters, std::function<void(Done)> propose, Done done) {
  if (finished_) return post([done = std::move(done)] { done({Kind::never, kStops}); });
  const QuorumProbe probe(voters, identity_.id);
  if (probe.has_majority()) return propose(std::move(done));
  const int64_t now = now_ms(), until_ms = now + std::min<int64_t>(options_.patience_ms, QuorumProbe::kMaxWaitMs);
  // The number is random so that a late answer to an earlier start's probe does not count. Number 0 would start a transfer.
  probed_changes_.emplace(draw_seed() | 1, ProbedChange{probe, identity_.wanted, wanted_learners_, until_ms, now, std::move(propose), std::move(done)});
  wake();
}

void Loop::look_at_probes() {
  for (auto next = probed_changes_.begin(); next != probed_changes_.end();) {
    auto& [number, change] = *next;
    if (change.wanted_before != identity_.wanted || change.learners_before != wanted_learners_) {
      ends_.push_back({std::move(change.done), {Kind::never, "the members changed while this change was being checked"}});
    } else if (change.probe.has_majority()) {
      change.propose(std::move(change.done));
    } else if (now_ms() >= change.until_ms) {
      ends_.push_back({std::move(change.done), {Kind::never, change.probe.refusal()}});
    } else {
      if (now_ms() >= change.resend_ms) {
        for (const ServerId id : servers_in(change.probe.silent())) send_probe(id, number);
        change.resend_ms = now_ms() + QuorumProbe::kResendMs;
      }
      ++next;
      continue;
    }
    next = probed_changes_.erase(next);
  }
}

void Loop::hand_over(ServerId to, Done done) {
  if (!protocol_->info().traits.reconfigures) return done({Kind::refused, identity_.protocol + " does not support leadership transfer"});
  wish({replica_->durable().facts().members, to}, std::move(done));
}

void Loop::wish(const Wish& wish, Done done) {
  ByteWriter entry;
  entry.value(wish);
  call(kWish + entry.bytes(), [this, wish, done = std::move(done)](Ending ending) {
    if (ending.kind != Ending::Kind::done) return done(std::move(ending));
    wishes_.push_back({wish, done, now_ms() + kPatienceMs});
    wake();
  });
}

/// An entry of the log.
void Loop::take_wish(std::string_view entry) {
  Wish wish;
  Reader in(entry);
  in.value(wish);
  if (!in.done()) return;
  if (wish.leader == 0) {
    identity_.wanted = wish.members;
    wanted_learners_ &= wish.members;
    identity_changed_ = true;
  } else if (facts_.leads && facts_.leads.owner != wish.leader) {
    if (const auto taken = replica_->reconfigure(Payload(), wish.members, wish.leader); !taken)
      options_.tell("cannot transfer leadership: " + taken.error().text);
  }
}

void Loop::change_learner(LearnerChange change, bool forced, Done done) {
  const ServerId id = change.server;
  if (identity_.find(id) == nullptr || !contains(wanted_learners_, id)) return done({Kind::refused, concat("server ", id, " is not a learner")});
  const bool checked = change.promote && !forced;
  if (checked && id != identity_.id && !peers_->accepted(id))
    return done({Kind::never, concat("server ", id, " is unreachable; start it before you promote it")});
  const auto propose = [this, change](Done then) {
    ByteWriter entry;
    entry.value(change);
    call(kLearnerChange + entry.bytes(), [this, change, then = std::move(then)](Ending ending) {
      if (ending.kind != Kind::done) return then(std::move(ending));
      wishes_.push_back({{}, then, now_ms() + kPatienceMs, change});
      wake();
    });
  };
  checked ? require_majority((identity_.wanted & ~wanted_learners_) | server_bit(id), propose, std::move(done)) : propose(std::move(done));
}

void Loop::apply_learner_change(std::string_view entry) {
  LearnerChange change;
  Reader in(entry);
  in.value(change);
  if (!in.done() || change.server == 0 || !contains(wanted_learners_, change.server)) return;
  wanted_learners_ &= ~server_bit(change.server);
  if (change.promote) return;
  identity_.wanted &= ~server_bit(change.server);
  identity_changed_ = true;
}

bool Loop::has_come_true(const Wished& wished, const DiskFacts& facts) const {
  if (facts.next != 0) return false;
  if (const ServerId id = wished.learner.server; id != 0) {
    if (wished.learner.promote) return contains(facts.members, id);
    // The leader stops replicating to a removed learner, so the learner itself never sees the new configuration.
    return id == identity_.id || !contains(facts.members | replica_->learners(), id);
  }
  return facts.members == (wished.wish.members & ~wanted_learners_) && (wished.wish.leader == 0 || leader() == wished.wish.leader);
}

void Loop::look_at_wishes() {
  if (wishes_.empty()) return;
  const DiskFacts facts = replica_->durable().facts();
  std::erase_if(wishes_, [&](Wished& wished) {
    const bool come_true = has_come_true(wished, facts);
    if (!come_true && now_ms() < wished.until_ms) return false;
    if (come_true)
      ends_.push_back({std::move(wished.done), {Kind::done, text_of(facts.members)}});
    else
      ends_.push_back({std::move(wished.done), {Kind::unknown, "the change has not completed yet; the current members are " + text_of(facts.members)}});
    return true;
  });
}

/// A leader knows all wishes once it has applied the log that it began with. Newcomers first have to be there.
void Loop::look_at_members() {
  if (!facts_.leads || !protocol_->info().traits.reconfigures) return;
  if (led_ != facts_.leads) {
    led_ = facts_.leads;
    knows_wishes_from_ = facts_.length;
  }
  if (applied_ < knows_wishes_from_ || now_ms() < looks_ms_) return;
  looks_ms_ = now_ms() + kLookMs;
  const DiskFacts disk = replica_->durable().facts();
  if (disk.next != 0) return;
  // A server that is to vote stays a learner until it has caught up.
  const ServerSet learners = (wanted_learners_ | replica_->learners()) & identity_.wanted & ~disk.members;
  if (learners != replica_->learners() && replica_->set_learners(learners)) return wake();
  ServerSet members = identity_.wanted & ~wanted_learners_;
  // An open connection is not enough, because another program may be listening at a newcomer's address.
  for (ServerId id : servers_in(members & ~disk.members))
    if (!peers_->connected(id) || !peers_->hears(id)) members &= ~server_bit(id);
  if (members != disk.members && members != 0) {
    // Refused: an earlier change comes first.
    if (replica_->aims().wants != members && replica_->reconfigure(Payload(), members, 0)) wake();
    return;
  }
  // With some protocols nobody tells a server that it is no member any more.
  if (protocol_->info().traits.removed_must_stop)
    for (const Identity::Server& server : identity_.servers)
      if (is_removed(server.address.id)) peers_->hang_up(server.address.id);
}

/// As the leader knows; others may not have heard yet that it is wanted again.
bool Loop::is_removed(ServerId id) const {
  const DiskFacts disk = replica_->durable().facts();
  return facts_.leads && applied_ >= knows_wishes_from_ && led_ == facts_.leads && protocol_->info().traits.removed_must_stop &&
         !contains(disk.members | disk.next | identity_.wanted, id);
}

/// A server that is catching up passes through old configurations that lack it, so its own log cannot prove that it was removed.
/// Where the leader refuses removed servers, that refusal alone counts.
void Loop::leave_if_removed() {
  if (protocol_->info().traits.removed_must_stop || facts_.left == 0 || facts_.joins != 0) return;
  if (!contains(identity_.wanted, identity_.id) && now_ms() >= stays_until_ms_) leave();
}

void Loop::leave() {
  options_.tell("this server was removed from the cluster; exiting");
  finish();
}

// --- newcomers

void Loop::take_newcomer(const Hello& hello, std::function<void(RecordKind, std::string_view)> answer) {
  const bool learner = hello.version == Hello::kJoinAsLearner;
  if (hello.version != Hello::kVersion && !learner) return answer(RecordKind::refusal, "the two servers run incompatible versions");
  if (learner && !protocol_->info().traits.has_learners)
    return answer(RecordKind::refusal, identity_.protocol + " does not support learners; omit --learner");
  if (learner && status().older_member) return answer(RecordKind::refusal, "learners are unavailable until every member has been upgraded");
  if (!protocol_->info().traits.reconfigures) return answer(RecordKind::refusal, identity_.protocol + " does not support membership changes");
  if (is_too_old(hello)) return answer(RecordKind::refusal, concat("the new server ", kTooOld));
  if (!may_dial(hello.address)) return answer(RecordKind::refusal, "a cluster without TLS accepts only loopback addresses");
  ByteWriter entry;
  entry.value(Newcomer{{hello.address, hello.folder}});
  call((learner ? kNewLearner : kNewcomer) + entry.bytes(), [this, folder = hello.folder, answer = std::move(answer)](const Ending& ending) {
    const auto known = std::find_if(identity_.servers.begin(), identity_.servers.end(), [&](const auto& one) { return one.folder == folder; });
    if (ending.kind != Ending::Kind::done) return answer(RecordKind::refusal, ending.text);
    if (known == identity_.servers.end())
      return answer(RecordKind::refusal, ids_left() == 0 ? kNoIds : kNoRoom);
    Identity own = identity_;
    own.id = known->address.id;
    own.folder = folder;
    own.incarnation = 0;
    ByteWriter bytes;
    bytes.value(own);
    answer(RecordKind::answer, bytes.bytes());
  });
}

uint32_t Loop::ids_left() const { return kMaxServerId - identity_.servers.back().address.id; }

/// An entry of the log: the next id that nobody has had, and a place among the members.
void Loop::take_up(std::string_view entry, bool learner) {
  if (learner) mark_upgraded();
  Newcomer newcomer;
  Reader in(entry);
  in.value(newcomer);
  if (!in.done()) return;
  Identity::Server& server = newcomer.server;
  server.address.id = 0;
  for (const Identity::Server& known : identity_.servers)
    if (known.folder == server.folder) server.address.id = known.address.id;
  // After a restart the entry is applied again, and `identity_` may already reflect later ones.
  const bool replayed = server.address.id != 0;
  if (server.address.id == 0 && ids_left() != 0) server.address.id = identity_.servers.back().address.id + 1;
  const ServerSet wanted = identity_.wanted | server_bit(server.address.id);
  const bool fits = server.address.id != 0 && count_of(wanted) <= kMaxServers;
  if (learner && (fits || replayed)) wanted_learners_ |= server_bit(server.address.id);
  if (!fits) return;
  identity_.wanted = wanted;
  know(server);
}

void Loop::know(const Identity::Server& server) {
  if (const auto stranger = strangers_.extract(server.address.id); stranger && stranger.mapped().folder != server.folder)
    peers_->hang_up(server.address.id);
  Identity::Server* known = identity_.find(server.address.id);
  if (known != nullptr && (known->folder != 0 || server.folder == 0)) return;
  if (known != nullptr)
    known->folder = server.folder;
  else
    identity_.servers.insert(std::upper_bound(identity_.servers.begin(), identity_.servers.end(), server,
                                              [](const auto& a, const auto& b) { return a.address.id < b.address.id; }), server);
  identity_changed_ = true;
  if (connects_) peers_->connect(hello(), addresses());
}

}  // namespace paxoscope::native
