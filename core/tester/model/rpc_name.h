// What the name of an RPC, or the type of a message, says about it.
#pragma once

#include <algorithm>
#include <initializer_list>
#include <string>
#include <string_view>

#include "model/field_names.h"

namespace paxoscope::testing {

/// The folded name of an RPC, without its service: "appendentries" for "Raft.AppendEntries".
class RpcName {
 public:
  explicit RpcName(std::string_view name) : folded_(fold_name(name.substr(name.rfind('.') + 1))) {}

  [[nodiscard]] bool has(std::initializer_list<std::string_view> parts) const {
    return std::any_of(parts.begin(), parts.end(),
                       [&](std::string_view part) { return folded_.find(part) != std::string::npos; });
  }
  [[nodiscard]] bool says_pre_vote() const {
    return has({"prevote", "preelect", "prerequest", "precampaign"});
  }
  [[nodiscard]] bool says_vote() const { return has({"vote", "elect"}); }
  [[nodiscard]] bool says_append() const { return has({"append", "entries", "replicat"}); }
  [[nodiscard]] bool says_heartbeat() const { return has({"heartbeat", "keepalive"}); }
  [[nodiscard]] bool says_reply() const {
    return has({"reply", "resp", "result"}) || folded_.ends_with("ack") || folded_.ends_with("res") ||
           folded_.ends_with("ok");
  }
  /// A one-way reply may state its result in its name instead: "vote_granted" or "append_rejected".
  [[nodiscard]] bool says_result() const {
    return says_reply() || has({"rsp", "answer", "grant", "denied", "deny", "reject", "refus", "fail",
                                "success", "accepted", "appended", "voted", "error"});
  }
  [[nodiscard]] bool is_one_of(std::initializer_list<std::string_view> names) const {
    return std::find(names.begin(), names.end(), folded_) != names.end();
  }

 private:
  std::string folded_;
};

}  // namespace paxoscope::testing
