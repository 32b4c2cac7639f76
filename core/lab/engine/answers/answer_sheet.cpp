#include "engine/answers/answer_sheet.h"

#include <algorithm>

#include "base/text.h"
#include "engine/answers/campaigns.h"
#include "engine/answers/running_servers.h"
#include "feasibility/log_feasibility.h"
#include "view/describe_text.h"
#include "view/named_text.h"
#include "view/spoken.h"
#include "world/describe_names.h"
#include "world/initial_logs.h"

namespace paxoscope {
namespace {

class SheetWriter {
 public:
  SheetWriter(const World& world, const ExamAnswers& answers, bool uses_typed_names)
      : world_(world),
        answers_(answers),
        running_(answers_without_restarts(world, answers)),
        holdings_(answers.holdings),
        words_(world.protocol().info().words),
        stopped_(holdings_.voters & ~running_.holdings.voters),
        uses_typed_names_(uses_typed_names) {
    for (const ServerId id : servers_in(stopped_))
      has_paused_ |= world.host(id)->status == ServerStatus::paused;
  }

  [[nodiscard]] AnswerSheet write() const { return {warnings(), sections(), assumptions()}; }

  [[nodiscard]] std::vector<AnswerSection> sections() const {
    std::vector<AnswerSection> all;
    const bool is_single = holdings_.rule == RecoveryRule::single_value;
    if (!is_single) all.push_back(candidates());
    all.push_back(is_single ? values() : entries());
    if (stopped_ == 0) return all;
    all.back().restarts =
        concat("This assumes that ", listed(stopped_), has_paused_ ? " may return." : " may restart.");
    for (AnswerSection& section : all) append_item(section.answer, " ", section.restarts);
    return all;
  }

 private:
  [[nodiscard]] bool by_votes() const { return holdings_.rule == RecoveryRule::by_votes; }
  [[nodiscard]] bool has_names() const { return !world_.config().names.empty(); }
  [[nodiscard]] std::string label(ServerId id) const {
    return uses_typed_names_ ? display_name(world_.config(), id) : server_name(world_.config().names, id);
  }
  [[nodiscard]] std::string listed(ServerSet servers) const {
    return uses_typed_names_ || has_names() ? typed_names(world_.config(), servers) : listed_servers(servers);
  }
  [[nodiscard]] std::string name(ServerId id) const {
    return uses_typed_names_ || has_names() ? label(id) : label_with_name(world_.config().initial_logs, id);
  }
  [[nodiscard]] std::string names(ServerSet servers) const {
    std::vector<std::string> all;
    for (const ServerId id : servers_in(servers)) all.push_back(name(id));
    return list_in_words(all);
  }

  [[nodiscard]] const char* down() const { return has_paused_ ? "not running" : "down"; }
  /// Returns "C restarts" or "B and C restart".
  [[nodiscard]] std::string restart() const {
    return concat(listed(stopped_), has_paused_ ? " return" : " restart", count_of(stopped_) == 1 ? "s" : "");
  }

  // --- who can lead

  [[nodiscard]] AnswerSection candidates() const {
    const ServerSet winners = winners_of(running_), later = winners_of(answers_) & ~winners;
    const std::string quorum = concat(holdings_.quorums.read, " of ", holdings_.logs.size());
    const char* any = stopped_ == 0 ? "Any server" : "Any running server";
    const bool adopts_log = holdings_.rule == RecoveryRule::whole_log;
    AnswerSection section;
    if (by_votes()) {
      section = {"Who can win an election?",
                 concat(names(winners), ". A candidate needs ", quorum, " votes.")};
      if (winners == 0) section.answer.insert(0, "Nobody");
    } else if (adopts_log) {
      section = {concat("Whose log can a new ", words_.leader, " adopt?"),
                 concat("That of ", names(winners), ". ", any, " can become ", words_.leader,
                        ", and adopts the most recent log among ", quorum, " servers.")};
    } else {
      section = {"Who can become leader?",
                 concat(any, ". For each slot, it adopts the entry with the highest ballot among ", quorum,
                        " servers.")};
      if (winners != 0) section.rows.push_back(leaders_row());
    }
    if (!by_votes() && winners == 0)
      section.answer =
          concat("There can be no new ", words_.leader, ", because it must hear from ", quorum, " servers.");
    for (const Candidacy& candidacy : answers_.candidacies) section.rows.push_back(server_row(candidacy));
    if (stopped_ == 0) return section;

    const bool is_one = count_of(stopped_) == 1;
    section.answer += concat(" ", listed(stopped_), is_one ? " is " : " are ", down(), ", and cannot ",
                             by_votes() ? "win or vote." : "take part.");
    const std::string outcome = adopts_log          ? concat("the log of ", listed(later), " can be adopted")
                                : later != stopped_ ? concat(listed(later), " can win")
                                : is_one            ? "it can win"
                                                    : "they can win";
    section.restarts = later == 0 ? concat("The answer is the same if ", restart(), ".")
                                  : concat("If ", restart(), ", ", outcome, winners != 0 ? " too." : ".");
    return section;
  }

  /// Only the running servers vote. `candidacy` says what would change if the others restarted.
  [[nodiscard]] AnswerRow server_row(const Candidacy& candidacy) const {
    const ServerId id = candidacy.server;
    const Candidacy* now = running_.candidacy_of(id);
    AnswerRow row{by_votes() ? name(id) : concat("Log of ", name(id)),
                  by_votes() ? "cannot win" : "cannot be adopted", AnswerTone::no};
    if (now == nullptr)
      row.reason = concat(label(id), " is ", down(), ".");
    else if (by_votes())
      explain_election(row, *now);
    else
      explain_adoption(row, *now);
    if (!candidacy.can_win()) return row;
    row.proofs = {{concat(server_label(id), by_votes() ? " can win" : "'s log can be adopted"),
                   by_votes() ? concat("Elect ", label(id)) : "Adopt it"}};
    if (now != nullptr && now->can_win()) {
      row.verdict = by_votes() ? concat("can win term ", now->earliest.term) : "can be adopted";
      row.tone = AnswerTone::yes;
    } else {
      row.reason += concat(
          " If ", restart(), ", ",
          by_votes() ? concat(label(id), " can win term ", candidacy.earliest.term) : "it can be adopted",
          ".");
      row.proofs[0].label += " after a restart";
    }
    return row;
  }

  void explain_election(AnswerRow& row, const Candidacy& candidacy) const {
    const Election &next = candidacy.next, &earliest = candidacy.earliest;
    if (sitting_leader(world_) == candidacy.server)
      row.reason = concat(label(candidacy.server), " leads term ", next.term - 1,
                          " now, and would first have to step down. ");
    const ServerSet next_voters = next.supporters();
    const bool was_cut_off = !next.won && count_of(next_voters) >= holdings_.quorums.read;
    row.reason +=
        was_cut_off ? concat("In term ", next.term, ", too many of its requests or their replies were lost.")
                    : concat("In term ", next.term, " it gets ", votes_of(next_voters), ".");
    add_votes(row, candidacy, next);
    if (next.won || !earliest.won) return;
    row.reason += concat(" In term ", earliest.term, " it gets ", votes_of(earliest.supporters()), ".");
    add_votes(row, candidacy, earliest);
  }

  [[nodiscard]] std::string votes_of(ServerSet voters) const {
    return count_of(voters) == 1 ? "only its own vote" : concat(count_of(voters), " votes: ", listed(voters));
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
    const std::string letter = label(candidate.id);
    const char* what = by_votes()                        ? "last term"
                       : world_.traits().rotates_leaders ? "last normal view"
                                                         : "accepted ballot";
    const auto number = [&](const Epoch& epoch) {
      return epoch.number == 0 ? "0" : ballot_name(world_.config().names, epoch);
    };
    if (voter.rank.epoch != candidate.rank.epoch)
      return concat("its ", what, " is ", number(voter.rank.epoch), ", and ", letter, "'s is ",
                    number(candidate.rank.epoch));
    const std::string same = concat("both ", what, "s are ", number(voter.rank.epoch));
    if (voter.rank.length == candidate.rank.length)
      return concat(same, ", and both last indexes are ", voter.rank.length);
    return concat(same, "; its last index is ", voter.rank.length, ", and ", letter, "'s is ",
                  candidate.rank.length);
  }

  [[nodiscard]] std::string explain(const CastVote& vote, const ServerLog& candidate, uint64_t term) const {
    const ServerLog& voter = holdings_.of(vote.voter);
    const std::string who = name(voter.id), logs = compare(voter, candidate);
    if (!by_votes())
      return concat(who, vote.granted() ? " is no more recent: " : " is more recent: ", logs, ".");
    switch (vote.reason) {
      case CastVote::Reason::already_given:
        return concat(who, " has already voted for ", label(candidate.id), " in term ", term, ".");
      case CastVote::Reason::better_log:
        return concat(who, " refuses: ", logs, ".");
      case CastVote::Reason::later_term:
        return concat(who, " refuses: ", logs, ", but it is already in term ", voter.promised.number, ".");
      case CastVote::Reason::already_voted:
        return concat(who, " refuses: ", logs, ", but it has voted for ",
                      voter.promised.owner == voter.id ? "itself" : label(voter.promised.owner), " in term ",
                      term, ".");
      default:
        return concat(who, " grants its vote: ", logs, ".");
    }
  }

  void explain_adoption(AnswerRow& row, const Candidacy& candidacy) const {
    const ServerSet lower = candidacy.next.supporters(), higher = running_.holdings.voters & ~lower;
    add_votes(row, candidacy, candidacy.next);
    if (candidacy.can_win())
      row.reason = concat("No log is more recent among ", listed(lower), ".");
    else if (count_of(running_.holdings.voters) < holdings_.quorums.read)
      row.reason = "No quorum is running.";
    else
      row.reason = concat("Every ", stopped_ == 0 ? "" : "running ", "quorum has a more recent log, from ",
                          count_of(higher) == 1 ? "" : "one of ", listed(higher), ".");
  }

  [[nodiscard]] AnswerRow leaders_row() const {
    AnswerRow row{stopped_ == 0 ? "Every server" : "Every running server", "can win", AnswerTone::yes,
                  "A promise depends only on the ballot, not on the log."};
    for (const ServerId id : servers_in(running_.holdings.voters))
      row.proofs.push_back({concat(server_label(id), " can win"), concat("Elect ", label(id))});
    return row;
  }

  // --- entries

  /// Returns what must happen before the takeover's election, as the start of a sentence; or nothing.
  [[nodiscard]] std::string prelude(const Takeover& takeover) const {
    std::vector<std::string> events;
    for (const PendingChange& change : takeover.changes) {
      const std::string server = label(change.server), sender = label(change.sender);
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
      const std::string leader = label(step.leader), follower = label(step.follower);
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
    const std::string first = prelude(takeover), holder = label(takeover.holder);
    if (by_votes()) return concat(first, holder, " can win ", relation, ".");
    return concat(first, first.empty() ? "A " : "a ", words_.leader, " that hears from ",
                  listed(takeover.quorum), " starts ", relation, ".");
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
      // An exam's logs do not say what their servers have marked.
      if (!first.committed && !uses_typed_names_)
        row.reason +=
            concat(" No server has marked ", them, " ", words_.final, " yet; a ", words_.leader, " will.");
      return row;
    }
    const bool is_widespread = count_of(first.holders) >= holdings_.quorums.write;
    row.reason =
        concat("Stored on ", listed(first.holders), is_widespread ? ", but a quorum is not enough. " : ". ");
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
    row.reason =
        concat(first, first.empty() ? "A" : "a", " proposer that hears from ", listed(fate.kept_by->quorum),
               " must adopt it from ", label(fate.kept_by->holder), ".");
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
               concat(first, first.empty() ? "A" : "a", " proposer that hears from ", listed(free->quorum),
                      " finds nothing accepted, and proposes its own value.")};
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
    all.push_back(
        concat(stopped_ == 0 ? "Any server can crash and restart" : concat(listed(stopped_), " can restart"),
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
      all.push_back(single_entry_caveat(listed(answers_.winners_by_single_entries)) +
                    " Set message_entries = 1 in the scenario to see that.");
    return all;
  }

  const World& world_;
  const ExamAnswers& answers_;
  const ExamAnswers running_;
  const Holdings& holdings_;
  const ProtocolWords& words_;
  const ServerSet stopped_;
  const bool uses_typed_names_;
  bool has_paused_ = false;
};

}  // namespace

AnswerSheet write_answer_sheet(const World& world, const ExamAnswers& answers) {
  return SheetWriter(world, answers, false).write();
}

std::vector<AnswerSection> write_typed_sections(const World& world, const ExamAnswers& answers) {
  return SheetWriter(world, answers, true).sections();
}

std::string typed_names(const WorldConfig& config, ServerSet servers, const char* last_separator) {
  std::vector<std::string> all;
  for (const ServerId id : servers_in(servers)) all.push_back(display_name(config, id));
  return list_in_words(all, last_separator);
}

std::string single_entry_caveat(const std::string& winners) {
  return concat("An AppendEntries carries all the entries that a follower lacks. If it carried only one, a ",
                "half-repaired follower could vote for ", winners, ", and more might be lost.");
}

}  // namespace paxoscope
