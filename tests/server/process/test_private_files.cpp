// Every file with keys or values is private to its owner, whatever the umask and its earlier rights are.
#ifdef PAXOSCOPE_SERVERS

#include <sys/stat.h>

#include "serve_processes.h"

namespace paxoscope::test::private_files_test {

namespace fs = std::filesystem;

/// The processes that start meanwhile get exactly the rights that they ask for.
struct WithoutUmask {
  WithoutUmask() = default;
  WithoutUmask(const WithoutUmask&) = delete;
  WithoutUmask& operator=(const WithoutUmask&) = delete;
  ~WithoutUmask() { ::umask(before); }

  mode_t before = ::umask(0);
};

bool is_private(const std::string& path) {
  return fs::status(path).permissions() == (fs::perms::owner_read | fs::perms::owner_write);
}

void share(const std::string& path) {
  fs::permissions(path, fs::perms::group_read | fs::perms::others_read, fs::perm_options::add);
}

TEST_SUITE("private files") {
  TEST_CASE("a server's trace, its earlier traces and its snapshots") {
    const WithoutUmask umask;
    const Scratch scratch;
    const std::string trace = scratch.write("trace", "{\"trace\":1}\n");
    const std::string earlier = scratch.write("trace.3", "kept\n"), other = scratch.write("trace.txt", "");
    Cluster server(1, {"--trace", trace});
    for (const std::string& path : {trace, trace + ".1", earlier}) CHECK_MESSAGE(is_private(path), path);
    CHECK_FALSE(is_private(other));

    REQUIRE(ask(server.port(1), {"SET", "x", "1"}) == "+OK");
    const std::string snapshot = ask(server.port(1), {"SNAPSHOT"});
    CHECK(is_private(snapshot));
    server.kill(1);
    share(trace);
    for (const auto& file : fs::directory_iterator(server.folder(1))) share(file.path());
    server.start(1);
    CHECK(is_private(trace));
    CHECK(is_private(snapshot));
  }

  TEST_CASE("the trace that watch saves, and the one that it replaces") {
    const WithoutUmask umask;
    const Scratch scratch;
    const std::string trace = scratch.write("trace", "{\"trace\":1}\n");
    const Cluster server(1);
    Process watch({"watch", "--peers", std::to_string(server.port_for_servers(1)), "--save", trace});
    REQUIRE(watch.line().starts_with("Saving the trace"));
    CHECK(is_private(trace));
    CHECK(is_private(trace + ".1"));
  }

  TEST_CASE("an imported register file") {
    const WithoutUmask umask;
    const Scratch scratch;
    const std::string file =
        scratch.write("r.json", source_text("tests/compat/9676fd3/paxoscope-register-1.json"));
    Process server({"serve-register", "--id", "1", "--peers", "1=" + std::to_string(free_ports(1).front()),
                    "--file", file, "--clients", "off", "--page", "off"});
    REQUIRE(server.line().starts_with("server 1 is at"));
    CHECK(is_private(file));
  }
}

}  // namespace paxoscope::test::private_files_test

#endif
