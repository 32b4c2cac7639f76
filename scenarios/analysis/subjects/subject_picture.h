// What a subject's view shows of one moment, as plain data: the values that decided the current step.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "view/observation.h"

namespace paxoscope {

/// A piece of a line: some text, an epoch as a chip, or servers as badges.
struct PictureSpan {
  enum class Tone : uint8_t { normal, faint, strong, good, bad };

  std::string text = {};  ///< For a chip or badges, it is what a screen reader says.
  Tone tone = Tone::normal;
  Epoch epoch = {};
  ServerSet servers = 0;
  ServerSet faint_servers = 0;  ///< These of `servers` do not count yet.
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
};

struct FutureCard {
  PictureLine title;
  PictureLine stages;
  std::string explanation;  ///< May be empty.
  bool is_highlighted = false;
};

/// The parts are shown in this order, and empty ones are left out.
struct SubjectPicture {
  ServerId actor = 0;  ///< The server that the headline is about, if there is one.
  std::vector<FutureCard> futures;
  PictureTable summary;  ///< The configurations, or a history's verdicts.
  ServerId joining = 0;  ///< A server whose migration is shown, piece by piece.
  PictureTable servers;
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
