// Turns the adapter's records into the events and messages of a transcript.
#pragma once

#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "base/result.h"
#include "go/adapter_protocol.h"
#include "model/transcript.h"
#include "process/print_collector.h"

namespace paxoscope::testing {

class RecordDecoder {
 public:
  /// The adapter has ended the run.
  struct Ending {
    Abort abort = {};  ///< Its stack is as Go prints it.
    ServerId server = 0;
    TimeUs time_us = 0;
  };

  /// The answer to Input::list_goroutines.
  struct GoroutineList {
    std::string dump = {};
    std::map<int64_t, ServerId> servers =
        {};  ///< By goroutine, for servers that are up. Needs the edited runtime.
    std::map<int64_t, int64_t> jobs = {};  ///< By goroutine; see kApplierJob.
  };

  explicit RecordDecoder(uint32_t servers) : states_(servers + 1), addresses_(servers + 1) {}

  Result<void> decode(std::string_view records, Transcript& transcript, PrintCollector& prints);
  /// Starts the count of values that limits the size of one step's messages.
  void begin_step() { step_values_ = 0; }

  /// Returns the limit on the size of messages that the step has exceeded, if any.
  [[nodiscard]] std::optional<Abort> exceeded_limit() const;
  [[nodiscard]] const std::optional<Ending>& ending() const { return ending_; }
  [[nodiscard]] const GoroutineList& goroutines() const { return goroutines_; }
  /// Returns the address of the Raft that the server's latest Make has returned, or 0.
  [[nodiscard]] uint64_t raft_address(ServerId server) const { return addresses_[server]; }

 private:
  void read_message(adapter::Reader& reader, Event& event, Transcript& transcript);
  void read_store_record(adapter::Record kind, adapter::Reader& reader, Event& event, Transcript& transcript);
  void read_value(adapter::Reader& reader, Value& value, int depth);
  void read_record_value(adapter::Reader& reader, Value& value, int depth);
  std::shared_ptr<const ServerState> read_state(adapter::Reader& reader, ServerId server);

  std::vector<std::shared_ptr<const ServerState>> states_;  ///< The last of each server.
  std::vector<uint64_t> addresses_;
  std::vector<std::vector<std::string>> shapes_;  ///< The field names of each struct type.
  size_t step_values_ = 0;
  std::optional<Ending> ending_;
  GoroutineList goroutines_;
};

}  // namespace paxoscope::testing
