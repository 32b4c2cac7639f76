#include "node_simulation/machine/network.h"

#include <algorithm>

#include "node_simulation/machine/bandwidth.h"

namespace paxoscope::native::sim {

namespace {

constexpr uint16_t kFirstPort = 7'101;
constexpr TimeUs kRetransmitUs = 200 * kMillisecondUs;  ///< Linux's minimum.
constexpr TimeUs kFirstSynRetransmitUs = kSecondUs;
constexpr TimeUs kLastSynRetransmitUs = 4 * kSecondUs;
constexpr TimeUs kKeepaliveUs = kSecondUs;
constexpr size_t kSegmentBytes = 16'384;
/// Hashed sockets must not collide with the numbers of disks.
constexpr uint64_t kFirstSocketPlace = uint64_t{1} << 32;

}  // namespace

Network::Network(Simulation& simulation, uint64_t bytes_per_second)
    : simulation_(simulation), bytes_per_second_(bytes_per_second), sockets_(2) {
  sockets_[0].phase = sockets_[1].phase = Phase::closed;
  Rng random = simulation.stream("network");
  typical_latency_ = one_of<TimeUs>(random, {100, 400, 1'500, 4'000});
  send_buffer_bytes_ = size_t{512} << random.below(8);
}

Network::Nic& Network::nic(MachineId machine) {
  if (machine == kClients) return client_nic_;
  if (machine >= nics_.size()) nics_.resize(machine + 1);
  return nics_[machine];
}

Network::Route& Network::route(MachineId from, MachineId to) {
  const auto [entry, added] = routes_.try_emplace({from, to});
  Route& found = entry->second;
  if (added) {
    found.random = simulation_.stream("route", from, to);
    found.latency = found.random.between(typical_latency_ / 2, typical_latency_ * 2);
  }
  return found;
}

uint16_t Network::add_port(MachineId machine) {
  ports_.push_back({machine});
  return static_cast<uint16_t>(kFirstPort + ports_.size() - 1);
}

void Network::listen(uint16_t port, Acceptor acceptor) {
  ports_[port - kFirstPort].acceptor = std::move(acceptor);
}

bool Network::is_reachable(SocketId from) {
  if (has_client(from)) return true;
  const Socket& dialer = sockets_[from & ~1U];
  return !dialer.silenced && dialer.route->cuts == 0 && nic(sockets_[from ^ 1].machine).powered;
}

TimeUs Network::draw_latency(SocketId from) {
  Route& path = *sockets_[from].route;
  TimeUs latency = path.latency + path.random.between(0, path.latency);
  if (path.random.chance_permille(10)) latency = std::max(latency, std::min(8 * latency, max_spike_));
  if (has_client(from)) return latency;
  for (const SocketId end : {from, from ^ 1}) {
    const Nic& card = nic(sockets_[end].machine);
    if (card.delay != 0) latency += path.random.between(card.delay / 2, card.delay);
    if (!path.random.chance_permille(card.loss_permille)) continue;
    simulation_.count(FaultEffect::segment_retransmitted);
    latency += kRetransmitUs;
  }
  return latency;
}

// --- Opening and closing

SocketId Network::dial(MachineId from, uint16_t port, SocketHandler& handler) {
  PAXO_ASSERT(port >= kFirstPort && size_t{port} - kFirstPort < ports_.size());
  const MachineId to = ports_[port - kFirstPort].machine;
  const auto dialer = static_cast<SocketId>(sockets_.size());
  sockets_.push_back({from, &route(from, to), &handler, port});
  sockets_.push_back({to, &route(to, from), nullptr, port});
  simulation_.after(draw_latency(dialer), [this, dialer] { handshake(dialer, kFirstSynRetransmitUs); });
  return dialer;
}

/// The SYN arrives, or would have arrived.
void Network::handshake(SocketId dialer, TimeUs retransmit_after) {
  Socket& socket = sockets_[dialer];
  if (socket.phase != Phase::dialing) return;
  if (!is_reachable(dialer)) {
    simulation_.count(FaultEffect::dial_retransmitted);
    const TimeUs next = std::min(2 * retransmit_after, kLastSynRetransmitUs);
    return simulation_.after(retransmit_after, [this, dialer, next] { handshake(dialer, next); });
  }
  if (!ports_[socket.port - kFirstPort].acceptor) {
    simulation_.count(FaultEffect::dial_refused);
    return abort(dialer, draw_latency(dialer ^ 1));
  }
  sockets_[dialer ^ 1].phase = Phase::backlog;
  socket.phase = Phase::open;
  socket.connected = true;
  notify_after(dialer, draw_latency(dialer ^ 1));
  notify_after(dialer ^ 1, 0);
  if (!socket.in_flight.empty()) schedule_transmit(dialer, draw_latency(dialer));
}

void Network::close(SocketId socket) {
  Socket& end = sockets_[socket];
  end.handler = nullptr;
  if (end.phase == Phase::closed || end.phase == Phase::lost) return;
  if (end.phase != Phase::dialing && !end.ended) enqueue(socket, {});
  end.phase = Phase::closed;
  end.received.clear();
}

void Network::abort(SocketId socket, TimeUs delay) {
  Socket& end = sockets_[socket];
  end.in_flight.clear();
  end.in_flight_bytes = 0;
  simulation_.after(delay, [this, socket] {
    sockets_[socket].ended = true;
    notify(socket);
  });
}

// --- Bytes

bool Network::write(SocketId socket, std::string bytes) {
  Socket& end = sockets_[socket];
  if (bytes.empty() || end.ended || (end.phase != Phase::open && end.phase != Phase::dialing)) return true;
  simulation_.record(kFirstSocketPlace + socket, bytes);
  if (Rng& random = end.route->random;
      bytes.size() > 1 && end.machine != kClients && random.chance_permille(50)) {
    simulation_.count(FaultEffect::segment_split);
    const size_t first = 1 + random.below(bytes.size() - 1);
    enqueue(socket, bytes.substr(0, first));
    bytes.erase(0, first);
  }
  // On a link with a bandwidth, the first messages of a long write arrive before the last ones.
  size_t sent = 0;
  for (; bytes_per_second_ != 0 && !has_client(socket) && bytes.size() - sent > kSegmentBytes;
       sent += kSegmentBytes)
    enqueue(socket, bytes.substr(sent, kSegmentBytes));
  enqueue(socket, std::move(bytes.erase(0, sent)));
  if (end.in_flight_bytes + sockets_[socket ^ 1].received.size() <= send_buffer_bytes_) return true;
  simulation_.count(FaultEffect::send_buffer_full);
  end.blocked = true;
  return false;
}

void Network::enqueue(SocketId from, std::string bytes) {
  Socket& end = sockets_[from];
  const TimeUs now = simulation_.now();
  const TimeUs duration = has_client(from) ? 0 : transfer_time(bytes.size(), bytes_per_second_);
  end.busy_until = std::max(end.busy_until, now) + duration;
  const TimeUs latency = end.busy_until - now + draw_latency(from);
  end.in_flight_bytes += bytes.size();
  end.in_flight.push_back({now + latency, std::move(bytes)});
  if (end.phase != Phase::dialing) schedule_transmit(from, latency);
}

void Network::schedule_transmit(SocketId from, TimeUs delay) {
  if (!std::exchange(sockets_[from].transmitting, true))
    simulation_.after(delay, [this, from] { transmit(from); });
}

/// The first segment in flight arrives, together with those that it has held up.
void Network::transmit(SocketId from) {
  Socket& sender = sockets_[from];
  Socket& receiver = sockets_[from ^ 1];
  sender.transmitting = false;
  if (sender.in_flight.empty()) return;
  if (!is_reachable(from)) return stall(from);
  if (receiver.phase == Phase::lost) simulation_.count(FaultEffect::half_open_reset);
  if (receiver.phase == Phase::lost || receiver.phase == Phase::closed || receiver.ended)
    return abort(from, draw_latency(from ^ 1));
  auto segment = sender.in_flight.begin();
  for (; segment != sender.in_flight.end() && segment->arrival <= simulation_.now(); ++segment) {
    sender.in_flight_bytes -= segment->bytes.size();
    if (segment->bytes.empty())
      receiver.ended = true;
    else if (receiver.received.empty())
      receiver.received = std::move(segment->bytes);
    else
      receiver.received += segment->bytes;
  }
  sender.in_flight.erase(sender.in_flight.begin(), segment);
  if (!sender.in_flight.empty())
    schedule_transmit(from, sender.in_flight.front().arrival - simulation_.now());
  notify(from ^ 1);
}

void Network::stall(SocketId from) {
  Socket& sender = sockets_[from];
  if (simulation_.now() - sender.in_flight.front().arrival < kDeadLinkUs) {
    simulation_.count(FaultEffect::segment_retransmitted);
    return schedule_transmit(from, sender.route->random.between(kRetransmitUs, 2 * kRetransmitUs));
  }
  // Only the dialer sets a timeout. The other side would retransmit for a quarter of an hour, but the dialer
  // has something to send long before that, so treating both alike hides nothing.
  simulation_.count(FaultEffect::dead_link_timeout);
  sockets_[from & ~1U].silenced = true;
  abort(from, 0);
}

void Network::probe_later(SocketId from, TimeUs silence) {
  simulation_.after(kKeepaliveUs, [this, from, silence = silence + kKeepaliveUs] {
    const Socket& sender = sockets_[from];
    if (sender.phase != Phase::open || sender.ended) return;
    if (!sender.in_flight.empty()) return probe_later(from, 0);
    if (is_reachable(from)) {
      // A side that has closed normally still has its FIN to deliver, and the bytes before it.
      const Socket& receiver = sockets_[from ^ 1];
      const bool is_gone = receiver.phase == Phase::lost || receiver.phase == Phase::closed;
      if (!is_gone || !receiver.in_flight.empty()) return probe_later(from, 0);
      simulation_.count(FaultEffect::half_open_reset);
      return abort(from, draw_latency(from ^ 1));
    }
    if (silence < kDeadLinkUs) return probe_later(from, silence);
    simulation_.count(FaultEffect::dead_link_timeout);
    sockets_[from & ~1U].silenced = true;
    abort(from, 0);
  });
}

void Network::unblock(SocketId socket) {
  Socket& end = sockets_[socket];
  if (!end.blocked || end.in_flight_bytes > send_buffer_bytes_) return;
  end.blocked = false;
  end.writable = true;
  notify_after(socket, end.route->latency);
}

void Network::notify_after(SocketId socket, TimeUs delay) {
  simulation_.after(delay, [this, socket] { notify(socket); });
}

/// A handler may close the socket, so each step checks for it again.
void Network::notify(SocketId socket) {
  Socket& end = sockets_[socket];
  if (nic(end.machine).paused) return;
  if (end.phase == Phase::backlog) {
    end.phase = Phase::open;
    end.handler = ports_[end.port - kFirstPort].acceptor(socket);
  }
  if (end.handler != nullptr && std::exchange(end.connected, false)) end.handler->on_connected(socket);
  if (end.handler != nullptr && !end.received.empty()) {
    unblock(socket ^ 1);
    end.handler->on_received(socket, std::exchange(end.received, {}));
  }
  if (end.handler != nullptr && std::exchange(end.writable, false)) end.handler->on_writable(socket);
  if (end.handler == nullptr || !end.ended) return;
  end.phase = Phase::closed;
  std::exchange(end.handler, nullptr)->on_closed(socket);
}

// --- Machines

void Network::end_process(MachineId machine) {
  nic(machine).paused = false;
  for (Port& port : ports_)
    if (port.machine == machine) port.acceptor = nullptr;
  for (SocketId socket = 2; socket < sockets_.size(); ++socket) {
    // The other half of a connection that is still being dialed does not exist yet.
    const bool exists = is_dialer(socket) || sockets_[socket].phase != Phase::dialing;
    if (sockets_[socket].machine == machine && exists) close(socket);
  }
}

void Network::power_off(MachineId machine) {
  std::vector<SocketId> open;
  for (SocketId socket = 2; socket < sockets_.size(); ++socket) {
    const Socket& end = sockets_[socket];
    const bool is_open = end.phase == Phase::open || end.phase == Phase::backlog;
    if (end.machine == machine && (is_open || !end.in_flight.empty())) open.push_back(socket);
  }
  end_process(machine);
  nic(machine).powered = false;
  for (const SocketId socket : open) {
    Socket& end = sockets_[socket];
    end.phase = Phase::lost;
    // What has left the machine still arrives, but a FIN never does.
    std::erase_if(end.in_flight, [](const Segment& segment) { return segment.bytes.empty(); });
    end.in_flight.resize(end.route->random.below(end.in_flight.size() + 1));
    // A sender that waits for this side to read would learn of the loss from a window probe. Here it learns
    // of it from its next write.
    unblock(socket ^ 1);
    if (has_client(socket)) abort(socket ^ 1, end.route->random.between(20, 300) * kMillisecondUs);
  }
}

void Network::set_paused(MachineId machine, bool paused) {
  if (!std::exchange(nic(machine).paused, paused) || paused) return;
  // A process that wakes up finds its sockets ready in no particular order.
  for (SocketId socket = 2; socket < sockets_.size(); ++socket) {
    Socket& end = sockets_[socket];
    if (end.machine == machine && (end.handler != nullptr || end.phase == Phase::backlog))
      notify_after(socket, end.route->random.between(0, 200));
  }
}

// --- Faults

/// Returns the dialers' ends.
std::vector<SocketId> Network::choose_connections(MachineId machine, bool clients, Rng& random) const {
  const uint32_t permille = random.chance_permille(500) ? 1'000 : 400;
  std::vector<SocketId> chosen;
  for (SocketId dialer = 2; dialer < sockets_.size(); dialer += 2) {
    const bool touches = sockets_[dialer].machine == machine || sockets_[dialer ^ 1].machine == machine;
    const bool is_open = sockets_[dialer].phase == Phase::open && !sockets_[dialer].ended;
    if (touches && is_open && has_client(dialer) == clients && random.chance_permille(permille))
      chosen.push_back(dialer);
  }
  return chosen;
}

size_t Network::reset_peers(MachineId machine, Rng& random) {
  const std::vector<SocketId> chosen = choose_connections(machine, false, random);
  for (const SocketId dialer : chosen) {
    // Nothing may get through between the loss of the bytes in flight and the reset.
    sockets_[dialer].silenced = true;
    for (const SocketId end : {dialer, dialer ^ 1}) abort(end, random.between(0, 20 * kMillisecondUs));
  }
  return chosen.size();
}

size_t Network::silence_peers(MachineId machine, Rng& random) {
  const std::vector<SocketId> chosen = choose_connections(machine, false, random);
  for (const SocketId dialer : chosen) sockets_[dialer].silenced = true;
  return chosen.size();
}

bool Network::has_silent_connection() const {
  return std::any_of(sockets_.begin(), sockets_.end(), [](const Socket& socket) {
    return socket.silenced && socket.phase == Phase::open && !socket.ended;
  });
}

size_t Network::reset_clients(MachineId machine, Rng& random) {
  const std::vector<SocketId> chosen = choose_connections(machine, true, random);
  for (const SocketId dialer : chosen) {
    for (const SocketId end : {dialer, dialer ^ 1}) {
      sockets_[end].ended = true;
      abort(end, random.between(0, 2 * kMillisecondUs));
    }
  }
  return chosen.size();
}

}  // namespace paxoscope::native::sim
