#include "supervisor/platform.h"

#if PAXOSCOPE_HAS_SUPERVISOR

#include <cstdlib>
#include <utility>

#include "base/assert.h"
#include "supervisor/tasks.h"

namespace paxoscope::testing::supervisor {

Thread& TaskTable::add_process(const Tracee& tracee) {
  Process& process = processes_[next_id_] = {.id = next_id_, .real_id = tracee.id()};
  real_ids_[process.id] = process.real_id;
  virtual_ids_[process.real_id] = process.id;
  return add_thread(process, tracee);
}

Thread& TaskTable::add_thread(Process& process, const Tracee& tracee) {
  const TaskId id = next_id_++;
  PAXO_ASSERT(id > kOutsideTask);
  Thread& thread = threads_.emplace(id, Thread{id, &process, tracee}).first->second;
  process.threads.push_back(&thread);
  return thread;
}

void TaskTable::remove(Thread& thread) {
  std::erase(thread.process->threads, &thread);
  threads_.erase(TaskId{thread.id});
}

void TaskTable::remove(Process& process) {
  PAXO_ASSERT(process.threads.empty());
  processes_.erase(TaskId{process.id});
}

void TaskTable::make_leader(Thread& thread) {
  PAXO_ASSERT(thread.process->threads.size() == 1);
  auto entry = threads_.extract(thread.id);
  entry.key() = entry.mapped().id = entry.mapped().process->id;
  threads_.insert(std::move(entry));
}

Process* TaskTable::find_process(TaskId id) {
  const auto found = processes_.find(id);
  return found == processes_.end() ? nullptr : &found->second;
}

Thread* TaskTable::find_thread(TaskId id) {
  const auto found = threads_.find(id);
  return found == threads_.end() ? nullptr : &found->second;
}

int64_t TaskTable::virtual_id(int64_t real_id) const {
  if (real_id <= 0) return real_id;
  const auto found = virtual_ids_.find(static_cast<pid_t>(real_id));
  return found == virtual_ids_.end() ? kOutsideTask : found->second;
}

uint64_t TaskTable::real_process_id(TaskId id) const {
  int64_t real_id = id;
  if (id > 0 || (id < -1 && id != INT32_MIN)) {
    const auto found = real_ids_.find(std::abs(id));
    real_id = found == real_ids_.end() ? kOutsideTask : found->second;
    if (id < 0) real_id = -real_id;
  }
  return static_cast<uint64_t>(real_id);
}

uint64_t TaskTable::real_live_id(TaskId id) const {
  if (id == 0) return 0;
  if (const auto thread = threads_.find(id); thread != threads_.end())
    return static_cast<uint64_t>(thread->second.tracee.id());
  const auto process = processes_.find(id);
  return static_cast<uint64_t>(process == processes_.end() ? kOutsideTask : process->second.real_id);
}

}  // namespace paxoscope::testing::supervisor

#endif
