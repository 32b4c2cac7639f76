// The errors with which a server refuses its options.
#include <doctest/doctest.h>

#include "host_fakes.h"

namespace test_host_startup {

using namespace host_fakes;

std::string error_of(const NodeOptions& options) {
  FakeStorage storage;
  FakeRuntime runtime;
  auto startup = Startup::load(server_protocols(), options, false, storage, runtime);
  if (!startup) return startup.error().text;
  const auto finished = std::move(*startup).finish();
  return finished ? "no error" : finished.error().text;
}

TEST_CASE("host: an error names the fields of NodeOptions, unless the program has flags for them") {
  NodeOptions options;
  options.id = 1;
  options.servers = {{1, "127.0.0.1", 1}};
  std::string field, flag;
  SUBCASE("no ID") {
    options.id = 0;
    field = "give NodeOptions::id and NodeOptions::servers to create a cluster, or NodeOptions::join and";
    flag = "give --id and --peers to create a cluster, or --join and --at to join one";
  }
  SUBCASE("an ID that is not listed") {
    options.id = 2;
    field = "NodeOptions::servers must include this server";
    flag = "--peers must include this server";
  }
  SUBCASE("an unknown protocol") {
    options.protocol = "vr";
    field = "NodeOptions::protocol: ";
    flag = "--protocol: ";
  }
  SUBCASE("a founder as a learner") {
    options.learner = true;
    field = "NodeOptions::learner requires NodeOptions::join";
    flag = "--learner requires --join";
  }
  SUBCASE("a founder that joins") {
    options.join = {0, "127.0.0.1", 2};
    field = "NodeOptions::join cannot be combined with NodeOptions::id";
    flag = "--join cannot be combined with --id, --peers or --protocol";
  }
  CAPTURE(error_of(options));
  CHECK(error_of(options).find(field) != std::string::npos);
  CHECK(error_of(options).find("--") == std::string::npos);
  options.names = OptionNames::flags();
  CHECK(error_of(options).find(flag) != std::string::npos);
}

TEST_CASE("host: without TLS, an address beyond loopback must be asked for") {
  const ServerAddress local{1, "127.0.0.1", 1}, remote{2, "192.0.2.1", 2};
  NodeOptions options;
  SUBCASE("a founder") {
    options.id = 1;
    options.servers = {local, remote};
  }
  SUBCASE("the server to join through") {
    options.join = remote;
    options.at = local;
  }
  SUBCASE("the address of a joining server") {
    options.join = local;
    options.at = remote;
  }
  const auto error = [&] {
    FakeStorage storage;
    FakeRuntime runtime;
    const auto startup = Startup::load(server_protocols(), options, false, storage, runtime);
    return startup && startup->must_join() ? "no error" : error_of(options);
  };
  CHECK(
      error().ends_with("192.0.2.1:2, which is not a loopback address; start with NodeOptions::tls, or on a "
                        "trusted network with NodeOptions::require_tls = false"));
  options.require_tls = false;
  CHECK(error() == "no error");
}

TEST_CASE("host: a path that looks like a flag is not renamed") {
  CHECK(rename_option("--tls: --tls: is missing", "--tls:", "tls:") == "tls: --tls: is missing");
  CHECK(rename_option("a --join b is corrupt; use --join now", " --join ", " join ") ==
        "a --join b is corrupt; use join now");
}

}  // namespace test_host_startup
