// The real FileStorage on a simulated disk, with a simulated disk thread.
#pragma once

#include <deque>
#include <functional>
#include <memory>
#include <string>

#include "node/files/file_storage.h"
#include "node_simulation/machine/disk.h"
#include "node_simulation/machine/process_context.h"

namespace paxoscope::native::sim {

/// The thread does one job at a time. A job makes its system calls when its latency has passed, or some of
/// them when the process is killed.
class SimulatedStorage final : public Storage {
 public:
  struct Options {
    uint64_t log_file_bytes = 0;
    std::function<TimeUs(size_t bytes)> draw_latency = {};  ///< For a job that writes this many bytes.
    /// Called when a job has reported an error after which the server must stop.
    std::function<void(const StorageError&)> on_fatal_error = {};
  };

  SimulatedStorage(const ProcessContext& process, Disk& disk, Options options);

  /// Ends the thread at a random point of its job. Nothing changes the disk afterwards.
  void interrupt(Rng& random);
  /// Lets the thread finish its job, and drops the others, as an exiting server does.
  void finish();
  /// Returns whether a WAL file has been begun successfully.
  [[nodiscard]] bool has_written() const { return has_written_; }

  Result<void, StorageError> load(const std::function<Result<void>(std::string_view, bool)>& visit) override {
    return files_.load(visit);
  }
  [[nodiscard]] std::string load_warning() const override { return files_.load_warning(); }
  void begin(std::string everything, Done done) override;
  void write(std::string changes, Done done) override;
  void rest(Done done) override;
  [[nodiscard]] bool has_segments() const override { return true; }
  void begin_segment(std::string outline, std::string changes, Done done) override;
  void drop_segment() override { files_.drop_segment(); }
  Result<std::unique_ptr<Parts>, StorageError> stream_state(LogIndex position) override {
    return files_.stream_state(position);
  }
  [[nodiscard]] size_t room() const override { return files_.room(); }
  void write_state(LogIndex position, std::string part, Done done) override;
  Result<std::unique_ptr<Parts>, StorageError> read_state(LogIndex position) override {
    return files_.read_state(position);
  }
  void give_up_state() override { files_.give_up_state(); }
  [[nodiscard]] std::string path_of_state(LogIndex position) const override {
    return files_.path_of_state(position);
  }
  void keep_backup(LogIndex index, const BackupDone& done) override { files_.keep_backup(index, done); }
  void drop_states_before(LogIndex position) override { files_.drop_states_before(position); }
  void drop_states_between(LogIndex after, LogIndex before) override {
    files_.drop_states_between(after, before);
  }

 private:
  struct Job {
    std::function<void()> run;
    Trigger trigger;
    size_t bytes;
  };

  /// Marks the next job, and wraps its callback.
  Done watch(Trigger trigger, size_t bytes, Done done);
  void add_job(std::function<void()> run);
  void start_job();

  const ProcessContext& process_;
  Disk& disk_;
  Options options_;
  FileStorage files_;
  std::deque<Job> jobs_;  ///< The first one is in progress.
  Trigger next_trigger_ = Trigger::time;
  size_t next_bytes_ = 0;
  bool has_written_ = false;
};

}  // namespace paxoscope::native::sim
