#include "node_simulation/machine/join_call.h"

#include <utility>

#include "node/links/join_answer.h"
#include "node/links/outgoing_link.h"

namespace paxoscope::native::sim {

JoinCall::JoinCall(const ProcessContext& process, uint16_t port, const Hello& request, Done done)
    : process_(process),
      seed_(request.seed),
      done_(std::move(done)),
      socket_(process.network.dial(process.machine, port, *this)) {
  constexpr int64_t kTimeoutMs = 10'000;
  process.network.write(socket_, hello_record(request));
  process.loop.after_ms(kTimeoutMs, [this] { end(fail("the server did not answer within 10 seconds")); });
}

void JoinCall::on_received(SocketId /*socket*/, std::string_view bytes) {
  input_.append(bytes);
  const FoundRecord found = find_record(input_, seed_);
  PAXO_ASSERT(found.state != FoundRecord::State::wrong);
  if (found.state == FoundRecord::State::unfinished) return;
  end(read_join_answer(found.record, "the server"));
}

void JoinCall::on_closed(SocketId /*socket*/) {
  end(fail("the connection to the server was refused or lost"));
}

void JoinCall::end(const Result<std::string>& outcome) {
  if (!done_) return;
  process_.network.close(socket_);
  std::exchange(done_, nullptr)(outcome);
}

}  // namespace paxoscope::native::sim
