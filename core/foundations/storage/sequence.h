// The interface that OmniPaxos and Raft require of a log, so that an application can supply its own.
#pragma once

#include <concepts>
#include <cstdint>
#include <type_traits>

#include "base/types.h"
#include "storage/entries.h"
#include "storage/memory_sequence.h"

namespace paxoscope {

/// A log of entries of type T. Indexes start at 1, and ranges are half-open. MemorySequence documents each
/// operation. Changes must become durable atomically with the next commit() of the state that accompanies the
/// log.
template <class S, class T>
concept Sequence = std::copyable<S> && std::same_as<typename S::Entry, T> &&
    requires(S log, const S view, LogIndex index, const T& entry, const Entries<T>& entries) {
  { view.length() } -> std::same_as<LogIndex>;
  { view.trimmed_to() } -> std::same_as<LogIndex>;
  { view.at(index) } -> std::convertible_to<const T&>;
  { view.slice(index, index) } -> std::same_as<Entries<T>>;
  log.append(entry);
  log.append(entries);
  log.append(entries, uint32_t{0});
  log.truncate(index);
  log.trim(index);
  log.reset_to(index);
};

namespace detail {
template <class EntryOrLog>
struct LogOf {
  using Type = MemorySequence<EntryOrLog>;
};
template <class Log>
requires Sequence<Log, typename Log::Entry>
struct LogOf<Log> {
  using Type = Log;
};
}  // namespace detail

/// The log that the first argument of a `Storage` template names: a Sequence names itself, and an entry type
/// names the default log, MemorySequence.
template <class EntryOrLog>
using LogOf = typename detail::LogOf<EntryOrLog>::Type;

/// The shorter of the `Storage` arguments that name `Log`.
template <class Log>
using StorageArgument =
    std::conditional_t<std::same_as<Log, MemorySequence<typename Log::Entry>>, typename Log::Entry, Log>;

/// `A` and `B` are the two spellings of the default log, T and MemorySequence<T>.
template <class A, class B>
concept SameLog = !std::same_as<A, B> && std::same_as<LogOf<A>, LogOf<B>>;

}  // namespace paxoscope
