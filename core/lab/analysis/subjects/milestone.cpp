#include "analysis/subjects/milestone.h"

namespace paxoscope {
namespace {

const EntryDetail& entry_detail(const Milestone& milestone) {
  static const EntryDetail kNone;
  if (const auto* entry = milestone.find<EntryDetail>()) return *entry;
  if (const auto* loss = milestone.find<LossDetail>()) return *loss;
  if (const auto* future = milestone.find<FutureDetail>()) return *future;
  if (const auto* mark = milestone.find<MarkDetail>()) return *mark;
  if (const auto* request = milestone.find<RequestDetail>()) return *request;
  return kNone;
}

}  // namespace

const EntryName& Milestone::entry() const {
  return entry_detail(*this).name;
}

LogIndex Milestone::index() const {
  if (const auto* repair = find<RepairDetail>()) return repair->index;
  if (const auto* members = find<MembersDetail>()) return members->index;
  return entry_detail(*this).index;
}

bool Milestone::is_routine() const {
  return entry_detail(*this).is_routine;
}

const Action* Milestone::action() const {
  const auto* acted = find<ActionDetail>();
  return acted != nullptr && acted->action ? &*acted->action : nullptr;
}

bool Milestone::is_scripted() const {
  const auto* acted = find<ActionDetail>();
  return acted != nullptr && acted->is_scripted;
}

Rest Milestone::rest() const {
  const auto* end = find<RestDetail>();
  return end != nullptr ? end->kind : Rest::settled;
}

}  // namespace paxoscope
