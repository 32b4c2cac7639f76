#include "play/testbed.h"

#include "base/assert.h"

namespace paxoscope::testing {
namespace {

/// Keeps only the beginning of each list. Leaders resend long tails, which would otherwise fill the memory.
void shorten_lists(Value& value) {
  if (value.kind == Value::Kind::list) {
    value.number = static_cast<int64_t>(value.items.size());
    if (value.items.size() > kMaxKeptListItems) {
      value.items.resize(kMaxKeptListItems);
      value.items.shrink_to_fit();
    }
  }
  for (Value& item : value.items) shorten_lists(item);
}

}  // namespace

Testbed::Testbed(const TestCase& test_case, Cluster& cluster, Recognizer recognizer,
                 const FrontEnd& front_end)
    : cluster_(cluster),
      recognizer_(std::move(recognizer)),
      network_(test_case),
      status_(test_case.servers),
      clerks_(test_case, cluster, transcript_, status_, now_us_,
              [this](TimeUs delay_us, std::function<void()> task) { after(delay_us, std::move(task)); }) {
  transcript_.servers = test_case.servers;
  transcript_.front_end = front_end;
  if (front_end.clients) transcript_.name_prefix = "n";
  for (const ServerId server : servers_in(status_.all())) after(0, [this, server] { start(server); });
}

Result<void> Testbed::advance() {
  PAXO_ASSERT(!tasks_.empty() && next_event_ == transcript_.events.size());
  const TimeUs due_us = tasks_.begin()->first;
  const Result<TimeUs> reached = cluster_.run_until(due_us, transcript_);
  if (!reached) return tl::unexpected<Error>(reached.error());
  PAXO_ASSERT(*reached >= now_us_ && *reached <= due_us);
  now_us_ = *reached;
  due_ = now_us_ == due_us;
  return {};
}

std::optional<EventIndex> Testbed::next_event() {
  if (next_event_ == transcript_.events.size() && std::exchange(due_, false))
    tasks_.extract(tasks_.begin()).mapped()();
  if (next_event_ == transcript_.events.size()) return std::nullopt;
  const EventIndex index = next_event_++;
  if (const Event& event = transcript_.events[index]; event.type == EventType::sent) {
    Message& message = transcript_.messages[event.message - 1];
    message.sent = index;
    recognizer_.recognize(message, transcript_);
    if (transcript_.front_end.has_clerks()) entry_numbers_.assign(message, transcript_);
    shorten_lists(message.body);
    unanswered_.erase(message.reply_to);
  }
  status_.observe(transcript_, index);
  clients_.observe(transcript_, transcript_.events[index]);
  if (transcript_.front_end.has_clerks()) clerks_.observe(index);
  return index;
}

void Testbed::finish() {
  due_ = false;
  while (next_event()) continue;
}

void Testbed::after(TimeUs delay_us, std::function<void()> task) {
  PAXO_ASSERT(delay_us >= 0);
  tasks_.emplace(now_us_ + delay_us, std::move(task));
}

void Testbed::record(EventType type, ServerId server, MessageId message, ServerId peer) {
  transcript_.events.push_back(
      {.type = type, .time_us = now_us_, .server = server, .peer = peer, .message = message});
}

void Testbed::transmit(MessageId message) {
  const Message& sent = transcript_.message(message);
  const bool one_way = transcript_.front_end.one_way;
  // Raft tolerates copies of its own messages, but a copy of a relayed request would be a second request.
  const bool repeatable = one_way && sent.likely_type() != RaftType::other;
  const bool to_itself = one_way && sent.from == sent.to;
  const Route route = network_.route(sent.from, sent.to, faulty_ && !to_itself, repeatable);
  if (route.lost) return lose(message, route.failure_delay_us);
  if (route.copy_delay_us != 0) {
    record(EventType::duplicated, sent.from, message);
    after(route.delay_us, [this, message] { deliver_copy(message); });
    return after(route.delay_us + route.copy_delay_us, [this, message] { deliver(message, 0); });
  }
  if (route.times_out) time_out(message, route.failure_delay_us);
  after(route.delay_us, [this, message, route] { deliver(message, route.failure_delay_us); });
}

void Testbed::drop(MessageId message) {
  lose(message, network_.route(transcript_.message(message).from, transcript_.message(message).to, false)
                    .failure_delay_us);
}

void Testbed::hold(MessageId message) {
  record(EventType::held, transcript_.message(message).from, message);
}

void Testbed::time_out(MessageId message, TimeUs delay_us) {
  if (transcript_.front_end.one_way || transcript_.message(message).reply_to != 0) return;
  timed_out_.insert(message);
  after(delay_us, [this, message] { cluster_.time_out(message); });
}

void Testbed::delay_service(ServerId server, TimeUs delay_us) {
  has_slowed_service_ = true;
  after(0, [this, server, delay_us] {
    if (status_[server].up) cluster_.delay_service(server, delay_us);
  });
}

void Testbed::release(MessageId message) {
  after(kReleaseDelayUs, [this, message] { deliver(message, kReleaseDelayUs); });
}

bool Testbed::requester_waits(const Message& message) const {
  const Message& request = message.reply_to != 0 ? transcript_.message(message.reply_to) : message;
  return status_[request.from].up && status_[request.from].started < request.sent &&
         !timed_out_.contains(request.id);
}

// A one-way reply is lost too if its requester has restarted, because that numbers its requests afresh.
bool Testbed::can_arrive(const Message& message) const {
  return status_[message.to].up && (message.reply_to == 0 || requester_waits(message));
}

void Testbed::deliver_copy(MessageId id) {
  const Message& message = transcript_.message(id);
  if (!can_arrive(message)) return record(EventType::lost, message.to, id);
  record(EventType::delivered, message.to, id);
  cluster_.deliver_copy(id);
}

void Testbed::deliver(MessageId id, TimeUs failure_delay_us) {
  const Message& message = transcript_.message(id);
  if (!can_arrive(message)) return lose(id, failure_delay_us);
  if (message.reply_to == 0 && !transcript_.front_end.one_way) unanswered_.insert(id);
  record(EventType::delivered, message.to, id);
  cluster_.deliver(id);
}

void Testbed::lose(MessageId id, TimeUs failure_delay_us) {
  record(EventType::lost, transcript_.message(id).to, id);
  if (transcript_.front_end.one_way) return cluster_.lose(id);
  after(failure_delay_us, [this, id] { cluster_.lose(id); });
}

Testbed::CutId Testbed::cut(const Cut& links) {
  change_cuts(links, 1);
  cuts_.emplace_back(links);
  return cuts_.size() - 1;
}

void Testbed::heal(CutId cut) {
  if (const std::optional<Cut> links = std::exchange(cuts_[cut], std::nullopt)) change_cuts(*links, -1);
}

void Testbed::change_cuts(const Cut& links, int32_t count) {
  for (const ServerId from : servers_in(status_.all()))
    for (const ServerId to : servers_in(status_.all()))
      if (links.covers(from, to) && network_.add_cuts(from, to, count))
        record(count > 0 ? EventType::link_cut : EventType::link_healed, from, 0, to);
}

void Testbed::start(ServerId server) {
  if (status_[server].up) return;
  record(EventType::started, server);
  cluster_.start(server);
}

void Testbed::crash(ServerId server, TimeUs downtime_us) {
  after(0, [this, server, downtime_us] {
    if (!faulty_ || !status_[server].up || !transcript_.front_end.restarts) return;
    record(EventType::crashed, server);
    cluster_.crash(server);
    std::erase_if(unanswered_, [this, server](MessageId request) {
      if (transcript_.message(request).to != server) return false;
      after(kReleaseDelayUs, [this, request] { cluster_.lose(request); });
      return true;
    });
    after(downtime_us, [this, server] { start(server); });
  });
}

int64_t Testbed::request(ServerId server, OperationKind kind, int64_t key) {
  if (!is_command(next_command_)) return 0;
  Operation operation{.id = next_command_++, .server = server, .kind = kind, .key = key};
  if (kind == OperationKind::cas) operation.from = clients_.last_value(key);
  clients_.assign_client(operation);
  transcript_.operations.push_back(operation);
  after(0, [this, id = operation.id] { invoke(id); });
  return operation.id;
}

void Testbed::invoke(int64_t id) {
  const Operation& operation = transcript_.operation(id);
  if (!status_[operation.server].up) return;
  record(EventType::invoked, operation.server);
  transcript_.events.back().command = id;
  cluster_.request(operation);
  after(kClientTimeoutUs, [this, id] {
    if (clients_.is_answered(id)) return;
    record(EventType::gave_up, transcript_.operation(id).server);
    transcript_.events.back().command = id;
  });
}

void Testbed::propose(ServerId server) {
  if (transcript_.front_end.clients) {
    request(server, OperationKind::write, 0);
    return;
  }
  after(0, [this, server] {
    if (status_[server].up && is_command(next_command_)) cluster_.propose(server, next_command_++);
  });
}

void Testbed::stop_faults(std::optional<CutId> lasting) {
  faulty_ = false;
  clerks_.stop_faults();
  for (CutId cut = 0; cut < cuts_.size(); ++cut)
    if (cut != lasting) heal(cut);
  for (const ServerId server : servers_in(status_.all())) after(0, [this, server] { start(server); });
}

void Testbed::speed_up_network() {
  network_.speed_up();
  clerks_.speed_up();
}

}  // namespace paxoscope::testing
