#include "node/host/membership/membership_plan.h"

#include "base/assert.h"
#include "base/text.h"

namespace paxoscope::native {

namespace {

template <class... Pieces>
tl::unexpected<Ending> refuse_change(const Pieces&... pieces) {
  return tl::unexpected<Ending>({Ending::Kind::refused, concat(pieces...)});
}

std::string too_many_servers() {
  return concat("a cluster can have at most ", kMaxServers,
                " servers at a time, including joining ones; remove one first");
}

}  // namespace

Result<MembershipPlan, Ending> plan_voter_change(const std::vector<ServerId>& voters, bool forced,
                                                 ServerSet members, const Roster& roster) {
  for (const ServerId id : voters)
    if (roster.find(id) == nullptr)
      return refuse_change("there is no server ", id,
                           "; start a new server with --join, and the cluster assigns its ID");
  for (const ServerId id : voters)
    if (contains(roster.learners(), id))
      return refuse_change("server ", id, " is a learner; promote it instead");
  if (voters.empty()) return refuse_change("cannot remove the last member of the cluster");
  if (voters.size() + count_of(roster.learners()) > kMaxServers) return refuse_change(too_many_servers());

  // The caller still sees a server whose removal is under way, and would add it again by mistake.
  const ServerSet leaving = members & ~roster.wanted();
  if ((set_of(voters) & leaving) != 0 && set_of(voters) != members && !forced)
    return tl::unexpected<Ending>({Ending::Kind::never, "another membership change is still in progress"});

  // The caller cannot see servers that are still joining.
  const ServerSet named = set_of(voters) | roster.learners();
  const ServerSet wanted = named | (roster.wanted() & ~members);
  if (count_of(wanted) > kMaxServers) return refuse_change(too_many_servers());
  const ServerSet new_voters = wanted & ~roster.learners();
  PAXO_ASSERT(new_voters != 0 && count_of(wanted) <= kMaxServers);
  return MembershipPlan{Wish{wanted, 0}, forced ? 0 : new_voters, wanted & ~named};
}

Result<MembershipPlan, Ending> plan_join_cancellation(ServerId id, ServerSet members, const Roster& roster) {
  if (roster.find(id) == nullptr || !contains(roster.wanted() & ~members, id))
    return refuse_change("server ", id, " is not a member");
  const ServerSet wanted = roster.wanted() & ~server_bit(id);
  const ServerSet voters = wanted & ~roster.learners();
  if ((voters & members) == 0) return refuse_change("cannot remove the last member of the cluster");
  // If this server lags, the join may have finished, so the guard applies as in any removal.
  return MembershipPlan{Wish{wanted, 0}, voters, voters & ~members};
}

Result<MembershipPlan, Ending> plan_learner_change(const LearnerChange& change, bool forced,
                                                   const Roster& roster, const PeerNetwork& network) {
  const ServerId id = change.server;
  if (roster.find(id) == nullptr || !contains(roster.learners(), id))
    return refuse_change("server ", id, " is not a learner");
  if (!change.promote || forced) return MembershipPlan{change};
  if (id != roster.self() && !network.accepted(id))
    return tl::unexpected<Ending>(
        {Ending::Kind::never, concat("server ", id, " is unreachable; start it before you promote it")});
  return MembershipPlan{change, roster.voters() | server_bit(id)};
}

Result<std::string> plan_join(const Hello& hello, const ProtocolInfo& protocol, const PeerDialer& dialer) {
  PAXO_ASSERT(hello.id == 0 && hello.folder != 0);
  const bool learner = hello.version == Hello::kJoinAsLearner;
  if (hello.version != Hello::kVersion && !learner) return fail("the two servers run incompatible versions");
  if (!hello.is_supported()) return fail(concat("the new server ", Hello::kTooOld));
  if (learner && !protocol.traits.has_learners)
    return fail(concat(protocol.id, " does not support learners; join as a voter instead"));
  if (!protocol.traits.reconfigures) return fail(concat(protocol.id, " does not support membership changes"));
  if (!dialer.may_dial(hello.address)) return fail("a cluster without TLS accepts only loopback addresses");
  return encode_entry(learner ? kNewLearner : kNewcomer, Newcomer{{hello.address, hello.folder}});
}

Result<std::string> identity_for_joiner(uint64_t directory, const Roster& roster) {
  const Identity::Server* joiner = roster.find_by_directory(directory);
  if (joiner == nullptr && roster.ids_left() != 0) return fail(too_many_servers());
  if (joiner == nullptr)
    return fail(concat("all ", kMaxServerId,
                       " server IDs of this cluster have been used; restore a snapshot into a new cluster"));
  Identity identity = roster.identity();
  identity.id = joiner->address.id;
  identity.folder = directory;
  identity.incarnation = 0;
  ByteWriter bytes;
  bytes.value(identity);
  return bytes.take();
}

}  // namespace paxoscope::native
