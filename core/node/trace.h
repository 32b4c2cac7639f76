// What a server does, as JSON lines: a file to read, to search and to compare with those of the other servers.
//
//   {"trace":1,"protocol":"raft-both","server":3,"incarnation":2,"utc_us":1797490928021000}
//   {"s":3,"n":4967,"t":8395112,"k":"send","to":1,"m":"3.2.5512","name":"VoteAnswer","epoch":[7,1]}
//
// s: the server; n: counts its lines; t: µs since the machine was started; m: a message, by its sender, that one's start and a number.
#pragma once

#include <fstream>
#include <functional>
#include <memory>
#include <string>

#include "node/live/watch_protocol.h"
#include "replica/payload.h"
#include "replica/replica.h"

namespace paxoscope::native {

class Trace {
 public:
  static constexpr uint64_t kMostBytes = uint64_t{1} << 30;  ///< then it ends with a line that says so

  /// Writes no file, so events reach only the listener.
  Trace(const Protocol<Payload>& protocol, ServerId own) : protocol_(protocol), own_(own) {}
  /// Begins a new file, and sets an earlier one aside. Here and below, `more` holds further JSON members, each after a comma.
  static Result<std::unique_ptr<Trace>> open(const std::string& path, const Protocol<Payload>& protocol, ServerId own, uint32_t incarnation,
                                             const std::string& more = {});
  /// Like open(), but continues the file of an earlier start with the same data directory: see prepare_trace_file().
  static Result<std::unique_ptr<Trace>> resume(const std::string& path, const Protocol<Payload>& protocol, ServerId own, uint32_t incarnation,
                                               uint64_t directory, const std::string& more);

  /// `number`: (the sender's start << 40) + which of its messages.
  void message(const char* kind, const Envelope& message, uint64_t number, const std::string& more = {});
  /// "write", "durable": up to this one.
  void write(const char* kind, uint64_t write);
  /// Which rule moved it.
  void note(const Note& note);
  /// Entries up to here were applied.
  void step(LogIndex applied);
  /// Only what has changed since the last call.
  void state(const Facts& facts, const std::string& more = {});
  /// Makes the next state() report everything.
  void forget_state();
  /// Reports an event of any kind.
  void event(const char* kind, const std::string& more) { line(kind, more); }
  void flush() { file_.flush(); }

  std::function<void(const ReportedEvent&)> listener;  ///< Gets each event, also after the file is full. Optional.

 private:
  Trace(std::ofstream file, const Protocol<Payload>& protocol, ServerId own) : file_(std::move(file)), protocol_(protocol), own_(own) {}
  static Result<std::unique_ptr<Trace>> append_header(const std::string& path, const Protocol<Payload>& protocol, ServerId own,
                                                      uint32_t incarnation, const std::string& more);
  void line(const char* kind, const std::string& rest, ServerId sender = 0, uint64_t message = 0);

  std::ofstream file_;
  const Protocol<Payload>& protocol_;
  ServerId own_;
  uint64_t lines_ = 0;
  uint64_t bytes_ = 0;
  std::string promised_, leads_;
  LogIndex decided_ = 0, length_ = 0;
};

/// Returns an event of `server` as a line of a trace, with its line break.
std::string trace_line(ServerId server, const ReportedEvent& event);

}  // namespace paxoscope::native
