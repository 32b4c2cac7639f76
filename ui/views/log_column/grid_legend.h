// The legend under the lab's log grid. It explains only what the grid shows at the moment.
#pragma once

#include <string>

#include "ui/kit/view.h"
#include "ui/views/logs/legend/legend.h"

namespace paxoscope::ui {

/// What a grid has drawn.
struct GridSymbols {
  SymbolSet common;
  bool endangered = false;
  bool cancelled = false;
  bool cleaned_up = false;
  ServerId donor = 0;                      ///< The donor of a fetched entry.
  ServerId leader = 0;                     ///< The server whose nextIndex and matchIndex are marked.
  ShadowEntry shadow;                      ///< The shadow entry to explain.
  ConfigurationId next_configuration = 0;  ///< The configuration that begins at a dotted line.
  std::string conflict;                    ///< What hatching and a red outline mean.
};

/// Draws as many items as fit into `lines` lines of equal height, the rarer symbols first.
void draw_grid_legend(Context& context, const Rect& area, int lines, const GridSymbols& symbols,
                      float text_size);

}  // namespace paxoscope::ui
