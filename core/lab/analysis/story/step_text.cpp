#include "analysis/story/step_text.h"

#include <algorithm>

#include "analysis/availability/progress_check.h"
#include "analysis/story/request_text.h"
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
    if (key == "i") return concat(milestone.index());
    if (key == "n") return concat(milestone.as<MarkDetail>().low_water_mark);
    if (key == "c")
      return concat(milestone.stage == Stage::leader_established
                        ? milestone.epoch.configuration
                        : milestone.as<MembersDetail>().configuration);
    if (key == "k") return client_label(milestone.as<RequestDetail>().event);
    if (key == "m") {
      const std::string_view type = milestone.as<ArrivalDetail>().message.type;
      return type.empty() ? "heartbeat" : std::string(type);
    }
    if (key == "yields")
      return milestone.as<StepDownDetail>().has_led ? "steps down" : "gives up its bid to lead";
    if (key == "lost") return milestone.as<LossDetail>().is_replaced ? "overwritten" : "deleted";
    if (key == "e") {
      const auto* loss = milestone.find<LossDetail>();
      return phrases.entry(milestone.entry(), begins_sentence,
                           loss != nullptr && loss->has_successor ? "earlier " : "");
    }
    if (key == "proposal")
      return (milestone.entry().kind == EntryName::Kind::change ? "" : "the proposal ") +
             phrases.entry(milestone.entry());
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

/// Returns a sentence about a milestone in a step that another one leads; empty if that would say nothing
/// new.
std::string aside_sentence(const StageFiller& filler, const Milestone& leading, const StepMoment& moment,
                           std::optional<Subject> view) {
  const Milestone& milestone = filler.milestone;
  const Stage stage = milestone.stage;
  const bool is_same_entry = leading.entry() == milestone.entry();
  if (!is_told_aside(stage) || (stage == Stage::decided && is_same_entry && leading.stage != Stage::chosen) ||
      (stage == Stage::appended && is_same_entry && leading.stage == Stage::proposed && view))
    return "";
  if (stage == Stage::entry_overwritten && !moment.facts.server(milestone.server).is_running)
    return filler.fill("{s} loses {e}, which is not on its disk.");
  if (stage == Stage::future_resolved && is_same_entry) return filler.fill("{s}'s future resolves.");
  const StageText& text = text_of(filler.catalogue, milestone, view);
  // A refusal's own reason begins with the refusal.
  if (stage == Stage::support_refused) return filler.fill(text.reason);
  return particular_headline(moment, milestone).value_or(filler.fill(text.headline));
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

ToldStep tell_rest(const Phrases& phrases, const ClusterFacts& facts, const Story& story,
                   const Milestone& rest, const StepSetting& setting) {
  if (facts.world() == nullptr)
    return {"The recording ends here.", state_headline(setting.seen), "", Subject::logs};
  ClusterStanding standing(facts);
  for (const StoryStep& step : story.steps())
    for (const Milestone& milestone : step.milestones)
      if (milestone.stage == Stage::decided) standing.note_decision(milestone.entry(), milestone.index());
  const bool wants_rule = needs_stall_rule(standing, rest);
  const bool has_rule =
      wants_rule && setting.progress != nullptr && !setting.progress->diagnosis.causes.empty();
  Milestone topic{.stage = standing.leader == 0 || rest.rest() == Rest::leaders_repeat ? Stage::campaign
                                                                                       : Stage::appended};
  if (!standing.waiting.empty())
    topic = {.stage = Stage::appended, .detail = EntryDetail{standing.waiting.front().name}};
  return {rest_headline(*facts.world(), rest),
          describe_rest(phrases, facts, standing, rest,
                        has_rule ? setting.progress->diagnosis.causes.front().rule->text : ""),
          "", subject_of(story.catalogue(), topic), wants_rule && setting.progress == nullptr};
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
  if (leading.stage == Stage::rest) return tell_rest(phrases, *facts, story, leading, setting);
  PAXO_ASSERT(run.event() == step.event);

  std::vector<ComparedLog> logs;
  if (const Milestone* established = step.find(Stage::leader_established))
    logs = compared_logs(run.timeline(), catalogue, *run.facts_at(run.event() - 1), *facts, *established);
  const StageFiller filler{phrases, catalogue, leading, &event, logs};
  const StageText& text = text_of(catalogue, leading, setting.view);
  const auto [title, remark] = remarks_at(step.event, setting.narration);
  if (leading.stage == Stage::remark && !title.empty())
    return {title, event.heartbeat ? state_headline(setting.seen) : filler.fill("{event} {why}"), remark};
  const StepMoment moment{story, phrases, *facts, event};
  ToldStep told{particular_headline(moment, leading).value_or(filler.fill(text.headline)), "", title,
                subject_of(catalogue, leading)};
  append_sentences(told.remark, remark);
  if (const char* verb = plural_fault(leading))
    told.headline = concat("Servers ", phrases.list(leading.servers), verb, ".");

  // A stage's reason assumes that the protocol is safe, but the event's own reasons know which rules are
  // disabled.
  const World* world = facts->world();
  const bool is_safe = !story.has_violation() &&
                       (world == nullptr || (world->switches() == SwitchSet() && world->marked() == 0));
  if (const std::optional<std::string> reason = particular_reason(moment, leading);
      reason &&
      (is_safe || (leading.stage != Stage::entry_overwritten && leading.stage != Stage::entry_displaced)))
    told.reason = *reason;
  else if (leading.stage == Stage::stepped_down && world != nullptr && step.milestones.size() == 1)
    told = {filler.fill("{event}"), event.reasons, told.remark, told.subject};  // The title says why.
  else if (*text.reason != 0 && (is_safe || !is_worded_by_protocol(leading.stage)))
    told.reason = filler.fill(text.reason);
  else
    told.reason = filler.fill(told.headline != filler.fill("{event}") ? "{event} {why}" : "{reasons}");
  append_sentences(told.reason, reason_addition(moment, leading));
  for (const Milestone& milestone : step.milestones) {
    if (&milestone == &leading || leading.stage == Stage::violation) continue;
    append_sentences(told.reason, aside_sentence({phrases, catalogue, milestone, &event, logs}, leading,
                                                 moment, setting.view));
    if (milestone.stage == Stage::campaign_failed || milestone.stage == Stage::entry_stuck)
      append_sentences(told.reason, *particular_reason(moment, milestone));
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
  } else if (first.stage == Stage::rest && first.rest() != Rest::settled) {
    return first.rest() == Rest::run_ends ? "The end" : "It repeats";
  } else if (const char* verb = plural_fault(first)) {
    return phrases.list(first.servers) + verb;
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
  return StageFiller{phrases, story.catalogue(), leading}.fill(
      text_of(story.catalogue(), leading, view).label);
}

}  // namespace paxoscope
