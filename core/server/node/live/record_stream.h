// A connection that carries checksummed records in both directions.
#pragma once

#include <functional>
#include <memory>
#include <string>
#include <string_view>

#include "node/files/records.h"
#include "node/socket/channel.h"

namespace paxoscope::native {

/// Sending never blocks and never drops anything, so the owner must bound queued_bytes().
class RecordStream : public std::enable_shared_from_this<RecordStream> {
 public:
  /// None of these is called after close(). Each may call close().
  struct Handlers {
    std::function<void(const Record&)> record;
    /// The connection has broken or carried something other than a record. The stream is closed.
    std::function<void(boost::system::error_code)> closed;
    std::function<void()> drained = {};  ///< Everything queued has been written. Optional.
  };

  /// `max_record_bytes` bounds the payload of a received record.
  RecordStream(std::shared_ptr<Channel> channel, uint64_t seed, size_t max_record_bytes)
      : channel_(std::move(channel)), seed_(seed), max_record_bytes_(max_record_bytes) {}

  /// Begins to read. `preamble` is written before the first record.
  void start(Handlers handlers, std::string preamble = {});
  void send(RecordKind kind, std::string_view payload);
  [[nodiscard]] size_t queued_bytes() const { return queued_.size() + writing_.size(); }
  /// While paused, the stream stops reading, so the other side's queue fills.
  void set_paused(bool paused);
  void close();

 private:
  void read();
  void deliver();
  void write();
  void end_with(boost::system::error_code error);

  std::shared_ptr<Channel> channel_;
  uint64_t seed_;
  size_t max_record_bytes_;
  Handlers handlers_;
  std::string chunk_, received_, queued_, writing_;
  uint64_t sent_records_ = 0;
  bool reading_ = false, paused_ = false, closed_ = false;
};

}  // namespace paxoscope::native
