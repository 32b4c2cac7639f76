// One PBFT server. It routes each message or timeout to the part that handles it, and then lets the other
// parts react to what has changed.
#pragma once

#include <cstdint>
#include <vector>

#include "pbft/agreement.h"
#include "pbft/checkpoints.h"
#include "pbft/context.h"
#include "pbft/executor.h"
#include "pbft/request_queue.h"
#include "pbft/retransmitter.h"
#include "pbft/timers.h"
#include "pbft/view_changer.h"

namespace paxoscope::pbft {

class Server {
 public:
  /// With a slow disk, it sends its Commit to itself, so that the vote counts only after the write.
  static constexpr bool kTalksToItself = true;

  /// Start::signer must not be null.
  Server(const Start& start, Storage storage);

  void handle(const Message& message);
  void tick(uint32_t ticks);
  /// Fires the view timer at the user's request. It asks for the next view, unless it is still waiting for a
  /// quorum to ask for the present one (Z9.wait).
  void fire_view_timer();
  /// Sends a Status that peers answer at once.
  void fire_status_timer() { send_status(true); }
  void completed(uint64_t write) { context_.completed(write); }
  void take_outgoing(std::vector<Message>& out) { context_.take_outgoing(out); }
  std::vector<Note> take_notes() { return context_.observer.notes().take(); }
  void trace_lines(LineTracer lines) { context_.observer.trace_lines(lines); }

  const Context& config() const { return context_; }
  const Storage& storage() const { return context_.storage(); }
  void defer_writes() { context_.defer_writes(); }
  uint64_t written() const { return context_.written(); }
  const VoteLog& votes() const { return agreement_.votes(); }
  const Checkpoints& checkpoints() const { return checkpoints_; }
  const ViewChanger& views() const { return views_; }
  const RequestQueue& pending() const { return pending_; }
  const Countdown& view_timer() const { return view_timer_; }
  const Countdown& status_timer() const { return status_timer_; }
  const Backoff& backoff() const { return backoff_; }
  /// Adds everything but the storage.
  void add_to(Hasher& hasher) const;

 private:
  /// The values whose change the other parts must react to.
  struct Position {
    View view = 0;
    View entered = 0;
    LogIndex low_watermark = 0;
    LogIndex executed = 0;
  };

  Position position() const;
  void restart();
  void handle_request(const Request& request, bool is_from_client);
  void time_out();
  void send_status(bool urgent);

  /// Does everything that follows from the changes since `before`.
  void react(const Position& before);
  void queue_accepted_requests();
  void relay_pending_requests();
  void update_view_timer(bool has_executed);

  Context context_;
  Agreement agreement_;
  Checkpoints checkpoints_;
  Executor executor_;
  ViewChanger views_;
  Retransmitter retransmitter_;
  RequestQueue pending_;

  Backoff backoff_;
  Countdown view_timer_;
  uint64_t timed_request_ = 0;  ///< Outside a view change, the request for which the view timer runs.
  Countdown status_timer_;
  uint32_t status_ticks_;
};

}  // namespace paxoscope::pbft
