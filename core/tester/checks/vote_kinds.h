// Tells real vote requests from PreVotes that the recognizer could not identify.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "model/transcript.h"

namespace paxoscope::testing::checks {

/// The terms that a server is known to have been in. It may be further, while its lock keeps us from looking.
struct TermRange {
  int64_t initial = 0;
  int64_t highest = 0;
};

/// Requests with the same name and flags are of one kind. A PreVote is granted without either server entering
/// a new term, and the first grant of a run always shows that. One such request disqualifies its whole kind.
///
/// Without true terms, a kind is real if it has an ordinary name and no flags, or once a candidate has become
/// leader by it, because a PreVote is always followed by another request.
class VoteKinds {
 public:
  void add_sent(const Message& message);
  /// A range is unset if that server's true term is unknown.
  void add_delivered(const Message& request, const std::optional<TermRange>& sender,
                     const std::optional<TermRange>& receiver);
  void add_reply(const Message& reply, TimeUs now_us);
  void add_true_term(ServerId server, int64_t term, TimeUs now_us);

  /// Whether sending or granting this request is certainly a vote.
  [[nodiscard]] bool is_binding(const Message& request) const;
  /// Whether true terms have disqualified a kind.
  [[nodiscard]] bool found_pre_vote() const;

 private:
  /// A request whose term neither server had entered. It is real if the receiver enters the term as it
  /// replies.
  struct Doubt {
    std::string kind;
    MessageId request = 0;
    ServerId receiver = 0;
    int64_t term = 0;
    std::optional<TimeUs> replied_us = {};
  };

  /// A server's latest vote requests, which all have one term and one kind.
  struct Candidacy {
    std::string kind = {};
    int64_t term = 0;
    MessageId first_request = 0;
    ServerSet granted = 0;
    bool single_round = true;  ///< It has sent nothing since that could be a second round of requests.
  };

  void add_request(const Message& request);
  [[nodiscard]] bool is_settled(const Doubt& doubt) const {
    return doubt.replied_us && *doubt.replied_us < now_us_;
  }

  std::map<std::string, bool> plausible_;  ///< By kind.
  std::set<std::string> unproven_;         ///< These kinds count only once they are in `winning_`.
  std::set<std::string> winning_;
  std::set<std::string> preliminary_;  ///< These kinds had term 0, or another followed them in the same term.
  std::map<ServerId, Candidacy> candidacies_;
  std::vector<Doubt> doubts_;
  TimeUs now_us_ = 0;
  bool asked_in_initial_term_ = false;
};

}  // namespace paxoscope::testing::checks
