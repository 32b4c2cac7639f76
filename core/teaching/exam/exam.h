// Questions made from real runs. Kind and number give the same question everywhere; what is right is found by
// playing on, and a run that anybody can play shows it.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "engine/run/run.h"

namespace paxoscope::exam {

/// A moment of a run, as what leads there.
struct Moment {
  std::string source;  ///< the scenario's text
  uint64_t seed = 1;
  std::vector<JournalEntry> journal = {};
  uint64_t event = 0;
};
/// The run, standing there.
std::unique_ptr<Run> open(const Moment& moment);

/// A run that shows what comes of one answer. It goes on from the question's moment.
struct Proof {
  std::string words;  ///< "E leads"
  Moment until;
  ServerSet votes = 0;  ///< The servers that the election restriction allows to vote for the candidate; 0 if
                        ///< there is no candidate.
  uint64_t from = 0;    ///< event from which it is another run, where that is before the question's moment
};

struct Option {
  std::string words;  ///< "B", "Not yet"
  bool right = false;
  ServerId server = 0;       ///< it is a server; 0: something else
  size_t proof = 0;          ///< position of the run that shows whether it is right
  std::string because = {};  ///< why it is wrong, where that is not the same for all
  bool also_accepted =
      false;  ///< The simulator does something else, but the paper allows this answer, so it is correct too.
};

/// Harder questions have more servers, longer pasts, or wrong options that are less plainly so.
enum class Level : uint8_t { easy, medium, hard };
inline constexpr Level kLevels[] = {Level::easy, Level::medium, Level::hard};
/// "easy"
const char* level_id(Level level);

struct Question {
  uint32_t kind = 0;
  uint64_t seed = 0;
  std::string text;      ///< "Who can win the next election?"
  std::string detail;    ///< what else must be known
  bool several = false;  ///< any number of options may be right; else exactly one is
  std::vector<Option> options;
  ServerId hidden = 0;  ///< its log is not shown before the answer; 0: all are
  std::string answer;   ///< what is right, in a sentence…
  std::string rule;     ///< …and why
  std::string order;  ///< the letters of a history's operations in an order that explains them, "bac"; empty:
                      ///< there is none
  Moment at;
  std::vector<Proof> proofs;
  uint32_t draws = 1;     ///< so many runs were drawn for it, the others thrown away
  bool textbook = false;  ///< As Plan::textbook. It is set before the draw.
};

/// Marks an answer, in which bit i of `ticked` stands for option i. It is correct if it names exactly the
/// right options, or one that is also accepted.
bool is_correct(const Question& question, uint32_t ticked);

/// What Question::hidden means for a picture.
inline void hide_log(Observation& seen, ServerId hidden) {
  if (hidden == 0) return;
  seen.servers[hidden - 1].cells.clear();
  seen.servers[hidden - 1].log_length = 0;
  seen.servers[hidden - 1].decided_index = 0;
}

/// "a" for the operation of a history that began first: numbers are its values, capitals its servers.
inline std::string operation_letter(size_t position) {
  return std::string(1, static_cast<char>('a' + position));
}
/// Where an event stands in the picture of these operations, which have all ended: 0 at the first request,
/// 1000 at the last answer. Requests and answers stand at equal distances, since by the clock they often
/// follow too closely to see which came first.
int place_permille(uint64_t event, const std::vector<OperationView>& whole);

struct Kind {
  uint32_t number;       ///< that links name it by
  const char* name;      ///< "Elections"
  const char* asks;      ///< "Who can win?"
  const char* protocol;  ///< "Raft"
  /// One draw; nothing: the run makes no good question.
  bool (*draw)(Rng& rng, Level level, Question& question);
  const char* topic = "";   ///< The heading under which it is listed with related kinds: "Leader changes".
  const char* lesson = "";  ///< The id of the built-in lesson that teaches the answer.
  /// If the subject is not in the protocol's paper, a sentence that says whose design it is; otherwise null.
  const char* origin = nullptr;
};

/// Ascending by number.
std::span<const Kind> kinds();
const Kind* find_kind(uint32_t number);
/// Returns every Kind::topic once, in teaching order.
std::span<const char* const> topics();

/// `kind` is one of kinds().
Question make_question(uint32_t kind, uint64_t seed, Level level = Level::medium, bool textbook = false);

/// A person or a lecturer asks for these questions: kinds in turn, one number after the other, none twice.
struct Plan {
  std::vector<uint32_t> kinds = {};
  uint64_t seed = 1;
  uint32_t count = 10;    ///< 1 to kMostQuestions
  bool practice = false;  ///< each is explained at once, else all at the end
  Level level = Level::medium;
  /// The runs are in textbook mode, and no answer depends on an optimization. Every new exam sets it;
  /// released IDs lack it.
  bool textbook = false;
  /// Clock questions count a receipt and its reply as one event, as in a textbook ID that has kind "17"
  /// rather than "17b". Without `textbook`, they always do.
  bool joined_clock_events = false;

  bool operator==(const Plan&) const = default;
};
inline constexpr uint32_t kMostQuestions = 50;
/// "exam-1.9-7-10", "practice-textbook-hard-4-1-10": the mode, the level unless it is medium, kinds, first
/// number, count. Part of an address.
std::string plan_id(const Plan& plan);
/// Fails with a sentence for anything else.
Result<Plan> read_plan(std::string_view id);
/// Whether a link means an exam, good or not.
bool names_plan(std::string_view id);

/// Draws the questions of a plan in steps of a few milliseconds, so that it can be given up at any time.
class Drawer {
 public:
  /// Goes on behind `asked`, the plan's first questions.
  explicit Drawer(Plan plan, std::vector<Question> asked = {});
  /// Draws one run. True: it has made a question, the last of asked().
  bool draw();
  const std::vector<Question>& asked() const { return asked_; }

 private:
  void begin_next();
  void begin(uint64_t seed);

  Plan plan_;
  std::vector<Question> asked_;
  const Kind* kind_ = nullptr;
  uint64_t seed_ = 0;
  uint32_t draws_ = 0;
  Rng rng_{0};
};

/// The next question of a plan after those that were asked.
Question next_question(const Plan& plan, const std::vector<Question>& asked);

}  // namespace paxoscope::exam
