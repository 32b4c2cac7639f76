#include "ui/views/print/pictures.h"

#include <algorithm>

#include "base/text.h"
#include "ui/kit/svg.h"

namespace paxoscope::ui {
namespace {

constexpr int kLeft = 72, kTop = 84, kTopBesideWords = 32, kPitch = 92, kCell = 84, kRow = 42, kHeight = 32, kLegendHeight = 40;
constexpr LogIndex kMostColumns = 12;

class LogsDrawing : private Svg {
 public:
  LogsDrawing(const Frame& frame, bool beside_words)
      : frame_(frame), seen_(frame.observation), small_(beside_words), top_(small_ ? kTopBesideWords : kTop) {
    for (const ServerView& server : seen_.servers) last_ = std::max(last_, server.cells.empty() ? 0 : server.cells.back().index);
    first_ = last_ > kMostColumns ? last_ - kMostColumns + 1 : 1;
  }

  std::string draw() {
    const int rows = static_cast<int>(seen_.servers.size()) * kRow;
    const std::string title = concat("Logs at ", time_label(frame_.shown_us));
    begin(kLeft + kPitch * std::max(columns(), 4) + 8, top_ + rows + (small_ ? 0 : kLegendHeight), ink.bg0, title, frame_.scenario.title);
    if (!small_) {
      words(16, 26, ink.text, title, "font-size=\"16\" font-weight=\"600\"");
      words(16, 46, ink.text2, concat(frame_.scenario.title, ", ", seen_.protocol));
    }
    for (LogIndex index = first_; index <= last_; ++index)
      words(x_of(index) + kCell / 2, top_ - 10, ink.text2, std::to_string(index), "text-anchor=\"middle\"");
    int y = top_;
    for (const ServerView& server : seen_.servers) {
      draw_row(server, y);
      y += kRow;
    }
    if (seen_.has_log && !small_) draw_legend(y + 12);
    return end();
  }

 private:
  int columns() const { return static_cast<int>(last_ + 1 - std::min(first_, last_ + 1)); }
  int x_of(LogIndex index) const { return kLeft + kPitch * static_cast<int>(index - first_); }

  void draw_row(const ServerView& server, int y) {
    const bool down = server.status == ServerStatus::down;
    open(concat("Server ", server_label(server.id), down ? ", down" : ""));
    words(32, y + 21, down ? ink.text3 : ink.text, server_label(server.id), "text-anchor=\"middle\" font-size=\"14\" font-weight=\"600\"");
    if (down) words(32, y + 34, ink.text3, "down", "text-anchor=\"middle\" font-size=\"10\"");
    for (const LogCell& cell : server.cells)
      if (cell.index >= first_) draw_cell(x_of(cell.index), y, cell, cell.index <= server.decided_index);
    int x = kLeft;
    for (const RegisterCell& cell : server.registers) {
      draw_box(x, y, concat(cell.key, "=", cell.value), epoch_label(cell.stamp), colours_of(cell.stamp, frame_.timeline), false);
      x += kPitch;
    }
    close();
  }

  void draw_cell(int x, int y, const LogCell& cell, bool final) {
    const bool gone = cell.state == CellState::trimmed || cell.state == CellState::snapshot;
    if (gone) return draw_box(x, y, cell.state == CellState::snapshot ? "snapshot" : "trimmed", "", ink.neutral, true);
    draw_box(x, y, cell.label, epoch_label(cell.epoch), colours_of(cell.epoch, frame_.timeline), final);
  }

  /// Filled and underlined: it stays for ever; outlined: stored.
  void draw_box(int x, int y, std::string_view label, std::string_view epoch, const EpochColours& colours, bool final) {
    const std::string edge = concat("rx=\"4\" stroke=\"", svg_colour(colours.stroke), "\" stroke-width=\"", final ? "0" : "1.5", "\"");
    box(x, y, kCell, kHeight, final ? colours.fill : ink.bg0, edge);
    if (final) box(x + 4, y + kHeight - 4, kCell - 8, 2, colours.stroke, "");
    words(x + 7, y + 20, ink.text2, epoch, "font-family=\"monospace\" font-size=\"10\"");
    words(x + kCell / 2 + (epoch.size() > 2 ? 12 : 5), y + 20, ink.text, label, "text-anchor=\"middle\" font-family=\"monospace\"");
  }

  void draw_legend(int y) {
    const EpochColours& colours = ink.epochs[0];
    box(kLeft, y, 26, 14, colours.fill, "rx=\"3\"");
    box(kLeft + 3, y + 11, 20, 2, colours.stroke, "");
    words(kLeft + 34, y + 11, ink.text2, seen_.words.final);
    box(kLeft + 120, y, 26, 14, ink.bg0, concat("rx=\"3\" stroke-width=\"1.5\" stroke=\"", svg_colour(colours.stroke), "\""));
    words(kLeft + 154, y + 11, ink.text2, seen_.words.stored);
    words(kLeft + 240, y + 11, ink.text2, concat("small label: ", seen_.words.epoch));
  }

  const Frame& frame_;
  const Observation& seen_;
  const bool small_;
  const int top_;
  LogIndex first_ = 1, last_ = 0;
};

}  // namespace

std::string logs_svg(const Frame& frame, bool beside_words) { return LogsDrawing(frame, beside_words).draw(); }

}  // namespace paxoscope::ui
