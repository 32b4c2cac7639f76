// A PBFT client, which trusts no single server (Z5).
#pragma once

#include <memory>
#include <optional>
#include <vector>

#include "pbft/cluster.h"
#include "pbft/explain/explainer.h"
#include "pbft/messages.h"
#include "replica/byzantine_support.h"
#include "replica/observer.h"

namespace paxoscope::pbft {

class Client final : public ProtocolClient {
 public:
  /// Start::signer must not be null.
  explicit Client(const Start& start);

  std::unique_ptr<ProtocolClient> copy() const override { return std::make_unique<Client>(*this); }
  void request(const Command& command, ServerId first) override;
  void time_out() override;
  void deliver(const Envelope& message) override;
  void take(ClientOutput& out) override;
  void trace_lines(LineTracer lines) override { observer_.trace_lines(lines); }
  void describe(ClientProgress& view) const override;
  void add_to(Hasher& hasher) const override;

 private:
  bool is_open() const { return !is_null(request_.command) && !result_; }
  /// Among f + 1 servers that report the same result, at least one is correct (PBFT §4.1).
  uint32_t replies_needed() const { return cluster_.has(Switch::Z5_one) ? cluster_.bounds.replies : 1; }
  uint32_t count_reporting(const ShortText& result) const;
  void keep(const Reply& reply);
  void accept(const ShortText& result);

  Cluster cluster_;
  Signer key_;
  detail::Observer<Cluster, LineTracer> observer_;

  View view_ = 1;  ///< Its guess of the current view, which only decides where a request goes first.
  Request request_;
  ServerId first_ = 0;          ///< Where the request went first.
  std::vector<Reply> replies_;  ///< Each server's latest reply to the request, in order of arrival.
  std::optional<ShortText> result_;

  ServerSet unsent_ = 0;  ///< The servers to which the next take() sends the request.
  bool has_unreported_result_ = false;
  Letters<Message> letters_;
};

}  // namespace paxoscope::pbft
