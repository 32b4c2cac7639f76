#include "ui/app/slides/strip_moments.h"

#include <algorithm>

#include "base/hash.h"
#include "base/sort_items.h"
#include "base/text.h"
#include "engine/file/bare_letters.h"
#include "engine/file/lesson_text.h"
#include "engine/file/server_marks.h"
#include "engine/file/setup_edit.h"
#include "engine/run/mark_labels.h"
#include "engine/run/properties/log_conflicts.h"
#include "kinds/kinds.h"
#include "lesson/play.h"
#include "ui/app/slides/comparison_moments.h"
#include "ui/screens/player/side_names.h"
#include "ui/views/logs/byzantine_marks.h"
#include "ui/views/logs/log_view.h"
#include "view/difference.h"

namespace paxoscope::ui {
namespace {

constexpr uint32_t kMaxStripEntries = 256;  ///< A strip looks at this many of the newest indexes.
constexpr size_t kMaxNotableEvents = 60;    ///< For each branch.
constexpr LogIndex kMaxNarrowLog = 6;       ///< Five panels have room for this many columns.
constexpr size_t kSuggestedMoments = 5, kMinSuggestedMoments = 3;

/// A panel of a paper's figure that its lesson never reaches. The lesson's script cannot change, because
/// stored links replay it, so the strip branches off for this panel. Steps count the narrated ones from 0.
struct PaperPanel {
  std::string_view lesson;
  size_t replaced_step;
  size_t fork_step;
  const char* action;
  TimeUs after_us;
  const char* branch;
  const char* caption;
};

constexpr PaperPanel kPaperPanels[] = {
    {"raft-figure-8", 7, 6, "restart A", 45'000, "Case (d) as in the paper",
     "**A** restarts, and **E** overwrites index 2 on every server with its entry from term 3. A majority "
     "had "
     "stored `x=2`. If **A** had committed it in (c), a committed entry would now be lost."},
};

std::vector<std::string> server_letters() {
  std::vector<std::string> letters;
  while (letters.size() < kMaxServers)
    letters.push_back(server_label(static_cast<ServerId>(letters.size() + 1)));
  return letters;
}

/// Returns whether a step's title begins as a panel of a paper's figure does: "(a) ".
bool has_panel_letter(std::string_view title) {
  return title.size() > 4 && title[0] == '(' && title.substr(2, 2) == ") ";
}

/// A snapshot or a trimmed prefix no longer says which entry was at an index.
bool is_compacted_cell(const LogCell& cell) {
  return cell.state == CellState::trimmed || cell.state == CellState::snapshot;
}

bool is_copy_of(const LogCell* copy, const LogCell& cell) {
  return copy != nullptr && !is_compacted_cell(*copy) && !entries_differ(*copy, cell);
}

/// Returns whether any correct server, or the simulator's global view, knows that `cell` is committed.
bool is_committed_anywhere(const Observation& seen, const LogCell& cell) {
  // A leader proposes one entry for each index, so the ballot identifies an entry that has been compacted.
  for (const ChosenView& chosen : seen.chosen)
    if (chosen.cell.index == cell.index &&
        (is_compacted_cell(chosen.cell) ? chosen.epoch == cell.epoch : is_copy_of(&chosen.cell, cell)))
      return true;
  return std::any_of(seen.servers.begin(), seen.servers.end(), [&](const ServerView& server) {
    const LogCell* own = cell_at(server, cell.index);
    return is_copy_of(own, cell) && !is_byzantine(seen, server.id) && is_decided(server, *own);
  });
}

std::string commit_label(const Run& run, const MarkRecord& mark) {
  const ProtocolInfo& protocol = run.simulation().protocol().info();
  return concat(marked_server(mark.server), " ", protocol.words.decide, "s",
                kind_of(protocol).state_table != nullptr ? "" : concat(" up to index ", mark.label));
}

/// Says who is down, and how far the newest entry has come.
std::string state_caption(const Observation& seen) {
  std::string caption;
  size_t down = 0;
  const LogCell* newest = nullptr;
  for (const ServerView& server : seen.servers) {
    if (server.status == ServerStatus::down) {
      append_item(caption, ", ", marked_server(server.id));
      ++down;
    }
    if (server.cells.empty() || is_compacted_cell(server.cells.back())) continue;
    const LogCell& last = server.cells.back();
    if (newest == nullptr || last.epoch > newest->epoch ||
        (last.epoch == newest->epoch && last.index > newest->index))
      newest = &last;
  }
  if (down > 1) caption.replace(caption.rfind(','), 1, " and");
  if (down > 0) caption += down == 1 ? " is down. " : " are down. ";
  if (kind_of(seen).state_table != nullptr) return caption;
  if (newest == nullptr)
    return caption + (seen.has_log && longest_log(seen) == 0 ? "The logs are empty." : "");
  const bool committed = is_committed_anywhere(seen, *newest);
  size_t copies = 0;
  for (const ServerView& server : seen.servers)
    if (const LogCell* cell = cell_at(server, newest->index))
      copies += (is_compacted_cell(*cell) ? committed : is_copy_of(cell, *newest)) ? 1 : 0;
  return concat(caption,
                newest->content == CellContent::command ? concat("`", newest->label, "`")
                                                        : concat("Entry ", newest->index),
                " is on ", copies, " of ", seen.servers.size(), " servers, and is ", committed ? "" : "not ",
                seen.words.final, ".");
}

/// Marks the servers in the name of a branch that is named after its first action. Other names are kept.
std::string marked_branch_name(const Branch& branch, const std::vector<JournalEntry>& journal,
                               const Run& run) {
  if (branch.inherited >= journal.size()) return branch.name;
  const Action& first = journal[branch.inherited].action;
  if (describe_action(first, run.names()).substr(0, kMaxBranchName) != branch.name) return branch.name;
  return describe_action(first, marking_names());
}

RightSide right_side_of(const Run& run) {
  if (run.beside() == nullptr) return {kNobody};
  const RunOptions& options = run.beside()->options();
  return {options.protocol, options.switches_off, options.seed};
}

Observation observe_for_strip(const Run& run, const std::vector<std::string>& names) {
  Observation seen = run.observe({1, kMaxStripEntries}, names);
  if (const LogIndex longest = longest_log(seen); longest > kMaxStripEntries)
    seen = run.observe({longest - kMaxStripEntries + 1, kMaxStripEntries}, names);
  for (ServerView& server : seen.servers)
    for (LogCell& cell : server.cells)
      // Where entries have phases, each server's own phase is what matters.
      if (cell.state == CellState::accepted && cell.phase == AgreementPhase::none &&
          (is_decided(server, cell) || is_committed_anywhere(seen, cell)))
        cell.state = CellState::decided;
  return seen;
}

}  // namespace

StripMoments::StripMoments(const Run& run, const Scenario& script, const RunOptions& options,
                           bool looks_ahead)
    : looks_ahead_(looks_ahead) {
  const auto is_narrated = [](const ScenarioStep& step) { return !step.title.empty(); };
  has_script_ = looks_ahead && std::any_of(script.steps.begin(), script.steps.end(), is_narrated);
  if (has_script_) {
    branches_.push_back({script.lesson ? "The lesson" : "The script", script, options});
    // A lesson may be showing another run than its script's, such as that of its opening.
    branches_[0].right = &script == &run.scenario() ? right_side_of(run) : options.right;
  }
  const Branches& all = run.branches();
  for (size_t i = 0; i < all.size(); ++i) {
    const Branch& branch = all[i];
    const bool is_current = i == all.current();
    const std::string name = marked_branch_name(branch, is_current ? run.journal() : branch.journal, run);
    add_branch(all.size() == 1 ? "This run" : concat("Branch “", name, "”"), run);
    Source& added = branches_.back();
    if (is_current) {
      current_ = {branches_.size() - 1, run.event()};
    } else {
      added.options.switches_off = branch.switches_off;
      added.journal = branch.journal;
      added.last_event = branch.last_event;
    }
    if (!has_script_ && i == 0) continue;
    const bool same_rules = added.options.switches_off == options.switches_off;
    if (same_rules && branch.inherited < added.journal.size()) {
      added.first_event = added.journal[branch.inherited].after_event;
      if (!has_script_) added.parent = branch.parent;
    }
    if (!has_script_ || !same_rules || !added.journal.empty() ||
        added.scenario.steps.size() != script.steps.size())
      continue;
    // Nobody has changed this branch, so it is the script.
    branches_[0].last_event = added.last_event;
    branches_.pop_back();
    if (is_current) current_.branch = 0;
  }
}

void StripMoments::add_branch(std::string name, const Run& run) {
  branches_.push_back(
      {std::move(name), run.scenario(), run.options(), run.journal(), 0, run.timeline().last_event});
  branches_.back().right = right_side_of(run);
}

void StripMoments::add_choice(uint64_t event, std::string label, Merit merit) {
  for (Choice& choice : choices_) {
    if (choice.moment.branch != listed_ || choice.moment.event != event) continue;
    choice.merit = std::max(choice.merit, merit);
    return;
  }
  choices_.push_back({{listed_, event}, std::move(label), merit});
}

void StripMoments::list_steps(Run& run) {
  const size_t steps = run.lesson().size();
  play_to_step(run, steps - 1);
  branches_[0].last_event = run.timeline().last_event;
  size_t number = 0;
  const std::vector<size_t> positions = told_steps(run.scenario());
  for (const LessonStep& told : narrated_steps(run)) {
    if (!told.reached) break;
    const ScenarioStep& step = run.scenario().steps[positions[number]];
    const bool lettered = has_panel_letter(step.title);
    choices_.push_back({{0, told.event, step.title.substr(lettered ? 4 : 0), step.text},
                        concat("Step ", ++number, ": ", step.title),
                        lettered ? Merit::essential : Merit::outline});
  }
}

/// Lists the steps that matter in a comparison. Returns whether there are enough of them for a strip.
bool StripMoments::list_story_steps(Run& run) {
  Source& source = branches_[listed_];
  const size_t before = choices_.size();
  for (const ComparisonMoment& moment : comparison_moments(run)) {
    if (moment.event <= source.first_event || (!looks_ahead_ && moment.event > source.last_event)) continue;
    source.last_event = std::max(source.last_event, moment.event);
    choices_.push_back(
        {{listed_, moment.event, moment.heading, moment.caption}, moment.heading, Merit::essential});
  }
  run.seek(source.last_event);
  return choices_.size() > before + 1;
}

void StripMoments::list_notable_events(const Run& run, bool may_suggest) {
  const Source& source = branches_[listed_];
  const Timeline& timeline = run.timeline();
  const bool suggests =
      may_suggest &&
      (!has_script_ || (listed_ != solution_ && !source.is_paper_panel && !source.journal.empty()));
  const Merit outline = suggests ? Merit::outline : Merit::none;
  const Merit filler = has_script_ || !may_suggest ? Merit::none : Merit::filler;
  const size_t limit = choices_.size() + kMaxNotableEvents;
  const Merit ending = suggests ? Merit::essential : Merit::none;
  if (listed_ == current_.branch) add_choice(current_.event, "The current moment", outline);
  add_choice(source.last_event, "The end", ending);
  for (const Source& other : branches_)
    if (other.parent == listed_ && other.first_event <= source.last_event)
      add_choice(other.first_event, "Where another branch begins", ending);
  const uint64_t listed_by_parent = source.first_event + (source.parent != SIZE_MAX ? 1 : 0);
  for (const DownSpan& down : timeline.downs)
    if (!down.paused && down.from_event > listed_by_parent && choices_.size() < limit)
      add_choice(down.from_event - 1, concat("Just before ", marked_server(down.server), " crashes"),
                 has_script_ ? Merit::none : outline);
  const ProtocolWords& words = run.simulation().protocol().info().words;
  for (size_t i = timeline.marks.size(); i-- > 0 && choices_.size() < limit;) {
    const MarkRecord& mark = timeline.marks[i];
    if (mark.event <= source.first_event) break;
    if (mark.kind == MarkKind::leader_change)
      add_choice(mark.event, concat(marked_server(mark.server), " becomes ", words.leader), filler);
    else if (mark.kind == MarkKind::decided)
      add_choice(mark.event, commit_label(run, mark), filler);
    else if (mark.kind == MarkKind::violation)
      add_choice(mark.event, "An invariant is violated", ending);
    else if (mark.kind == MarkKind::action)
      add_choice(mark.event, concat("After “", mark_label(run.simulation(), mark, marking_names()), "”"),
                 Merit::none);
  }
}

/// Suggests the panels of kPaperPanels in place of the script's steps. The steps remain among the choices.
void StripMoments::add_paper_panels() {
  for (const PaperPanel& panel : kPaperPanels) {
    const Scenario& script = branches_[0].scenario;
    if (script.id != panel.lesson || !script.edited_source.empty()) continue;
    Run& run = run_at(0, branches_[0].last_event);
    const std::vector<LessonStep> steps = narrated_steps(run);
    // With other rules or another seed, the script may take another course.
    if (panel.replaced_step >= steps.size() || !steps[panel.replaced_step].reached) continue;
    const uint64_t fork = steps[panel.fork_step].event;
    run.seek(fork);
    if (const Result<Action> action = parse_action(panel.action); action && run.perform(*action)) {
      run.seek_time(run.now_us() + panel.after_us);
      StripMoment moment{branches_.size(), run.event(), "", panel.caption};
      for (Choice& choice : choices_) {
        if (choice.moment.branch != 0 || choice.moment.event != steps[panel.replaced_step].event) continue;
        choice.merit = Merit::none;
        moment.heading = choice.moment.heading;
      }
      moment.caption = mark_bare_servers(moment.caption, TextSubject(server_letters())).text;
      choices_.push_back({moment, moment.heading, Merit::essential});
      add_branch(panel.branch, run);
      branches_.back().first_event = fork;
      branches_.back().last_event = moment.event;
      branches_.back().is_paper_panel = true;
    }
    branches_[0].run.reset();
  }
}

/// Adds the lesson's own solution to its task as a branch, because it is often the story's other ending.
void StripMoments::add_solution() {
  const auto play = LessonPlay::create(branches_[0].scenario, branches_[0].options);
  if (!play || !(*play)->begin_task()) return;
  const uint64_t start = (*play)->moment();
  (*play)->show_one_way();
  if ((*play)->judged() != LessonPlay::Judged::reached) return;
  solution_ = branches_.size();
  add_branch("The solution to the lesson's task", (*play)->run());
  branches_.back().first_event = start;
  branches_.back().last_event = (*play)->moment();
}

bool StripMoments::prepare() {
  if (listed_ == branches_.size()) return false;
  Run& run = run_at(listed_, branches_[listed_].last_event);
  const bool is_script = has_script_ && listed_ == 0;
  const auto first = static_cast<std::ptrdiff_t>(choices_.size());
  if (is_script) list_steps(run);
  const bool has_story = !has_script_ && run.beside() != nullptr && list_story_steps(run);
  list_notable_events(run, !has_story);
  const Observation end = run.observe({1, 1});
  needs_room_ |= longest_log(end) > kMaxNarrowLog || kind_of(end).state_table != nullptr;
  if (listed_ == solution_) {
    // The solution is shown at its last commit, and joins a lesson that letters its steps.
    const MarkRecord* commit = nullptr;
    for (const MarkRecord& mark : run.timeline().marks)
      if (mark.kind == MarkKind::decided && mark.event > branches_[listed_].first_event) commit = &mark;
    const auto is_essential = [](const Choice& choice) { return choice.merit == Merit::essential; };
    const auto last_essential = std::find_if(choices_.rbegin(), choices_.rend(), is_essential);
    const bool joins =
        last_essential != choices_.rend() &&
        (last_essential->moment.branch == 0 || branches_[last_essential->moment.branch].is_paper_panel);
    for (auto choice = choices_.begin() + first; choice != choices_.end(); ++choice) {
      if (choice->moment.event != (commit != nullptr ? commit->event : run.event())) continue;
      if (commit != nullptr) choice->label = choice->moment.heading = commit_label(run, *commit);
      choice->moment.caption = run.scenario().lesson->task->solved;
      if (joins) choice->merit = Merit::essential;
    }
  }
  sort_items(choices_, [](const Choice& a, const Choice& b) {
    return a.moment.branch != b.moment.branch ? a.moment.branch < b.moment.branch
                                              : a.moment.event < b.moment.event;
  });
  branches_[listed_++].run.reset();
  if (is_script) {
    // The user's own branches would come between the paper's panels.
    if (branches_.size() == 1) add_paper_panels();
    add_solution();
  }
  return true;
}

std::vector<StripMoment> StripMoments::suggestion() const {
  // Lesser moments only fill up a short strip. Those of equal merit are taken at even distances.
  std::vector<bool> taken(choices_.size());
  size_t count = 0;
  for (const Merit merit : {Merit::essential, Merit::outline, Merit::filler}) {
    if (count >= (has_script_ || merit == Merit::filler ? kMinSuggestedMoments : kSuggestedMoments)) break;
    const auto has_merit = [merit](const Choice& choice) { return choice.merit == merit; };
    const auto offered = static_cast<size_t>(std::count_if(choices_.begin(), choices_.end(), has_merit));
    const bool few = merit == Merit::filler || (merit == Merit::outline && needs_room_);
    const size_t room = std::max(count, few ? kMinSuggestedMoments : kSuggestedMoments) - count;
    const size_t wanted = std::min(offered, room);
    for (size_t i = 0, passed = 0; i < choices_.size(); ++i) {
      if (!has_merit(choices_[i])) continue;
      taken[i] = (passed + 1) * wanted / offered > passed * wanted / offered;
      ++passed;
    }
    count += wanted;
  }
  std::vector<StripMoment> moments;
  for (size_t i = 0; i < choices_.size(); ++i)
    if (taken[i]) moments.push_back({choices_[i].moment.branch, choices_[i].moment.event});
  return moments;
}

Run& StripMoments::run_at(size_t branch, uint64_t event) {
  Source& source = branches_[branch];
  if (!source.run) {
    mark_bare_servers(source.scenario);  // The slide may name servers that the scenario does not.
    RunOptions options = source.options;
    options.right = source.right;
    auto run = Run::create(source.scenario, options);
    PAXO_ASSERT(run.has_value());
    source.run = std::move(*run);
    const Result<void> loaded = source.run->load_journal(source.journal, JournalMismatch::truncate);
    PAXO_ASSERT(loaded.has_value());
  }
  source.run->seek(std::min(event, source.last_event));
  return *source.run;
}

void StripMoments::keep_only(const std::vector<StripMoment>& moments) {
  for (size_t branch = 0; branch < branches_.size(); ++branch) {
    const auto is_on_it = [branch](const StripMoment& moment) { return moment.branch == branch; };
    if (std::none_of(moments.begin(), moments.end(), is_on_it)) branches_[branch].run.reset();
  }
}

Observation StripMoments::observe(const StripMoment& moment, const std::vector<std::string>& names) {
  PAXO_ASSERT(has(moment));
  return observe_for_strip(run_at(moment.branch, moment.event), names);
}

std::optional<Observation> StripMoments::observe_right(const StripMoment& moment,
                                                       const std::vector<std::string>& names) {
  PAXO_ASSERT(has(moment));
  const Run* right = run_at(moment.branch, moment.event).beside();
  return right != nullptr ? std::optional(observe_for_strip(*right, names)) : std::nullopt;
}

uint64_t StripMoments::fingerprint(const StripMoment& moment) {
  const Run& run = run_at(moment.branch, moment.event);
  Hasher hasher;
  hasher.add(run.state_hash());
  for (const std::string& rule : run.options().switches_off) hasher.add(rule);
  return hasher.value();
}

StripMoment StripMoments::described(StripMoment moment) {
  for (const Choice& choice : choices_)
    if (choice.moment.branch == moment.branch && choice.moment.event == moment.event) moment = choice.moment;
  const Observation seen = observe(moment);
  if (const std::optional<Observation> right = observe_right(moment)) {
    const auto names = names_of_sides(run_at(moment.branch, moment.event));
    if (moment.caption.empty())
      for (const size_t side : {0U, 1U})
        if (const std::string state = state_caption(side == 0 ? seen : *right); !state.empty())
          append_item(moment.caption, " ", names[side], ": ", state);
    if (moment.heading.empty()) moment.heading = concat("At ", time_label(seen.time_us));
    return moment;
  }
  if (moment.caption.empty()) moment.caption = state_caption(seen);
  if (!moment.heading.empty()) return moment;
  const ServerView* leader = nullptr;
  for (const ServerView& server : seen.servers)
    if (server.role == Role::leader && server.status != ServerStatus::down &&
        (leader == nullptr || server.epoch > leader->epoch))
      leader = &server;
  moment.heading =
      leader != nullptr && kind_of(seen).elects_leaders
          ? concat(marked_server(leader->id), " leads ", seen.words.epoch, " ", epoch_label(leader->epoch))
          : concat("At ", time_label(seen.time_us));
  return moment;
}

}  // namespace paxoscope::ui
