#include "session/test_session.h"

#include <algorithm>
#include <tuple>
#include <utility>

#include "base/text.h"
#include "fuzzing/ordered_jobs.h"
#include "model/trace_export.h"
#include "process/process_usage.h"
#include "session/case_store.h"

namespace paxoscope::testing {
namespace {

constexpr uint32_t kInexactAttempts = 3;
/// A survey ends once this many seeds have run into a limit, because each of them takes seconds.
constexpr uint64_t kMaxSlowSurveyFailures = 3;
/// In real time, a survey ends once the runs' fair lengths add up to this much for each job.
constexpr TimeUs kSurveyUsPerJob = 20'000'000;
/// Ends shrinking if its runs keep blocking in a system call, which uses no processor time.
constexpr auto kShrinkHangGuard = std::chrono::minutes(10);

/// Returns whether a smaller case would help. It does not if the failure is a line of output, or if each run
/// takes seconds of real time because it ends only at a limit.
bool is_worth_reproducing(const Failure& failure) {
  return !ends_at_limit(failure) && failure.kind != FailureKind::output;
}

std::vector<Result<Outcome>> play_together(const std::vector<TestCase>& cases, const Subject& subject) {
  OrderedJobs<Result<Outcome>> runs(cases.size(), static_cast<uint32_t>(cases.size()),
                                    [&](uint64_t i) { return play_case(cases[i], subject); });
  std::vector<Result<Outcome>> outcomes;
  while (outcomes.size() < cases.size()) outcomes.push_back(runs.next());
  return outcomes;
}

/// Returns a run's length without the time that a busy machine added.
TimeUs fair_length_us(const Outcome& outcome) {
  return outcome.simulated_us - outcome.lag_us;
}

std::chrono::microseconds longest_run_length(const std::vector<Result<Outcome>>& outcomes) {
  TimeUs longest_us = 0;
  for (const Result<Outcome>& outcome : outcomes)
    if (outcome) longest_us = std::max(longest_us, fair_length_us(*outcome));
  return std::chrono::microseconds(longest_us);
}

}  // namespace

TestSession::TestSession(const SessionOptions& options, const TestSetting& setting, const Subject& subject,
                         SessionObserver& observer, const std::atomic<bool>& interrupted)
    : options_(options),
      setting_(setting),
      subject_(subject),
      observer_(observer),
      interrupted_(interrupted),
      directory_(options.out.empty() ? setting.program.output_directory : std::filesystem::path(options.out)),
      jobs_(options.jobs != 0 ? options.jobs : setting.program.default_jobs) {}

Result<void> TestSession::play_seeds(Deadline deadline) {
  deadline_ = deadline;
  const bool unlimited = deadline != kNoDeadline && !options_.seeds;
  const uint64_t count = options_.seed ? 1
                         : unlimited   ? UINT64_MAX
                                       : options_.seeds.value_or(setting_.program.default_seeds);
  std::optional<FailingCase> last_failure;
  Result<void> ended = play_range(0, count, deadline, [&](PlayedSeed played) {
    totals_.add(played.test_case, played.outcome, played.fingerprint);
    const uint64_t seed = played.test_case.seed;
    const bool is_new = totals_.survey.add(seed, played.outcome);
    if (!played.outcome.failure) {
      if (options_.seed) save_passed_trace(seed, played.outcome, directory_ / concat("seed-", seed));
    } else if (!is_new) {
      observer_.clear_progress();
      observer_.repeated_failure(seed, *played.outcome.failure);
    } else if (options_.keep_going) {
      investigate({std::move(played.test_case), std::move(played.outcome)});
    } else {
      last_failure = {std::move(played.test_case), std::move(played.outcome)};
    }
    observer_.show_seeds(totals_, unlimited ? 0 : count, elapsed_s());
    return !last_failure;
  });
  if (!ended) {
    observer_.clear_progress();
    return ended;
  }
  // The workers have stopped, so that the shrinker does not compete with seeds that nobody will look at.
  if (last_failure) {
    investigate(std::move(*last_failure));
    if (!options_.no_survey) survey(count);
  } else if (!unlimited && !interrupted_) {
    totals_.unplayed = count - totals_.seeds;
  }
  finish();
  return {};
}

Result<void> TestSession::play_range(uint64_t first, uint64_t end, Deadline deadline,
                                     const std::function<bool(PlayedSeed)>& take) {
  const uint64_t first_seed = options_.seed.value_or(options_.first_seed);
  // A seed in real time takes its full length, so those that nobody will look at are cancelled.
  std::atomic<bool> enough = false;
  OrderedJobs<Result<PlayedSeed>> runs(end - first, jobs_, [&](uint64_t i) -> Result<PlayedSeed> {
    const uint64_t position = first + i;
    Subject subject = subject_;
    subject.cancelled = [&] { return enough || (position != 0 && has_passed(deadline)); };
    if (subject.cancelled()) return fail("the run was cancelled");
    TestCase test_case = draw_case(first_seed + position, setting_.plan);
    Result<Outcome> outcome = play_case(test_case, subject);
    if (!outcome) return tl::unexpected<Error>(outcome.error());
    const uint64_t run_fingerprint = fingerprint(outcome->transcript);
    if (!outcome->failure && !options_.seed) outcome->transcript = {};
    return PlayedSeed{std::move(test_case), std::move(*outcome), run_fingerprint};
  });
  Result<void> ended;
  for (uint64_t position = first; position < end && !enough; ++position) {
    Result<PlayedSeed> played = runs.next();
    if (interrupted_) break;
    if (!played && (position == 0 || !has_passed(deadline))) ended = tl::unexpected<Error>(played.error());
    enough = !played || !take(std::move(*played));
  }
  enough = true;
  return ended;
}

void TestSession::survey(uint64_t max_seeds) {
  FailureSurvey& counts = totals_.survey;
  const uint64_t block = setting_.program.command.empty() ? kSurveyTestSeeds : kSurveyNodeSeeds;
  const uint64_t length = std::min(max_seeds, survey_length(counts.seeds, block));
  if (interrupted_ || length == counts.seeds) return;
  TimeUs played_us = 0;
  observer_.show_survey(counts.seeds, length);
  // The verdict is already known, so an error only makes the survey shorter.
  std::ignore = play_range(counts.seeds, length, deadline_, [&](const PlayedSeed& played) {
    counts.add(played.test_case.seed, played.outcome);
    observer_.show_survey(counts.seeds, length);
    played_us += fair_length_us(played.outcome);
    return counts.slow_failures < kMaxSlowSurveyFailures &&
           (subject_.front_end.exact || played_us < kSurveyUsPerJob * jobs_);
  });
}

Subject TestSession::subject_until(Deadline deadline) const {
  Subject subject = subject_;
  subject.cancelled = [this, deadline] { return interrupted_ || has_passed(deadline); };
  return subject;
}

void TestSession::shrink_finding(Finding& finding) {
  const Subject subject = subject_until(std::min(Clock::now() + kShrinkHangGuard, deadline_));
  const std::chrono::microseconds used_before = own_processor_time();
  std::chrono::microseconds rounds_length(0);
  const auto work = [&] {
    return subject.front_end.exact ? own_processor_time() - used_before : rounds_length;
  };
  observer_.show_shrinking(finding.seed, kShrinkTime);
  ShrinkOptions shrinking{.attempts = setting_.program.exact ? 1 : kInexactAttempts,
                          .keeps_servers = options_.servers != 0,
                          .cancelled = [&] { return subject.cancelled() || work() >= kShrinkTime; }};
  if (!subject.front_end.exact) {
    shrinking.play_together = [&](const std::vector<TestCase>& cases) {
      std::vector<Result<Outcome>> outcomes = play_together(cases, subject);
      rounds_length += longest_run_length(outcomes);
      return outcomes;
    };
    shrinking.max_together = std::max(jobs_, kInexactAttempts);
  }
  ShrunkCase shrunk = shrink({std::move(finding.test_case), std::move(finding.outcome)}, subject, shrinking);
  finding.test_case = std::move(shrunk.test_case);
  finding.outcome = std::move(shrunk.outcome);
  finding.shrinking = shrunk.end == ShrunkCase::End::finished    ? Shrinking::finished
                      : shrunk.end == ShrunkCase::End::run_limit ? Shrinking::run_limit
                      : interrupted_                             ? Shrinking::interrupted
                      : has_passed(deadline_)                    ? Shrinking::time_budget
                                                                 : Shrinking::time_limit;
}

void TestSession::investigate(FailingCase failing) {
  Finding finding{.seed = failing.test_case.seed, .original_faults = failing.outcome.faults};
  finding.test_case = std::move(failing.test_case);
  finding.outcome = std::move(failing.outcome);
  if (!options_.no_shrink && is_worth_reproducing(*finding.outcome.failure)) shrink_finding(finding);
  finding.repeats = repeats(finding);
  observer_.clear_progress();

  const std::string stem = (directory_ / concat("seed-", finding.seed)).string();
  finding.case_path = save(stem + ".toml", native::OutputKind::test_case,
                           write_case_file({.program = setting_.program.directory,
                                            .found_by_seed = finding.seed,
                                            .check = finding.outcome.failure->check,
                                            .skipped_checks = options_.skip,
                                            .field_names = options_.fields,
                                            .test_case = finding.test_case,
                                            .command = setting_.program.command,
                                            .restarts = options_.restarts,
                                            .real_time = !subject_.front_end.exact,
                                            .architecture = setting_.program.architecture,
                                            .go_version = setting_.program.go_version}));
  save_trace(finding, stem + ".jsonl");
  observer_.finding(finding);
}

std::optional<bool> TestSession::repeats(const Finding& finding) const {
  if (!setting_.program.exact) return false;
  if (interrupted_ || !is_worth_reproducing(*finding.outcome.failure)) return std::nullopt;
  const Result<Outcome> again = play_case(finding.test_case, subject_until(deadline_));
  if (!again) return std::nullopt;
  return fingerprint(again->transcript) == fingerprint(finding.outcome.transcript);
}

Result<Outcome> TestSession::play_again(const TestCase& test_case) const {
  const std::vector<TestCase> copies(subject_.front_end.exact ? 1 : kInexactAttempts, test_case);
  std::vector<Result<Outcome>> outcomes = play_together(copies, subject_);
  for (Result<Outcome>& outcome : outcomes)
    if (outcome && outcome->failure) return std::move(outcome);
  return std::move(outcomes.front());
}

Result<void> TestSession::replay(const SavedCase& saved) {
  Result<Outcome> outcome = play_again(saved.test_case);
  if (!outcome && !interrupted_) return tl::unexpected<Error>(outcome.error());
  if (!interrupted_) {
    totals_.add(saved.test_case, *outcome, fingerprint(outcome->transcript));
    totals_.survey.add(saved.found_by_seed, *outcome);
    const std::filesystem::path case_path = options_.replay;
    const std::filesystem::path stem =
        (options_.out.empty() ? case_path.parent_path() : directory_) / case_path.stem();
    if (outcome->failure) {
      Finding finding{
          .seed = saved.found_by_seed, .test_case = saved.test_case, .outcome = std::move(*outcome)};
      finding.original_faults = finding.outcome.faults;
      finding.case_path = options_.replay;
      finding.repeats = repeats(finding);
      save_trace(finding, stem.string() + ".jsonl");
      observer_.finding(finding);
    } else if (options_.open) {
      save_passed_trace(saved.found_by_seed, *outcome, stem);
    }
  }
  finish();
  return {};
}

std::string TestSession::save(const std::filesystem::path& path, native::OutputKind kind,
                              const std::string& contents) {
  const Result<void> saved = native::save_output("--out", path.string(), kind, contents);
  if (!saved) observer_.cannot_save(saved.error());
  return saved ? path.string() : "";
}

void TestSession::save_trace(Finding& finding, const std::filesystem::path& path) {
  const TraceInfo info{finding.seed, setting_.program.name, finding.replay_command(), finding.provenance()};
  finding.trace_path = save(path, native::OutputKind::test_trace,
                            export_trace(finding.outcome.transcript, &*finding.outcome.failure, info));
  if (first_trace_.empty()) first_trace_ = finding.trace_path;
}

void TestSession::save_passed_trace(uint64_t seed, const Outcome& outcome,
                                    const std::filesystem::path& stem) {
  // It has a name of its own, so that it does not replace the trace of the failure before the fix.
  const TraceInfo info{.seed = seed, .program = setting_.program.name};
  first_trace_ = save(stem.string() + "-passed.jsonl", native::OutputKind::test_trace,
                      export_trace(outcome.transcript, nullptr, info));
}

void TestSession::finish() {
  observer_.clear_progress();
  totals_.real_s = elapsed_s();
  totals_.interrupted = interrupted_;
  observer_.end(setting_, totals_, totals_.failures == 0 ? first_trace_ : "");
}

}  // namespace paxoscope::testing
