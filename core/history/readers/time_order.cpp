#include "history/readers/time_order.h"

#include <utility>

namespace paxoscope::histories {

void TimeOrder::add_invocation(const Event& event, uint32_t process) {
  if (open_.size() <= process) open_.resize(process + 1);
  const Value* time = event.find("time");
  open_[process] = {};
  if (time != nullptr && time->is_number())
    open_[process] = {{time->get<double>(), event.line}, latest_completion_};
}

void TimeOrder::add_completion(const Event& event, uint32_t process) {
  const Value* time = event.find("time");
  if (time == nullptr || !time->is_number()) return;
  const Stamp completion{time->get<double>(), event.line};
  if (latest_completion_.line == 0 || completion.time > latest_completion_.time)
    latest_completion_ = completion;
  const OpenOperation operation = std::exchange(open_.at(process), {});
  ++operations_;
  if (operation.preceded_by.line == 0) return;
  const double overlap = operation.preceded_by.time - operation.invocation.time;
  if (overlap <= 0 || 4 * overlap < completion.time - operation.invocation.time) return;
  if (++early_operations_ == 1) example_ = operation;
  has_impossible_order_ |= completion.time < operation.preceded_by.time;
}

std::optional<std::string> TimeOrder::warning() const {
  if (early_operations_ == 0 || (!has_impossible_order_ && 10 * early_operations_ < operations_))
    return std::nullopt;
  return concat(
      "The times contradict the order of the lines: the invocation on line ", example_.invocation.line,
      " is earlier than the completion on line ", example_.preceded_by.line,
      ". The verdict follows the order of the lines, so sort them by time if they come from several logs.");
}

}  // namespace paxoscope::histories
