#include "engine/debug/reload.h"
#include "tests/lab/availability/faulty_runs.h"
#include "tests/required.h"

namespace paxoscope::reload_test {

using faulty_runs::kFiveServers;

TEST_CASE("reload: an edited scenario keeps the user's actions and the moment") {
  const auto before = faulty_runs::after("raft", {"crash E", "+100ms"});
  before->seek(before->event() - 1);
  const auto reload = [&](const std::string& old_toml, const std::string& toml) {
    return reload_run(*before, before->options(), old_toml, toml, "test.toml");
  };
  const std::string commented = concat("# A comment\n", kFiveServers);
  const ReloadedRun same = required(reload(kFiveServers, commented));
  CHECK(same.run->state_hash() == before->state_hash());
  CHECK(same.run->event() == before->event());
  CHECK(same.run->scenario().edited_source == commented);

  const ReloadedRun smaller =
      required(reload(kFiveServers, "title = 'Faults'\nseed = 9\nduration = '5s'\n[cluster]\nservers = 3\n"));
  CHECK(smaller.skipped_actions == 1);
  CHECK(smaller.run->options().seed == 9);
  CHECK(smaller.run->options().protocol == "raft");

  // The user has played past the end of the file's run.
  const std::string brief =
      "title = 'Faults'\nduration = '100ms'\n[cluster]\nservers = 5\nfirst_leader = 'A'\n";
  CHECK(required(reload(brief, brief)).run->event() == before->event());

  const auto broken = reload(kFiveServers, "title = ");
  REQUIRE(!broken);
  CHECK(broken.error().text.starts_with("test.toml:1"));
}

}  // namespace paxoscope::reload_test
