#include "analysis/story/step_text.h"

#include <algorithm>

#include "analysis/availability/progress_check.h"
#include "analysis/story/claim_kinds.h"
#include "analysis/story/leaderless_text.h"
#include "analysis/story/repair_text.h"
#include "analysis/story/rest_result.h"
#include "analysis/story/standing_text.h"
#include "analysis/story/step_reasons.h"
#include "analysis/subjects/adoption.h"
#include "analysis/subjects/describe_subject.h"
#include "base/text.h"
#include "base/words.h"
#include "engine/file/lesson_text.h"
#include "view/lookup.h"
#include "view/named_text.h"
#include "world/describe_names.h"

namespace paxoscope {
namespace {

/// Turns each sentence of a stage's text into its claims.
struct StageReader {
  const Milestone& milestone;
  const EventView& event;
  std::span<const ComparedLog> logs = {};

  [[nodiscard]] Sentences headline(std::string_view text) const { return read(text, claims::kMilestone); }
  [[nodiscard]] Sentences reason(std::string_view text) const { return read(text, claims::kConsequence); }

 private:
  [[nodiscard]] Sentences read(std::string_view text, const ClaimKind& kind) const {
    Sentences said;
    for (; !text.empty(); take_prefix(text, " ")) {
      if (take_prefix(text, "[")) {
        said.quote(claims::kRule, take_until(text, ']'));
      } else if (!read_report(text, said)) {
        const std::string_view sentence = take_until(text, '.');
        const size_t adoption = sentence.find(", and {adopts}");
        said.state(kind, milestone, sentence.substr(0, adoption));
        if (adoption != std::string_view::npos) add_adoption(said);
      }
    }
    return said;
  }

  /// Consumes a placeholder that stands for whole sentences. Returns false if `text` begins with none.
  bool read_report(std::string_view& text, Sentences& said) const {
    using namespace claims;
    if (take_prefix(text, "{event}")) {
      said.quote(kReport, event.title);
    } else if (take_prefix(text, "{reasons}")) {
      said.quote(kReport, event.reasons);
    } else if (take_prefix(text, "{cause}")) {
      if (count_of(milestone.servers) > 1 || event.reasons.empty()) said.quote(kReport, event.title);
      said.quote(kReport, first_sentence_of(event.reasons));
    } else if (logs.size() > 1 && logs.front().epoch == logs.back().epoch &&
               logs.front().length == logs.back().length && take_prefix(text, "{comparison}")) {
      said.say(kSameLogs, {.server = milestone.server, .count = logs.size()});
    } else if (take_prefix(text, "{why}") || take_prefix(text, "{comparison}")) {
      said.quote(kReport, first_sentence_of(event.reasons));
    } else {
      return false;
    }
    return true;
  }

  void add_adoption(Sentences& said) const {
    using namespace claims;
    const ServerId leader = milestone.server, donor = logs.empty() ? 0 : logs.front().server;
    said.add(Join::and_clause,
             donor == 0        ? kAdoptsSomeLog
             : donor == leader ? kKeepsOwnLog
             : std::all_of(logs.begin(), logs.end(), [](const ComparedLog& log) { return log.length == 0; })
                 ? kFindsEmptyLogs
                 : kAdoptsLog,
             {leader, donor});
    ServerId longer = 0;
    for (const ComparedLog& log : logs)
      if (log.length > logs.front().length && (longer == 0 || log.server == leader)) longer = log.server;
    if (longer != 0)
      said.add(Join::although, longer == leader ? kOwnLogIsLonger : kLogIsLonger, {longer, donor});
  }
};

/// A view words only the milestones that it tells.
const StageText& text_of(const SubjectCatalogue& catalogue, const Milestone& milestone,
                         std::optional<Subject> view) {
  return *find_stage(catalogue, milestone.stage,
                     view && belongs_to(catalogue, milestone, *view) ? view : std::nullopt);
}

/// Returns whether the entry that a new leader has was missing from the log with which it took over. It
/// appends the requests that have waited for it in that very event.
bool is_appended_again(const StepMoment& moment, const StageReader& reader) {
  const Milestone& kept = reader.milestone;
  if (kept.stage != Stage::entry_kept || reader.logs.empty()) return false;
  if (moment.story.catalogue().log_order != LogOrder::per_index)
    return kept.index() > reader.logs.front().length;
  const ServerSet holders = moment.story.run()
                                .facts_at(kept.event - 1)
                                ->holders(kept.index(), moment.facts.identity(kept.server, kept.index()));
  return std::none_of(reader.logs.begin(), reader.logs.end(),
                      [&](const ComparedLog& log) { return contains(holders, log.server); });
}

Sentences headline_of(const StepMoment& moment, const StageReader& reader, const StageText& text) {
  if (const Milestone& one = reader.milestone; is_appended_again(moment, reader))
    return Sentences()
        .say(claims::kAppendedAgain, {.server = one.server, .index = one.index()})
        .about(one.entry());
  Sentences particular = particular_headline(moment, reader.milestone);
  return particular.empty() ? reader.headline(text.headline) : particular;
}

/// Returns a sentence about a milestone in a step that another one leads; empty if that would say nothing
/// new.
Sentences aside_sentence(const StepMoment& moment, const StageReader& reader, const Milestone& leading,
                         std::optional<Subject> view) {
  const Milestone& milestone = reader.milestone;
  const Stage stage = milestone.stage;
  const bool is_same_entry = leading.entry() == milestone.entry();
  if (!is_told_aside(stage) || (stage == Stage::decided && is_same_entry && leading.stage != Stage::chosen) ||
      (stage == Stage::appended && is_same_entry && leading.stage == Stage::proposed && view))
    return {};
  const ClaimValues values{.server = milestone.server, .index = milestone.index()};
  const Action* action = leading.action();
  if (stage == Stage::entry_overwritten && action != nullptr && action->kind == ActionKind::wipe) return {};
  // A timer that has expired during a pause fires in the same event, whose title says so.
  if (action != nullptr && action->kind == ActionKind::resume) {
    if (stage == Stage::campaign || stage == Stage::polled)
      return Sentences().say(claims::kJustResumed, values);
    if (stage == Stage::stepped_down) return Sentences().say(claims::kDoesNotLead, values);
  }
  if (stage == Stage::entry_overwritten && !moment.facts.server(milestone.server).is_running)
    return Sentences().say(claims::kLostInCrash, values).about(milestone.entry());
  if (stage == Stage::future_resolved && is_same_entry)
    return Sentences().say(claims::kFutureResolves, values).about(milestone.entry());
  const StageText& text = text_of(moment.story.catalogue(), milestone, view);
  // A refusal's own reason begins with the refusal.
  return stage == Stage::support_refused ? reader.reason(text.reason) : headline_of(moment, reader, text);
}

/// Returns the first title and the rest of what the script says at `event`.
std::pair<Sentences, Sentences> remarks_at(uint64_t event, std::span<const LessonStep> narration) {
  Sentences title, text;
  for (const LessonStep& step : narration) {
    if (!step.reached || step.event != event) continue;
    (title.empty() ? title : text).quote(claims::kScript, without_marks(step.title));
    text.quote(claims::kScript, without_marks(step.text));
  }
  return {title, text};
}

StepClaims claims_of_rest(const StepMoment& moment, const Milestone& rest, const StepSetting& setting) {
  const ClusterFacts& facts = moment.facts;
  if (facts.world() == nullptr)
    return {Sentences().say(claims::kRecordingEnds),
            Sentences().quote(claims::kReport, state_headline(setting.seen)),
            {},
            Subject::logs};
  if (!moment.story.catalogue().has_leader()) return claims_of_leaderless_rest(moment, rest, setting);
  ClusterStanding standing(facts);
  for (const StoryStep& step : moment.story.steps())
    for (const Milestone& milestone : step.milestones)
      if (milestone.stage == Stage::decided) standing.note_decision(milestone.entry(), milestone.index());
  // The steps leave out most decisions, such as those of a change of members.
  const RunState& state = moment.story.run().simulation()->state();
  for (WaitingEntry& entry : standing.waiting) {
    if (entry.holders == 0 || entry.index > state.progress.decided_index() ||
        entry.index > state.chosen.length())
      continue;
    if (state.chosen.at(entry.index).identity == facts.identity(first_of(entry.holders), entry.index))
      entry.decided_at = entry.index;
    else
      entry.is_displaced = true;
  }
  // A server that has compacted an entry still knows that it is decided.
  LogIndex compacted = 0;
  for (const ServerId id : servers_in(facts.servers()))
    if (const ServerFacts server = facts.server(id); server.is_running)
      compacted = std::max(compacted, server.disk.gone);
  for (WaitingEntry& entry : standing.waiting)
    if (entry.holders != 0 && entry.decided_at == entry.index && entry.index <= compacted)
      entry.is_decided = true;
  std::erase_if(standing.waiting,
                [](const WaitingEntry& entry) { return entry.is_decided && entry.proposer == 0; });
  const bool wants_rule = needs_stall_rule(standing, rest);
  const bool has_rule =
      wants_rule && setting.progress != nullptr && !setting.progress->diagnosis.causes.empty();
  Milestone topic{.stage = standing.leader == 0 || rest.rest() == Rest::leaders_repeat ? Stage::campaign
                                                                                       : Stage::appended};
  if (!standing.waiting.empty())
    topic = {.stage = Stage::appended, .detail = EntryDetail{standing.waiting.front().name}};
  StepClaims said{rest_headline(moment.story, *facts.world(), rest),
                  describe_rest(moment.phrases, facts, standing, rest,
                                has_rule ? setting.progress->diagnosis.causes.front().rule->text : ""),
                  {},
                  subject_of(moment.story.catalogue(), topic),
                  wants_rule && setting.progress == nullptr};
  add_result(said, moment.story, rest, setting, !wants_rule && standing.leader == 0);
  return said;
}

/// `is_safe`: the protocol's rules hold in this run.
StepClaims claims_of_event(const StepMoment& moment, const StoryStep& step, const Milestone& leading,
                           const StepSetting& setting, bool is_safe) {
  const ObservedRun& run = moment.story.run();
  const SubjectCatalogue& catalogue = moment.story.catalogue();
  const EventView& event = moment.event;
  PAXO_ASSERT(run.event() == step.event);
  std::vector<ComparedLog> logs;
  if (const Milestone* established = step.find(Stage::leader_established))
    logs =
        compared_logs(run.timeline(), catalogue, *run.facts_at(run.event() - 1), moment.facts, *established);
  const StageReader reader{leading, event, logs};
  const StageText& text = text_of(catalogue, leading, setting.view);
  const auto [title, remark] = remarks_at(step.event, setting.narration);
  if (leading.stage == Stage::remark && !title.empty())
    return {title,
            event.heartbeat ? Sentences().quote(claims::kReport, state_headline(setting.seen))
                            : reader.reason("{event} {why}"),
            remark};
  StepClaims said{headline_of(moment, reader, text), {}, title, subject_of(catalogue, leading)};
  said.remark.add(remark);

  // A stage's reason assumes that the protocol is safe, but the event's own reasons know which rules are
  // disabled.
  if (const std::optional<Sentences> reason = particular_reason(moment, leading);
      reason && (is_safe || leading.find<LossDetail>() == nullptr)) {
    said.reason = *reason;
  } else if (leading.stage == Stage::stepped_down && moment.facts.world() != nullptr &&
             step.milestones.size() == 1) {
    said.headline = reader.headline("{event}");  // The title says why.
    said.reason = reader.reason("{reasons}");
  } else if (*text.reason != 0 && (is_safe || !is_worded_by_protocol(leading.stage))) {
    said.reason = reader.reason(text.reason);
  } else {
    const bool is_title = said.headline.empty() || said.headline.claims().front().kind == &claims::kReport;
    said.reason = reader.reason(is_title ? "{reasons}" : "{event} {why}");
  }
  said.reason.add(reason_addition(moment, leading));
  for (const Milestone& milestone : step.milestones) {
    if (&milestone == &leading || leading.stage == Stage::violation) continue;
    said.reason.add(aside_sentence(moment, {milestone, event, logs}, leading, setting.view));
    if (milestone.stage == Stage::campaign_failed || milestone.stage == Stage::entry_stuck ||
        explains_aside(milestone.stage))
      said.reason.add(*particular_reason(moment, milestone));
    if (milestone.stage == Stage::caught_up) said.reason.add(describe_repair(milestone));
  }
  return said;
}

}  // namespace

Phrases phrases_of(const ObservedRun& run) {
  const SubjectCatalogue& catalogue = *run.protocol()->subjects;
  return {run.names(),           run.protocol()->words,    catalogue.change_word, catalogue.election_word,
          catalogue.chosen_word, catalogue.old_leader_rule};
}

StepClaims claims_of_step(const Story& story, const StoryStep& step, const StepSetting& setting) {
  const Phrases phrases = phrases_of(story.run());
  const std::unique_ptr<ClusterFacts> facts = story.run().facts_at(story.run().event());
  const StepMoment moment{story, phrases, *facts, setting.seen.event};
  const Milestone& leading = leading_milestone(story.catalogue(), step, setting.view);
  const World* world = facts->world();
  const bool is_safe = !story.has_violation() &&
                       (world == nullptr || (world->switches() == SwitchSet() && world->marked() == 0));
  StepClaims said = leading.stage == Stage::rest ? claims_of_rest(moment, leading, setting)
                                                 : claims_of_event(moment, step, leading, setting, is_safe);
  if (!is_safe) said.reason.remove(claims::kRule);
  return said;
}

ToldStep tell_step(const Story& story, const StoryStep& step, const StepSetting& setting) {
  const Phrases phrases = phrases_of(story.run());
  const StepClaims said = claims_of_step(story, step, setting);
  return {said.headline.text(phrases), said.reason.text(phrases), said.remark.text(phrases), said.subject,
          said.wants_progress,         said.wants_repair};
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
  } else if (first.stage == Stage::rest && first.rest() != Rest::settled) {
    return first.rest() == Rest::run_ends ? "The end" : "It repeats";
  } else if (const ClaimKind* fault = plural_fault(first)) {
    const std::string words = claim_text(phrases, {{.servers = first.servers}, fault}, false);
    return words.substr(words.find(' ') + 1);  // Without "servers".
  } else if (first.action() != nullptr && first.action()->kind == ActionKind::propose) {
    return concat("Propose ", first.action()->text, " at ", phrases.name(first.action()->a));
  } else if (first.action() != nullptr) {
    Action action = *first.action();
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
  Sentences label;
  label.state(claims::kMilestone, leading, text_of(story.catalogue(), leading, view).label);
  return claim_text(phrases, label.claims().front(), true);
}

}  // namespace paxoscope
