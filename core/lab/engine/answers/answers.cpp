#include "engine/answers/answers.h"

#include <algorithm>

#include "base/sort_items.h"

namespace paxoscope {
namespace {

template <class Item, class Predicate>
const Item* first_with(const std::vector<Item>& items, Predicate is) {
  const auto found = std::find_if(items.begin(), items.end(), is);
  return found == items.end() ? nullptr : &*found;
}

EntryFate& fate_for(std::vector<EntryFate>& fates, LogIndex index, const HeldEntry& entry) {
  for (EntryFate& fate : fates) {
    if (fate.entry.identity != entry.identity) continue;
    if (entry.term < fate.entry.term) fate.entry = entry;
    return fate;
  }
  return fates.emplace_back(EntryFate{index, entry});
}

bool is_chosen_value(const World& world, const ChosenLog& chosen, const Holdings& holdings,
                     const EntryFate& fate) {
  // An acceptor may have moved on to a later ballot since the value was chosen.
  for (const World::Host& host : world.hosts())
    if (chosen.length() > 0 && host.storage().identity(1) == chosen.at(1).identity &&
        host.storage().at(1) != nullptr)
      return host.storage().at(1)->label() == fate.entry.label;
  return std::any_of(holdings.logs.begin(), holdings.logs.end(), [&](const ServerLog& one) {
    const auto agrees = [&](const ServerLog& other) { return other.at(1) == one.at(1); };
    return one.at(1).identity == fate.entry.identity &&
           static_cast<uint32_t>(std::count_if(holdings.logs.begin(), holdings.logs.end(), agrees)) >=
               holdings.quorums.write;
  });
}

/// A leader fills an empty slot with a no-op if it hears of a later entry. Returns whether the holder has a
/// quorum without any entry from `index` on, and then makes that the takeover's quorum.
bool finds_nothing_from(LogIndex index, const Holdings& holdings, Takeover& takeover) {
  ServerSet quorum = server_bit(takeover.holder);
  for (const ServerLog& log : holdings.logs)
    if (log.rank.length < index && count_of(quorum) < holdings.quorums.read) quorum |= server_bit(log.id);
  if (holdings.of(takeover.holder).rank.length >= index || count_of(quorum) < holdings.quorums.read)
    return false;
  takeover.quorum = quorum;
  return true;
}

std::vector<EntryFate> fates_at(const World& world, const Holdings& holdings, LogIndex index,
                                const std::vector<PossibleLog>& possible) {
  std::vector<EntryFate> fates;
  for (const ServerLog& log : holdings.logs) {
    if (log.at(index).identity == 0) continue;
    EntryFate& fate = fate_for(fates, index, log.at(index));
    fate.holders |= server_bit(log.id);
    fate.committed = fate.committed || world.host(log.id)->storage().facts().decided >= index;
  }
  if (holdings.rule == RecoveryRule::single_value)
    for (const PossibleLog& one : possible)
      if (one.log->at(index).identity != 0) fate_for(fates, index, one.log->at(index));
  for (EntryFate& fate : fates) {
    for (const PossibleLog& one : possible) {
      Takeover takeover = one.takeover;
      bool keeps = one.log->at(index).identity == fate.entry.identity;
      if (holdings.ranks_slots() && fate.entry.is_no_op && one.log->at(index).identity == 0)
        keeps = !finds_nothing_from(index, holdings, takeover);
      std::optional<Takeover>& way = keeps ? fate.kept_by : fate.lost_by;
      if (!way) way = std::move(takeover);
    }
  }
  sort_items(fates, [](const EntryFate& a, const EntryFate& b) { return a.entry.term < b.entry.term; });
  return fates;
}

}  // namespace

const Candidacy* ExamAnswers::candidacy_of(ServerId server) const {
  return first_with(candidacies, [&](const Candidacy& one) { return one.server == server; });
}

const EntryFate* ExamAnswers::entry(LogIndex index, uint64_t term) const {
  // Where slots are ranked, the same entry can have another ballot on each server.
  const ServerLog* holder =
      first_with(holdings.logs, [&](const ServerLog& log) { return log.at(index).term == term; });
  return first_with(entries, [&](const EntryFate& fate) {
    return fate.index == index && holder != nullptr && contains(fate.holders, holder->id);
  });
}

const EntryFate* ExamAnswers::value(std::string_view text) const {
  return first_with(entries, [&](const EntryFate& fate) { return fate.entry.label == text; });
}

const EntryFate* ExamAnswers::chosen_value() const {
  return first_with(entries, [](const EntryFate& fate) { return fate.committed; });
}

Result<ExamAnswers> exam_answers(const World& world, const ChosenLog& chosen) {
  Result<Holdings> read = read_holdings(world);
  if (!read) return tl::unexpected<Error>(read.error());
  ExamAnswers answers{std::move(*read)};
  const Holdings& holdings = answers.holdings;
  const bool is_single = holdings.rule == RecoveryRule::single_value;
  LogIndex last = is_single ? 1 : 0;
  for (const ServerLog& log : holdings.logs) {
    if (!holdings.ranks_slots()) answers.candidacies.push_back(assess_candidacy(world, holdings, log.id));
    last = std::max(last, log.rank.length);
  }

  const TakeoverFinder takeovers(world, holdings);
  answers.complete = takeovers.complete();
  answers.winners_by_single_entries = takeovers.winners_by_single_entries();
  answers.safe_up_to = holdings.base;
  for (LogIndex index = holdings.base + 1; index <= last; ++index) {
    for (EntryFate& fate : fates_at(world, holdings, index, takeovers.at(index))) {
      if (is_single) fate.committed = is_chosen_value(world, chosen, holdings, fate);
      if (fate.is_safe() && answers.safe_up_to + 1 == index) answers.safe_up_to = index;
      answers.entries.push_back(std::move(fate));
    }
  }
  if (!is_single) return answers;
  for (const PossibleLog& one : takeovers.at(1))
    if (one.log->at(1).identity == 0 && !answers.free_choice) answers.free_choice = one.takeover;
  return answers;
}

}  // namespace paxoscope
