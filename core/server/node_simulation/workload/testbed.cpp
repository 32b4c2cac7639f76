#include "node_simulation/workload/testbed.h"

#include <algorithm>
#include <memory>
#include <utility>

#include "base/text.h"

namespace paxoscope::native::sim::workload {

void Testbed::after(TimeUs delay, std::function<void()> job) {
  jobs_.emplace(now() + std::max<TimeUs>(delay, 0), std::move(job));
}

void Testbed::stop_faults_at(TimeUs time) {
  faults_stop_ = time;
  after(time - now(), [this] { cluster.heal(); });
}

void Testbed::step(TimeUs time) {
  connections.flush();
  const bool job_is_next = !jobs_.empty() && jobs_.begin()->first <= time;
  if (const std::optional<Notice> notice = cluster.run_until(job_is_next ? jobs_.begin()->first : time))
    handle(*notice);
  else if (job_is_next)
    jobs_.extract(jobs_.begin()).mapped()();
}

void Testbed::handle(const Notice& notice) {
  switch (notice.kind) {
    case Notice::Kind::received:
      if (const Result<void> read = connections.receive(notice.connection, notice.text); !read)
        fail(Check::reply, read.error().text, id_on(notice.machine));
      break;
    case Notice::Kind::closed:
      connections.closed(notice.connection);
      break;
    case Notice::Kind::exited:
      if (on_exit) on_exit(notice);
      break;
    case Notice::Kind::assertion:
      fail(Check::assertion, notice.text);
      break;
    case Notice::Kind::storm:
      fail(Check::progress, "the traffic between the servers kept growing without new requests");
      break;
    case Notice::Kind::started:
    case Notice::Kind::restored:
    case Notice::Kind::interrupt:
      break;
  }
}

void Testbed::sleep(TimeUs duration) {
  const TimeUs until = now() + duration;
  while (!failure_ && now() < until) step(until);
}

bool Testbed::wait_for(const std::function<bool()>& condition, TimeUs limit) {
  constexpr TimeUs kPollInterval = 10 * kMillisecond;
  for (const TimeUs until = now() + limit; !failure_; sleep(kPollInterval)) {
    if (condition()) return true;
    if (now() >= until) break;
  }
  return false;
}

bool Testbed::insist(const std::string& goal, const std::function<bool()>& attempt) {
  constexpr TimeUs kMaxPause = 200 * kMillisecond;
  if (failure_) return false;
  const TimeUs until = std::max(now(), faults_stop_) + kProgressLimit;
  for (TimeUs pause = 10 * kMillisecond; !failure_ && !attempt();
       pause = std::min(pause * 3 / 2, kMaxPause)) {
    if (!failure_ && now() >= until)
      fail(Check::progress,
           concat(goal, " did not finish in ", kProgressLimit / kSecond, " s without faults"));
    sleep(pause);
  }
  return !failure_;
}

ServerReply Testbed::call(MachineId machine, const std::vector<CommandWords>& commands, TimeUs limit) {
  if (failure_) return {};
  // The callbacks may outlive this call if the run fails.
  const auto replies = std::make_shared<std::vector<ServerReply>>();
  const ConnectionId connection = connections.open(machine);
  for (const CommandWords& words : commands)
    connections.send(connection, words, [replies](const ServerReply& reply) { replies->push_back(reply); });
  const TimeUs until = now() + limit;
  while (!failure_ && replies->size() < commands.size() && now() < until) step(until);
  if (failure_) return {};
  connections.close(connection);
  for (const ServerReply& reply : *replies)
    if (reply.type == ServerReply::Type::error) return reply;
  return replies->back();
}

void Testbed::fail(Check check, std::string text, ServerId server) {
  if (!failure_) fail({check, std::move(text), now(), server});
}

void Testbed::fail(Failure failure) {
  if (!failure_) failure_ = std::move(failure);
}

ServerId Testbed::id_on(MachineId machine) const {
  if (failure_) return 0;
  const std::optional<NodeStatus> status = cluster.status(machine);
  return status ? status->id : 0;
}

}  // namespace paxoscope::native::sim::workload
