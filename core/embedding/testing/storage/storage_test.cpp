#include "testing/storage_test.h"

#include <algorithm>
#include <exception>
#include <map>

#include "base/plain_line.h"
#include "base/quantity.h"
#include "base/text.h"
#include "fuzzing/list_minimizer.h"
#include "testing/storage/byte_difference.h"
#include "testing/storage/metadata_model.h"
#include "testing/storage/storage_coverage.h"
#include "testing/storage/stored_members.h"
#include "testing/storage/watched_files.h"

namespace paxoscope::storage_model {
namespace {

using detail::ComparedValue;

enum class StepKind : uint8_t { promise, append, truncate, decide, reconfigure, trim, install, reopen };

/// Each step makes sense after any others, so a shrinker can remove any of them.
struct Step {
  StepKind kind = StepKind::append;
  bool commits = true;  ///< Otherwise its changes belong to the next write.
  uint64_t seed = 0;
  bool tears = false;  ///< A crash interrupts its commit.
};

struct Script {
  std::vector<Step> steps;
};

Script draw_script(uint64_t seed, bool tears) {
  constexpr size_t kSteps = 30;
  constexpr StepKind kKinds[] = {
      StepKind::promise,     StepKind::promise,  StepKind::append,   StepKind::append,  StepKind::append,
      StepKind::append,      StepKind::truncate, StepKind::truncate, StepKind::decide,  StepKind::decide,
      StepKind::reconfigure, StepKind::trim,     StepKind::trim,     StepKind::install, StepKind::reopen,
      StepKind::reopen,      StepKind::reopen};
  Rng random(seed);
  Script script;
  while (script.steps.size() < kSteps)
    script.steps.push_back(
        {kKinds[random.below(std::size(kKinds))], random.chance_permille(800), random.next()});
  for (Step& step : script.steps) step.tears = tears && step.commits && random.chance_permille(200);
  return script;
}

Script without_tears(Script script) {
  for (Step& step : script.steps) step.tears = false;
  return script;
}

/// Returns the rest of a sentence whose subject is the value that was found.
std::string describe_mismatch(const ComparedValue& found, const ComparedValue& expected) {
  if (found.bytes == expected.bytes) return " differs, by operator==, in a member that its `fields` omits";
  return " is encoded as " + describe_difference(found.bytes, expected.bytes);
}

struct BrokenDuty {
  std::string duty;
  std::string text;
  LogIndex index = 0;
};

template <class Model>
struct Contents {
  Model model;
  LogIndex trimmed_to = 0;
  std::vector<ComparedValue> entries;  ///< Those after `trimmed_to`.
  detail::TestedSnapshot<typename Model::Metadata> snapshot;
  /// The entries that a truncation has removed, by index.
  std::multimap<LogIndex, ComparedValue> truncated;

  [[nodiscard]] LogIndex length() const { return trimmed_to + entries.size(); }
  [[nodiscard]] bool has_truncated(LogIndex index, const ComparedValue& entry) const {
    const auto [first, last] = truncated.equal_range(index);
    return std::any_of(first, last, [&](const auto& removed) { return removed.second == entry; });
  }
};

/// Plays one script on the user's storage and on the model.
template <class Model>
class ScriptPlayer {
 public:
  using Metadata = typename Model::Metadata;

  ScriptPlayer(const detail::ErasedStorageTest<Metadata>& test, const StorageTestOptions& options,
               WatchedFiles& files, StorageCoverage& coverage)
      : test_(test), options_(options), files_(files), coverage_(coverage) {}

  std::optional<BrokenDuty> play(const Script& script) {
    try {
      test_.erase();
      reopen();
      for (const Step& step : script.steps)
        if (!broken_) perform(step);
      if (!broken_) sync();
      if (!broken_) reopen();
    } catch (const std::exception& exception) {
      broken_ = {"error", concat("it threw an exception: ", exception.what())};
    }
    if (broken_ && has_torn_) broken_->duty = "torn-write";
    return broken_;
  }

  /// Describes the steps that were played.
  [[nodiscard]] const std::vector<std::string>& played_steps() const { return steps_; }

 private:
  void perform(const Step& step) {
    Rng random(step.seed);
    if (step.kind == StepKind::reopen) {
      if (random.chance_permille(500)) sync();
      return broken_ ? void() : reopen();
    }
    const bool tears = step.tears && begin_torn_write();
    if (broken_) return;
    if (now_.model.finish_reconfiguration())
      steps_.emplace_back("decide the stop-sign, and start the next configuration");
    change(step.kind, random);
    storage_->set_metadata(now_.model.metadata);
    broken_ = compare_log(now_);
    if (!broken_) broken_ = compare_slice(random);
    if (!broken_ && step.commits) commit();
    if (!broken_ && tears) tear_write(random);
  }

  /// Returns whether the earlier writes are durable, and so in the files.
  bool wait_until_durable() {
    if (storage_->durable() != storage_->written()) sync();
    const bool is_durable = storage_->durable() == storage_->written();
    if (!is_durable) ++coverage_.untearable_writes;
    return is_durable && !broken_;
  }

  bool begin_torn_write() {
    if (!wait_until_durable()) return false;
    forget_older_writes();
    files_.begin_write();
    return true;
  }

  /// Goes back to a moment during the last write, and crashes there.
  void tear_write(Rng& random) {
    if (!wait_until_durable()) return;
    const ObservedWrite write = files_.end_write();
    ++coverage_.watched_writes;
    for (const auto& [path, bytes] : write.after)
      coverage_.max_file_bytes = std::max<uint64_t>(coverage_.max_file_bytes, bytes.size());
    if (write.before == write.after) return;
    const std::optional<TornWrite> torn = tear(write, random);
    ++(torn ? coverage_.torn_writes : coverage_.untearable_writes);
    if (!torn) return;
    steps_.push_back("crash during that write, and open: " + plain_line(torn->description));
    has_torn_ = true;
    ++coverage_.crashes;
    for (const FileImage& image : torn->images) {
      storage_.reset();
      files_.restore(image);
      recover();
      if (!broken_) return;
    }
  }

  void change(StepKind kind, Rng& random) {
    LogIndex& decided = now_.model.decided();
    const bool compacts = options_.compacts && storage_->keeps_snapshots();
    if (kind == StepKind::promise) {
      steps_.push_back(now_.model.promise(random, options_.leases));
    } else if (kind == StepKind::append || kind == StepKind::reconfigure) {
      if (!now_.model.accepts_entries()) now_.model.follow_new_leader(now_.length(), random);
      append(kind == StepKind::reconfigure, random);
    } else if (kind == StepKind::truncate) {
      truncate(decided + random.below(now_.length() - decided + 1), random);
      if (random.chance_permille(500)) append(false, random);
    } else if (kind == StepKind::decide && decided < now_.length()) {
      decided += 1 + random.below(now_.length() - decided);
      steps_.push_back(concat("decide up to index ", decided));
    } else if (kind == StepKind::trim && now_.trimmed_to != 0 && random.chance_permille(300)) {
      const LogIndex index = 1 + random.below(now_.trimmed_to);
      steps_.push_back(concat("trim(", index, "), which has been trimmed already"));
      storage_->trim(index);
    } else if (kind == StepKind::trim && compacts && now_.trimmed_to < now_.length()) {
      compact(now_.trimmed_to + 1 + random.below(now_.entries.size()), random);
    } else if (kind == StepKind::install && compacts) {
      now_.model.follow_new_leader(now_.length(), random);
      compact(now_.length() + 1 + random.below(3), random);
    }
  }

  void append(bool is_reconfiguration, Rng& random) {
    const auto count = static_cast<uint32_t>(is_reconfiguration ? 1 : 1 + random.below(4));
    steps_.push_back(concat("append ",
                            is_reconfiguration ? "a reconfiguration" : quantity(count, "entry", "entries"),
                            " after index ", now_.length()));
    is_reconfiguration ? now_.model.append_reconfiguration(random) : now_.model.append(count, random);
    for (ComparedValue& entry : storage_->append(count, random)) now_.entries.push_back(std::move(entry));
    has_changed_log_ = true;
  }

  void truncate(LogIndex length, Rng& random) {
    steps_.push_back(concat("follow a new leader, and truncate(", length, ")"));
    now_.model.follow_new_leader(length, random);
    for (; now_.length() > length; now_.entries.pop_back())
      now_.truncated.emplace(now_.length(), now_.entries.back());
    storage_->truncate(length);
    has_changed_log_ = true;
  }

  /// Replaces the entries up to `index` with a snapshot. Beyond the log's end, that is another server's.
  void compact(LogIndex index, Rng& random) {
    const bool is_beyond = index > now_.length();
    steps_.push_back(
        concat(is_beyond ? "install a snapshot, and reset_to(" : "take a snapshot, and trim(", index, ")"));
    now_.model.decided() = std::max(now_.model.decided(), index);
    is_beyond ? now_.model.reset_to(index) : now_.model.trim(index);
    is_beyond ? storage_->reset_to(index) : storage_->trim(index);
    const auto gone = static_cast<std::ptrdiff_t>(std::min(index, now_.length()) - now_.trimmed_to);
    now_.entries.erase(now_.entries.begin(), now_.entries.begin() + gone);
    now_.trimmed_to = index;
    has_changed_log_ = true;
    if (storage_->trimmed_to() != index) return;  // The comparison reports that.
    storage_->set_metadata(now_.model.metadata);
    storage_->take_snapshot(random);
    const auto previous = std::exchange(now_.snapshot, storage_->snapshot());
    ++coverage_.snapshots;
    coverage_.states_vary |= previous.members && previous.state != now_.snapshot.state;
  }

  void commit() {
    steps_.emplace_back("commit");
    const uint64_t previous = storage_->written();
    const Result<uint64_t> write = storage_->commit(std::exchange(has_changed_log_, false));
    if (!write) {
      broken_ = {"error", "the write failed: " + write.error().text};
    } else if (*write <= previous || storage_->written() != *write || storage_->durable() > *write) {
      broken_ = {"write-numbers",
                 concat("commit() returned ", *write, " after write ", previous, "; written() is then ",
                        storage_->written(), ", and durable() is ", storage_->durable())};
    } else {
      committed_.emplace_back(*write, now_);
    }
  }

  void sync() {
    if (!test_.sync) return;
    steps_.emplace_back("sync");
    test_.sync();
    if (storage_->durable() != storage_->written())
      broken_ = {"write-numbers", concat("durable() is ", storage_->durable(),
                                         " after sync, but written() is ", storage_->written())};
  }

  void reopen() {
    steps_.emplace_back(storage_ ? "crash, and open" : "erase, and open");
    if (storage_) {
      forget_older_writes();
      ++coverage_.crashes;
    }
    storage_.reset();
    recover();
  }

  /// A crash may undo only the writes after the newest durable one.
  void forget_older_writes() {
    while (committed_.size() > 1 && committed_[1].first <= storage_->durable()) {
      committed_.erase(committed_.begin());
      coverage_.has_durable_write = true;
    }
  }

  /// Opens the storage, which must hold one of `committed_`, and continues from that write.
  void recover() {
    broken_.reset();
    try {
      storage_ = test_.open();
    } catch (const std::exception& exception) {
      broken_ = {"error", concat("open threw an exception: ", exception.what())};
      return;
    }
    const auto found = std::find_if(committed_.rbegin(), committed_.rend(),
                                    [this](const auto& write) { return !compare(write.second); });
    if (found == committed_.rend()) {
      broken_ = compare(committed_.front().second);
      if (has_torn_ && committed_.size() > 1) {
        broken_->text = concat("it holds neither the previous commit (", broken_->text,
                               ") nor the last one (", compare(committed_.back().second)->text, ")");
        return;
      }
      // If the part that differs is as the open write had it, that write has leaked.
      const std::optional<BrokenDuty> open_write = compare(now_);
      if (has_changed_log_ && compare_log(committed_.back().second) && !compare_log(now_) && open_write)
        broken_ = {"atomicity", "the log has changes that were never committed: " + broken_->text,
                   broken_->index};
      else if (!open_write)
        broken_ = {"atomicity", "it has changes that were never committed: " + broken_->text};
      return;
    }
    now_ = found->second;
    committed_ = {{0, now_}};
    has_changed_log_ = false;
    now_.model.restart();
    storage_->set_metadata(now_.model.metadata);
  }

  [[nodiscard]] std::optional<BrokenDuty> compare(const Contents<Model>& expected) const {
    if (std::optional<BrokenDuty> broken = compare_log(expected)) return broken;
    const auto snapshot = storage_->snapshot();
    const LogIndex trimmed_to = expected.trimmed_to, length = expected.length();
    const auto found = members_of(storage_->metadata(), snapshot.members, trimmed_to, length);
    const auto wanted = members_of(expected.model.metadata, expected.snapshot.members, trimmed_to, length);
    if (const auto [one, other] = std::ranges::mismatch(found, wanted); one != found.end())
      return BrokenDuty{one->duty, concat(one->name, " is ", one->value, " instead of ", other->value),
                        std::string_view(one->duty) == "snapshot" ? trimmed_to : 0};
    if (snapshot.state == expected.snapshot.state) return {};
    return BrokenDuty{"snapshot",
                      "Storage::snapshot->state" + describe_mismatch(snapshot.state, expected.snapshot.state),
                      trimmed_to};
  }

  [[nodiscard]] std::optional<BrokenDuty> compare_log(const Contents<Model>& expected) const {
    const LogIndex length = storage_->length();
    if (storage_->trimmed_to() != expected.trimmed_to)
      return BrokenDuty{
          "trim", concat("trimmed_to() is ", storage_->trimmed_to(), " instead of ", expected.trimmed_to),
          expected.trimmed_to};
    const std::string wrong_length = concat("length() is ", length, " instead of ", expected.length());
    for (LogIndex index = expected.trimmed_to + 1; index <= length; ++index) {
      const bool is_extra = index > expected.length();
      if (is_extra && !expected.truncated.contains(index)) return BrokenDuty{"append", wrong_length, index};
      const ComparedValue entry = storage_->at(index);
      if (!is_extra && entry == expected.entries[index - expected.trimmed_to - 1]) continue;
      if (expected.has_truncated(index, entry))
        return BrokenDuty{"truncate",
                          concat("index ", index, " still has an entry that truncate() has removed"), index};
      if (is_extra) return BrokenDuty{"append", wrong_length, index};
      const ComparedValue& appended = expected.entries[index - expected.trimmed_to - 1];
      return BrokenDuty{"append", concat("the entry at(", index, ")", describe_mismatch(entry, appended)),
                        index};
    }
    if (length < expected.length()) return BrokenDuty{"append", wrong_length, length + 1};
    return {};
  }

  std::optional<BrokenDuty> compare_slice(Rng& random) const {
    const auto count = static_cast<int64_t>(now_.entries.size());
    const int64_t first = random.between(0, count), end = random.between(first, count);
    const LogIndex from = now_.trimmed_to + 1 + static_cast<LogIndex>(first),
                   to = from + static_cast<LogIndex>(end - first);
    if (storage_->slice(from, to) == std::vector(now_.entries.begin() + first, now_.entries.begin() + end))
      return {};
    return BrokenDuty{"slice",
                      concat("slice(", from, ", ", to, ") is not the entries from index ", from,
                             " up to, but not including, index ", to),
                      from};
  }

  const detail::ErasedStorageTest<Metadata>& test_;
  const StorageTestOptions& options_;
  WatchedFiles& files_;
  StorageCoverage& coverage_;
  std::unique_ptr<detail::TestedStorage<Metadata>> storage_;
  Contents<Model> now_;
  /// By write number. The first one is known to be durable.
  std::vector<std::pair<uint64_t, Contents<Model>>> committed_ = {{}};
  bool has_changed_log_ = false;  ///< Since the last commit.
  bool has_torn_ = false;
  std::vector<std::string> steps_;
  std::optional<BrokenDuty> broken_;
};

template <class Model>
TestOutcome test_against(const detail::ErasedStorageTest<typename Model::Metadata>& test,
                         const StorageTestOptions& options) {
  if (options.seeds == 0) return {"usage", "StorageTestOptions::seeds must be at least 1."};
  if (std::ranges::count(test.files, "") != 0) return {"usage", "StorageTest::files has an empty path."};
  WatchedFiles files(test.files);
  StorageCoverage coverage{.names_files = !test.files.empty(),
                           .can_watch_files = files.is_available(),
                           .omits_leases = std::is_same_v<Model, RaftModel> && !options.leases};
  for (uint64_t seed = options.first_seed; seed - options.first_seed < options.seeds; ++seed) {
    Script script;
    std::optional<BrokenDuty> broken;
    std::vector<std::string> steps;
    const auto try_script = [&](Script candidate, size_t /*chunk_size*/) {
      ScriptPlayer<Model> player(test, options, files, coverage);
      std::optional<BrokenDuty> found = player.play(candidate);
      if (!found) return false;
      script = std::move(candidate);
      broken = std::move(found);
      steps = player.played_steps();
      return true;
    };
    if (!try_script(draw_script(seed, files.is_available()), 0)) continue;
    // A bug that shows without a torn write is reported under its own duty.
    if (broken->duty == "torn-write") try_script(without_tears(script), 0);
    while (minimize_list(script, &Script::steps, {.first_size = script.steps.size()}, try_script,
                         [] { return true; }))
      continue;
    std::string report = concat("Seed ", seed, " broke the duty '", broken->duty, "': after these steps, ",
                                plain_line(broken->text), ".\n");
    for (size_t i = 0; i < steps.size(); ++i) report += concat("  ", i + 1, ". ", steps[i], "\n");
    if (broken->duty == "torn-write")
      report +=
          "Append records with checksums, and truncate an invalid last one in open; or write a new file and "
          "rename "
          "it. One commit must not depend on two files changing together.\n";
    report += concat("To repeat it, set .seeds = 1 and .first_seed = ", seed, " in the options.\n");
    return {broken->duty, report, seed, broken->index};
  }
  return conclude(coverage, test.types, options.seeds);
}

}  // namespace
}  // namespace paxoscope::storage_model

namespace paxoscope::detail {

TestOutcome test_erased_storage(const ErasedStorageTest<PaxosMetadata>& test,
                                const StorageTestOptions& options) {
  return storage_model::test_against<storage_model::PaxosModel>(test, options);
}

TestOutcome test_erased_storage(const ErasedStorageTest<RaftMetadata>& test,
                                const StorageTestOptions& options) {
  return storage_model::test_against<storage_model::RaftModel>(test, options);
}

}  // namespace paxoscope::detail
