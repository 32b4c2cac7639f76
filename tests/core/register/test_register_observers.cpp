// What a program sees of a register that has its own value type or its own observer.
#include <doctest/doctest.h>

#include <vector>

#include "quorum_register/quorum_register.h"
#include "view/line_recorder.h"

namespace register_observer_test {

using namespace paxoscope;
using namespace paxoscope::quorum_register;

struct Price {
  uint32_t cents = 0;
  bool operator==(const Price&) const = default;
};
uint32_t traced_value(const Price& price) {
  return price.cents;
}

/// Writes `value` at a cluster of one server, which keeps no notes itself, and returns that server.
template <class Observer, class V>
auto server_after_writing(V value, LineRecorder& recorder) {
  using Storage = MemoryValues<RegisterValues<V, OneKey>>;
  using Server = QuorumRegister<V, OneKey, Storage, Observer>;
  quorum_register::Config config;
  config.id = 1;
  config.members = server_bit(1);
  config.explain = false;
  Server server = *Server::with(config, Storage(true));
  server.trace_lines({&recorder, 1});
  REQUIRE(server.request(Server::RequestType::write(value)).has_value());
  std::vector<typename Server::MessageType> sent;
  server.take_outgoing(sent);
  CHECK(server.take_settled().size() == 1);
  return server;
}

TEST_CASE("a register passes its notes to a program's own observer") {
  LineRecorder recorder;
  std::vector<Rule> noted;
  for (const Note& note : server_after_writing<Notes>(7, recorder).take_notes())
    noted.push_back(static_cast<Rule>(note.rule));
  CHECK(noted == std::vector{Rule::A2, Rule::A3, Rule::A4});
  CHECK(server_after_writing<NoNotes>(7, recorder).take_notes().empty());
}

TEST_CASE("a register records lines for any value type, and shows a value through traced_value") {
  LineRecorder recorder;
  server_after_writing<NoNotes>(7, recorder);
  CHECK(recorder.take().at(0).values == "write value");
  server_after_writing<NoNotes>(Price{7}, recorder);
  CHECK(recorder.take().at(0).values == "write 7");
}

}  // namespace register_observer_test
