// The quorum sizes of a register's server whose data directory comes from a release that recorded none.
#include <doctest/doctest.h>

#include "host_fakes.h"

namespace test_register_quorums {

using namespace host_fakes;

/// Returns what server 1 of three recovers from a checkpoint with these sizes.
RecoveredState recover(const QuorumSizes& quorums) {
  ServerMetadata metadata{three_servers()};
  metadata.identity.protocol = "register";
  metadata.quorums = quorums;
  const auto empty = find_server_protocol(server_protocols(), "register")->empty();
  RecoveredState stored;
  REQUIRE(stored.replay(encode_checkpoint(metadata, empty->bytes()), true, server_protocols()));
  return stored;
}

Hello hello_from(ServerId id, const QuorumSizes& quorums) {
  Hello hello;
  hello.id = id;
  hello.to = 1;
  if (quorums.read != 0) hello.set_quorums(quorums.read, quorums.write);
  return hello;
}

std::string text_of_sizes(const QuorumSizes& sizes) {
  return std::to_string(sizes.read) + " " + std::to_string(sizes.write);
}

TEST_CASE("register quorums: an older data directory records the sizes in the options once its peers agree") {
  NodeOptions options;
  options.write_quorum = 3;
  RegisterQuorums quorums = RegisterQuorums::choose(recover({}), options).value();
  CHECK(text_of_sizes(quorums.recorded()) == "0 0");
  CHECK(quorums.admit(hello_from(2, {})) != "");
  CHECK(quorums.admit(hello_from(2, {2, 3})) == "");
  CHECK(quorums.admit(hello_from(2, {1, 3})) != "");
  CHECK(quorums.admit(hello_from(2, {2, 2})) != "");
  CHECK(quorums.admit(hello_from(3, {2, 3})) == "");
  CHECK(text_of_sizes(quorums.recorded()) == "2 3");

  options.write_quorum = 2;
  CHECK(RegisterQuorums::choose(recover(quorums.recorded()), options)
            .error()
            .text.find("correct or omit RegisterSettings::write_quorum") != std::string::npos);
}

TEST_CASE("register quorums: assumed majorities are recorded once every peer has announced them") {
  RegisterQuorums quorums = RegisterQuorums::choose(recover({}), {}).value();
  CHECK(text_of_sizes(quorums.sizes()) == "2 2");
  CHECK(quorums.admit(hello_from(2, {2, 2})) == "");
  CHECK(quorums.admit(hello_from(3, {1, 3})) != "");
  CHECK(text_of_sizes(quorums.recorded()) == "0 0");
  CHECK_FALSE(quorums.take_changed());
  CHECK(quorums.admit(hello_from(3, {2, 2})) == "");
  CHECK(text_of_sizes(quorums.recorded()) == "2 2");
  CHECK(quorums.take_changed());
}

}  // namespace test_register_quorums
