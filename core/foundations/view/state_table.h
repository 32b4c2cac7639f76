// The servers' state as a table with one row per server. A kind of protocol builds it from an Observation
// (ProtocolKind::state_table), and one view draws the tables of all kinds.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "base/epoch.h"
#include "base/types.h"

namespace paxoscope {

struct StateTable {
  enum class Style : uint8_t {
    absent,     ///< The column does not apply to this server, so nothing is drawn.
    empty,      ///< The server has no value yet.
    tentative,  ///< The value may still change.
    final,      ///< The value never changes again.
    negative,   ///< A refusal or an abort.
  };

  struct Cell {
    Style style = Style::absent;
    std::string text = {};  ///< Short, because it is set in large type: "2·B".
    std::string note = {};  ///< A second line in small type, where there is room: "in doubt".
    Epoch epoch = {};       ///< Gives the cell its colour. Without one, the cell is neutral.
    bool changed = false;   ///< The last event changed it.
    bool durable = true;    ///< If false, a crash would lose it.
  };

  struct Column {
    std::string title = {};
    std::string group = {};  ///< Neighbouring columns with the same group share it as a heading: "Accepted".
  };

  struct Row {
    ServerId server = 0;
    std::vector<Cell> cells = {};  ///< One for each column.
  };

  /// Explains the cells of one style.
  struct LegendEntry {
    Style style = Style::tentative;
    std::string meaning = {};
  };

  std::string title = {};
  std::string subtitle = {};
  std::vector<Column> columns = {};
  std::vector<Row> rows = {};
  std::vector<LegendEntry> legend = {};
  /// A sentence that only an outside observer could say, such as which value is chosen. It may be empty.
  std::string global_view = {};
  /// The groups form a history, oldest first, so a view without room for all of them shows the newest.
  bool is_history = false;
};

}  // namespace paxoscope
