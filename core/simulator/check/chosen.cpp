#include "check/chosen.h"

#include <algorithm>
#include <utility>

#include "base/sort_items.h"
#include "kinds/kinds.h"
#include "replica/byzantine_support.h"
#include "view/describe_text.h"
#include "view/difference.h"
#include "view/lookup.h"
#include "world/placement.h"

namespace paxoscope {

/// A certificate this far beyond the last chosen entry is counted only once the log has come closer.
constexpr LogIndex kMaxCertifiedAhead = 1024;

namespace {

/// Returns the first configuration's write quorum as the world's settings give it, for when no server runs that could be asked.
Quorum configured_quorum(const World& world) {
  const WorldConfig& config = world.config();
  ServerSet voters = first_members(config, world.traits().reconfigures);
  if (world.protocol().info().supports.roles) voters &= config.roles.acceptors;
  ReplicaOptions options;
  if (world.traits().flexible_quorums) {
    options.read_quorum = config.read_quorum;
    options.write_quorum = config.write_quorum;
  }
  return {1, voters, quorum_sizes(options, count_of(voters), true).write, 0, 0};
}

}  // namespace

ChosenLog::ChosenLog(const World& world) : servers_(world.hosts().size()) {
  first_ = configured_quorum(world);
  for (const auto& host : world.hosts())
    if (host.server && host.facts.standing == Standing::member) first_ = host.server->quorum(0);
  for (size_t i = 0; i < servers_.size(); ++i) look_at(world, i);
}

void ChosenLog::look(const World& world) {
  if (world.touched() == 0) return;
  if (servers_.size() < world.hosts().size()) servers_.resize(world.hosts().size());  // A spare server or a twin was added.
  const World::Host* host = world.host(world.touched());
  if (host == nullptr) return;
  const auto position = static_cast<size_t>(host - world.hosts().data());
  Server& server = servers_[position];
  // Most events neither finish a write nor decide anything. Marks change what certificates prove.
  const bool has_same_disk = std::exchange(server.disk_version, host->disk.version()) == host->disk.version();
  const bool has_same_write = std::exchange(server.write, host->scheduled_write) == host->scheduled_write;
  // Instant disks have no versions. Their writes are worth watching where a look visits every undecided slot.
  const bool has_same_log = world.config().disk.max_us != 0 ? !world.config().disk.values_first : has_same_write && world.traits().has_gaps;
  const bool is_unchanged = has_same_disk && has_same_log && host->server && host->facts.decided <= server.decided() &&
                            world.traits().has_log && world.marked() == 0 && host->server->unstored_acceptances().empty();
  if (!is_unchanged) look_at(world, position);
}

AcceptedLog ChosenLog::accepted_at(const World& world, size_t position) const {
  AcceptedLog accepted = world.disk_of(world.hosts()[position]).accepted();
  const bool first = accepted.ballot.configuration == 1 && accepted.quorum.count != 0;
  if (first && world.traits().flexible_quorums) accepted.quorum.count = first_.count;
  return accepted;
}

void ChosenLog::look_at(const World& world, size_t position) {
  const auto& host = world.hosts()[position];
  if (host.state_lost) {
    if (!is_twin(host.id)) forget(host.id);
    servers_[position].accepted = {};
    return check_kept(world, 1, length());
  }
  if (world.traits().signs_messages && uses_certificates(signing_kind_of(world.protocol().info())))
    look_at_certificates(world, position);
  else if (world.traits().has_gaps)
    look_at_slots(world, position);
  else if (world.traits().has_log)
    look_at_log(world, position);
  else if (world.kind().has_registers && host.server && !is_twin(host.id))
    look_at_registers(world, position);
}

void ChosenLog::look_at_log(const World& world, size_t position) {
  const auto& host = world.hosts()[position];
  Server& server = servers_[position];
  const AcceptedLog now = accepted_at(world, position);
  const LogIndex decided = host.server ? host.facts.decided : 0;
  const bool learns = decided > server.decided();
  // Where no elected leader owns a ballot, proposers may share one. An acceptor can then change its value within a ballot.
  const bool may_share_ballots = !world.kind().elects_leaders;
  if (now == server.accepted && !learns && !may_share_ballots) return;
  const AcceptedLog before = std::exchange(server.accepted, now);
  if (now.ballot != before.ballot || now.length < before.length || may_share_ballots) check_kept(world, server.decided() + 1, length());
  const bool ended = before.ballot && before.ballot.configuration != now.ballot.configuration && before.quorum.count == 1;
  // Where one is enough, it has accepted the end of its configuration and gone on to the next one at once.
  if (Round* round = ended ? accept(host.id, before, now.sealed) : nullptr) count(world, *round, before.quorum, now.sealed);
  if (Round* round = now.ballot ? accept(host.id, now, now.length) : nullptr; round != nullptr && may_share_ballots) {
    count_value(world, *round, now.quorum, world.disk_of(host).identity(1));
  } else if (round != nullptr) {
    // Of the membership that counts for an entry knows whoever holds it; of the one that its leader counts by, that one.
    count(world, *round, now.quorum, now.length);
    for (const Server& other : servers_)
      if (other.accepted.ballot && other.accepted.quorum != now.quorum && round_of(other.accepted) == round)
        count(world, *round, other.accepted.quorum, other.accepted.length);
    const Quorum leads = learns ? host.server->quorum(decided) : Quorum{0};
    if (leads.configuration == round->ballot.configuration) count(world, *round, leads, decided);
  } else if (learns && decided > length()) {
    // A leader can decide before its own disk holds an entry of its ballot, by a membership that only its memory holds. It may
    // have stepped down in the same event, so its promise identifies the round.
    const Quorum quorum = host.server->quorum(decided);
    for (Round& led : rounds_)
      if (led.ballot.configuration == quorum.configuration && led.ballot.number == host.facts.promised.number)
        count(world, led, quorum, decided);
  }
  // A crash cannot take such an acceptance back once the higher ballot is on disk.
  if (host.server)
    for (const UnstoredAcceptance& lower : host.server->unstored_acceptances())
      if (Round* round = lower.ballot < now.ballot ? accept(host.id, {lower.ballot, 1, 0, now.quorum}, 1) : nullptr)
        count_value(world, *round, now.quorum, lower.identity);
  if (learns) server.learnt.append({decided, world.now_us()});
}

void ChosenLog::count_value(const World& world, Round& round, const Quorum& quorum, uint64_t identity) {
  Round agreeing = round;
  for (size_t i = 0; i < servers_.size(); ++i) {
    const auto& other = world.hosts()[i];
    bool dissents = servers_[i].accepted.ballot == round.ballot && world.disk_of(other).identity(1) != identity;
    if (other.server)
      for (const UnstoredAcceptance& lower : other.server->unstored_acceptances()) {
        if (lower.ballot != round.ballot) continue;
        dissents = lower.identity != identity;
        if (!dissents) break;
      }
    if (dissents) agreeing.accepted[identity_of(other.id) - 1] = 0;
  }
  count(world, agreeing, quorum, 1, identity);
  round.counted = agreeing.counted;
}

/// Each entry for itself: it may be chosen before those ahead of it.
void ChosenLog::look_at_slots(const World& world, size_t position) {
  const auto& host = world.hosts()[position];
  const Durable<Command>& disk = world.disk_of(host);
  const LogIndex first = std::min(entries_.length(), servers_[position].decided()) + 1, last = disk.facts().length;
  size_t next = 0;  // The tallies are mostly in the order of their slots, so the next one needs no search.
  for (LogIndex index = first; index <= last; ++index) {
    const Epoch ballot = disk.accepted_in(index);
    if (!ballot) continue;
    const uint64_t identity = disk.identity(index);
    Tally* tally = next < tallies_.size() ? &tallies_[next] : nullptr;
    if (index > length() && tally != nullptr && tally->index == index && tally->ballot == ballot && tally->identity == identity)
      tally->by |= server_bit(host.id);
    else
      tally = tally_slot(index, ballot, identity, host.id);
    if (tally == nullptr) continue;
    next = static_cast<size_t>(tally - tallies_.data()) + 1;
    if (count_of(tally->by) >= first_.count) choose_slot(world, *tally, tally->identity);
    check_kept(world, index, std::min(index, length()));
  }
  settle_slots(world, position);
}

void ChosenLog::look_at_certificates(const World& world, size_t position) {
  const auto& host = world.hosts()[position];
  const ByzantineSupport& support = *world.protocol().byzantine();
  const Durable<Command>& disk = world.disk_of(host);
  std::vector<HeldCertificate> held;
  if (!contains(world.marked(), host.id)) support.certificates(disk, held);
  for (const HeldCertificate& certificate : held) {
    const LogIndex index = certificate.index;
    // A server that has since accepted another request there was counted when it got this certificate.
    const Command* entry = disk.at(index);
    if (entry == nullptr || !(*entry == certificate.request) || index > entries_.length() + kMaxCertifiedAhead) continue;
    tally_slot(index, certificate.epoch, disk.identity(index), host.id);
  }
  // Marking a server changes both sides of this comparison, so every tally is examined.
  const uint32_t quorum = world.fault_bounds().quorum;
  const uint32_t needed = std::max(1U, quorum - std::min(quorum, count_of(world.marked())));
  for (Tally& tally : tallies_) {
    tally.by &= ~world.marked();
    if (count_of(tally.by) >= needed) choose_slot(world, tally, tally.identity);
  }
  settle_slots(world, position);
}

ChosenLog::Tally* ChosenLog::tally_slot(LogIndex index, const Epoch& ballot, uint64_t identity, ServerId id) {
  if (index <= length() && at(index).by != 0 && at(index).identity == identity) return nullptr;
  auto tally = std::find_if(tallies_.begin(), tallies_.end(), [&](const Tally& one) {
    return one.index == index && one.ballot == ballot && one.identity == identity;
  });
  if (tally == tallies_.end()) tally = tallies_.insert(tally, {index, ballot, 0, identity});
  tally->by |= server_bit(id);
  return &*tally;
}

void ChosenLog::note_replaced(LogIndex index, const Entry& successor) {
  const uint64_t identity = at(index).identity;
  if (identity == 0 || successor.identity == 0 || identity == successor.identity) return;
  changed_ = true;
  // If the last copy has made way for the successor, that is the better account.
  if (breach_.index == 0 || breach_.event == successor.event) breach_ = {index, successor.event, successor};
}

void ChosenLog::check_kept(const World& world, LogIndex first, LogIndex last) {
  for (LogIndex index = first; index <= last && breach_.index == 0 && world.traits().keeps_disks; ++index) {
    const Entry& entry = at(index);
    const auto keeps = [&](const World::Host& host) {
      const Durable<Command>& disk = world.disk_of(host);
      return disk.identity(index) == entry.identity || index <= disk.facts().gone;
    };
    if (entry.by != 0 && entry.identity != 0 && std::none_of(world.hosts().begin(), world.hosts().end(), keeps))
      breach_ = {index, world.event()};
  }
}

void ChosenLog::choose_slot(const World& world, const Tally& tally, uint64_t identity) {
  const Entry entry{identity, world.event(), world.now_us(), tally.by, tally.ballot};
  if (tally.index <= length() && at(tally.index).by != 0) return note_replaced(tally.index, entry);
  if (tally.index > length()) ahead_.resize(tally.index - entries_.length());
  ahead_[tally.index - entries_.length() - 1] = entry;
}

void ChosenLog::settle_slots(const World& world, size_t position) {
  const auto& host = world.hosts()[position];
  while (!ahead_.empty() && ahead_.front().by != 0) {
    entries_.append(ahead_.front());
    ahead_.erase(ahead_.begin());
  }
  const LogIndex decided = host.server ? host.facts.decided : 0;
  // A rival of a chosen entry is followed for as long as one of its supporters may still have it.
  for (Tally& tally : tallies_)
    if (tally.index <= decided && tally.index <= length() && at(tally.index).by != 0) tally.by &= ~server_bit(host.id);
  std::erase_if(tallies_, [&](const Tally& one) {
    return one.index <= length() && at(one.index).by != 0 && (one.identity == at(one.index).identity || one.by == 0);
  });
  if (decided > servers_[position].decided()) servers_[position].learnt.append({decided, world.now_us()});
}

void ChosenLog::count(const World& world, Round& round, const Quorum& quorum, LogIndex most, uint64_t identity) {
  const LogIndex chosen = std::min(reached(round, quorum), most);
  if (chosen <= round.counted) return;
  const ServerSet members = quorum.members | quorum.outgoing;
  const auto entry_at = [&](LogIndex index) -> Entry {
    return {identity != 0 ? identity : identity_at(world, round, index), world.event(), world.now_us(), holders(round, members, index), round.ballot};
  };
  for (LogIndex index = std::exchange(round.counted, chosen) + 1; index <= std::min(chosen, length()); ++index)
    note_replaced(index, entry_at(index));
  while (length() < chosen) entries_.append(entry_at(length() + 1));
}

/// Of those who have accepted it in this ballot; who is still in it holds it for certain.
uint64_t ChosenLog::identity_at(const World& world, const Round& round, LogIndex index) const {
  for (const bool present : {true, false})
    for (size_t i = 0; i < servers_.size(); ++i) {
      const auto& host = world.hosts()[i];
      const bool here = servers_[i].accepted.ballot == round.ballot;
      if (here != present || round.accepted[identity_of(host.id) - 1] < index) continue;
      if (const uint64_t identity = world.disk_of(host).identity(index)) return identity;
    }
  return 0;
}

/// What the needed number of disks hold, or something newer: every later read gives it, or something newer.
void ChosenLog::look_at_registers(const World& world, size_t position) {
  const auto& host = world.hosts()[position];
  const Quorum quorum = host.server->quorum(0);
  std::array<std::vector<HeldValue>, kMaxServers> held;
  for (const auto& other : world.hosts())
    if (!is_twin(other.id) && contains(quorum.members, other.id)) world.disk_of(other).registers(held[other.id - 1]);
  const auto find = [&](ServerId id, const ShortText& key) -> const HeldValue* {
    for (const HeldValue& one : held[identity_of(id) - 1])
      if (one.key == key) return &one;
    return nullptr;
  };
  for (const HeldValue& own : held[host.id - 1]) {
    const HeldValue* newest = nullptr;
    ServerSet by = 0;
    for (const auto& other : world.hosts()) {
      const HeldValue* tried = find(other.id, own.key);
      if (tried == nullptr || (newest != nullptr && tried->stamp <= newest->stamp)) continue;
      ServerSet holders = 0;
      for (const auto& third : world.hosts())
        if (const HeldValue* there = find(third.id, own.key); there != nullptr && there->stamp >= tried->stamp)
          holders |= server_bit(third.id);
      if (count_of(holders) < quorum.count) continue;
      newest = tried;
      by = holders;
    }
    if (newest != nullptr) keep_register(*newest, by, world.event(), world.now_us());
  }
  for (const auto& read : world.reads())
    for (Register& one : registers_)
      if (one.learnt_by == 0 && one.held.key.view() == parse_operation(read.command.label()).key && read.stamp >= one.held.stamp) {
        one.learnt_by = host.id;
        one.learnt_us = world.now_us();
      }
}

void ChosenLog::describe(const World& world, const LogWindow& window, Observation& seen) const {
  if (world.kind().has_registers) return describe_registers(world.event(), seen);
  seen.chosen_length = length() - static_cast<LogIndex>(std::count_if(ahead_.begin(), ahead_.end(), [](const Entry& entry) { return entry.by == 0; }));
  for (LogIndex index = window.first; index < window.first + window.count && index <= length(); ++index) {
    if (at(index).by == 0) continue;
    ChosenView view = view_of(index, world);
    for (size_t i = 0; i < servers_.size() && view.cell.attempt_id == 0; ++i) {
      const uint64_t identity = world.hosts()[i].storage().identity(index);
      if (identity == 0 || identity != at(index).identity) continue;
      const ServerView* server = server_of(seen, world.hosts()[i].id);
      if (const LogCell* cell = server != nullptr ? cell_at(*server, index) : nullptr) view.cell = *cell;
    }
    view.cell.changed = view.event == world.event() && view.event != 0;
    view.cell.durable = true;
    view.cell.awaited = view.cell.will_be_overwritten = false;
    seen.chosen.push_back(std::move(view));
  }
}

TimeUs ChosenLog::learnt_us(size_t position, LogIndex index) const {
  const MemorySequence<Learnt>& learnt = servers_[position].learnt;
  if (servers_[position].decided() < index) return -1;
  LogIndex low = 1, high = learnt.length();
  while (low < high) {
    const LogIndex middle = (low + high) / 2;
    if (learnt.at(middle).decided >= index)
      high = middle;
    else
      low = middle + 1;
  }
  return learnt.at(low).at_us;
}

void ChosenLog::add_to(Hasher& hasher) const {
  for (LogIndex index = 1; index <= entries_.length(); ++index) hasher.add(entries_.at(index).identity);
  for (const Round& round : rounds_) {
    hasher.add(round.ballot.configuration, round.ballot.number, round.ballot.owner);
    for (LogIndex accepted : round.accepted) hasher.add(accepted);
  }
  for (const Entry& entry : ahead_) hasher.add(entry.identity);
  uint64_t tallies = 0;  // in whichever order they began
  for (const Tally& tally : tallies_) tallies += hash_of(tally.index, tally.ballot, tally.by) ^ tally.identity;
  for (const Register& one : registers_) hasher.add(one.held.key.view(), one.held.stamp);
  hasher.add(tallies, changed_, breach_.index);
}

ChosenLog::Round* ChosenLog::round_of(const AcceptedLog& accepted) {
  const auto found = std::find_if(rounds_.begin(), rounds_.end(), [&](const Round& round) {
    return round.ballot == accepted.ballot;
  });
  return found == rounds_.end() ? nullptr : &*found;
}

ChosenLog::Round* ChosenLog::accept(ServerId id, const AcceptedLog& accepted, LogIndex length) {
  Round* round = round_of(accepted);
  if (round == nullptr) {
    const Round fresh{accepted.ballot};
    const auto at = std::find_if(rounds_.begin(), rounds_.end(), [&](const Round& other) { return fresh.ballot < other.ballot; });
    if (rounds_.size() == kMaxRounds && at == rounds_.begin()) {
      uncounted_length_ = std::max(uncounted_length_, length);
      return nullptr;
    }
    round = &*rounds_.insert(at, fresh);
    if (rounds_.size() > kMaxRounds) {
      for (const LogIndex dropped : rounds_.front().accepted) uncounted_length_ = std::max(uncounted_length_, dropped);
      rounds_.erase(rounds_.begin());
      --round;
    }
  }
  LogIndex& known = round->accepted[identity_of(id) - 1];
  known = std::max(known, length);
  return round;
}

void ChosenLog::forget(ServerId id) {
  for (Round& round : rounds_) round.accepted[id - 1] = 0;
}

LogIndex ChosenLog::reached(const Round& round, const Quorum& quorum) {
  const auto reached_by = [&](ServerSet members, uint32_t needed) -> LogIndex {
    std::array<LogIndex, kMaxServers> lengths{};
    uint32_t count = 0;
    for (ServerId id : servers_in(members)) lengths[count++] = round.accepted[id - 1];
    if (needed == 0 || needed > count) return 0;
    std::sort(lengths.begin(), lengths.end(), std::greater<>());  // The unused zeros come last.
    return lengths[needed - 1];
  };
  const LogIndex incoming = reached_by(quorum.members, quorum.count);
  return quorum.outgoing == 0 ? incoming : std::min(incoming, reached_by(quorum.outgoing, quorum.outgoing_count));
}

ServerSet ChosenLog::holders(const Round& round, ServerSet members, LogIndex index) {
  ServerSet by = 0;
  for (ServerId id : servers_in(members))
    if (round.accepted[id - 1] >= index) by |= server_bit(id);
  return by;
}

void ChosenLog::keep_register(const HeldValue& held, ServerSet by, uint64_t event, TimeUs at_us) {
  auto at = std::find_if(registers_.begin(), registers_.end(),
                         [&](const Register& one) { return one.held.key.view() >= held.key.view(); });
  if (at == registers_.end() || !(at->held.key == held.key))
    at = registers_.insert(at, Register{});
  else if (at->held.stamp >= held.stamp)
    return;
  *at = {held, event, at_us, by};
}

ChosenView ChosenLog::view_of(LogIndex index, const World& world) const {
  const Entry& entry = at(index);
  ChosenView view;
  view.cell.index = index;
  view.cell.state = CellState::trimmed;
  view.by = servers_of(entry.by);
  view.epoch = entry.ballot;
  view.at_us = entry.at_us;
  view.event = entry.event;
  for (size_t i = 0; i < servers_.size(); ++i)
    if (const TimeUs learnt = learnt_us(i, index); learnt >= 0) view.learnt.push_back({world.hosts()[i].id, learnt});
  sort_items(view.learnt,
             [](const ChosenView::Learnt& a, const ChosenView::Learnt& b) { return a.at_us < b.at_us; });
  return view;
}

void ChosenLog::describe_registers(uint64_t event, Observation& seen) const {
  for (const Register& one : registers_) {
    ChosenView view;
    view.key = one.held.key.view();
    view.cell.label = one.held.value.view();
    view.cell.state = CellState::decided;
    view.cell.attempt_id = Command::make(one.held.client, one.held.number, {}).identity();
    view.cell.changed = one.event == event && one.event != 0;
    view.epoch = view.cell.epoch = stamp_epoch(one.held.stamp);
    view.by = servers_of(one.by);
    view.at_us = one.at_us;
    view.event = one.event;
    if (one.learnt_by != 0) view.learnt.push_back({one.learnt_by, one.learnt_us});
    seen.chosen.push_back(std::move(view));
  }
}

}  // namespace paxoscope
