// The process of one run, and the memory and pipes that connect it to this one.
#pragma once

#include <chrono>
#include <functional>
#include <memory>
#include <string_view>

#include "base/result.h"
#include "go/adapter_protocol.h"
#include "go/go_binary.h"
#include "model/cluster.h"
#include "process/subprocess.h"
#include "process/watchdog.h"

namespace paxoscope::testing {

class AdapterProcess {
 public:
  enum class Status : uint8_t {
    done,     ///< It has answered the request.
    more,     ///< It waits until its records have been read; see resume().
    working,  ///< Ask again.
    ended,
  };
  /// Receives what the process writes to standard output and standard error.
  using OutputHandler = std::function<void(std::string_view)>;

  static Result<std::unique_ptr<AdapterProcess>> start(const GoBinary& binary, const ClusterOptions& options);
  explicit AdapterProcess(TemporaryDirectory directory) : directory_(std::move(directory)) {}
  AdapterProcess(const AdapterProcess&) = delete;
  AdapterProcess& operator=(const AdapterProcess&) = delete;
  ~AdapterProcess();

  Result<void> request(std::string_view inputs, TimeUs deadline_us);
  void resume();
  /// Waits briefly for the process.
  Status wait(const OutputHandler& output);
  /// Returns the limit on processor time or memory that the process has exceeded, if any.
  std::optional<Abort> exceeded_limit();
  /// Makes the process write its stack traces and end.
  void dump_stacks_and_end(const OutputHandler& output);
  /// Returns the status of the process, which has ended, as waitpid() does.
  int exit_status() { return process_->wait(); }

  /// Returns the records that have not been taken yet. The process must not be working.
  std::string_view take_records();
  [[nodiscard]] TimeUs now_us() const { return header().now_us; }
  [[nodiscard]] uint64_t running_server() const { return header().running_server; }

 private:
  [[nodiscard]] volatile adapter::Header& header() const { return *static_cast<adapter::Header*>(memory_); }
  /// Passes on the output that is available. Returns false at its end.
  bool read_output(const OutputHandler& output);

  TemporaryDirectory directory_;  ///< The process's working directory.
  void* memory_ = nullptr;
  Pipe requests_;  ///< Its read end stays open here, so that a write cannot raise SIGPIPE.
  Descriptor responses_, output_;
  std::unique_ptr<Subprocess> process_;
  Watchdog watchdog_;
  std::chrono::steady_clock::time_point last_check_ = std::chrono::steady_clock::now();
};

}  // namespace paxoscope::testing
