#include "ui/views/cluster/lab_picking.h"

#include "engine/run/without_healing.h"
#include "ui/kit/widgets.h"
#include "view/describe_text.h"

namespace paxoscope::ui {
namespace {

void announce_pick(Context& context) {
  const ActionPicker& picker = context.selection.picker;
  if (picker.waits()) context.semantics.say(picker.prompt(context.frame.observation));
  context.animating = true;
}

}  // namespace

void toggle_pick(Context& context, PickableAction action) {
  context.selection.picker.toggle(action);
  announce_pick(context);
}

void cancel_pick(Context& context) {
  context.animating |= context.selection.picker.cancel();
}

void apply_pick(Context& context) {
  const Observation& seen = context.frame.observation;
  perform(context, without_healing(context.frame.run, context.selection.picker.apply(seen)));
}

bool pick_server(Context& context, ServerId id) {
  if (!context.selection.picker.waits() || context.frame.read_only) return false;
  const auto picked = context.selection.picker.pick({Item::Kind::server, id}, context.frame.observation);
  announce_pick(context);
  if (!picked)
    context.semantics.say(capital(picked.error().text) + ".");
  else if (const std::optional<Action>& action = *picked)
    perform(context, *action);
  return true;
}

}  // namespace paxoscope::ui
