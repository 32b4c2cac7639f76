#include "node/monitoring/server_log.h"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/text.h"

namespace paxoscope::native {

namespace {

std::string dropped_lines_notice(uint64_t lines) {
  return concat("paxoscope: warning: dropped ", lines, lines == 1 ? " log line" : " log lines",
                " because the log was not being read or could not be written\n");
}

/// The duplicate is made at once: if the stream is closed, its number may soon belong to the WAL or a socket.
BackgroundWriter::Options log_stream_options(int descriptor) {
  return {.open = [duplicate = ::fcntl(descriptor, F_DUPFD_CLOEXEC, STDERR_FILENO + 1)] { return duplicate; },
          .max_queued_bytes = ServerLog::kMaxQueuedBytes,
          .drop_notice = dropped_lines_notice};
}

bool is_same_file(int first, int second) {
  struct stat a = {}, b = {};
  return ::fstat(first, &a) == 0 && ::fstat(second, &b) == 0 && a.st_dev == b.st_dev && a.st_ino == b.st_ino;
}

}  // namespace

ServerLog::ServerLog(int output, int errors) : errors_(log_stream_options(errors)) {
  if (!is_same_file(output, errors)) separate_output_.emplace(log_stream_options(output));
}

void ServerLog::flush(std::chrono::milliseconds patience) {
  errors_.flush(patience);
  if (separate_output_) separate_output_->flush(patience);
}

uint64_t ServerLog::dropped_lines() const {
  return errors_.dropped_lines() + (separate_output_ ? separate_output_->dropped_lines() : 0);
}

}  // namespace paxoscope::native
