#include "supervisor/platform.h"

#if PAXOSCOPE_HAS_SUPERVISOR

#include <fcntl.h>
#include <sys/ioctl.h>
#include <sys/sysmacros.h>
#include <unistd.h>

#include <utility>

#include "base/assert.h"
#include "supervisor/node_streams.h"

namespace paxoscope::testing::supervisor {

Result<NodeStreams> NodeStreams::open() {
  NodeStreams opened;
  for (Stream& stream : opened.streams_) {
    Result<Pipe> pipe = Pipe::open();
    if (!pipe) return tl::unexpected(pipe.error());
    struct stat file = {};
    if (fstat(pipe->read_end.number(), &file) != 0) return system_call_failure("examine a pipe");
    stream = {std::move(*pipe), file.st_dev, file.st_ino};
  }
  fcntl(opened.streams_[0].pipe.write_end.number(), F_SETFL, O_NONBLOCK);
  return opened;
}

std::array<int, 3> NodeStreams::node_ends() const {
  return {streams_[0].pipe.read_end.number(), streams_[1].pipe.write_end.number(),
          streams_[2].pipe.write_end.number()};
}

FileKind NodeStreams::classify(const struct stat& file) const {
  constexpr std::array<FileKind, 3> kKinds = {FileKind::input, FileKind::output, FileKind::error};
  for (size_t index = 0; index < streams_.size(); ++index)
    if (file.st_dev == streams_[index].device && file.st_ino == streams_[index].inode) return kKinds[index];
  if (S_ISFIFO(file.st_mode) || S_ISSOCK(file.st_mode)) return FileKind::channel;
  if (S_ISCHR(file.st_mode) && (file.st_rdev == makedev(1, 8) || file.st_rdev == makedev(1, 9)))
    return FileKind::random;
  return (file.st_mode & S_IFMT) == 0 ? FileKind::counter : FileKind::plain;
}

bool NodeStreams::fill_input_pipe() {
  if (backlog() == 0) return false;
  const ssize_t size =
      write(streams_[0].pipe.write_end.number(), backlog_.data() + backlog_start_, backlog());
  if (size <= 0) return false;
  backlog_start_ += static_cast<size_t>(size);
  if (backlog_start_ >= backlog()) backlog_.erase(0, std::exchange(backlog_start_, 0));
  return true;
}

size_t NodeStreams::bytes_in_input_pipe() const {
  int size = 0;
  return ioctl(node_ends()[0], FIONREAD, &size) == 0 ? static_cast<size_t>(size) : 0;
}

bool NodeStreams::input_blocks() const {
  return (fcntl(node_ends()[0], F_GETFL) & O_NONBLOCK) == 0;
}

std::string& NodeStreams::buffer(FileKind stream) {
  PAXO_ASSERT(stream == FileKind::output || stream == FileKind::error);
  return stream == FileKind::output ? output_ : error_;
}

bool NodeStreams::full() const {
  return output_.size() >= kMaxNodeOutputBytes || error_.size() >= kMaxNodeOutputBytes;
}

void NodeStreams::take_output(NodeOutput& output) {
  answered_ = has_answered();
  output.standard_output = std::exchange(output_, {});
  output.standard_error = std::exchange(error_, {});
}

}  // namespace paxoscope::testing::supervisor

#endif
