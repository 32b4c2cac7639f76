// A decorator that behaves exactly like a protocol, but scrambles every label and sentence that it supplies.
#pragma once

#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "protocols.h"
#include "replica/byzantine_support.h"

namespace paxoscope::scramble {

/// Reverses each word. No English survives, but the text keeps its width, so pictures keep their layout.
std::string scrambled(std::string_view text);

class ScrambledProtocol;

/// The same decorator for what a protocol that tolerates Byzantine faults supplies besides its replica.
class ScrambledSupport final : public ByzantineSupport {
 public:
  ScrambledSupport(const ScrambledProtocol& protocol, const ByzantineSupport& original);

  FaultBounds bounds(ServerSet members, const ByzantineOptions& options) const override {
    return original_.bounds(members, options);
  }
  std::unique_ptr<ProtocolClient> start_client(const Start& start) const override;
  std::vector<LieKind> lies_for(const Envelope& message) const override {
    return original_.lies_for(message);
  }
  Result<Envelope> tell(const Envelope& message, const Lie& lie, const LiarMeans& means) const override;
  void signatures_in(const Envelope& message, std::vector<Signature>& out) const override {
    original_.signatures_in(message, out);
  }
  void certificates(const Durable<Command>& storage, std::vector<HeldCertificate>& out) const override;
  std::span<const char* const> phases() const override { return phases_; }
  uint8_t normal_phases() const override { return original_.normal_phases(); }

 private:
  const ScrambledProtocol& protocol_;
  const ByzantineSupport& original_;
  std::vector<const char*> phases_;
};

class ScrambledProtocol final : public Protocol<Command> {
 public:
  explicit ScrambledProtocol(const Protocol<Command>& original);

  /// Returns scrambled(literal), which lives as long as this object.
  const char* scrambled_literal(const char* literal) const;

  const ProtocolInfo& info() const override { return info_; }
  std::unique_ptr<Durable<Command>> empty() const override;
  Result<std::unique_ptr<Replica<Command>>> start(const Start& start,
                                                  const Durable<Command>& durable) const override;
  MessageLabel label(const Envelope& message) const override;
  void describe(const Envelope& message, MessageView& view) const override;
  void add_to(const Envelope& message, Hasher& hasher) const override { original_.add_to(message, hasher); }
  std::string bytes(const Envelope& message) const override { return original_.bytes(message); }
  const StateOf<Command>::Type* state_in(const Envelope& message) const override {
    return original_.state_in(message);
  }
  Result<Envelope> read_message(std::string_view bytes) const override {
    return original_.read_message(bytes);
  }
  Result<std::unique_ptr<Durable<Command>>> read(std::string_view bytes) const override;
  std::unique_ptr<Durable<Command>> preloaded(const InitialState<Command>& state) const override;
  const ByzantineSupport* byzantine() const override { return support_ ? &*support_ : nullptr; }

 private:
  const Protocol<Command>& original_;
  std::optional<ScrambledSupport> support_;
  mutable std::map<const char*, std::string> literals_;
  std::vector<RuleInfo> rules_;
  std::vector<SwitchInfo> switches_;
  std::string narration_;
  ProtocolInfo info_;
};

}  // namespace paxoscope::scramble
