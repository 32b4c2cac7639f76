// All of one server's connections to and from other servers, without their sockets. `Peers` supplies those
// with Asio, and the simulator with its own network.
#pragma once

#include <functional>
#include <memory>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "node/host/common/ports.h"
#include "node/links/incoming_link.h"
#include "node/links/outgoing_link.h"

namespace paxoscope::native {

class PeerLinks final : public PeerNetwork {
 public:
  using MakeLink = std::function<std::shared_ptr<OutgoingLink>(const LinkContext&, const Hello& own,
                                                               const ServerAddress& to)>;

  PeerLinks(LinkContext context, MakeLink make_link)
      : context_(std::move(context)), make_link_(std::move(make_link)) {}
  PeerLinks(const PeerLinks&) = delete;
  PeerLinks& operator=(const PeerLinks&) = delete;
  ~PeerLinks() override { close(); }

  /// Adds a new connection and returns true, unless `limit` admitted ones are open already.
  bool accept(const std::shared_ptr<IncomingLink>& link, size_t limit);

  void connect(const Hello& own, const std::vector<ServerAddress>& servers) override;
  void send(ServerId to, std::string_view message) override;
  void flush() override;
  void send_apart(ServerId to, RecordKind kind, std::string_view payload) override;
  void hang_up(ServerId from) override;
  void turn_away(ServerId from, std::string_view reason) override;
  ServerSet replace_silent() override;
  void close() final;

  [[nodiscard]] bool connected(ServerId to) const override;
  [[nodiscard]] bool accepted(ServerId to) const override;
  [[nodiscard]] bool hears(ServerId from) const override { return incoming_from(from) != nullptr; }
  [[nodiscard]] std::string problem(ServerId to) const override;
  [[nodiscard]] PeerTraffic traffic(ServerId to) const override;

 private:
  friend class IncomingLink;

  [[nodiscard]] const LinkContext& context() const { return context_; }
  void forget(const IncomingLink& link);
  [[nodiscard]] OutgoingLink* outgoing_to(ServerId server) const;
  /// Server 0 finds the oldest connection that has not been admitted.
  [[nodiscard]] std::shared_ptr<IncomingLink> incoming_from(ServerId server) const;

  LinkContext context_;
  MakeLink make_link_;
  std::vector<std::shared_ptr<OutgoingLink>> outgoing_;
  std::vector<std::shared_ptr<IncomingLink>> incoming_;  ///< At most one per admitted server.
};

}  // namespace paxoscope::native
