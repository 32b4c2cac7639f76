// Where a server keeps what a crash must leave. `FileStorage` (file_storage.h) is what servers use; another one may stand in
// its place.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <string_view>
#include <utility>

#include "base/result.h"
#include "base/types.h"

namespace paxoscope {

/// Tells one backup file from another. A copy of the file has the same number.
struct BackupId {
  uint64_t number = 0;    ///< Drawn at random when the file was written. It is 0 if the backup is not known.
  std::string name = {};  ///< The file's name, without its directory.
  bool operator==(const BackupId&) const = default;
};
template <class A>
void fields(A& a, BackupId& m) {
  a(m.number, m.name);
}

/// A state on its way to a file and back, part by part.
class Parts {
 public:
  static constexpr size_t kMostBytes = 4u << 20;  ///< of one part

  virtual ~Parts() = default;
  /// The next part; empty: that was all. A call takes no longer than a millisecond or so, as clients wait meanwhile.
  virtual std::string next() = 0;
  /// After the last part: some were missing.
  virtual bool broke_off() const { return false; }
  /// Returns the file that the parts come from, if there is one.
  virtual BackupId backup_id() const { return {}; }
};

struct StorageError {
  std::string text;
  bool full = false;  ///< nothing was written, and the same may be asked again; otherwise the server must stop
};

/// All calls come from one thread. `done` is called from any thread, perhaps before the call returns, in the order of the calls; it
/// means that a crash cannot take back what was written.
class Storage {
 public:
  using Done = std::function<void(Result<void, StorageError>)>;
  using BackupDone = std::function<void(Result<std::string, StorageError>)>;

  virtual ~Storage() = default;

  /// Tells what was written last: all of it as of one moment, then each change since. Nothing: it is new. Called first, once.
  virtual Result<void, StorageError> load(const std::function<Result<void>(std::string_view bytes, bool everything)>& visit) = 0;
  /// After load(): describes incomplete data that it dropped, for the server's log. Empty if there was none.
  virtual std::string load_warning() const { return {}; }
  /// `everything` takes the place of all that was written before. Each start does so first: what is read may be in a cache alone.
  virtual void begin(std::string everything, Done done) = 0;
  virtual void write(std::string changes, Done done) = 0;
  /// Nothing was written for a while.
  virtual void rest(Done done) = 0;
  /// For so many bytes of changes there is room now; instead of more, begin() is due.
  virtual size_t room() const = 0;

  // --- Segments, which spare a server with a long log the time to write all of it again. They are optional.
  virtual bool has_segments() const { return false; }
  /// Like write(), when there is no room. `outline` stands for all that was written before, but lacks its entries. load() uses it
  /// only once the earlier segments have been dropped.
  virtual void begin_segment(std::string /*outline*/, std::string changes, Done done) { write(std::move(changes), std::move(done)); }
  /// The entries in the oldest segment are not needed any more. begin() starts the first segment.
  virtual void drop_segment() {}

  // --- states, by the entry after which they were taken. A storage may keep none: then its log only grows
  /// Parts in order. An empty one ends the state, and only then it counts.
  virtual void write_state(LogIndex, std::string /*part*/, Done done) { done(tl::unexpected<StorageError>({kNoStates, true})); }
  virtual Result<std::unique_ptr<Parts>, StorageError> read_state(LogIndex) { return tl::unexpected<StorageError>({kNoStates, false}); }
  /// Like read_state(), but may leave it to Parts::broke_off() to report damage, instead of reading the whole state first.
  virtual Result<std::unique_ptr<Parts>, StorageError> stream_state(LogIndex index) { return read_state(index); }
  /// Parts of a state that has no end yet are dropped.
  virtual void give_up_state() {}
  /// For a person; empty: it has none.
  virtual std::string path_of_state(LogIndex) const { return {}; }
  /// Turns the snapshot at this index into a backup, which the storage never deletes or changes, and passes its path to `done`.
  /// By default the snapshot itself is the backup, so a storage that drops snapshots should override this.
  virtual void keep_backup(LogIndex index, const BackupDone& done) { done(path_of_state(index)); }
  /// Nobody needs older ones any more.
  virtual void drop_states_before(LogIndex) {}
  /// Deletes the snapshots after the first index and before the second.
  virtual void drop_states_between(LogIndex, LogIndex) {}

 private:
  static constexpr const char* kNoStates = "this storage does not support snapshots";
};

}  // namespace paxoscope
