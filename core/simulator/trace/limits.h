// The limits of the trace format, for its writers and its readers. web/docs/traces.md lists them.
#pragma once

#include <cstddef>
#include <cstdint>

#include "base/types.h"

namespace paxoscope::traces {

/// The highest address of a server, twin or client (base/address.h). Version 1 has only servers.
inline constexpr ServerId kMaxTraceAddress = 160;

// One line. JsonLimits in base/json_parser.h bounds its nesting and the number of its values.
inline constexpr size_t kMaxLineBytes = size_t{64} << 20U;  ///< A restart may report a whole log in one line.
/// The largest time that a trace may contain. Sums of a few hundred of them do not overflow.
inline constexpr int64_t kMaxTraceTimeUs = int64_t{1} << 53U;
inline constexpr uint64_t kMaxTraceIndex = 1'000'000'000'000;
/// A message's fields and entries, and a violation's remarks and rows of states: further ones are ignored.
inline constexpr size_t kMaxMessageParts = 64;
inline constexpr size_t kMaxDetailItems = 64;     ///< Configurations, fetched pieces, replies or marks.
inline constexpr size_t kMaxServerNameBytes = 4;  ///< A name must fit into a server's badge.

// One recording, over all its files. Of longer files, it holds the beginnings.
inline constexpr size_t kMaxTraceBytes = size_t{256} << 20U;
inline constexpr size_t kMaxTraceLines = 2'000'000;
inline constexpr size_t kMaxStateEntries = 4'000'000;  ///< Entries, registers and message fields.
inline constexpr size_t kMaxHeaders = 256;
inline constexpr size_t kMaxStoryEvents = 6;  ///< Of a longer story, the last events are kept.

// One file that a server or a watcher writes.
inline constexpr uint64_t kMaxFileBytes = uint64_t{1} << 30U;
/// Each start writes a header, and the files of all servers must fit into one recording.
inline constexpr uint32_t kMaxStartsPerFile = kMaxHeaders / kMaxServers;

}  // namespace paxoscope::traces
