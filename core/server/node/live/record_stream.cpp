#include "node/live/record_stream.h"

#include <boost/asio/write.hpp>

namespace paxoscope::native {

void RecordStream::start(Handlers handlers, std::string preamble) {
  constexpr size_t kChunkBytes = size_t{64} << 10;
  handlers_ = std::move(handlers);
  queued_ = std::move(preamble);
  chunk_.resize(kChunkBytes);
  write();
  read();
}

void RecordStream::send(RecordKind kind, std::string_view payload) {
  if (closed_) return;
  append_record(queued_, seed_, {++sent_records_, kind, payload});
  write();
}

void RecordStream::set_paused(bool paused) {
  paused_ = paused;
  read();
}

void RecordStream::close() {
  closed_ = true;
  channel_->close();
}

void RecordStream::read() {
  if (reading_ || paused_ || closed_) return;
  reading_ = true;
  channel_->async_read_some(boost::asio::buffer(chunk_),
                            [self = shared_from_this()](boost::system::error_code error, size_t bytes) {
                              self->reading_ = false;
                              if (error) return self->end_with(error);
                              self->received_.append(self->chunk_, 0, bytes);
                              self->deliver();
                              self->read();
                            });
}

void RecordStream::deliver() {
  size_t used = 0;
  while (!closed_) {
    const FoundRecord found = find_record(std::string_view(received_).substr(used), seed_, max_record_bytes_);
    if (found.state == FoundRecord::State::unfinished) break;
    if (found.state == FoundRecord::State::wrong)
      return end_with(boost::system::errc::make_error_code(boost::system::errc::bad_message));
    used += found.bytes;
    handlers_.record(found.record);
  }
  received_.erase(0, used);
}

void RecordStream::write() {
  if (!writing_.empty() || queued_.empty()) return;
  writing_.swap(queued_);
  boost::asio::async_write(*channel_, boost::asio::buffer(writing_),
                           [self = shared_from_this()](boost::system::error_code error, size_t) {
                             self->writing_.clear();
                             if (self->closed_) return;
                             // After a failed write, reading still delivers what the other side sent last.
                             if (error) return self->queued_.clear();
                             self->write();
                             if (self->writing_.empty() && self->handlers_.drained) self->handlers_.drained();
                           });
}

void RecordStream::end_with(boost::system::error_code error) {
  if (closed_) return;
  close();
  handlers_.closed(error);
}

}  // namespace paxoscope::native
