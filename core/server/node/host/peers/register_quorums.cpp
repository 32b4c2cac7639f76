#include "node/host/peers/register_quorums.h"

#include "base/text.h"

namespace paxoscope::native {

namespace {

std::string describe_quorums(const QuorumSizes& sizes) {
  return concat("a read quorum of ", sizes.read, " and a write quorum of ", sizes.write);
}

}  // namespace

Result<RegisterQuorums> RegisterQuorums::choose(const RecoveredState& stored, const NodeOptions& options) {
  RegisterQuorums quorums;
  if (stored.protocol->info().traits.has_log) return quorums;
  const OptionNames& names = options.names;
  if (const QuorumSizes& recorded = stored.metadata.quorums; recorded.read != 0) {
    const bool read_differs = options.read_quorum != 0 && options.read_quorum != recorded.read;
    const bool write_differs = options.write_quorum != 0 && options.write_quorum != recorded.write;
    if (read_differs || write_differs)
      return fail(concat("the data directory ", options.data, " belongs to a register with ",
                         describe_quorums(recorded), "; correct or omit ",
                         read_differs ? names.read_quorum : names.write_quorum,
                         ". To change the sizes, write the keys to a new register"));
    quorums.sizes_ = recorded;
    return quorums;
  }
  const Identity& identity = stored.metadata.identity;
  const uint32_t majority = count_of(identity.first) / 2 + 1;
  quorums.sizes_ = {options.read_quorum != 0 ? options.read_quorum : majority,
                    options.write_quorum != 0 ? options.write_quorum : majority};
  if (stored.durable) quorums.unconfirmed_by_ = identity.first & ~server_bit(identity.id);
  if (quorums.unconfirmed_by_ != 0 && options.read_quorum == 0 && options.write_quorum == 0)
    options.warn(concat("the data directory ", options.data,
                        " records no quorum sizes, so this server assumes majorities; if the register has "
                        "other sizes, restart the server with ",
                        names.read_quorum, " and ", names.write_quorum));
  return quorums;
}

void RegisterQuorums::announce(Hello& hello) const {
  if (sizes_.read != 0) hello.set_quorums(sizes_.read, sizes_.write);
}

std::string RegisterQuorums::admit(const Hello& hello) {
  if (sizes_.read == 0) return {};
  const QuorumSizes announced{hello.read_quorum(), hello.write_quorum()};
  if (announced.read != sizes_.read || announced.write != sizes_.write)
    return concat("server ", hello.id, " has ", describe_quorums(announced), ", but server ", hello.to,
                  " has ", describe_quorums(sizes_), "; all servers of a register need the same sizes");
  if (contains(unconfirmed_by_, hello.id)) {
    unconfirmed_by_ &= ~server_bit(hello.id);
    changed_ = unconfirmed_by_ == 0;
  }
  return {};
}

}  // namespace paxoscope::native
