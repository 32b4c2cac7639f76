// What a program sees of a register that has its own value type.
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

/// Writes `value` at a cluster of one server.
template <class V>
void write_alone(V value, LineRecorder& recorder) {
  using Storage = MemoryValues<RegisterValues<V, OneKey>>;
  using Server = QuorumRegister<V, OneKey, Storage>;
  quorum_register::Config config;
  config.id = 1;
  config.members = server_bit(1);
  Server server = *Server::with(config, Storage(true));
  server.trace_lines({&recorder, 1});
  REQUIRE(server.request(Server::RequestType::write(value)).has_value());
  std::vector<typename Server::MessageType> sent;
  server.take_outgoing(sent);
  CHECK(server.take_settled().size() == 1);
}

TEST_CASE("a register records lines for any value type, and shows a value through traced_value") {
  LineRecorder recorder;
  write_alone(7, recorder);
  CHECK(recorder.take().at(0).values == "write value");
  write_alone(Price{7}, recorder);
  CHECK(recorder.take().at(0).values == "write 7");
}

}  // namespace register_observer_test
