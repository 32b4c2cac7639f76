#include "node_simulation/machine/simulated_storage.h"

#include <utility>

namespace paxoscope::native::sim {

SimulatedStorage::SimulatedStorage(const ProcessContext& process, Disk& disk, Options options)
    : process_(process),
      disk_(disk),
      options_(std::move(options)),
      files_(
          disk.open(), [this](std::function<void()> job) { add_job(std::move(job)); },
          options_.log_file_bytes) {}

void SimulatedStorage::begin(std::string everything, Done done) {
  Done watched = watch(Trigger::wal_rotation, everything.size(), std::move(done));
  files_.begin(std::move(everything), std::move(watched));
}

void SimulatedStorage::write(std::string changes, Done done) {
  Done watched = watch(Trigger::wal_write, changes.size(), std::move(done));
  files_.write(std::move(changes), std::move(watched));
}

void SimulatedStorage::begin_segment(std::string outline, std::string changes, Done done) {
  Done watched = watch(Trigger::wal_rotation, outline.size() + changes.size(), std::move(done));
  files_.begin_segment(std::move(outline), std::move(changes), std::move(watched));
}

void SimulatedStorage::rest(Done done) {
  files_.rest(watch(Trigger::wal_write, 0, std::move(done)));
}

void SimulatedStorage::write_state(LogIndex position, std::string part, Done done) {
  const Trigger trigger = part.empty() ? Trigger::snapshot_end : Trigger::snapshot_write;
  Done watched = watch(trigger, part.size(), std::move(done));
  files_.write_state(position, std::move(part), std::move(watched));
}

Storage::Done SimulatedStorage::watch(Trigger trigger, size_t bytes, Done done) {
  next_bytes_ = bytes;
  next_trigger_ = trigger;
  return [this, trigger, done = std::move(done)](const Result<void, StorageError>& outcome) {
    if (outcome && trigger == Trigger::wal_rotation) has_written_ = true;
    done(outcome);
    if (!outcome && !outcome.error().full) options_.on_fatal_error(outcome.error());
  };
}

void SimulatedStorage::add_job(std::function<void()> run) {
  jobs_.push_back(
      {std::move(run), std::exchange(next_trigger_, Trigger::time), std::exchange(next_bytes_, 0)});
  if (jobs_.size() == 1) start_job();
}

void SimulatedStorage::start_job() {
  if (jobs_.front().trigger != Trigger::time) process_.trigger(jobs_.front().trigger);
  process_.loop.after(options_.draw_latency(jobs_.front().bytes), [this] {
    std::exchange(jobs_.front().run, nullptr)();
    jobs_.pop_front();
    if (!jobs_.empty()) start_job();
  });
}

void SimulatedStorage::interrupt(Rng& random) {
  if (!jobs_.empty()) {
    process_.simulation.count(FaultEffect::write_interrupted);
    // An append makes three calls, and the other jobs up to about ten.
    const uint64_t calls =
        jobs_.front().trigger == Trigger::wal_write ? 3 : one_of<uint64_t>(random, {4, 10});
    disk_.halt_after(static_cast<uint32_t>(random.below(calls + 1)));
    finish();
  }
  disk_.halt_after(0);
}

void SimulatedStorage::finish() {
  // A job in which an assertion has failed is empty.
  if (!jobs_.empty() && jobs_.front().run) jobs_.front().run();
  jobs_.clear();
}

}  // namespace paxoscope::native::sim
