// Asks before the desktop app quits while it holds something that is not saved.
#pragma once

#include <optional>

#include "ui/app/app.h"

namespace paxoscope::ui {

class QuitPrompt {
 public:
  /// `app` must outlive the prompt.
  explicit QuitPrompt(App& app) : app_(app) {}

  /// Confirms at once if nothing would be lost, and otherwise opens the prompt.
  void request();
  /// Draws the prompt, if it is open.
  void draw(Context& context);
  [[nodiscard]] bool is_confirmed() const { return is_confirmed_; }

 private:
  App& app_;
  bool is_open_ = false;
  bool is_confirmed_ = false;
  std::optional<size_t> focus_;
};

}  // namespace paxoscope::ui
