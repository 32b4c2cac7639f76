// What a subject's view shows of one moment, as plain data: the values that decided the current step.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "view/observation.h"

namespace paxoscope {

/// How many servers count towards a quorum.
struct QuorumTally {
  uint32_t count = 0;
  uint32_t needed = 0;
  uint32_t members = 0;

  bool operator==(const QuorumTally&) const = default;
};

/// A piece of a line: some text, an epoch as a chip, servers as badges, or a tally as a meter.
struct PictureSpan {
  enum class Tone : uint8_t { normal, faint, strong, good, bad };

  std::string text = {};  ///< For anything but text, it is what a screen reader says.
  Tone tone = Tone::normal;
  Epoch epoch = {};
  ServerSet servers = 0;
  ServerSet faint_servers = 0;  ///< These of `servers` do not count yet.
  QuorumTally tally = {};

  bool operator==(const PictureSpan&) const = default;
};
using PictureLine = std::vector<PictureSpan>;

struct PictureTable {
  struct Column {
    std::string heading = {};
    /// A narrow screen leaves columns out, beginning with the highest rank. Those of rank 0 always stay.
    uint8_t omission_rank = 0;
    bool is_log = false;  ///< It shows the log of each row's server.
  };
  struct Row {
    ServerId server = 0;
    std::vector<PictureLine> cells = {};  ///< One for each column.
    bool is_highlighted = false;
    bool is_dimmed = false;
  };

  std::vector<Column> columns;
  std::vector<Row> rows;
  LogIndex highlighted_index = 0;
  bool is_narrow = false;  ///< It leaves out columns and entries rather than use smaller text.
};

/// A log entry with its shadow entry and its future.
struct ShadowColumn {
  enum class Future : uint8_t { none, pending, resolved, cancelled, retried, unknown };

  LogCell cell;  ///< Its index is 0 if the entry is not in the log.
  bool is_decided = false;
  Future future = Future::none;
  LogIndex lost_index = 0;  ///< The index that it has been pushed out of.
  bool is_focused = false;
};

/// One proposer's log, its shadow log and its futures.
struct ShadowPicture {
  struct OtherLog {
    ServerSet servers = 0;
    PictureLine state = {};
    std::vector<ShadowColumn> entries = {};
  };
  struct ListedFuture {
    uint64_t attempt_id = 0;
    PictureLine line = {};
  };

  ServerId proposer = 0;  ///< 0 if there is no picture.
  PictureLine heading;
  std::vector<ShadowColumn> log;
  std::vector<ShadowColumn> outside;  ///< Ascending by counter.
  uint64_t mark = 0;                  ///< The proposer's low-water mark; 0 if none is shown.
  LogIndex mark_index = 0;            ///< The mark stands before this index.
  bool is_mark_decided = false;
  std::vector<OtherLog> other_logs;
  /// Every open future, and the latest settled ones. Those that get no column are listed.
  std::vector<ListedFuture> futures;
};

/// The pieces in which a joining server fetches the log.
struct LogMigration {
  ServerId server = 0;
  std::vector<CatchUpPiece> pieces = {};
};

/// The parts are shown in this order, and empty ones are left out.
struct SubjectPicture {
  ServerId actor = 0;  ///< The server that the headline is about, if there is one.
  ShadowPicture shadow;
  PictureTable summary;  ///< The configurations, or a history's verdicts.
  std::vector<LogMigration> migrations;
  PictureTable servers;
  PictureLine quorum;  ///< How far the step's entry or candidate is from its quorum.
  PictureLine conclusion;
  /// Has one server for each row of `servers`.
  Observation logs;
};

/// Returns the line's words, as a screen reader says them.
std::string plain_text(const PictureLine& line);
/// Returns the epoch as a chip, or as plain text if it is none or has the number 0.
PictureSpan epoch_span(const Observation& seen, const Epoch& epoch);
PictureSpan servers_span(const Observation& seen, ServerSet servers, ServerSet faint = 0);
/// Begins a server's row with its badge.
PictureTable::Row& add_server_row(const Observation& seen, const ServerView& server, PictureTable& table);

}  // namespace paxoscope
