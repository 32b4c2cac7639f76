// Disks and messages of a protocol that gives its structs `fields` (replica/codec.h): bytes, hashes and copies come from them.
#pragma once

#include <algorithm>

#include "replica/changes.h"
#include "replica/replica.h"
#include "storage/outbox.h"

namespace paxoscope {

/// The page sends nothing and keeps nothing: what writes and reads bytes would weigh there, and nobody would call it.
#ifdef __EMSCRIPTEN__
inline constexpr bool kHasBytes = false;
#else
inline constexpr bool kHasBytes = true;
#endif

/// Finds a value of type S among fields; it does not look into lists.
template <class S>
class Finder final : public Archive<Finder<S>> {
 public:
  static constexpr bool kReads = false;

  const S* found = nullptr;

  template <class V>
  void value(const V& v) {
    if constexpr (std::is_same_v<V, S>) {
      found = &v;
    } else if constexpr (detail::kShared<V>) {
      if (v) value(*v);
    } else if constexpr (detail::kVariant<V>) {
      std::visit([&](const auto& one) { value(one); }, v);
    } else if constexpr (!detail::kWhole<V> && !detail::kSequence<V>) {
      fields(*this, const_cast<V&>(v));
    }
  }
};

/// Finds the first real server's entry that is not a no-op, also in lists.
template <class T>
class EntryFinder final : public Archive<EntryFinder<T>> {
 public:
  static constexpr bool kReads = false;

  const T* found = nullptr;

  template <class V>
  void value(const V& v) {
    if (found != nullptr) return;
    if constexpr (std::is_same_v<V, T>) {
      if (!v.bytes().empty()) found = &v;
    } else if constexpr (detail::kList<V>) {
      for (auto one = v.begin(); one != v.end() && found == nullptr; ++one) value(*one);
    } else if constexpr (detail::kVariant<V>) {
      std::visit([&](const auto& one) { value(one); }, v);
    } else if constexpr (!detail::kWhole<V> && !detail::kCompared<V>) {
      fields(*this, const_cast<V&>(v));
    }
  }
};

/// Writes like ByteWriter, but puts a no-op in the place of each entry of type T.
template <class T>
class OutlineWriter final : public Writing<OutlineWriter<T>> {
 public:
  void number(uint64_t value, size_t size) { out_.number(value, size); }
  void text(std::string_view text) { out_.text(text); }
  std::string take() { return out_.take(); }

  friend void fields(OutlineWriter& writer, T&) { writer.out_.value(T{}); }

 private:
  ByteWriter out_;
};

/// A storage of type S: its own, or the one inside a running replica. `Own` derives from it.
template <class T, class Own, class S>
class CodedDurable : public Durable<T> {
 public:
  explicit CodedDurable(S own) : own_(std::move(own)) {}
  /// Shows what it is told to see().
  CodedDurable() = default;
  const Own& see(const S& storage) {
    seen_ = &storage;
    return static_cast<const Own&>(*this);
  }
  const S& storage() const { return own_ ? *own_ : *seen_; }

  std::unique_ptr<Durable<T>> copy() const override { return std::make_unique<Own>(storage()); }
  std::string bytes() const override {
    ByteWriter out;
    if constexpr (kHasBytes) out.value(storage());
    return out.take();
  }
  std::string outline() const override {
    if constexpr (requires(const T& entry) { entry.bytes().empty(); }) {
      OutlineWriter<T> out;
      out.value(storage());
      return out.take();
    }
    return bytes();
  }
  std::string changes(const Durable<T>& before) const override {
    if constexpr (kHasBytes) return ChangeWriter(static_cast<const CodedDurable&>(before).storage(), storage()).take();
    return {};
  }
  Result<void> apply(std::string_view changes) override {
    if constexpr (kHasBytes) {
      ChangeReader in(changes);
      in.value(own());
      if (in.done()) return {};
    }
    return fail("the stored changes are corrupt or belong to another protocol");
  }

 protected:
  S& own() { return *own_; }

 private:
  std::optional<S> own_;
  const S* seen_ = nullptr;
};

/// A running server inside its replica `Own`. M: its messages; D: its disk, a CodedDurable.
/// `Server::kTalksToItself` says whether it sends messages to itself, which are then handled at once.
template <class T, class Own, class Server, class M, class D>
class CodedReplica : public Replica<T> {
 public:
  CodedReplica(Server server, const Start& start)
      : server_(std::move(server)), tick_us_(start.options.tick_us), explains_(start.explain) {}
  const Server& server() const { return server_; }

  std::unique_ptr<Replica<T>> copy() const override { return std::make_unique<Own>(static_cast<const Own&>(*this)); }
  void tick(uint32_t ticks) override { server_.tick(ticks); }
  void completed(uint64_t write) override { server_.completed(write); }
  void deliver(const Envelope& message) override { server_.handle(message.letter.template as<M>()); }
  /// All but the news.
  void take(Output<T>& out) override {
    const auto take = [&](std::vector<M>& said) { server_.take_outgoing(said); };
    if constexpr (Server::kTalksToItself)
      take_for_others(server_.config().id, letters_.open(), take, [&](const M& message) { server_.handle(message); });
    else
      take(letters_.open());
    letters_.hand_out(out.messages);
    out.write = server_.written();
    if (explains_) out.notes = server_.take_notes();
  }
  const Durable<T>& durable() const override { return durable_.see(server_.storage()); }
  void add_to(Hasher& hasher) const override { server_.add_to(hasher); }
  bool defer_writes() override {
    constexpr bool kCanDefer = requires(Server& server) { server.defer_writes(); };
    if constexpr (kCanDefer) server_.defer_writes();
    return kCanDefer;
  }

 protected:
  /// Returns whether a request may have got or lost its place in the log since the last call. That takes a write or a new request.
  template <class Request>
  bool may_have_new_places(const std::vector<Request>& waiting) {
    const std::pair<uint64_t, uint64_t> now(server_.written(), waiting.empty() ? 0 : waiting.back().number);
    return std::exchange(placed_, now) != now;
  }

  Server server_;
  TimeUs tick_us_;
  bool explains_;

 private:
  std::pair<uint64_t, uint64_t> placed_;  ///< The newest write and the newest request, at the last call of may_have_new_places().
  mutable D durable_;
  Letters<M> letters_;
};

/// Lets time pass at a server: ticks in which no timer fires cost it nothing.
template <class Server>
void pass_ticks(Server& server, uint32_t ticks) {
  while (ticks > 0) {
    const uint32_t quiet = std::min(ticks, server.ticks_to_next_timer() - 1);
    if (quiet > 0) server.pass_quiet_ticks(quiet);
    ticks -= quiet;
    if (ticks == 0) return;
    server.tick();
    --ticks;
  }
}

/// Messages of type M, and disks of type D, a CodedDurable of storage S.
template <class T, class M, class D, class S>
class CodedProtocol : public Protocol<T> {
 public:
  void add_to(const Envelope& message, Hasher& hasher) const override { HashWriter(hasher).value(message.letter.as<M>()); }
  std::string bytes(const Envelope& message) const override {
    ByteWriter out;
    if constexpr (kHasBytes) out.value(message.letter.as<M>());
    return out.take();
  }
  const typename StateOf<T>::Type* state_in(const Envelope& message) const override {
    Finder<typename StateOf<T>::Type> finder;
    if constexpr (kHasBytes) finder.value(message.letter.as<M>());
    return finder.found;
  }
  const T* first_entry_in(const Envelope& message) const override {
    EntryFinder<T> finder;
    if constexpr (requires(const T& entry) { entry.bytes().empty(); }) finder.value(message.letter.as<M>());
    return finder.found;
  }
  Result<Envelope> read_message(std::string_view bytes) const override {
    Letters<M> letters;
    Reader in(bytes);
    if constexpr (kHasBytes) in.value(letters.open().emplace_back());
    if (!kHasBytes || !in.done()) return fail("the bytes are not a valid message for " + std::string(this->info().name));
    std::vector<Envelope> one;
    letters.hand_out(one);
    return one.front();
  }
  Result<std::unique_ptr<Durable<T>>> read(std::string_view bytes) const override {
    S storage;
    Reader in(bytes);
    if constexpr (kHasBytes) in.value(storage);
    if (!kHasBytes || !in.done()) return fail("the bytes are not valid stored state for " + std::string(this->info().name));
    return std::make_unique<D>(std::move(storage));
  }
};

}  // namespace paxoscope
