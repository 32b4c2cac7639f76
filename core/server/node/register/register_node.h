// One server of a shared register: an atomic (linearizable) register on a few servers, without a leader or a
// log. Besides the calls below, it answers GET and PUT /register over HTTP on its peer port, unless it uses
// TLS.
#pragma once

#include <future>
#include <memory>
#include <string>

#include "node/node.h"
#include "node/register/register_settings.h"

namespace paxoscope {

class RegisterNode {
 public:
  /// Opens the data directory and the port. `options.protocol` is ignored.
  static Result<std::unique_ptr<RegisterNode>, NodeFailure> open(NodeOptions options,
                                                                 const RegisterSettings& settings = {});
  RegisterNode(const RegisterNode&) = delete;
  RegisterNode& operator=(const RegisterNode&) = delete;
  ~RegisterNode();

  /// Serves until stop(). Fails if the disk does.
  Result<void, NodeFailure> run();

  // --- The remaining calls are for any thread other than that of run().
  void stop();
  /// Done: the text is the value, which is empty if the register has never been written.
  std::future<Ending> read();
  /// Done: a write quorum has stored the value, of at most 64 KiB. With `id`, whose `session` is any nonzero
  /// number that names the client, a retry is not stored again. Such a write is refused unless this is the
  /// client's home server: see quorum_register::home_server() in quorum_register/retry_rules.h.
  std::future<Ending> write(std::string value, CommandId id = {});

 private:
  struct State;
  RegisterNode();

  std::unique_ptr<State> state_;
};

}  // namespace paxoscope
