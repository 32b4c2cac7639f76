#include "ui/app/settings.h"

#include <algorithm>
#include <charconv>
#include <utility>

#include "base/text.h"
#include "base/words.h"
#include "ui/chrome/control_bar.h"

namespace paxoscope::ui {
namespace {

constexpr std::string_view kThemes[] = {"dark", "light", "projector"};
constexpr size_t kMaxKind = 48;

/// The number that `text` is, if it lies in these bounds; else `otherwise`.
int number(std::string_view text, int least, int most, int otherwise) {
  int value = 0;
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), value);
  return error == std::errc() && end == text.data() + text.size() && value >= least && value <= most ? value : otherwise;
}

bool plain(std::string_view kind) {
  return !kind.empty() && kind.size() <= kMaxKind && std::all_of(kind.begin(), kind.end(), [](char c) { return c >= ' ' && c < 127; });
}

void take(std::string_view key, std::string_view value, Settings& settings) {
  if (key == "theme") {
    settings.theme = theme_named(value);
  } else if (key == "letter-keys") {
    settings.letter_keys = value != "off";
  } else if (key == "lab") {
    settings.lab = value == "on";
  } else if (key == "speed-percent") {
    for (const float speed : kSpeeds)
      if (static_cast<int>(speed * 100) == number(value, 1, 10'000, 100)) settings.speed = speed;
  } else if (key == "hide") {
    const auto& all = settings.hidden;
    if (plain(value) && std::find(all.begin(), all.end(), value) == all.end()) settings.hidden.emplace_back(value);
  } else if (key == "done") {
    if (plain(value) && !settings.progress.has(value)) settings.progress.done.emplace_back(value);
  } else if (key == "lecture") {
    if (plain(value)) settings.lectures.emplace_back(value);
  } else if (key == "review") {
    settings.progress.read_review(value);
  } else if (key == "left") {  // id, step and steps
    const size_t first = std::min(value.find(' '), value.size()), second = std::min(value.find(' ', first + 1), value.size());
    const int steps = number(value.substr(std::min(second + 1, value.size())), 1, 200, 0);
    const int step = steps == 0 ? 0 : number(value.substr(std::min(first + 1, second), second - std::min(first + 1, second)), 0, steps - 1, 0);
    if (steps != 0 && plain(value.substr(0, first)))
      settings.progress.left = value.substr(0, first), settings.progress.step = static_cast<size_t>(step), settings.progress.steps = static_cast<size_t>(steps);
  } else if (key == "width") {
    settings.width = number(value, 320, 8192, 0);
  } else if (key == "height") {
    settings.height = number(value, 240, 8192, 0);
  }
}

}  // namespace

std::optional<ThemeName> theme_named(std::string_view name) {
  const auto* found = std::find(std::begin(kThemes), std::end(kThemes), name);
  if (found == std::end(kThemes)) return {};
  return static_cast<ThemeName>(found - std::begin(kThemes));
}

std::string write_settings(const Settings& settings) {
  std::string text;
  if (settings.theme) text += concat("theme=", kThemes[static_cast<int>(*settings.theme)], "\n");
  if (!settings.letter_keys) text += "letter-keys=off\n";
  if (settings.lab) text += "lab=on\n";
  text += concat("speed-percent=", static_cast<int>(settings.speed * 100), "\n");
  if (settings.width > 0 && settings.height > 0) text += concat("width=", settings.width, "\nheight=", settings.height, "\n");
  const Progress& progress = settings.progress;
  if (!progress.left.empty()) text += concat("left=", progress.left, " ", progress.step, " ", progress.steps, "\n");
  for (const std::string& place : settings.lectures) text += concat("lecture=", place, "\n");
  for (const Review& review : progress.reviews) text += concat("review=", review_text(review), "\n");
  for (const std::string& id : progress.done)
    if (plain(id) && text.size() + id.size() + 6 <= kMaxSettingsBytes) text += concat("done=", id, "\n");
  for (const std::string& kind : settings.hidden) {
    const std::string line = concat("hide=", kind, "\n");
    if (plain(kind) && text.size() + line.size() <= kMaxSettingsBytes) text += line;
  }
  return text;
}

Settings read_settings(std::string_view text) {
  Settings settings;
  text = text.substr(0, kMaxSettingsBytes);
  while (!text.empty()) {
    const std::string_view line = take_until(text, '\n');
    const size_t sign = line.find('=');
    if (sign != std::string_view::npos) take(line.substr(0, sign), line.substr(sign + 1), settings);
  }
  if (settings.width == 0 || settings.height == 0) settings.width = settings.height = 0;
  return settings;
}

Settings merge_settings(const Settings& base, const Settings& own, Settings stored) {
  const auto keep_change = [&](auto field) {
    if (own.*field != base.*field) stored.*field = own.*field;
  };
  keep_change(&Settings::theme);
  keep_change(&Settings::letter_keys);
  keep_change(&Settings::speed);
  keep_change(&Settings::lab);
  keep_change(&Settings::hidden);
  // Each place begins with its lecture's ID and a space.
  const auto forget = [&](const std::string& place) {
    std::erase_if(stored.lectures, [&](const std::string& one) { return one.starts_with(place.substr(0, place.find(' ') + 1)); });
  };
  for (const std::string& place : base.lectures)
    if (std::find(own.lectures.begin(), own.lectures.end(), place) == own.lectures.end()) forget(place);
  for (const std::string& place : own.lectures) {
    if (std::find(base.lectures.begin(), base.lectures.end(), place) != base.lectures.end()) continue;
    forget(place);
    stored.lectures.insert(stored.lectures.begin(), place);
  }
  stored.progress = merge_progress(base.progress, own.progress, std::move(stored.progress));
  return stored;
}

}  // namespace paxoscope::ui
