#include "checks/unrecognized_requests.h"

#include "checks/failure_builder.h"
#include "model/rpc_name.h"

namespace paxoscope::testing::checks {

bool is_unrecognized_request(const Message& message) {
  const RaftMessage& raft = message.raft;
  if (raft.type == RaftType::vote_request) return !raft.term;
  return raft.type == RaftType::other && message.likely_request() == 0 && !raft.relays && !raft.pre_vote &&
         !RpcName(message.name).says_pre_vote();
}

std::string unrecognized_votes_advice(const Transcript& transcript, ServerId server) {
  const Message* likeliest = nullptr;
  for (const Message& message : transcript.messages) {
    if (message.raft.type == RaftType::vote_request && message.raft.term) return "";
    if (!is_unrecognized_request(message) || (server != 0 && message.from != server)) continue;
    if (likeliest == nullptr || (!RpcName(likeliest->name).says_vote() && RpcName(message.name).says_vote()))
      likeliest = &message;
  }
  if (likeliest == nullptr) return "";
  return concat("No vote request was recognized, so the votes were not checked. If ", rpc_text(*likeliest),
                " asks for votes, name its fields with --field term=NAME --field lastlogindex=NAME --field "
                "lastlogterm=NAME.");
}

}  // namespace paxoscope::testing::checks
