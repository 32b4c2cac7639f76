// Acting: what a person does to a run, and the branches that come of it.
#include <algorithm>

#include "base/text.h"
#include "scenarios/run/run.h"

namespace paxoscope {

namespace {

/// Not longer than kMaxBranchName, and no character is cut in two.
std::string cut_name(std::string_view name) {
  size_t length = std::min(name.size(), kMaxBranchName);
  while (length < name.size() && length > 0 && (static_cast<unsigned char>(name[length]) & 0xC0) == 0x80) --length;
  return std::string(name.substr(0, length));
}

}  // namespace

void Run::truncate_to_now() {
  const uint64_t here = event();
  tip_.reset();
  ended_ = false;
  previous_.reset();
  detail_.reset();
  traced_.reset();
  before_crash_.clear();
  flags_.resize(here + 1);
  timeline_.truncate(here);
  while (checkpoints_.back().world.event() > here) checkpoints_.pop_back();
}

void Run::wait_for(State& state, const JournalEntry& entry) const {
  TimeUs until_us = std::min(entry.at_us, scenario_.duration_us);
  for (const TimeUs next_us : {state.world.next_event_us(), state.director.due_us(state.world.now_us(), state.progress)})
    if (next_us >= 0) until_us = std::min(until_us, next_us);
  if (until_us > state.world.now_us()) state.world.advance_to(until_us);
}

Result<void> Run::try_action(const State& state, const JournalEntry& entry) const {
  State trial = state;
  RunRecorder nobody = recorder_for(trial, nullptr, nullptr);
  wait_for(trial, entry);
  if (entry.action.hold_us > 0 && trial.world.now_us() + entry.action.hold_us > scenario_.duration_us)
    return fail("the hold lasts beyond the end of the run");
  return act_on_world(trial, entry.action, nobody, EventKind::action);
}

Result<void> Run::perform_at(const Action& action, TimeUs at_us) {
  if (journal_.size() >= kMaxJournalEntries) return fail(concat("this run has reached the limit of ", kMaxJournalEntries, " actions; undo some or start over"));
  if (event() >= kMaxRunEvents) return fail(concat("this run has reached the limit of ", kMaxRunEvents, " events; go back to an earlier event"));
  const bool past = event() < tip_event() || (!journal_.empty() && journal_.back().after_event >= event());
  if (past && branches_.size() >= kMaxBranches)
    return fail(concat("this run has reached the limit of ", kMaxBranches, " branches; delete one to start another"));
  const JournalEntry entry{event(), action, at_us > own_us() ? at_us : -1};
  if (Result<void> done = try_action(now_, entry); !done) return done;
  if (past) {
    leave_branch();
    while (!journal_.empty() && journal_.back().after_event >= event()) journal_.pop_back();
    Branch fork{cut_name(describe_action(action)), static_cast<uint32_t>(branch_), event(), std::max(now_us(), at_us)};
    fork.inherited = journal_.size();
    branches_.push_back(std::move(fork));
    branch_ = branches_.size() - 1;
  }
  journal_.push_back(entry);
  truncate_to_now();
  extend();
  follow();
  return {};
}

bool Run::undo_restores_rules() const {
  const Branch& own = branches_[branch_];
  return branch_ != 0 && journal_.size() <= own.inherited && branches_[own.parent].switches_off != options_.switches_off;
}

bool Run::undo() {
  if (undo_restores_rules()) return delete_branch(branch_);
  if (journal_.empty()) return false;
  const uint64_t event = journal_.back().after_event;
  std::vector<JournalEntry> before(journal_.begin(), journal_.end() - 1);
  const Branch own = branches_[branch_];
  const Branch& parent = branches_[own.parent];
  const bool ends = branch_ != 0 && journal_.size() == own.inherited + 1 && parent.journal.size() >= before.size() &&
                    parent.switches_off == options_.switches_off && std::equal(before.begin(), before.end(), parent.journal.begin());
  if (!ends) {
    take_journal(std::move(before), event, event);
    return true;
  }
  const std::vector<JournalEntry> journal = parent.journal;
  const uint64_t last = parent.last_event;
  remove_branch(branch_);
  branch_ = own.parent;
  take_journal(journal, last, event);
  return true;
}

std::vector<PerformedAction> Run::deeds() const {
  std::vector<PerformedAction> deeds;
  State state = checkpoints_.front();
  for (uint64_t event = 1; event <= tip_event(); ++event) {
    EventParts parts;
    if (!play(state, nullptr, &parts, nullptr)) break;
    if (parts.moment) deeds.push_back({event, parts.info.time_us});
    else if (parts.info.kind == EventKind::action || parts.info.kind == EventKind::script)
      deeds.push_back({event, parts.info.time_us, parts.info.action});
  }
  return deeds;
}

// --- branches

void Run::leave_branch() {
  Branch& left = branches_[branch_];
  left.journal = journal_;
  left.switches_off = options_.switches_off;
  left.event = event();
  left.last_event = tip_event();
}

void Run::take_journal(std::vector<JournalEntry> journal, uint64_t last_event, uint64_t event) {
  const auto [mine, theirs] = std::mismatch(journal_.begin(), journal_.end(), journal.begin(), journal.end());
  uint64_t common = tip_event();
  if (mine != journal_.end()) common = std::min(common, mine->after_event);
  if (theirs != journal.end()) common = std::min(common, theirs->after_event);
  if (common < tip_event() || mine != journal_.end() || theirs != journal.end()) {
    go_to(common);
    truncate_to_now();
  }
  journal_ = std::move(journal);
  ended_ = false;
  while (tip_event() < last_event && extend()) continue;
  go_to(std::min(event, tip_event()));
  follow();
}

bool Run::go_to_branch(size_t branch) {
  if (branch >= branches_.size() || branch == branch_) return false;
  leave_branch();
  branch_ = branch;
  const Branch taken = branches_[branch];
  take_rules(taken.switches_off);
  take_journal(taken.journal, taken.last_event, taken.event);
  return true;
}

void Run::remove_branch(size_t branch) {
  const uint32_t parent = branches_[branch].parent;
  branches_.erase(branches_.begin() + static_cast<std::ptrdiff_t>(branch));
  for (Branch& other : branches_) {
    if (other.parent == branch) other.parent = parent;
    if (other.parent > branch) --other.parent;
  }
}

bool Run::delete_branch(size_t branch) {
  if (branch == 0 || branch >= branches_.size()) return false;
  if (branch == branch_) go_to_branch(branches_[branch].parent);
  remove_branch(branch);
  if (branch_ > branch) --branch_;
  return true;
}

void Run::name_branch(size_t branch, std::string_view name) {
  if (branch < branches_.size() && !name.empty()) branches_[branch].name = cut_name(name);
}

Result<void> Run::load_journal(std::vector<JournalEntry> journal, Misfit misfit) {
  if (journal.size() > kMaxJournalEntries) return fail(concat("the journal has more than ", kMaxJournalEntries, " actions"));
  for (size_t i = 0; i < journal.size(); ++i) {
    if (i > 0 && journal[i].after_event <= journal[i - 1].after_event)
      return fail("the journal's event numbers must be strictly increasing");
    if (journal[i].after_event >= kMaxRunEvents) return fail(concat("the journal goes beyond the limit of ", kMaxRunEvents, " events"));
  }
  // Actions depend on the state they meet, so each is tried where it stands.
  State state = checkpoints_.front();
  std::swap(journal_, journal);
  std::string error;
  for (size_t i = 0; i < journal_.size() && error.empty(); ++i) {
    const JournalEntry& entry = journal_[i];
    while (state.world.event() < entry.after_event && play(state, nullptr, nullptr, nullptr)) continue;
    if (state.world.event() != entry.after_event)
      error = concat("the run ends before event ", entry.after_event);
    else if (const auto done = try_action(state, entry); !done)
      error = done.error().text;
    if (!error.empty() && misfit == Misfit::ends_journal) journal_.resize(i);
  }
  if (!error.empty() && misfit == Misfit::is_error) {
    std::swap(journal_, journal);
    return fail("the journal does not match this scenario: " + error);
  }
  branches_ = {Branch{"main"}};
  branch_ = 0;
  start();
  if (!beside_) return {};
  // The other side does the same at the same times, which are known once this one was played so far.
  if (!journal_.empty()) seek(journal_.back().after_event);
  follow();
  seek(0);
  return {};
}

}  // namespace paxoscope
