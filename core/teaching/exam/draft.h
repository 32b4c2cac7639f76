// A run in the making: a world, and what others need to see the same.
#pragma once

#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "check/chosen.h"
#include "exam/exam.h"
#include "view/describe_text.h"
#include "world/world.h"

namespace paxoscope::exam {

/// What stands in a question's scenario beside its protocol and servers.
struct Setting {
  const char* title;
  const char* protocol;
  uint32_t servers;
  std::string cluster = {};   ///< further lines of [cluster]
  std::string head = {};      ///< further lines above it
  const char* election_timeout = "3s";
  std::string options = {};  ///< The lines of [options].
  const char* resend = "3s";
};
/// Returns `setting` in textbook mode if the question asks for that.
Setting in_mode_of(const Question& question, Setting setting);

/// A value: a copy goes another way.
class Draft {
 public:
  Draft(const Setting& setting, uint64_t seed);

  const World& world() const { return world_; }
  const ChosenLog& chosen() const { return chosen_; }
  const World::Host& host(ServerId id) const { return *world_.host(id); }
  bool textbook() const { return origin_->scenario.world.textbook; }
  ServerSet running() const;

  /// False: the world refused. The text must be an action.
  bool act(std::string_view action);
  /// The world's next event. False: nothing more happens, or not until then.
  bool step(TimeUs until_us = INT64_MAX);
  /// Until so much time has passed, or nothing more happens.
  void pass(TimeUs length_us);
  /// Something other than a heartbeat is on its way. In textbook mode a heartbeat counts too, because Raft's also repairs logs.
  bool busy() const;
  /// Until nothing is, at most this long.
  void settle(TimeUs most_us = 400'000);

  Moment moment() const;

 private:
  struct Origin {
    std::string text;
    Scenario scenario;
    uint64_t seed;
  };
  std::shared_ptr<const Origin> origin_;
  World world_;
  ChosenLog chosen_;
  std::vector<JournalEntry> journal_;
};

/// What the two proposers of a question about Paxos wish for.
inline constexpr const char* kValues[] = {"tea", "milk"};

/// Returns whether an acceptor's answer to a request would change if accepting a ballot also promised it. The paper says no, and
/// many courses say yes, so textbook questions avoid the case.
bool depends_on_promise_by_accepting(const Draft& run, ServerId acceptor, const Epoch& ballot, bool is_accept);

/// A message on its way, as a person sees it.
MessageView seen(const World& world, const World::Flight& flight);
/// Which of so many kinds of answers this question is to have: the same in each draw, or what is drawn rarely would be asked rarely.
uint64_t wanted(const Question& question, uint64_t ways);
inline uint32_t by_level(Level level, uint64_t easy, uint64_t medium, uint64_t hard) {
  return static_cast<uint32_t>(level == Level::easy ? easy : level == Level::medium ? medium : hard);
}
/// "A,C"
std::string letters(ServerSet servers);
ServerSet all_servers(uint32_t count);
ServerId pick(Rng& rng, ServerSet from);
/// `count` of them.
ServerSet pick_set(Rng& rng, ServerSet from, uint32_t count);
/// "two"; numbers above ten in digits.
std::string in_words(uint64_t number);

// --- elections

struct Campaign {
  bool won = false;
  ServerSet votes = 0;
};
/// The candidate's timer ends, as often as it needs to pass all terms; only what it reaches answers.
Campaign campaign(Draft& run, ServerId candidate);
/// A Raft cluster whose leaders, one after the other, reached only some of the others with what they added.
Draft differing_logs(Rng& rng, const Setting& setting, uint32_t leaders);
/// All of them crash, and those that are not in `down` return with what is on their disks. All links work.
void restart_all(Draft& run, ServerSet down);

}  // namespace paxoscope::exam
