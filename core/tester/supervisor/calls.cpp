#include "supervisor/platform.h"

#if PAXOSCOPE_HAS_SUPERVISOR

#include <linux/audit.h>
#include <linux/seccomp.h>
#include <sys/syscall.h>

#include <array>
#include <cerrno>
#include <cstddef>

#include "base/assert.h"
#include "supervisor/calls.h"

namespace paxoscope::testing::supervisor {
namespace {

constexpr size_t kCallNumbers = 512;
using CallTable = std::array<CallRule, kCallNumbers>;

struct RefusedCall {
  uint32_t call;
  uint32_t error;
};

// Programs fall back from these to calls that the supervisor handles. Older headers lack the newer names.
constexpr std::array<RefusedCall, 15> kRefusedCalls = {{
    {SYS_splice, EINVAL},
    {SYS_sendfile, EINVAL},
    {SYS_tee, EINVAL},
    {SYS_vmsplice, EINVAL},
    {327, ENOSYS},  // preadv2
    {328, ENOSYS},  // pwritev2
    {334, ENOSYS},  // rseq, which reveals the core
    {425, ENOSYS},  // io_uring_setup
    {434, ENOSYS},  // pidfd_open
    {435, ENOSYS},  // clone3
    {441, ENOSYS},  // epoll_pwait2
    {449, ENOSYS},  // futex_waitv
    {454, ENOSYS},  // futex_wake
    {455, ENOSYS},  // futex_wait
    {456, ENOSYS},  // futex_requeue
}};

const CallTable& call_table() {
  static const CallTable table = [] {
    CallTable rules = {};
    for (const CallRules& group : {descriptor_calls(), futex_calls(), machine_calls(), poll_calls(),
                                   process_calls(), signal_calls(), time_calls(), timer_calls()}) {
      for (const CallRule& rule : group) {
        CallRule& entry = rules.at(static_cast<size_t>(rule.call));
        PAXO_ASSERT(entry.handler == nullptr);
        entry = rule;
      }
    }
    return rules;
  }();
  return table;
}

sock_filter bpf_load(size_t offset) {
  return {BPF_LD | BPF_W | BPF_ABS, 0, 0, static_cast<uint32_t>(offset)};
}

sock_filter bpf_return(uint32_t action) {
  return {BPF_RET | BPF_K, 0, 0, action};
}

/// Skips the next `count` instructions unless the loaded word passes the test.
sock_filter bpf_skip_unless(uint16_t test, uint32_t value, uint8_t count) {
  return {static_cast<uint16_t>(BPF_JMP | test | BPF_K), 0, count, value};
}

std::vector<sock_filter> build_filter() {
  std::vector<sock_filter> filter = {bpf_load(offsetof(seccomp_data, arch)),
                                     {BPF_JMP | BPF_JEQ | BPF_K, 1, 0, AUDIT_ARCH_X86_64},
                                     bpf_return(SECCOMP_RET_ERRNO | ENOSYS),
                                     bpf_load(offsetof(seccomp_data, nr))};
  for (const CallRule& rule : call_table()) {
    if (rule.handler == nullptr) continue;
    const auto call = static_cast<uint32_t>(rule.call);
    const CallCondition& condition = rule.condition;
    if (condition.test == CallCondition::Test::always) {
      filter.insert(filter.end(), {bpf_skip_unless(BPF_JEQ, call, 1), bpf_return(SECCOMP_RET_TRACE)});
      continue;
    }
    const uint16_t test = condition.test == CallCondition::Test::equals ? BPF_JEQ : BPF_JSET;
    filter.insert(filter.end(),
                  {bpf_skip_unless(BPF_JEQ, call, 4),
                   bpf_load(offsetof(seccomp_data, args) + condition.argument * sizeof(uint64_t)),
                   bpf_skip_unless(test, condition.value, 1), bpf_return(SECCOMP_RET_TRACE),
                   bpf_return(SECCOMP_RET_ALLOW)});
  }
  for (const RefusedCall& refused : kRefusedCalls)
    filter.insert(filter.end(),
                  {bpf_skip_unless(BPF_JEQ, refused.call, 1), bpf_return(SECCOMP_RET_ERRNO | refused.error)});
  filter.push_back(bpf_return(SECCOMP_RET_ALLOW));
  return filter;
}

}  // namespace

void handle_call(NodeState& node, Thread& thread) {
  PAXO_ASSERT(thread.state == Thread::State::running && thread.attempt && thread.tracee.in_call());
  // A filter of the node's own can stop it at any call.
  const auto call = static_cast<size_t>(thread.tracee.call());
  if (call < kCallNumbers && call_table()[call].handler != nullptr) call_table()[call].handler(node, thread);
}

const std::vector<sock_filter>& seccomp_filter() {
  static const std::vector<sock_filter> filter = build_filter();
  return filter;
}

}  // namespace paxoscope::testing::supervisor

#endif
