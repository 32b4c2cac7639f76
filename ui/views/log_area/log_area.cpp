#include "ui/views/log_area/log_area.h"

#include "ui/kit/widgets.h"
#include "ui/views/panels/logs.h"
#include "ui/views/panels/registers.h"
#include "ui/views/shadow/shadow_rows.h"

namespace paxoscope::ui {

void draw_log_area(Context& context, const Rect& area) {
  const Observation& seen = context.frame.observation;
  text({area.min.x + px(16), area.min.y + px(22)}, Font::semibold, 14, ink.text,
       seen.has_log ? "Logs" : "Registers");
  const Rect body{{area.min.x, area.min.y + px(40)}, area.max};
  if (!seen.has_log)
    draw_registers(context, body);
  else if (shows_shadow_entries(context.memory, seen))
    draw_shadow_rows(context, body, {}, nullptr);
  else
    draw_newest_entries(context, body);
}

LogWindow log_area_window(Memory& /*memory*/, const Observation& last) {
  constexpr uint32_t kEntries = 24;
  const LogIndex longest = longest_log(last);
  return {longest > kEntries ? longest - kEntries + 1 : 1, kEntries};
}

bool shows_shadow_entries(Memory& memory, const Observation& seen) {
  return seen.has_shadow_log && !memory.of<bool>("shadow entries hidden");
}

void show_shadow_entries(Memory& memory, bool shown) {
  memory.of<bool>("shadow entries hidden") = !shown;
}

}  // namespace paxoscope::ui
