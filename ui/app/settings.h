// What a person chose and wants to find again, as lines of "key=value". The platform keeps the text: the page in the browser's
// storage, the desktop in a file. What is not understood is skipped, so text of any origin may be read.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "ui/kit/theme.h"
#include "ui/screens/common/progress.h"

namespace paxoscope::ui {

/// Bounds the text that is read. The whole course with all its reviews needs less than a tenth of it.
inline constexpr size_t kMaxSettingsBytes = 65'536;

struct Settings {
  std::optional<ThemeName> theme;  ///< nothing: the system's
  bool letter_keys = true;
  float speed = 1;                  ///< one of kSpeeds
  bool lab = false;                 ///< lessons are opened in the lab
  std::vector<std::string> hidden;  ///< kinds of messages that are not drawn
  Progress progress;
  std::vector<std::string> lectures;  ///< Where the user has stopped in each lecture: "ID PART STEP", the latest first.
  int width = 0, height = 0;        ///< the window's in CSS pixels; 0: not known
};

std::optional<ThemeName> theme_named(std::string_view name);
/// At most kMaxSettingsBytes; kinds of messages that do not fit are left out.
std::string write_settings(const Settings& settings);
/// Reads no more than kMaxSettingsBytes.
Settings read_settings(std::string_view text);
/// Applies what one window has changed, from `base` to `own`, to the `stored` settings, which other windows may have changed too.
Settings merge_settings(const Settings& base, const Settings& own, Settings stored);

}  // namespace paxoscope::ui
