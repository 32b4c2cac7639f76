// A node's processes and threads, and the virtual IDs under which the node knows them.
#pragma once

#include <sys/types.h>

#include <cstdint>
#include <map>
#include <optional>
#include <vector>

#include "base/rng.h"
#include "supervisor/nanos.h"
#include "supervisor/node_streams.h"
#include "supervisor/proc_files.h"
#include "supervisor/tracee.h"

namespace paxoscope::testing::supervisor {

/// Virtual IDs lie above the kernel's limit of 2^22. So a call that the supervisor does not translate fails,
/// and can never reach an unrelated process.
using TaskId = int32_t;
inline constexpr TaskId kOutsideTask = 5'000'000;  ///< Stands for any process that is not part of the node.

/// Events after which a waiting call is tried again. They combine as bits.
using Events = uint8_t;
inline constexpr Events kInputArrived = 1, kDescriptorChanged = 2, kChildEnded = 4, kSignalSent = 8;

struct Wait {
  enum class Kind : uint8_t {
    call,   ///< The call is unfinished. Its handler runs again when the wait ends, and a signal can end it.
    futex,  ///< The same, and a FUTEX_WAKE ends it.
    pause,  ///< The call is finished, but the thread must not run before the deadline.
    vfork,  ///< The same, until its child has called execve() or ended.
  };
  Kind kind = Kind::call;
  Nanos deadline = kNever;
  Events events = 0;
  std::optional<SignalSet> signal_mask = {};  ///< Replaces the thread's mask during the call.
  Address futex = 0;
  uint32_t futex_bits = 0;
};

/// Why the handler of a thread's call runs.
enum class Attempt : uint8_t {
  first,
  retry,    ///< One of the wait's events has happened, which may or may not concern this call.
  woken,    ///< By FUTEX_WAKE.
  timeout,  ///< The deadline has passed.
  signal,   ///< A signal is pending, so the kernel's own call would return at once.
};

struct Process;

struct Thread {
  enum class State : uint8_t { ready, running, waiting };

  TaskId id;
  Process* process;
  Tracee tracee;
  State state = State::running;
  Wait wait = {};                       ///< The current wait, or the one that has just ended.
  std::optional<Attempt> attempt = {};  ///< Empty if no handler has to run before the thread resumes.
  uint64_t bytes_written = 0;           ///< By the earlier attempts of the current call.
  Address exit_futex = 0;               ///< The kernel clears this word when the thread ends.
  bool may_have_signal = false;
  /// These three count how long the thread has gone without a proper wait.
  int empty_polls = 0, forced_pauses = 0, short_waits = 0;
};

struct Process {
  TaskId id = 0;
  pid_t real_id = 0;
  TaskId parent = kOutsideTask;
  Rng random = Rng();
  std::vector<Thread*> threads = {};        ///< In the order of their creation.
  std::map<int, FileKind> file_kinds = {};  ///< A cache, for open descriptors only.
  TaskId vfork_parent = 0;                  ///< The thread that waits for this process, if any.
  bool has_forked = false;
  bool was_signaled = false;
  bool input_in_epoll = false;  ///< One of its epoll sets may contain standard input.
};

class TaskTable {
 public:
  explicit TaskTable(TaskId first_id) : first_id_(first_id), next_id_(first_id) {}

  /// Adds a process, and returns its only thread.
  Thread& add_process(const Tracee& tracee);
  Thread& add_thread(Process& process, const Tracee& tracee);
  void remove(Thread& thread);
  /// The process must have no threads left.
  void remove(Process& process);
  /// Gives a process's only thread the process's ID, as execve() does.
  void make_leader(Thread& thread);

  [[nodiscard]] bool is_root(const Process& process) const { return process.id == first_id_; }
  [[nodiscard]] size_t thread_count() const { return threads_.size(); }
  std::map<TaskId, Process>& processes() { return processes_; }
  Process* find_process(TaskId id);
  Thread* find_thread(TaskId id);

  /// Translates the ID of a process, which may have ended. Zero and negative values stay as they are.
  [[nodiscard]] int64_t virtual_id(int64_t real_id) const;
  /// Translates the ID of a process that may have ended, or of a group if it is negated. 0 and -1 stay as
  /// they are. The kernel reuses real IDs, so this is only for calls that are confined to children or to a
  /// session.
  [[nodiscard]] uint64_t real_process_id(TaskId id) const;
  /// Translates the ID of a thread or process that exists. 0 stays, and any other becomes one that is unused.
  [[nodiscard]] uint64_t real_live_id(TaskId id) const;

 private:
  TaskId first_id_, next_id_;
  std::map<TaskId, Process> processes_;
  std::map<TaskId, Thread> threads_;
  std::map<TaskId, pid_t> real_ids_;
  std::map<pid_t, TaskId> virtual_ids_;
};

}  // namespace paxoscope::testing::supervisor
