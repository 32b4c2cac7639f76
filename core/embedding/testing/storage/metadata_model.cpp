#include "testing/storage/metadata_model.h"

#include "base/text.h"

namespace paxoscope::storage_model {
namespace {

/// The storage belongs to server 1.
constexpr ServerSet kFirstMembers = 0b111;

ServerId any_member(Rng& random) {
  return static_cast<ServerId>(1 + random.below(3));
}

std::string ballot_text(const Ballot& ballot) {
  return concat("(n = ", ballot.n, ", priority = ", ballot.priority, ", server = ", ballot.server, ")");
}

}  // namespace

void PaxosModel::restart() {
  PaxosValues& values = metadata.values;
  // An identity has arbitrary bytes, and changes as its server meets others.
  values.identity = concat("start", std::string(1, '\0'), values.incarnation + 1);
  if (values.incarnation++ != 0) return;
  values.configuration = 1;
  values.members = kFirstMembers;
}

std::string PaxosModel::promise(Rng& random, bool /*leases*/) {
  Ballot& promised = metadata.values.promised;
  const auto priority = static_cast<uint32_t>(random.below(3));
  promised = {promised.n + 1, priority, any_member(random)};
  return "promise the ballot " + ballot_text(promised);
}

bool PaxosModel::accepts_entries() const {
  return metadata.values.accepted && metadata.values.accepted == metadata.values.promised;
}

void PaxosModel::follow_new_leader(LogIndex kept, Rng& random) {
  if (!metadata.values.promised || accepts_entries()) promise(random, false);
  metadata.values.accepted = metadata.values.promised;
  metadata.shadow_log.truncate(kept);
}

void PaxosModel::append(uint32_t count, Rng& random) {
  const LogIndex first = metadata.shadow_log.length() + 1;
  metadata.shadow_log.append(
      {first,
       count,
       {any_member(random), metadata.values.incarnation, first, metadata.values.accepted, first}});
}

void PaxosModel::append_reconfiguration(Rng& random) {
  append(1, random);
  PaxosValues& values = metadata.values;
  ConfigurationOptions options{.metadata = random.chance_permille(500) ? "metadata" : ""};
  if (random.chance_permille(300)) {
    options.read_quorum = 3;
    options.write_quorum = 2;
  }
  // Server 64 has the highest bit of a set.
  const ServerSet members = kFirstMembers | server_bit(random.chance_permille(500) ? 4 : kMaxServerId);
  const Ballot named = random.chance_permille(500) ? Ballot{.n = 1, .server = any_member(random)} : Ballot{};
  values.stop = std::make_shared<StopSign>(
      StopSign{values.configuration + 1, members, named, options.metadata, options});
}

bool PaxosModel::finish_reconfiguration() {
  PaxosValues& values = metadata.values;
  const StopSignRef stop = std::exchange(values.stop, nullptr);
  if (!stop) return false;
  values.decided = metadata.shadow_log.length();
  values.sealed.push_back({values.configuration, stop->members, values.decided, values.named});
  values.configuration = stop->next;
  values.members = stop->members;
  if (!stop->options.is_default()) values.options[stop->next] = stop->options;
  values.promised = values.accepted = values.named = stop->named;
  return true;
}

void RaftModel::restart() {
  if (metadata.values.incarnation++ == 0)
    metadata.values.initial = std::make_shared<raft::Membership>(raft::Membership{.voters = {1, 2, 3}});
}

std::string RaftModel::promise(Rng& random, bool leases) {
  raft::RaftValues& values = metadata.values;
  if (leases) values.lease_promise_ticks = static_cast<uint32_t>(1 + random.below(100));
  if (values.term != 0 && values.vote == 0) {
    values.vote = any_member(random);
    return concat("vote for server ", values.vote, " in term ", values.term);
  }
  values.vote = 0;
  return concat("move to term ", ++values.term);
}

void RaftModel::follow_new_leader(LogIndex kept, Rng& /*random*/) {
  ++metadata.values.term;
  metadata.values.vote = 0;
  metadata.marks.truncate(kept);
}

void RaftModel::append(uint32_t count, Rng& random) {
  const LogIndex first = metadata.marks.length() + 1;
  metadata.marks.origins().append(first, {any_member(random), metadata.values.incarnation, first});
  metadata.marks.append({metadata.values.term, raft::EntryKind::normal, nullptr}, count);
}

void RaftModel::append_reconfiguration(Rng& random) {
  const LogIndex index = metadata.marks.length() + 1;
  raft::Membership next{
      .voters = {1, 2, 3}, .learners = {3 + any_member(random)}, .number = static_cast<uint32_t>(index + 1)};
  if (random.chance_permille(500)) {
    next.outgoing = {1, 2, 7};
    next.learners_next = {7};
    next.auto_leave = random.chance_permille(500);
  }
  metadata.marks.origins().append(index, {});
  metadata.marks.append(
      {metadata.values.term, raft::EntryKind::membership, std::make_shared<raft::Membership>(next)}, 1);
}

}  // namespace paxoscope::storage_model
