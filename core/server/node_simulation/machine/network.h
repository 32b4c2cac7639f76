// Simulated TCP: ordered bytes with latency, bandwidth, send buffers, retransmission, resets and half-open
// connections.
#pragma once

#include <cstdint>
#include <deque>
#include <functional>
#include <limits>
#include <map>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "node_simulation/machine/launch.h"
#include "node_simulation/machine/simulation.h"

namespace paxoscope::native::sim {

/// Names one end of a connection. The other end is `socket ^ 1`. Never 0.
using SocketId = uint32_t;

/// Is told what happens to a socket, until it closes the socket or is told that it is closed. No call of
/// Network calls it back directly.
class SocketHandler {
 public:
  virtual ~SocketHandler() = default;
  virtual void on_connected(SocketId /*socket*/) {}
  virtual void on_received(SocketId socket, std::string_view bytes) = 0;
  /// The send buffer has room again, after write() returned false.
  virtual void on_writable(SocketId /*socket*/) {}
  /// The connection was refused, closed by the other side, reset, or has timed out.
  virtual void on_closed(SocketId socket) = 0;
};

class Network {
 public:
  /// Stands for the machines of all clients. Only reset_clients() affects their connections.
  static constexpr MachineId kClients = UINT32_MAX;
  /// The side that dialed gives up when nothing that it sent has been acknowledged for this long.
  static constexpr TimeUs kDeadLinkUs = 3 * kSecondUs;

  /// Returns the handler of a new connection.
  using Acceptor = std::function<SocketHandler*(SocketId)>;

  /// `bytes_per_second` is Bandwidth::link.
  explicit Network(Simulation& simulation, uint64_t bytes_per_second = 0);

  /// Ports are unique in the network. This one belongs to `machine` for good.
  uint16_t add_port(MachineId machine);
  void listen(uint16_t port, Acceptor acceptor);

  SocketId dial(MachineId from, uint16_t port, SocketHandler& handler);
  /// Probes a connected socket every second while it is idle, so that it notices a dead link or a reboot.
  void keep_alive(SocketId socket) { probe_later(socket, 0); }
  /// Takes all of `bytes`. Returns false if they exceed the send buffer; on_writable() follows. What a
  /// client writes arrives in one piece, so that the driver decides where its commands are divided.
  bool write(SocketId socket, std::string bytes);
  /// Returns whether bytes have arrived that the handler has not been given yet.
  [[nodiscard]] bool has_unread_bytes(SocketId socket) const { return !sockets_[socket].received.empty(); }
  /// What was written still arrives. Closing a socket twice does no harm.
  void close(SocketId socket);

  // What happens to a machine.

  /// Stops listening and closes every socket, as the kernel does when a process ends.
  void end_process(MachineId machine);
  /// Like end_process(), but no peer is told, and the machine answers nothing until power_on().
  void power_off(MachineId machine);
  void power_on(MachineId machine) { nic(machine).powered = true; }
  /// While a machine is paused, its kernel accepts connections and bytes, but no handler is called.
  void set_paused(MachineId machine, bool paused);

  // Faults.

  /// Cuts the connections that `from` opens to `to`, until as many calls of mend().
  void cut(MachineId from, MachineId to) { ++route(from, to).cuts; }
  void mend(MachineId from, MachineId to) { --route(from, to).cuts; }
  /// Adds up to `delay` to each segment to or from the machine.
  void set_delay(MachineId machine, TimeUs delay) { nic(machine).delay = delay; }
  void set_loss(MachineId machine, uint32_t permille) { nic(machine).loss_permille = permille; }
  /// One segment in a hundred takes eight times as long, but no longer than `limit`.
  void limit_latency_spikes(TimeUs limit) { max_spike_ = limit; }
  // Each of these hits some of the machine's connections, and returns how many.
  size_t reset_peers(MachineId machine, Rng& random);
  size_t silence_peers(MachineId machine, Rng& random);
  size_t reset_clients(MachineId machine, Rng& random);
  /// Returns whether a connection has gone silent for good, and the side that dialed has not noticed yet.
  [[nodiscard]] bool has_silent_connection() const;

 private:
  /// One direction between two machines.
  struct Route {
    Rng random;
    TimeUs latency = 0;
    uint32_t cuts = 0;
  };
  struct Nic {
    bool powered = true;
    bool paused = false;
    TimeUs delay = 0;
    uint32_t loss_permille = 0;
  };
  struct Port {
    MachineId machine = 0;
    Acceptor acceptor = {};
  };
  struct Segment {
    TimeUs arrival = 0;
    std::string bytes;  ///< Empty for a FIN.
  };
  enum class Phase : uint8_t {
    dialing,
    backlog,  ///< The kernel has accepted the connection, but the process has not.
    open,
    closed,
    lost,  ///< Its machine lost power, so the other side has not been told.
  };
  struct Socket {
    MachineId machine = 0;
    Route* route = nullptr;  ///< To the other end.
    SocketHandler* handler = nullptr;
    uint16_t port = 0;  ///< The port that was dialed.
    Phase phase = Phase::dialing;
    bool silenced = false;

    std::vector<Segment> in_flight = {};
    size_t in_flight_bytes = 0;
    TimeUs busy_until = 0;      ///< When the last byte in flight has left.
    bool transmitting = false;  ///< transmit() is scheduled.
    bool blocked = false;       ///< write() has returned false.

    // What the handler has not been told yet.
    bool connected = false;
    std::string received = {};
    bool writable = false;
    bool ended = false;
  };

  static bool is_dialer(SocketId socket) { return socket % 2 == 0; }
  Nic& nic(MachineId machine);
  Route& route(MachineId from, MachineId to);
  [[nodiscard]] bool has_client(SocketId socket) const { return sockets_[socket & ~1U].machine == kClients; }
  bool is_reachable(SocketId from);
  TimeUs draw_latency(SocketId from);
  std::vector<SocketId> choose_connections(MachineId machine, bool clients, Rng& random) const;

  void handshake(SocketId dialer, TimeUs retransmit_after);
  void enqueue(SocketId from, std::string bytes);
  void schedule_transmit(SocketId from, TimeUs delay);
  void transmit(SocketId from);
  void stall(SocketId from);
  /// `silence` is how long the earlier probes have gone unanswered.
  void probe_later(SocketId from, TimeUs silence);
  /// Drops what the socket has in flight, and tells its handler after `delay` that it is closed.
  void abort(SocketId socket, TimeUs delay);
  void notify_after(SocketId socket, TimeUs delay);
  void notify(SocketId socket);
  void unblock(SocketId socket);

  Simulation& simulation_;
  uint64_t bytes_per_second_;
  TimeUs typical_latency_ = 0;
  TimeUs max_spike_ = std::numeric_limits<TimeUs>::max();
  size_t send_buffer_bytes_ = 0;
  std::deque<Socket> sockets_;
  std::vector<Port> ports_;
  std::vector<Nic> nics_;
  Nic client_nic_;
  std::map<std::pair<MachineId, MachineId>, Route> routes_;
};

}  // namespace paxoscope::native::sim
