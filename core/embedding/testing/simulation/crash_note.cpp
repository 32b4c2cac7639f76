#include "testing/simulation/crash_note.h"

#include <unistd.h>

#include <array>
#include <csignal>
#include <mutex>
#include <utility>

namespace paxoscope::simulation {
namespace {

constexpr std::array kFatalSignals = {SIGSEGV, SIGBUS, SIGFPE, SIGILL, SIGABRT};
constexpr size_t kHandlerStackBytes = size_t{256} * 1024;

// Signal handlers belong to the process, and tests may run on several threads.
std::mutex crash_note_mutex;
size_t crash_note_count = 0;
std::array<struct sigaction, kFatalSignals.size()> earlier_handlers;
thread_local const std::string* crash_note_text = nullptr;

void restore_earlier_handlers() {
  for (size_t i = 0; i < kFatalSignals.size(); ++i)
    sigaction(kFatalSignals[i], &earlier_handlers[i], nullptr);
}

void write_crash_note(int signal, siginfo_t* origin, void* /*context*/) {
  if (crash_note_text != nullptr)
    (void)!write(STDERR_FILENO, crash_note_text->data(), crash_note_text->size());
  restore_earlier_handlers();
  // A faulty instruction runs again, so a sanitizer or a core dump sees the real fault.
  if (origin->si_code <= 0) (void)std::raise(signal);
}

}  // namespace

CrashNote::CrashNote(std::string text) : text_(std::move(text)) {
  crash_note_text = &text_;
  if (stack_t stack = {}; sigaltstack(nullptr, &stack) == 0 && (stack.ss_flags & SS_DISABLE) != 0) {
    stack_.resize(kHandlerStackBytes);
    stack = {};
    stack.ss_sp = stack_.data();
    stack.ss_size = stack_.size();
    sigaltstack(&stack, nullptr);
  }
  const std::scoped_lock lock(crash_note_mutex);
  if (crash_note_count++ > 0) return;
  struct sigaction action = {};
  action.sa_sigaction = write_crash_note;
  action.sa_flags = SA_SIGINFO | SA_ONSTACK;
  for (size_t i = 0; i < kFatalSignals.size(); ++i)
    sigaction(kFatalSignals[i], &action, &earlier_handlers[i]);
}

CrashNote::~CrashNote() {
  crash_note_text = nullptr;
  if (!stack_.empty()) {
    stack_t stack = {};
    stack.ss_flags = SS_DISABLE;
    stack.ss_size = stack_.size();  // macOS checks the size even here.
    sigaltstack(&stack, nullptr);
  }
  const std::scoped_lock lock(crash_note_mutex);
  if (--crash_note_count == 0) restore_earlier_handlers();
}

}  // namespace paxoscope::simulation
