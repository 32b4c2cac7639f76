// Reads the events that etcd/raft's trace logger writes, and that `run --trace-format etcd` imitates.
#pragma once

#include <map>

#include "base/json_parser.h"
#include "trace/trace_line.h"
#include "trace/unknown_names.h"

namespace paxoscope::traces {

/// One line of an etcd trace. Node ids are as etcd has them.
struct EtcdEvent {
  struct Message {
    TextId type = 0;
    uint64_t from = 0, to = 0, term = 0, entries = 0, log_term = 0, index = 0, commit = 0;
    bool reject = false;
    auto operator<=>(const Message&) const = default;
  };
  struct State {
    Role role = Role::follower;
    uint64_t term = 0, vote = 0, commit = 0, length = 0;
    bool operator==(const State&) const = default;
  };
  uint32_t file = 0, file_line = 0;
  TimeUs time_us = 0;
  bool is_utc = false;
  TextId name = 0;
  uint64_t node = 0;
  State state;
  Message message;
};

/// Finds the trace event in a line of etcd's log, after any prefix that a logger or container runtime adds.
/// Returns null for the other messages in the log, and an error for a damaged event.
Result<const JsonValue*> find_etcd_event(std::string_view line, JsonParser& parser);
/// Returns whether any line of `text` holds a trace event.
bool has_etcd_event(std::string_view text);
/// Decodes what find_etcd_event() has found. Its time is at least `earliest_us`.
Result<EtcdEvent> decode_etcd_event(const JsonValue& json, TimeUs earliest_us, TextPool& texts,
                                    UnknownNames& unknown);
/// Converts the events of all files of one cluster. etcd logs neither message ids nor entries: a receive is
/// paired with a send of equal contents, and an entry is known by the term of the leader that appended it.
Result<TracePart> convert_etcd_events(std::vector<EtcdEvent> events, TextPool& texts);

}  // namespace paxoscope::traces
