// Hashes an object's members, and has the compiler check that none is forgotten.
#pragma once

#include "base/hash.h"

/// In a member function, passes every data member of `*this` to one of Hasher's three functions:
///
///     PAXO_HASH_MEMBERS(hasher, add(term_, votes_), add_clock(deadline_), skip(config_));
///
/// The lists may come in any order, and any may be absent. Unless they name each member exactly once, the
/// call does not compile. The model checker treats states with equal hashes as one, so whatever can change a
/// later step belongs in `add`. The class must not have a base class with members.
#define PAXO_HASH_MEMBERS(hasher, ...) PAXO_HASH_LISTS(hasher, __VA_ARGS__, skip(), skip(), skip())

// NOLINTBEGIN(bugprone-macro-parentheses): the lists are member calls.
#define PAXO_HASH_LISTS(hasher, first, second, third, ...)                         \
  do {                                                                             \
    { PAXO_HASH_BIND(PAXO_NAMES_##first PAXO_NAMES_##second PAXO_NAMES_##third); } \
    hasher.first;                                                                  \
    hasher.second;                                                                 \
    hasher.third;                                                                  \
  } while (false)
// NOLINTEND(bugprone-macro-parentheses)

// A structured binding needs as many different names as the class has members.
#define PAXO_HASH_BIND(...) PAXO_HASH_BIND_AFTER_COMMA(__VA_ARGS__)
#define PAXO_HASH_BIND_AFTER_COMMA(empty, ...) [[maybe_unused]] const auto& [__VA_ARGS__] = *this
// NOLINTBEGIN(readability-identifier-naming): these end in the names of Hasher's functions.
#define PAXO_NAMES_add(...) __VA_OPT__(, __VA_ARGS__)
#define PAXO_NAMES_add_clock(...) __VA_OPT__(, __VA_ARGS__)
#define PAXO_NAMES_skip(...) __VA_OPT__(, __VA_ARGS__)
// NOLINTEND(readability-identifier-naming)
