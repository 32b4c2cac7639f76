#include "node/live/trace_pipe.h"

#include <fcntl.h>
#include <unistd.h>

#include <chrono>
#include <filesystem>
#include <utility>

namespace paxoscope::native {

bool TracePipe::is_needed_for(const std::string& path) {
  std::error_code error;
  const std::filesystem::file_status status = std::filesystem::status(path, error);
  return (std::filesystem::is_fifo(status) || std::filesystem::is_character_file(status)) &&
         ::access(path.c_str(), W_OK) == 0;
}

TracePipe::TracePipe(const std::string& path)
    : writer_({.open = [path] { return ::open(path.c_str(), O_WRONLY | O_CLOEXEC | O_NOCTTY); },
               .exit_patience = std::chrono::milliseconds(0)}) {}

TracePipe::TracePipe(int descriptor)
    : writer_({.open = [descriptor] { return descriptor; }, .exit_patience = std::chrono::milliseconds(0)}),
      waits_for_writes_(true) {}

TracePipe::~TracePipe() {
  if (!finished_) finish();
}

bool TracePipe::add(const std::string& line) {
  if (gap_lines_ != 0 || writer_.queued_bytes() > kMaxQueuedBytes) {
    ++gap_lines_;
    ++dropped_;
    return false;
  }
  batch_ += line;
  if (batch_.size() > kMaxQueuedBytes / 8) flush();
  return true;
}

void TracePipe::flush() {
  constexpr std::chrono::milliseconds kPatience{100};
  // A file that has fallen behind delays the server only once, until it has caught up.
  const bool waits = waits_for_writes_ && writer_.queued_bytes() == 0;
  writer_.write(std::exchange(batch_, {}));
  if (waits) writer_.flush(kPatience);
}

bool TracePipe::finish() {
  finished_ = true;
  flush();
  // The writer drops only lines that it could not write, as when the reader has gone.
  return writer_.flush(std::chrono::seconds(1)) && gap_lines_ == 0 && writer_.dropped_lines() == 0;
}

uint64_t TracePipe::end_gap() {
  return gap_lines_ != 0 && writer_.queued_bytes() == 0 ? std::exchange(gap_lines_, 0) : 0;
}

}  // namespace paxoscope::native
