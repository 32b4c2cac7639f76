// What a watcher and a server say to each other on the server's peer port.
//
//   watcher                      server
//   watch    WatchRequest   ->
//                           <-   welcome  WatchWelcome, or refusal with a sentence
//                           <-   events   ReportedEvent...
//   probe    its time       ->
//                           <-   probe    ProbeReply, after all earlier events
//                           <-   gap      events were dropped; the full state follows
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "base/types.h"
#include "node/address.h"

namespace paxoscope::native {

struct WatchRequest {
  static constexpr uint32_t kVersion = 1;

  uint32_t version = kVersion;
  uint64_t seed = 0;   ///< Seeds the checksums of all later records, in both directions.
  std::string origin;  ///< The origin of the page that shows the events; empty if there is none.
};
template <class A>
void fields(A& a, WatchRequest& m) {
  a(m.version, m.seed, m.origin);
}

/// A server's present condition, which is not part of its trace.
struct ServerSummary {
  int64_t time_us = 0;  ///< The server's clock.
  std::string role;
  int64_t disk_write_us = 0;  ///< The duration of the last write to the WAL.
  std::vector<ServerAddress> members;
};
template <class A>
void fields(A& a, ServerSummary& m) {
  a(m.time_us, m.role, m.disk_write_us, m.members);
}

struct WatchWelcome {
  ServerId id = 0;
  uint64_t cluster = 0;
  std::string protocol;
  uint32_t incarnation = 0;
  uint64_t directory = 0;  ///< Identifies the data directory.
  uint16_t page_port = 0;  ///< The server's HTTP port on 127.0.0.1; 0 if it has none.
  ServerSummary summary = {};
};
template <class A>
void fields(A& a, WatchWelcome& m) {
  a.id(m.id)(m.cluster, m.protocol, m.incarnation, m.directory, m.page_port, m.summary);
}

struct ProbeReply {
  int64_t sent_us = 0;  ///< The watcher's time, copied from the probe.
  ServerSummary summary;
};
template <class A>
void fields(A& a, ProbeReply& m) {
  a(m.sent_us, m.summary);
}

/// One line of a trace, with the parts that a watcher needs for merging kept apart.
struct ReportedEvent {
  uint64_t number = 0;  ///< Counts the server's events; 0 for an event that the watcher adds.
  int64_t time_us = 0;
  ServerId sender = 0;   ///< The sender of the message that is sent or received; 0 for other events.
  uint64_t message = 0;  ///< That message's number, which only rises at its sender.
  std::string members;   ///< The other members of the JSON object, beginning with `"k":`.
};
template <class A>
void fields(A& a, ReportedEvent& m) {
  a(m.number, m.time_us).id(m.sender)(m.message, m.members);
}

}  // namespace paxoscope::native
