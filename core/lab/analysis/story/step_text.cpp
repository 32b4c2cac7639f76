#include "analysis/story/step_text.h"

#include <algorithm>

#include "analysis/availability/progress_check.h"
#include "analysis/story/standing_text.h"
#include "analysis/subjects/adoption.h"
#include "analysis/subjects/describe_subject.h"
#include "base/quantity.h"
#include "base/text.h"
#include "base/words.h"
#include "engine/file/lesson_text.h"
#include "view/lookup.h"
#include "view/named_text.h"
#include "world/describe_names.h"

namespace paxoscope {
namespace {

/// Fills in the placeholders of a stage's texts.
struct StageFiller {
  const Phrases& phrases;
  const SubjectCatalogue& catalogue;
  const Milestone& milestone;
  const EventView* event = nullptr;  ///< Null for a label.
  std::span<const ComparedLog> logs = {};

  [[nodiscard]] std::string fill(std::string_view text) const {
    std::string filled;
    while (!text.empty()) {
      filled += take_until(text, '{');
      if (text.empty()) break;
      const std::string piece = value(take_until(text, '}'), filled.empty() || filled.ends_with(". "));
      if (piece.empty()) take_prefix(text, " ");
      filled += piece;
    }
    return std::string(trim_spaces(filled));
  }

 private:
  /// A recording's titles have no full stop.
  [[nodiscard]] std::string title() const {
    if (event == nullptr || event->title.empty()) return "";
    return event->title.ends_with('.') ? event->title : event->title + ".";
  }

  [[nodiscard]] std::string cause() const {
    if (event == nullptr) return "";
    std::string text = count_of(milestone.servers) > 1 || event->reasons.empty() ? title() : "";
    append_sentences(text, first_sentence_of(event->reasons));
    return text;
  }

  [[nodiscard]] std::string comparison() const {
    if (logs.size() < 2 || logs.front().epoch != logs.back().epoch ||
        logs.front().length != logs.back().length)
      return value("why", true);
    return concat("The ", logs.size(), " logs that it has compared are the same.");
  }

  [[nodiscard]] std::string adoption() const {
    if (logs.empty()) return "adopts a log";
    const bool is_own = logs.front().server == milestone.server;
    std::string choice =
        is_own ? "keeps its own log" : concat("adopts ", phrases.name(logs.front().server), "'s log");
    const ComparedLog* longer = nullptr;
    for (const ComparedLog& log : logs)
      if (log.length > logs.front().length && (longer == nullptr || log.server == milestone.server))
        longer = &log;
    if (longer == nullptr) return choice;
    return concat(choice, ", although ",
                  longer->server == milestone.server ? "its own" : phrases.name(longer->server) + "'s",
                  " is longer");
  }

  [[nodiscard]] std::string value(std::string_view key, bool begins_sentence) const {
    if (key == "s") return phrases.name(milestone.server);
    if (key == "o") return phrases.name(milestone.other);
    if (key == "set") return phrases.list(milestone.servers);
    if (key == "b") return ballot_name(phrases.names, milestone.epoch);
    if (key == "i") return concat(milestone.index);
    if (key == "n") return concat(milestone.count);
    if (key == "c") return concat(milestone.configuration);
    if (key == "lost") return milestone.is_replaced ? "overwritten" : "deleted";
    if (key == "e")
      return phrases.entry(milestone.entry, begins_sentence, milestone.has_successor ? "earlier " : "");
    if (key == "proposal")
      return (milestone.entry.kind == EntryName::Kind::change ? "" : "the proposal ") +
             phrases.entry(milestone.entry);
    if (key == "comparison") return comparison();
    if (key == "adopts") return adoption();
    if (key == "event") return title();
    if (key == "why") return event != nullptr ? first_sentence_of(event->reasons) : "";
    if (key == "cause") return cause();
    if (key == "election") return phrases.election_word;
    if (key == "reasons") return event != nullptr ? event->reasons : "";
    if (key == "leader") return phrases.words.leader;
    if (key == "epoch") return phrases.words.epoch;
    if (key == "decide") return phrases.words.decide;
    if (key == "final") return phrases.words.final;
    if (key == "chosen") return catalogue.chosen_word;
    const std::string_view singular = take_until(key, '|');
    PAXO_ASSERT(!key.empty());
    return std::string(count_of(milestone.servers) == 1 ? singular : key);
  }
};

/// A view words only the milestones that it tells.
const StageText& text_of(const SubjectCatalogue& catalogue, const Milestone& milestone,
                         std::optional<Subject> view) {
  return *find_stage(catalogue, milestone.stage,
                     view && belongs_to(catalogue, milestone, *view) ? view : std::nullopt);
}

/// Returns the verb of a fault that has struck several servers, or null.
const char* plural_fault(const Milestone& milestone) {
  if (!milestone.action || count_of(milestone.servers) < 2) return nullptr;
  switch (milestone.action->kind) {
    case ActionKind::crash:
      return " crash";
    case ActionKind::restart:
      return " restart";
    case ActionKind::pause:
      return " are paused";
    case ActionKind::resume:
      return " resume";
    case ActionKind::add_spare:
      return " start as spares";
    default:
      return nullptr;
  }
}

/// Returns the consequence of an action that can cost a leader its quorum, or null for any other.
const char* rule_of_fault(ActionKind kind) {
  switch (kind) {
    case ActionKind::cut:
    case ActionKind::isolate:
    case ActionKind::partition:
    case ActionKind::only:
      return "Messages on a cut link are lost, and the servers are not told.";
    case ActionKind::crash:
    case ActionKind::wipe:
    case ActionKind::pause:
      return "";
    default:
      return nullptr;
  }
}

/// Writes the reasons that depend on how the cluster stands.
class ReasonWriter {
 public:
  ReasonWriter(const Phrases& phrases, const ClusterFacts& facts, const EventView& event)
      : phrases_(phrases), facts_(facts), world_(facts.world()), event_(event) {}

  /// Returns nothing if the stage's own text says it.
  [[nodiscard]] std::optional<std::string> reason_for(const Milestone& milestone) const {
    switch (milestone.stage) {
      case Stage::action:
        return action(milestone);
      case Stage::leader_missed:
        return leader_missed(milestone);
      case Stage::quorum_lost:
        return quorum_lost(milestone);
      case Stage::campaign_failed:
        return campaign_failed(milestone);
      case Stage::majority_joined:
        return majority_joined(milestone);
      case Stage::caught_up:
        return caught_up(milestone);
      case Stage::future_lost:
        return future_lost(milestone);
      case Stage::stepped_down:
        return stepped_down(milestone);

      case Stage::entry_stuck:
        return entry_stuck(milestone);
      case Stage::entry_overwritten:
      case Stage::entry_displaced:
        return entry_lost(milestone);
      default:
        return std::nullopt;
    }
  }

  /// Returns what this run adds to the stage's own reason. It is mostly empty.
  [[nodiscard]] std::string addition_to(const Milestone& milestone) const {
    if (milestone.stage == Stage::appended && milestone.other != 0)
      return concat("The proposal has waited at ", phrases_.name(milestone.other), " during the ",
                    phrases_.words.leader, " change.");
    const ServerId leader = facts_.server(milestone.server).aims.follows.owner;
    if (milestone.stage != Stage::proposed || world_ == nullptr || leader == milestone.server) return "";
    ServerSet unreached = leader != 0 ? server_bit(leader) : 0;
    const std::string obstacle = phrases_.why_unreached(*world_, milestone.server, unreached);
    if (!obstacle.empty()) return "But " + obstacle;
    return leader == 0 || facts_.server(leader).facts.leads
               ? ""
               : concat("But ", phrases_.name(leader), " is not the ", phrases_.words.leader, " now.");
  }

 private:
  [[nodiscard]] std::optional<std::string> majority_joined(const Milestone& milestone) const {
    if (facts_.server(milestone.server).is_running) return std::nullopt;
    return concat("But ", phrases_.name(milestone.server), " is down, and so cannot take over.");
  }

  [[nodiscard]] std::string caught_up(const Milestone& milestone) const {
    const std::string name = phrases_.name(milestone.server);
    return concat(name, " had missed ", milestone.count == 0 ? "no" : concat(milestone.count), " ",
                  phrases_.words.final, milestone.count > 1 ? " entries" : " entry", ". It now follows ",
                  phrases_.name(milestone.other), " in ", phrases_.words.epoch, " ",
                  ballot_name(phrases_.names, milestone.epoch), ", and knows what is ", phrases_.words.final,
                  " up to index ", milestone.index, ".");
  }

  [[nodiscard]] std::string future_lost(const Milestone& milestone) const {
    constexpr LogIndex kMaxSearched = 256;
    std::string text =
        facts_.server(milestone.server).is_running
            ? "It has stopped waiting for the outcome, and tells its client that the outcome is unknown."
            : "It has crashed, so its client gets no answer.";
    for (const ServerId id : servers_in(facts_.servers())) {
      const DiskFacts disk = facts_.server(id).disk;
      if (world_ == nullptr || disk.gone != 0 || disk.length > kMaxSearched) return text;
      for (LogIndex index = 1; index <= disk.length; ++index)
        if (facts_.entry(id, index).identity == milestone.entry.identity) return text;
    }
    return concat(text, " No log has ", phrases_.entry(milestone.entry), ".");
  }

  [[nodiscard]] std::optional<std::string> action(const Milestone& milestone) const {
    const char* rule = milestone.action ? rule_of_fault(milestone.action->kind) : nullptr;
    if (rule == nullptr && plural_fault(milestone) == nullptr) return std::nullopt;
    if (milestone.action->kind == ActionKind::add_spare)
      return "A spare is no member until a reconfiguration names it.";
    if (rule == nullptr) return "";
    std::string text =
        *rule == 0 && plural_fault(milestone) == nullptr ? first_sentence_of(event_.reasons) : "";
    append_sentences(text, describe_fault(phrases_, facts_, milestone.other));
    append_sentences(text, rule);
    return text;
  }

  [[nodiscard]] std::string leader_missed(const Milestone& milestone) const {
    std::string text;
    if (world_ != nullptr) {
      const bool is_up = world_->host(milestone.other)->status == ServerStatus::up;
      ServerSet unreached = is_up ? milestone.servers : server_bit(milestone.other);
      text = phrases_.why_unreached(*world_, milestone.other, unreached);
    }
    append_sentences(
        text, "In each round, every server asks the others for their ballots. This round is about to end.");
    return text;
  }

  [[nodiscard]] std::string quorum_lost(const Milestone& milestone) const {
    const ServerFacts server = facts_.server(milestone.server);
    const ServerSet others = server.disk.members & ~server_bit(server.id),
                    heard = others & ~server.aims.suspects;
    ServerSet departed = 0;
    for (const ServerId id : servers_in(others & server.aims.suspects))
      if (facts_.newest_configuration(id).id > facts_.newest_configuration(server.id).id)
        departed |= server_bit(id);
    return concat("In its last heartbeat round, ", phrases_.name(server.id), " heard ",
                  heard == 0 ? "no other server" : "only " + phrases_.list(heard), ", and ",
                  phrases_.quorum_size(facts_, server.id, QuorumUse::electing), ". ",
                  departed != 0 ? phrases_.subject(departed, "has", "have") +
                                      " left its configuration, which it does not know."
                                : "A server that is not quorum-connected can neither elect nor be elected.");
  }

  [[nodiscard]] std::string campaign_failed(const Milestone& milestone) const {
    const ServerId candidate = milestone.server, starter = milestone.other;
    const Configuration known = facts_.newest_configuration(starter);
    ServerSet missing = (known.members | known.outgoing) & ~milestone.servers & ~milestone.opponents;
    const std::string size = phrases_.quorum_size(facts_, starter, QuorumUse::electing);
    std::string text;
    if (*world_->protocol().info().subjects->request_type == 0) {
      // The members lead in turn, so those that want the change need not include its leader.
      ServerSet joined = 0;
      for (const ServerId id : servers_in(facts_.servers()))
        if (facts_.server(id).facts.promised == milestone.epoch) joined |= server_bit(id);
      const bool are_enough = facts_.quorum_among(starter, QuorumUse::electing, joined) != 0;
      text = concat(are_enough ? "" : "Only ", phrases_.subject(joined, "has", "have"), " moved to it",
                    are_enough ? concat(", but its ", phrases_.words.leader, ", ", phrases_.name(candidate),
                                        ", does not get their logs.")
                               : concat(", and ", size, "."));
      missing = are_enough ? server_bit(candidate) : (known.members & ~joined);
      append_sentences(text, phrases_.why_unreached(*world_, starter, missing));
      return text;
    }
    const ServerSet others = milestone.servers & ~server_bit(candidate);
    text = concat("It has only its own ", milestone.is_poll ? "pre-vote" : phrases_.words.promise,
                  others == 0 ? ""
                              : concat(count_of(others) == 1 ? " and that of " : " and those of ",
                                       phrases_.list(others)),
                  ", and ", size, ".");
    if (milestone.opponents != 0)
      append_sentences(text, phrases_.subject(milestone.opponents, "has refused.", "have refused."));
    append_sentences(text, phrases_.why_unreached(*world_, candidate, missing));
    if (missing != 0) append_sentences(text, concat("No answer has come from ", phrases_.list(missing), "."));
    return text;
  }

  [[nodiscard]] std::optional<std::string> stepped_down(const Milestone& milestone) const {
    const ServerFacts server = facts_.server(milestone.server);
    const Epoch higher = std::max(server.facts.promised, server.aims.follows);
    if (!supersedes(higher, milestone.epoch)) return std::nullopt;
    return concat("It was in ", phrases_.words.epoch, " ", ballot_name(phrases_.names, milestone.epoch),
                  ", and has now learned of ", phrases_.words.epoch, " ", ballot_name(phrases_.names, higher),
                  ", which is higher.");
  }

  [[nodiscard]] std::string entry_stuck(const Milestone& milestone) const {
    const Configuration known = facts_.newest_configuration(milestone.server);
    ServerSet missing = (known.members | known.outgoing) & ~milestone.servers;
    for (const ServerId id : servers_in(milestone.servers))
      if (world_->host(id)->disk.state() == DiskState::full) missing |= server_bit(id);
    std::string text = capital(phrases_.quorum_size(facts_, milestone.server, QuorumUse::accepting)) + ".";
    append_sentences(text, phrases_.why_unreached(*world_, milestone.server, missing));
    if (missing != 0)
      append_sentences(text, concat(phrases_.subject(missing, "has ", "have "), phrases_.words.joined,
                                    " a higher ", phrases_.words.epoch, "."));
    return text;
  }

  [[nodiscard]] std::string entry_lost(const Milestone& milestone) const {
    const ProtocolWords& words = phrases_.words;
    const ServerFacts server = facts_.server(milestone.server);
    const ServerId leader = server.facts.promised.owner;
    const std::string owner = leader == 0 || leader == server.id
                                  ? concat("The new ", words.leader, "'s log")
                                  : concat("The log of the ", words.leader, ", ", phrases_.name(leader), ",");
    std::string text = facts_.identity(server.id, milestone.index) != 0
                           ? concat(owner, " has ",
                                    phrases_.entry(facts_.entry(server.id, milestone.index), false,
                                                   milestone.has_successor ? "later " : ""),
                                    " at index ", milestone.index, " instead.")
                           : concat(owner, " does not have it.");
    ServerSet holders = 0;
    for (const ServerId id : servers_in(facts_.servers()))
      if (facts_.entry(id, milestone.index) == milestone.entry) holders |= server_bit(id);
    append_sentences(text,
                     concat("That is safe, because ",
                            phrases_.entry(milestone.entry, false, milestone.has_successor ? "earlier " : ""),
                            " was never ", words.final, "."));
    append_sentences(
        text, holders == 0 ? "No log has it there any more."
                           : concat("Only ", phrases_.subject(holders, "still has it.", "still have it.")));
    if (milestone.count > 1)
      append_sentences(text, concat("The same happens to ",
                                    quantity(milestone.count - 1, "later entry", "later entries"), "."));
    return text;
  }

  const Phrases& phrases_;
  const ClusterFacts& facts_;
  const World* world_;
  const EventView& event_;
};

/// Returns a sentence about a milestone in a step that another one leads; empty if that would say nothing
/// new.
std::string aside_sentence(const StageFiller& filler, const Milestone& leading, const ClusterFacts& facts,
                           std::optional<Subject> view) {
  const Milestone& milestone = filler.milestone;
  const Stage stage = milestone.stage;
  const bool is_same_entry = leading.entry == milestone.entry;
  if (!is_told_aside(stage) || (stage == Stage::decided && is_same_entry && leading.stage != Stage::chosen) ||
      (stage == Stage::appended && is_same_entry && leading.stage == Stage::proposed && view))
    return "";
  if (stage == Stage::entry_overwritten && !facts.server(milestone.server).is_running)
    return filler.fill("{s} loses {e}, which is not on its disk.");
  if (stage == Stage::future_resolved && is_same_entry) return filler.fill("{s}'s future resolves.");
  return filler.fill(text_of(filler.catalogue, milestone, view).headline);
}

std::string with_full_stop(const std::string& title) {
  return title.empty() || title.find_last_of(".?!") + 1 == title.size() ? title : title + ".";
}

/// Returns the first title and the rest of what the script says at `event`.
std::pair<std::string, std::string> remarks_at(uint64_t event, std::span<const LessonStep> narration) {
  std::string title, text;
  for (const LessonStep& step : narration) {
    if (!step.reached || step.event != event) continue;
    append_sentences(title.empty() ? title : text, with_full_stop(without_marks(step.title)));
    append_sentences(text, without_marks(step.text));
  }
  return {title, text};
}

ToldStep tell_rest(const Phrases& phrases, const ClusterFacts& facts, const SubjectCatalogue& catalogue,
                   const Milestone& rest, const StepSetting& setting) {
  if (facts.world() == nullptr)
    return {"The recording ends here.", state_headline(setting.seen), "", Subject::logs};
  const ClusterStanding standing(facts);
  const bool wants_rule = needs_stall_rule(standing, rest);
  const bool has_rule =
      wants_rule && setting.progress != nullptr && !setting.progress->diagnosis.causes.empty();
  Milestone topic{.stage = standing.leader == 0 || rest.rest == Rest::leaders_repeat ? Stage::campaign
                                                                                     : Stage::appended};
  if (!standing.waiting.empty()) topic = {.stage = Stage::appended, .entry = standing.waiting.front().name};
  return {rest_headline(*facts.world(), rest),
          describe_rest(phrases, facts, standing, rest,
                        has_rule ? setting.progress->diagnosis.causes.front().rule->text : ""),
          "", subject_of(catalogue, topic), wants_rule && setting.progress == nullptr};
}

}  // namespace

Phrases phrases_of(const ObservedRun& run) {
  const SubjectCatalogue& catalogue = *run.protocol()->subjects;
  return {run.names(), run.protocol()->words, catalogue.change_word, catalogue.election_word,
          catalogue.old_leader_rule};
}

ToldStep tell_step(const Story& story, const StoryStep& step, const StepSetting& setting) {
  const ObservedRun& run = story.run();
  const SubjectCatalogue& catalogue = story.catalogue();
  const Phrases phrases = phrases_of(run);
  const EventView& event = setting.seen.event;
  const std::unique_ptr<ClusterFacts> facts = run.facts_at(run.event());
  const Milestone& leading = leading_milestone(catalogue, step, setting.view);
  if (leading.stage == Stage::rest) return tell_rest(phrases, *facts, catalogue, leading, setting);
  PAXO_ASSERT(run.event() == step.event);

  std::vector<ComparedLog> logs;
  if (const Milestone* established = step.find(Stage::leader_established))
    logs = compared_logs(run.timeline(), catalogue, *run.facts_at(run.event() - 1), *facts, *established);
  const StageFiller filler{phrases, catalogue, leading, &event, logs};
  const StageText& text = text_of(catalogue, leading, setting.view);
  const auto [title, remark] = remarks_at(step.event, setting.narration);
  if (leading.stage == Stage::remark && !title.empty())
    return {title, event.heartbeat ? state_headline(setting.seen) : filler.fill("{event} {why}"), remark};
  ToldStep told{filler.fill(text.headline), "", title, subject_of(catalogue, leading)};
  append_sentences(told.remark, remark);
  if (const char* verb = plural_fault(leading))
    told.headline = concat("Servers ", phrases.list(leading.servers), verb, ".");

  // A stage's reason assumes that the protocol is safe, but the event's own reasons know which rules are
  // disabled.
  const World* world = facts->world();
  const bool is_safe = !story.has_violation() &&
                       (world == nullptr || (world->switches() == SwitchSet() && world->marked() == 0));
  const ReasonWriter writer(phrases, *facts, event);
  if (const std::optional<std::string> reason = writer.reason_for(leading);
      reason &&
      (is_safe || (leading.stage != Stage::entry_overwritten && leading.stage != Stage::entry_displaced)))
    told.reason = *reason;
  else if (*text.reason != 0 && (is_safe || !is_worded_by_protocol(leading.stage)))
    told.reason = filler.fill(text.reason);
  else
    told.reason = told.headline != event.title ? filler.fill("{event} {why}")
                  : event.reasons.empty()      ? event.subtitle
                                               : event.reasons;
  append_sentences(told.reason, writer.addition_to(leading));
  for (const Milestone& milestone : step.milestones) {
    if (&milestone == &leading || leading.stage == Stage::violation) continue;
    append_sentences(told.reason, aside_sentence({phrases, catalogue, milestone, &event, logs}, leading,
                                                 *facts, setting.view));
    if (milestone.stage == Stage::campaign_failed || milestone.stage == Stage::entry_stuck)
      append_sentences(told.reason, *writer.reason_for(milestone));
  }
  return told;
}

std::string step_label(const Story& story, const StoryStep& step, std::optional<Subject> view) {
  const ObservedRun& run = story.run();
  const Phrases phrases = phrases_of(run);
  const Milestone& first = step.milestones.front();
  // A label may begin with a server's name, which keeps its case.
  const auto as_label = [&](std::string words) {
    return phrases.names.empty() ? capital(std::move(words)) : words;
  };
  if (first.stage == Stage::remark) {
    for (const MarkRecord& mark : run.timeline().marks)
      if (mark.event == step.event && mark.kind == MarkKind::narration) return mark.label;
  } else if (first.stage == Stage::rest && first.rest != Rest::settled) {
    return first.rest == Rest::run_ends ? "The end" : "It repeats";
  } else if (const char* verb = plural_fault(first)) {
    return phrases.list(first.servers) + verb;
  } else if (first.action && first.action->kind == ActionKind::propose) {
    return concat("Propose ", first.action->text, " at ", phrases.name(first.action->a));
  } else if (first.action) {
    Action action = *first.action;
    if (const ArrowRecord* message = run.timeline().arrow(action.message_id)) {
      action.message_id = 0;
      action.text = message->name;
      action.a = message->from;
      action.b = message->to;
    }
    return as_label(describe_action(action, phrases.names));
  } else if (first.stage == Stage::action) {
    return as_label(run.beginning(step.event));
  }
  const Milestone& leading = leading_milestone(story.catalogue(), step, view);
  return StageFiller{phrases, story.catalogue(), leading}.fill(
      text_of(story.catalogue(), leading, view).label);
}

}  // namespace paxoscope
