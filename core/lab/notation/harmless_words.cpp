#include "notation/harmless_words.h"

#include "notation/vocabulary.h"

namespace paxoscope::notation {
namespace {

constexpr std::string_view kHeadingWords =
    "homework assignment exam midterm final quiz lecture lab tutorial sheet slide title chapter section "
    "part page figure fig table example history execution scenario case diagram phase round proposal";
constexpr std::string_view kLinkingWords =
    "a an the of in on at for from to and or its their each per these this following below above before "
    "after then later";
constexpr std::string_view kCourseWords =
    "paper point points pts mark marks answer answers solution solutions result results note notes hint "
    "remark remarks comment comments legend key questions exercises problems examples course class spring "
    "summer fall autumn winter ii iii iv";
constexpr std::string_view kTopicWords =
    "distributed system systems consensus protocol algorithm raft paxos basic single decree multi omnipaxos "
    "omni sequence vr viewstamped replication replicated election elections log logs entry entries index "
    "indexes indices term terms slot slots view views ballot ballots rounds prepare promise accept current "
    "initial initially state states status role name id value values command commands message messages "
    "cluster space time times timeline timestamp timestamps clock clocks lamport vector logical event "
    "events order ordering happened causal causally causality cut cuts histories operation operations "
    "register registers read reads write writes linearizability linearizable consistency consistent "
    "sequential sequentially run merge";
/// "Learner" is missing, because a learner does not count towards a quorum.
constexpr std::string_view kRoleRemarks =
    "servers nodes replicas processes clients peer peers acceptor acceptors proposer proposers leader "
    "follower followers candidate primary backup master voter old new former latter stale lagging slow fast "
    "very really";
constexpr std::string_view kAskingWords =
    "when whether many any both either other it they there that you your be been become "
    "becomes get gets win wins elected vote votes grant commit committed decided chosen safe safely "
    "possible next up date more most less least than as by propose return returns happen happens concurrent "
    "so yes";

}  // namespace

bool is_heading_word(std::string_view word) {
  return is_listed(word, kHeadingWords) || is_listed(word, kQuestionLabels);
}

bool is_title_word(std::string_view word) {
  word = word.substr(0, word.find('\''));  // As in "server's".
  for (const std::string_view words :
       {kLinkingWords, kCourseWords, kTopicWords, kRoleRemarks, kProcessTitles})
    if (is_listed(word, words)) return true;
  return is_heading_word(word);
}

bool is_question_word(std::string_view word) {
  for (const std::string_view words : {kQuestionWords, kAuxiliaryVerbs, kAskingWords})
    if (is_listed(word, words)) return true;
  return is_title_word(word);
}

}  // namespace paxoscope::notation
