// Carries a Greeting in an OmniPaxos message, so that a host's network needs no second message type.
#pragma once

#include <memory>
#include <optional>
#include <utility>
#include <variant>

#include "library/encoding.h"
#include "library/handshakes.h"
#include "library/reachability.h"
#include "omnipaxos/messages/messages.h"

namespace paxoscope::omnipaxos::detail {

/// The message is a Forward of the configuration that no server runs, with the greeting as its stop-sign's
/// metadata. A replica of 0.7.0 decodes and ignores that, whereas a new kind of body would fail to decode
/// during a rolling upgrade.
template <class T>
Message<T> greeting_message(ServerId to, const Greeting& greeting) {
  Forward<T> body;
  body.stop = std::make_shared<const StopSign>(StopSign{0, 0, {}, to_bytes(greeting)});
  return {greeting.sender.server, to, kProbeConfiguration, std::move(body)};
}

/// Returns the greeting that `message` carries, if it has a valid one.
template <class T>
std::optional<Greeting> greeting_in(const Message<T>& message) {
  const auto* body = std::get_if<Forward<T>>(&message.body);
  if (message.configuration != kProbeConfiguration || body == nullptr || !body->stop) return std::nullopt;
  Result<Greeting> greeting = from_bytes<Greeting>(body->stop->metadata);
  if (!greeting || greeting->sender.version != StorageIdentity::kVersion ||
      greeting->sender.server != message.from)
    return std::nullopt;
  return std::move(*greeting);
}

}  // namespace paxoscope::omnipaxos::detail
