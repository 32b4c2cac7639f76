// The register protocol with one server's settings, and with what release 0.0.1 stored for that server.
#pragma once

#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "node/node.h"
#include "node/register/json_format.h"
#include "node/register/register_settings.h"
#include "quorum_register/payload_register.h"

namespace paxoscope::native {

/// It serves one node and must outlive it.
class ConfiguredRegister final : public PayloadRegisterProtocol {
 public:
  using Warn = std::function<void(const std::string&)>;

  /// Reads and locks `settings.json_file`. Fails if the file exists but is damaged or in use.
  static Result<std::unique_ptr<ConfiguredRegister>> open(const RegisterSettings& settings, Warn warn);
  ConfiguredRegister(const ConfiguredRegister&) = delete;
  ConfiguredRegister& operator=(const ConfiguredRegister&) = delete;
  ~ConfiguredRegister();

  /// Returns `protocols` with this one in place of the default register.
  std::vector<const Protocol<Payload>*> replace_in(NodeCore::Protocols protocols) const;
  /// Passes the quorum sizes to the node, which compares them with its data directory and its peers.
  void configure(NodeOptions& options) const;
  /// The running server. Valid once a node has started this protocol.
  const PayloadRegisterReplica::Register& server() const { return replica_->server(); }

  Result<std::unique_ptr<Replica<Payload>>> start(const Start& start,
                                                  const Durable<Payload>& durable) const override;

 private:
  ConfiguredRegister(RegisterSettings settings, Warn warn)
      : settings_(std::move(settings)), warn_(std::move(warn)) {}
  Result<void> read_json_file();
  void prepare(quorum_register::Config& config, KeyedRegisterValues& values) const override;
  void import_into(KeyedRegisterValues& values) const;

  RegisterSettings settings_;
  Warn warn_;
  int lock_ = -1;
  std::optional<KeyedRegisterValues> imported_;
  mutable const PayloadRegisterReplica* replica_ = nullptr;
};

}  // namespace paxoscope::native
