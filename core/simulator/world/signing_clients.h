// The clients of a protocol that signs its messages. Each is a participant with a key, links and a timer, and
// learns results only from replies. Its workload and its open request are in World::Client, as for any
// client.
#pragma once

#include <memory>
#include <optional>
#include <span>
#include <vector>

#include "base/copied.h"
#include "replica/byzantine_support.h"
#include "storage/memory_sequence.h"
#include "world/world.h"

namespace paxoscope {

/// A member of a World, which passes itself to every call that acts. Clients are named by their positions in
/// World::clients().
class SigningClients {
 public:
  static constexpr const char* kTimer = "timeout";
  static constexpr size_t kMaxRecentRequests = 16;

  std::unique_ptr<SigningClients> copy() const { return std::make_unique<SigningClients>(*this); }

  const ProtocolClient& machine(size_t position) const { return *clients_[position].machine; }
  bool has_signed(const Command& command) const;
  /// Returns the most recent requests of all clients, oldest first.
  std::span<const Command> recent_commands() const { return recent_commands_; }
  /// Returns one signed message for each of recent_commands().
  std::span<const Envelope> recent_requests() const { return recent_requests_; }
  /// Each of these is empty unless `event` is the most recent one that had anything to report.
  std::span<const World::SignedMessage> messages_of(uint64_t event) const;
  const World::AcceptedResult* result_of(uint64_t event) const;
  void add_to(Hasher& hasher) const;

  /// Returns whether the action is a proposal or is addressed to a client.
  static bool handles(const Action& action);
  static Result<void> check(const World& world, const Action& action);
  /// Returns the address of the client at which a valid action happens, which a proposal may yet have to
  /// create.
  static ServerId actor_of(const World& world, const Action& action);
  /// Performs `propose` or `fire`.
  void perform(World& world, const Action& action, Recorder* recorder);

  /// Gives the world's newest client its key, its state machine and its links.
  void add(World& world);
  /// Makes an idle client sign a request. `first` is the instance that it goes to, or 0 for the presumed
  /// primary.
  void request(World& world, uint32_t position, const ShortText& text, ServerId first, Recorder* recorder);
  void time_out(World& world, uint32_t position, Recorder* recorder);
  void deliver(World& world, uint32_t position, const Envelope& message, Recorder* recorder);
  void trace_lines(LineRecorder* recorder);

  /// Remembers a latency, loss or duplication for all links, so that clients created later get it too.
  void note_link_setting(const Action& action);
  void note_message(uint64_t event, World::SignedMessage message);
  /// Records the result that a server's state machine has computed for a request.
  void note_result(const SimClients& clients, ServerId server, const Command& command,
                   const ShortText& result);

 private:
  struct ComputedResult {
    ShortText result = {};
    ServerSet servers = 0;
  };
  struct Participant {
    Copied<ProtocolClient> machine = {};
    MemorySequence<uint64_t> signed_digests = {};  ///< The hash of each of its requests, by number.
    std::vector<ComputedResult> computed = {};     ///< The results computed for its open request.
  };

  ClientOutput take_output(uint32_t position, Recorder* recorder);
  void accept(World& world, uint32_t position, ServerId server, const ShortText& result);

  std::vector<Participant> clients_;
  std::vector<Command> recent_commands_;
  std::vector<Envelope> recent_requests_;
  std::optional<TimeUs> latency_us_;
  std::optional<uint32_t> loss_permille_;
  std::optional<uint32_t> duplication_permille_;
  uint64_t messages_event_ = 0;
  std::vector<World::SignedMessage> messages_;
  uint64_t result_event_ = 0;  ///< 0: no client has accepted a result yet.
  World::AcceptedResult result_;
};

}  // namespace paxoscope
