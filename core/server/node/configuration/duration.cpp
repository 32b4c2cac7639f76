#include "node/configuration/duration.h"

#include <algorithm>
#include <array>
#include <charconv>
#include <cmath>

#include "base/words.h"

namespace paxoscope::native {

namespace {

struct TimeUnit {
  std::chrono::nanoseconds length;
  std::array<std::string_view, 5> names;
};

constexpr std::array<TimeUnit, 7> kTimeUnits = {{
    {std::chrono::nanoseconds(1), {"ns", "nano", "nanos", "nanosecond", "nanoseconds"}},
    {std::chrono::microseconds(1), {"us", "micro", "micros", "microsecond", "microseconds"}},
    {std::chrono::milliseconds(1), {"ms", "milli", "millis", "millisecond", "milliseconds"}},
    {std::chrono::seconds(1), {"s", "second", "seconds"}},
    {std::chrono::minutes(1), {"m", "minute", "minutes"}},
    {std::chrono::hours(1), {"h", "hour", "hours"}},
    {std::chrono::days(1), {"d", "day", "days"}},
}};

}  // namespace

std::optional<std::chrono::nanoseconds> parse_duration(std::string_view text) {
  constexpr std::chrono::nanoseconds kMaxDuration = std::chrono::years(100);
  text = trim_blanks(text);
  double amount = 0;
  const auto parsed = std::from_chars(text.data(), text.data() + text.size(), amount);
  if (parsed.ec != std::errc() || std::isnan(amount) || amount < 0) return std::nullopt;
  const std::string_view name = trim_blanks(text.substr(parsed.ptr - text.data()));
  if (name.empty()) return std::nullopt;
  for (const TimeUnit& unit : kTimeUnits) {
    if (std::find(unit.names.begin(), unit.names.end(), name) == unit.names.end()) continue;
    const double nanoseconds = amount * static_cast<double>(unit.length.count());
    if (nanoseconds > static_cast<double>(kMaxDuration.count())) return std::nullopt;
    return std::chrono::nanoseconds(std::llround(nanoseconds));
  }
  return std::nullopt;
}

}  // namespace paxoscope::native
