// Stop-signs end a configuration: the last entry of its log names the next configuration (Omni-Paxos §6, rules C1–C8).
#pragma once

#include <map>
#include <memory>
#include <string>
#include <vector>

#include "base/ballot.h"
#include "base/hash_members.h"
#include "base/types.h"

namespace paxoscope {

/// What a reconfiguration chooses besides the members and their first leader. Every member keeps it for good.
struct ConfigurationOptions {
  uint32_t read_quorum = 0;   ///< The promises that a new leader needs. 0: a majority.
  uint32_t write_quorum = 0;  ///< The acceptances that an entry needs. 0: a majority.
  std::string metadata = {};  ///< For the application. At most 256 bytes.

  bool operator==(const ConfigurationOptions&) const = default;
  bool is_default() const { return read_quorum == 0 && write_quorum == 0 && metadata.empty(); }
  void add_to(Hasher& hasher) const { PAXO_HASH_MEMBERS(hasher, add(read_quorum, write_quorum, metadata)); }
};

struct StopSign {
  ConfigurationId next = 2;  ///< the configuration that it starts
  ServerSet members = 0;     ///< of that configuration
  Ballot named;              ///< skip_prepare_use_leader: leads it first, without a prepare (C6); none: an election
  std::string metadata;      ///< whatever the proposer wants to tell the members, ≤ 256 bytes
  ConfigurationOptions options = {};

  void add_to(Hasher& hasher) const {
    PAXO_HASH_MEMBERS(hasher, add(next, members, named, metadata, options));
  }
};

/// Shared and immutable; null: none.
using StopSignRef = std::shared_ptr<const StopSign>;

/// A configuration that ended: its log is decided up to and including the stop-sign at `sealed_length`.
struct SealedConfiguration {
  ConfigurationId id = 1;
  ServerSet members = 0;
  LogIndex sealed_length = 0;
  Ballot named;              ///< who led it first without a prepare (C6); none: an election
  bool operator==(const SealedConfiguration&) const = default;
  void add_to(Hasher& hasher) const { PAXO_HASH_MEMBERS(hasher, add(id, members, sealed_length, named)); }
};

/// The options of the configurations that have any. They are kept apart from SealedConfiguration, because a program
/// may store that as plain bytes.
using OptionsByConfiguration = std::map<ConfigurationId, ConfigurationOptions>;

/// Returns the options of configuration `id`, which are the default if it has none.
inline ConfigurationOptions options_of(ConfigurationId id, const OptionsByConfiguration& all) {
  const auto found = all.find(id);
  return found != all.end() ? found->second : ConfigurationOptions{};
}

template <class A> void fields(A& a, ConfigurationOptions& o) { a(o.read_quorum, o.write_quorum, o.metadata); }

namespace detail {

/// An archive of a program's own may lack `kReads`.
template <class A> concept ReadingArchive = requires { requires A::kReads; };

/// Visits the members of `owner`, and its options unless they are the default. Options come after a version mark that takes
/// the members' place. No configuration has that many members, so a reader can tell the two forms apart.
template <class A, class Owner>
void visit_members_and_options(A& a, ServerSet& members, Owner& owner) {
  constexpr ServerSet kOptionsMark = ~ServerSet{0};
  ServerSet mark = kOptionsMark;
  if constexpr (ReadingArchive<A>) {
    a(mark);
    if (mark != kOptionsMark) {
      members = mark;
      owner.options = {};
      if (count_of(members) > kMaxServers) a.refuse();
      return;
    }
  } else {
    if (owner.options.is_default()) return void(a.members("Members", members));
    a(mark);
  }
  a.members("Members", members)(owner.options);
}

/// A sealed configuration as it is encoded: with the options in its stop-sign.
struct SealedWithOptions {
  SealedConfiguration sealed;
  ConfigurationOptions options;
};

template <class A> void fields(A& a, SealedWithOptions& s) {
  visit_members_and_options(a(s.sealed.id), s.sealed.members, s);
  a(s.sealed.sealed_length, s.sealed.named);
}

/// Visits `sealed` together with `owner.options`. Without options, the encoding is that of `sealed` alone.
template <class A, class Owner>
void visit_sealed_and_options(A& a, std::vector<SealedConfiguration>& sealed, Owner& owner) {
  std::vector<SealedWithOptions> encoded;
  if constexpr (ReadingArchive<A>) {
    a(encoded);
    sealed.clear();
    owner.options.clear();
    for (const SealedWithOptions& one : encoded) {
      sealed.push_back(one.sealed);
      if (!one.options.is_default()) owner.options[one.sealed.id + 1] = one.options;
    }
  } else {
    if (owner.options.empty()) return void(a(sealed));
    for (const SealedConfiguration& one : sealed) encoded.push_back({one, options_of(one.id + 1, owner.options)});
    a(encoded);
  }
}

}  // namespace detail

template <class A> void fields(A& a, StopSign& s) {
  detail::visit_members_and_options(a(s.next), s.members, s);
  a(s.named, s.metadata);
}
template <class A> void fields(A& a, SealedConfiguration& s) { a(s.id).members("Members", s.members)(s.sealed_length, s.named); }

}  // namespace paxoscope
