#include "scenarios/answers/answer_sheet.h"

#include <algorithm>

#include "base/text.h"
#include "check/log_feasibility.h"
#include "scenarios/answers/campaigns.h"
#include "view/describe_text.h"
#include "view/spoken.h"
#include "world/initial_logs.h"

namespace paxoscope {
namespace {

class SheetWriter {
 public:
  SheetWriter(const World& world, const ExamAnswers& answers)
      : world_(world),
        answers_(answers),
        holdings_(answers.holdings),
        words_(world.protocol().info().words) {}

  [[nodiscard]] AnswerSheet write() const {
    AnswerSheet sheet{.warnings = warnings(), .assumptions = assumptions()};
    if (holdings_.rule == RecoveryRule::single_value)
      sheet.sections = {values()};
    else
      sheet.sections = {holdings_.ranks_slots() ? leaders() : candidates(), entries()};
    return sheet;
  }

 private:
  [[nodiscard]] bool by_votes() const { return holdings_.rule == RecoveryRule::by_votes; }
  [[nodiscard]] std::string name(ServerId id) const {
    return label_with_name(world_.config().initial_logs, id);
  }
  [[nodiscard]] std::string names(ServerSet servers) const {
    std::vector<std::string> all;
    for (const ServerId id : servers_in(servers)) all.push_back(name(id));
    return list_in_words(all);
  }

  /// Returns the voters that are down or paused.
  [[nodiscard]] ServerSet stopped() const {
    ServerSet servers = 0;
    for (const ServerId id : servers_in(holdings_.voters))
      if (world_.host(id)->status != ServerStatus::up) servers |= server_bit(id);
    return servers;
  }

  // --- who can lead

  [[nodiscard]] AnswerSection candidates() const {
    AnswerSection section{by_votes() ? "Who can win an election?"
                                     : concat("Whose log can a new ", words_.leader, " adopt?")};
    ServerSet winners = 0;
    for (const Candidacy& candidacy : answers_.candidacies) {
      if (candidacy.can_win()) winners |= server_bit(candidacy.server);
      section.rows.push_back(by_votes() ? candidate_row(candidacy) : log_row(candidacy));
    }
    const std::string quorum = concat(holdings_.quorums.read, " of ", holdings_.logs.size());
    section.answer = by_votes()
                         ? concat(names(winners), ". A candidate needs ", quorum, " votes.")
                         : concat("That of ", names(winners), ". Any server can become ", words_.leader,
                                  ", and adopts the most recent log among ", quorum, " servers.");
    return section;
  }

  [[nodiscard]] AnswerRow candidate_row(const Candidacy& candidacy) const {
    const Election &next = candidacy.next, &earliest = candidacy.earliest;
    const std::string letter = server_label(candidacy.server);
    AnswerRow row{name(candidacy.server), "cannot win", AnswerTone::no};
    if (sitting_leader(world_) == candidacy.server)
      row.reason = concat(letter, " leads term ", next.term - 1, " now, and would first have to step down. ");
    const ServerSet next_voters = next.supporters();
    const bool was_cut_off = !next.won && count_of(next_voters) >= holdings_.quorums.read;
    row.reason +=
        was_cut_off ? concat("In term ", next.term, ", too many of its requests or their replies were lost.")
                    : concat("In term ", next.term, " it gets ", votes_of(next_voters), ".");
    add_votes(row, candidacy, next);
    if (!candidacy.can_win()) return row;
    row.verdict = concat("can win term ", earliest.term);
    row.tone = AnswerTone::yes;
    row.proofs = {{concat(letter, " can win"), concat("Elect ", letter)}};
    if (!next.won) {
      row.reason += concat(" In term ", earliest.term, " it gets ", votes_of(earliest.supporters()), ".");
      add_votes(row, candidacy, earliest);
    }
    const ServerSet absent = earliest.supporters() & stopped();
    if (contains(absent, candidacy.server))
      row.verdict += ", once it is back";
    else if (count_of(earliest.supporters() & ~absent) < holdings_.quorums.read)
      row.verdict += concat(", but not without ", listed_servers(absent),
                            count_of(absent) == 1 ? ", which is" : ", which are", " not running");
    return row;
  }

  static std::string votes_of(ServerSet voters) {
    return count_of(voters) == 1 ? "only its own vote"
                                 : concat(count_of(voters), " votes: ", listed_servers(voters));
  }

  void add_votes(AnswerRow& row, const Candidacy& candidacy, const Election& election) const {
    const bool has_two = by_votes() && candidacy.earliest.term != candidacy.next.term;
    if (has_two) row.details.push_back({AnswerTone::maybe, concat("Term ", election.term)});
    for (const CastVote& vote : election.votes)
      if (vote.reason != CastVote::Reason::own)
        row.details.push_back({vote.granted() ? AnswerTone::yes : AnswerTone::no,
                               explain(vote, holdings_.of(candidacy.server), election.term)});
  }

  /// Returns "its last term is 3, and A's is 2", with the lengths if those are equal.
  [[nodiscard]] std::string compare(const ServerLog& voter, const ServerLog& candidate) const {
    const std::string letter = server_label(candidate.id);
    const char* what = by_votes()                        ? "last term"
                       : world_.traits().rotates_leaders ? "last normal view"
                                                         : "accepted ballot";
    const auto label = [&](const Epoch& epoch) { return epoch.number == 0 ? "0" : epoch_label(epoch); };
    if (voter.rank.epoch != candidate.rank.epoch)
      return concat("its ", what, " is ", label(voter.rank.epoch), ", and ", letter, "'s is ",
                    label(candidate.rank.epoch));
    const std::string same = concat("both ", what, "s are ", label(voter.rank.epoch));
    if (voter.rank.length == candidate.rank.length)
      return concat(same, ", and both last indexes are ", voter.rank.length);
    return concat(same, "; its last index is ", voter.rank.length, ", and ", letter, "'s is ",
                  candidate.rank.length);
  }

  [[nodiscard]] std::string explain(const CastVote& vote, const ServerLog& candidate, uint64_t term) const {
    const ServerLog& voter = holdings_.of(vote.voter);
    const std::string who = concat(name(voter.id), contains(stopped(), voter.id) ? ", once it is back," : ""),
                      logs = compare(voter, candidate);
    if (!by_votes())
      return concat(who, vote.granted() ? " is no more recent: " : " is more recent: ", logs, ".");
    switch (vote.reason) {
      case CastVote::Reason::already_given:
        return concat(who, " has already voted for ", server_label(candidate.id), " in term ", term, ".");
      case CastVote::Reason::better_log:
        return concat(who, " refuses: ", logs, ".");
      case CastVote::Reason::later_term:
        return concat(who, " refuses: ", logs, ", but it is already in term ", voter.promised.number, ".");
      case CastVote::Reason::already_voted:
        return concat(who, " refuses: ", logs, ", but it has voted for ",
                      voter.promised.owner == voter.id ? "itself" : server_label(voter.promised.owner),
                      " in term ", term, ".");
      default:
        return concat(who, " grants its vote: ", logs, ".");
    }
  }

  [[nodiscard]] AnswerRow log_row(const Candidacy& candidacy) const {
    const ServerSet lower = candidacy.next.supporters();
    const std::string letter = server_label(candidacy.server);
    AnswerRow row{concat("Log of ", name(candidacy.server)), "cannot be adopted", AnswerTone::no,
                  concat("Every quorum has a more recent log, from ",
                         count_of(holdings_.voters & ~lower) == 1 ? "" : "one of ",
                         listed_servers(holdings_.voters & ~lower), ".")};
    add_votes(row, candidacy, candidacy.next);
    if (!candidacy.can_win()) return row;
    row.verdict = "can be adopted";
    row.tone = AnswerTone::yes;
    row.reason = concat("No log is more recent among ", listed_servers(lower), ".");
    row.proofs = {{concat(letter, "'s log can be adopted"), "Adopt it"}};
    return row;
  }

  [[nodiscard]] AnswerSection leaders() const {
    AnswerRow row{"Every server", "can win", AnswerTone::yes,
                  "A promise depends only on the ballot, not on the log."};
    for (const ServerId id : servers_in(holdings_.voters))
      row.proofs.push_back({concat(server_label(id), " can win"), concat("Elect ", server_label(id))});
    return {"Who can become leader?",
            concat("Any server. For each slot, it adopts the entry with the highest ballot among ",
                   holdings_.quorums.read, " of ", holdings_.logs.size(), " servers."),
            {row}};
  }

  // --- entries

  /// Returns what must happen before the takeover's election, as the start of a sentence; or nothing.
  [[nodiscard]] std::string prelude(const Takeover& takeover) const {
    std::vector<std::string> events;
    for (const PendingChange& change : takeover.changes) {
      const std::string server = server_label(change.server), sender = server_label(change.sender);
      if (change.crashes)
        events.push_back(concat(server, " crashes before its disk write completes"));
      else if (change.sender == 0)
        events.push_back(concat("a message in flight reaches ", server));
      else if (change.sender == change.server)
        events.push_back(concat(sender, " carries on in its old ", words_.epoch));
      else
        events.push_back(concat(sender, " reaches ", server, " in its old ", words_.epoch));
    }
    for (const RepairStep& step : takeover.repairs) {
      const std::string leader = server_label(step.leader), follower = server_label(step.follower);
      if (step.follower == 0)
        events.push_back(concat(leader, " wins"));
      else if (step.length == 0)
        events.push_back(concat(follower, " copies ", leader, "'s log"));
      else
        events.push_back(concat(follower, " copies ", leader, "'s log up to index ", step.length));
    }
    return events.empty() ? "" : concat("If ", list_in_words(events), ", then ");
  }

  [[nodiscard]] std::string describe(const Takeover& takeover, const char* relation) const {
    const std::string first = prelude(takeover), holder = server_label(takeover.holder);
    if (by_votes()) return concat(first, holder, " can win ", relation, ".");
    return concat(first, first.empty() ? "A " : "a ", words_.leader, " that hears from ",
                  listed_servers(takeover.quorum), " starts ", relation, ".");
  }

  static std::string id_of(const EntryFate& fate) { return concat(fate.index, ".", fate.entry.term); }

  [[nodiscard]] bool share_row(const EntryFate& last, const EntryFate& next) const {
    if (next.index != last.index + 1 || next.is_safe() != last.is_safe()) return false;
    if (next.is_safe()) return next.committed == last.committed;
    return !holdings_.ranks_slots() && next.holders == last.holders && next.entry.term == last.entry.term &&
           next.kept_by.has_value() == last.kept_by.has_value();
  }

  [[nodiscard]] AnswerRow entry_row(const EntryFate& first, const EntryFate& last) const {
    const bool is_range = &first != &last;
    const char* them = is_range ? "them" : "it";
    AnswerRow row{is_range ? concat("Entries ", id_of(first), " to ", id_of(last))
                           : concat("Entry ", id_of(first))};
    if (!is_range && !first.entry.label.empty()) row.subject += concat(" (", first.entry.label, ")");
    if (last.kept_by && !last.committed)
      row.proofs.push_back(
          {concat("entry ", id_of(last), " can be committed"), words_.say(concat("Decide ", them))});
    if (first.lost_by)
      row.proofs.push_back({concat("entry ", id_of(first), " can be lost"), concat("Lose ", them)});
    if (first.is_safe()) {
      row.verdict = first.committed ? concat("safe and ", words_.final) : "safe";
      row.tone = AnswerTone::yes;
      row.reason =
          concat("Every future ", words_.leader, " has ", them, ", so nothing can overwrite ", them, ".");
      if (!first.committed)
        row.reason +=
            concat(" No server has marked ", them, " ", words_.final, " yet; a ", words_.leader, " will.");
      return row;
    }
    const bool is_widespread = count_of(first.holders) >= holdings_.quorums.write;
    row.reason = concat("Stored on ", listed_servers(first.holders),
                        is_widespread ? ", but a quorum is not enough. " : ". ");
    if (!first.kept_by) {
      row.verdict = concat("cannot be ", words_.final);
      row.tone = AnswerTone::no;
      row.reason += by_votes() ? concat("No server that has ", them, " can win.")
                               : concat("Every quorum has something more recent that replaces ", them, ".");
      return row;
    }
    row.verdict = concat("can be ", words_.final, " or lost");
    row.reason += concat(describe(*last.kept_by, concat("with ", them).c_str()), " ",
                         describe(*first.lost_by, concat("without ", them).c_str()));
    return row;
  }

  [[nodiscard]] AnswerSection entries() const {
    AnswerSection section{.question = "Which entries are safe?", .rows_title = "Entries"};
    std::vector<std::pair<const EntryFate*, const EntryFate*>> ranges;
    for (const EntryFate& fate : answers_.entries) {
      const auto range = std::find_if(ranges.rbegin(), ranges.rend(),
                                      [&](const auto& one) { return share_row(*one.second, fate); });
      if (range != ranges.rend())
        range->second = &fate;
      else
        ranges.emplace_back(&fate, &fate);
    }
    for (const auto& range : ranges) section.rows.push_back(entry_row(*range.first, *range.second));
    const LogIndex safe = answers_.safe_up_to;
    section.answer = safe != 0        ? concat("Those up to index ", safe, ".")
                     : ranges.empty() ? "The logs are empty."
                                      : "None.";
    const auto is_later = [&](const EntryFate& fate) { return fate.is_safe() && fate.index > safe; };
    if (std::any_of(answers_.entries.begin(), answers_.entries.end(), is_later))
      section.answer = safe != 0 ? concat("Those up to index ", safe, ", and some later ones.")
                                 : "Only some after index 1.";
    if (!ranges.empty()) section.answer += concat(" Entries are written as index.", words_.epoch, ".");
    return section;
  }

  // --- a single value

  [[nodiscard]] AnswerRow value_row(const EntryFate& fate) const {
    const std::string& value = fate.entry.label;
    if (fate.committed)
      return {concat("Value ", value), "is chosen", AnswerTone::yes,
              "A quorum has accepted it in one ballot, so every later ballot must propose it."};
    if (!fate.kept_by)
      return {concat("Value ", value), "cannot be chosen", AnswerTone::no,
              "Every quorum reports another value with a higher ballot."};
    AnswerRow row{concat("Value ", value), "can be chosen",
                  fate.is_safe() ? AnswerTone::yes : AnswerTone::maybe};
    const std::string first = prelude(*fate.kept_by);
    row.reason = concat(first, first.empty() ? "A" : "a", " proposer that hears from ",
                        listed_servers(fate.kept_by->quorum), " must adopt it from ",
                        server_label(fate.kept_by->holder), ".");
    if (answers_.chosen_value() != nullptr) {
      row.verdict = "would violate Agreement";
      row.tone = AnswerTone::no;
    }
    // A claim cannot name a value of several words.
    if (value.find(' ') == std::string::npos)
      row.proofs = {{concat("value ", value, " can be chosen"), "Choose it"}};
    return row;
  }

  [[nodiscard]] AnswerSection values() const {
    AnswerSection section{.question = "Which values can be chosen?", .rows_title = "Values"};
    std::vector<std::string> possible;
    for (const EntryFate& fate : answers_.entries) {
      section.rows.push_back(value_row(fate));
      if (fate.kept_by) possible.push_back(fate.entry.label);
    }
    AnswerRow fresh{"Any new value", "cannot be chosen", AnswerTone::no,
                    concat("Every quorum of ", holdings_.quorums.read, " reports an accepted value.")};
    if (const std::optional<Takeover>& free = answers_.free_choice) {
      const std::string first = prelude(*free);
      fresh = {fresh.subject, "can be chosen", AnswerTone::maybe,
               concat(first, first.empty() ? "A" : "a", " proposer that hears from ",
                      listed_servers(free->quorum), " finds nothing accepted, and proposes its own value.")};
      fresh.proofs = {{"any value can be chosen", "Choose one"}};
      possible.emplace_back(possible.empty() ? "Any value" : "any new value");
    }
    section.rows.push_back(std::move(fresh));
    const EntryFate* chosen = answers_.chosen_value();
    if (chosen != nullptr && !chosen->is_safe())
      section.answer = concat("No correct run reaches this state: ", chosen->entry.label,
                              " is chosen, yet a proposer could still choose another value.");
    else if (chosen != nullptr)
      section.answer = concat("Only ", chosen->entry.label, ", which is already chosen.");
    else if (possible.size() == 1 && !answers_.free_choice)
      section.answer = concat("Only ", possible[0], ", although no quorum holds it in one ballot.");
    else
      section.answer =
          concat("Nothing is chosen yet. Still possible: ", list_in_words(possible, " or "), ".");
    return section;
  }

  // --- the small print

  [[nodiscard]] std::vector<std::string> warnings() const {
    std::vector<std::string> all;
    const ProtocolInfo& protocol = world_.protocol().info();
    if (has_initial_state(world_.config()))
      if (const LogVerdict verdict = judge_initial_logs(world_.config(), protocol);
          verdict.kind == LogVerdict::Kind::impossible)
        all.push_back(
            concat("No run can produce the typed state, so these answers may not hold. ", verdict.text, "."));
    for (size_t i = 0; i < protocol.switches.size(); ++i) {
      if (world_.switches().on(static_cast<uint8_t>(i))) continue;
      all.emplace_back("A rule is disabled, but these answers assume that every rule holds.");
      break;
    }
    if (!answers_.complete)
      all.emplace_back("There were too many cases to try them all, so more may be possible than is shown.");
    return all;
  }

  [[nodiscard]] std::vector<std::string> assumptions() const {
    std::vector<std::string> all;
    all.push_back(concat(stopped() == 0 ? "Any server can crash and restart"
                                        : concat(listed_servers(stopped()), " can restart"),
                         ", and any link can fail or heal. No disk is lost, and the members stay the same."));
    if (world_.flight_count() == 0)
      all.emplace_back("No message is in flight.");
    else if (holdings_.ranks_slots())
      all.emplace_back("Each message in flight may arrive or be lost.");
    else
      all.emplace_back(
          "The first answer compares the logs as they are now. For the entries, each message in flight may "
          "also arrive first.");
    if (by_votes()) all.emplace_back("Once a leader has repaired a server's log, that server can win too.");
    if (answers_.winners_by_single_entries != 0)
      all.push_back(
          concat("An AppendEntries carries all the entries that a follower lacks. If it carried only one, a ",
                 "half-repaired follower could vote for ", listed_servers(answers_.winners_by_single_entries),
                 ", and more could be lost. Set message_entries = 1 in the scenario to see that."));
    return all;
  }

  const World& world_;
  const ExamAnswers& answers_;
  const Holdings& holdings_;
  const ProtocolWords& words_;
};

}  // namespace

AnswerSheet write_answer_sheet(const World& world, const ExamAnswers& answers) {
  return SheetWriter(world, answers).write();
}

}  // namespace paxoscope
