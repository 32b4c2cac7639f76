// What is chosen: entries, or values of registers, that a quorum has made durable, so that whatever comes later must keep
// them. At that moment no server can know it; who watches all of them can. Followed event by event, since a server's
// acceptance counts though it goes on to other ballots, and since copies of a later leader's do not count for it.
// Where messages are signed, a request is chosen once q − b correct servers have a certificate for it on disk, from one view.
// Here q is the quorum size and b servers are Byzantine.
#pragma once

#include <array>
#include <vector>

#include "storage/memory_sequence.h"
#include "view/futures.h"
#include "view/observation.h"
#include "world/world.h"

namespace paxoscope {

/// A value: copy it with the world that it watches.
class ChosenLog {
 public:
  struct Entry {
    uint64_t identity = 0;  ///< Durable::identity; 0: nobody held it any more
    uint64_t event = 0;
    TimeUs at_us = 0;
    ServerSet by = 0;       ///< who had accepted it then; nobody: it is not chosen, though something behind it is
    Epoch ballot;           ///< in which they had
  };
  struct Register {
    HeldValue held;
    uint64_t event = 0;
    TimeUs at_us = 0;
    ServerSet by = 0;       ///< who stored it, or something newer, then
    ServerId learnt_by = 0; ///< the first coordinator to know; 0: none yet
    TimeUs learnt_us = 0;
  };
  /// The first time that a chosen entry was lost or replaced.
  struct Breach {
    LogIndex index = 0;
    uint64_t event = 0;
    Entry successor = {};  ///< What a quorum has accepted in its place. Its `by` is 0 if the entry is merely on no disk.
  };
  static constexpr size_t kMaxRounds = 16;  ///< ballots that are followed: the newest

  /// At the world's beginning.
  explicit ChosenLog(const World& world);

  /// After every event, in order.
  void look(const World& world);

  /// Up to the last entry that is chosen.
  LogIndex length() const { return entries_.length() + ahead_.size(); }
  const Entry& at(LogIndex index) const {
    return index <= entries_.length() ? entries_.at(index) : ahead_[index - entries_.length() - 1];
  }
  /// Ascending by key.
  const std::vector<Register>& registers() const { return registers_; }
  /// When the server at this position first knew that entry `index` is decided; < 0: not yet.
  TimeUs learnt_us(size_t position, LogIndex index) const;
  /// An entry was chosen where another one had been: a rule does not hold.
  bool changed() const { return changed_; }
  /// Returns null while every chosen entry is kept.
  const Breach* breach() const { return breach_.index != 0 ? &breach_ : nullptr; }
  /// Returns the last index that may have been chosen unnoticed, in a ballot older than the newest kMaxRounds.
  LogIndex uncounted_length() const { return uncounted_length_; }

  /// What it knows of the past beyond what the world's servers hold.
  void add_to(Hasher& hasher) const;

  /// The chosen part of the window, with cells of `seen`, which shows the same world.
  void describe(const World& world, const LogWindow& window, Observation& seen) const;

 private:
  struct Learnt {
    LogIndex decided = 0;
    TimeUs at_us = 0;
  };
  struct Server {
    AcceptedLog accepted;
    uint64_t disk_version = 0;      ///< SimDisk::version() at the last look
    uint64_t write = 0;             ///< SimHost::scheduled_write at the last look
    MemorySequence<Learnt> learnt;  ///< both ascend
    LogIndex decided() const { return learnt.length() == 0 ? 0 : learnt.at(learnt.length()).decided; }
  };
  /// A ballot in which somebody has accepted something.
  struct Round {
    Epoch ballot;
    std::array<LogIndex, kMaxServers> accepted{};  ///< by server id - 1: so many entries
    LogIndex counted = 0;                          ///< so many of them are chosen
  };
  /// Who has accepted one entry in one ballot, where logs have gaps.
  struct Tally {
    LogIndex index = 0;
    Epoch ballot;
    ServerSet by = 0;
    uint64_t identity = 0;  ///< With a disabled rule or a liar, one ballot may have several.
  };

  void look_at(const World& world, size_t position);
  void look_at_log(const World& world, size_t position);
  void look_at_slots(const World& world, size_t position);
  void look_at_certificates(const World& world, size_t position);
  /// Counts the server's entry at `index`, unless that one is chosen already.
  Tally* tally_slot(LogIndex index, const Epoch& ballot, uint64_t identity, ServerId id);
  void note_replaced(LogIndex index, const Entry& successor);
  /// Notes a breach if no disk has the chosen entry at one of these indexes any more.
  void check_kept(const World& world, LogIndex first, LogIndex last);
  void choose_slot(const World& world, const Tally& tally, uint64_t identity);
  /// Moves the chosen entries that no longer follow a gap into `entries_`, and records what the server has learned.
  void settle_slots(const World& world, size_t position);
  void look_at_registers(const World& world, size_t position);
  /// If `identity` is 0, the disks tell which entries are chosen.
  void count(const World& world, Round& round, const Quorum& quorum, LogIndex most, uint64_t identity = 0);
  /// Counts a single value. Proposers may share a ballot, so only acceptors that hold the same value form a quorum.
  void count_value(const World& world, Round& round, const Quorum& quorum, uint64_t identity);
  /// Null: that ballot is not followed.
  Round* round_of(const AcceptedLog& accepted);
  /// Null: that ballot is followed no more.
  Round* accept(ServerId id, const AcceptedLog& accepted, LogIndex length);
  void forget(ServerId id);
  /// So many entries has a quorum accepted.
  static LogIndex reached(const Round& round, const Quorum& quorum);
  static ServerSet holders(const Round& round, ServerSet members, LogIndex index);
  void keep_register(const HeldValue& held, ServerSet by, uint64_t event, TimeUs at_us);
  ChosenView view_of(LogIndex index, const World& world) const;
  void describe_registers(uint64_t event, Observation& seen) const;
  AcceptedLog accepted_at(const World& world, size_t position) const;
  uint64_t identity_at(const World& world, const Round& round, LogIndex index) const;

  Quorum first_;                 ///< of the first configuration, whose sizes no disk records
  std::vector<Server> servers_;  ///< position = World::hosts()
  std::vector<Round> rounds_;    ///< ascending
  MemorySequence<Entry> entries_;
  std::vector<Entry> ahead_;     ///< behind a gap
  std::vector<Tally> tallies_;   ///< of what is not chosen yet, and of the rivals of what is
  std::vector<Register> registers_;
  bool changed_ = false;
  Breach breach_;
  LogIndex uncounted_length_ = 0;
};

}  // namespace paxoscope
