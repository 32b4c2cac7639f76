// What the servers of the register say to each other, themselves included.
#pragma once

#include <variant>

#include "quorum_register/values.h"

namespace paxoscope::quorum_register {

/// "What do you hold?" (A1, A2). Leaves once the start in Message::operation is durable: otherwise an answer to an earlier
/// start could count for a later one.
template <class K>
struct Query {
  K key;
  Session session;
};
/// Reports, promises nothing: what it says may be lost with the sender's next crash.
template <class V>
struct QueryAnswer {
  Written<V> written;
  bool repeated = false;  ///< the session's request was stored here before
};

/// "Hold this, unless you hold something newer" (A1, A2, A3). Leaves once the start in its timestamp is durable.
template <class V, class K>
struct Store {
  K key;
  Written<V> written;
};
/// Leaves once that value, or the newer one, is durable.
struct StoreAnswer {};

template <class A, class K> void fields(A& a, Query<K>& m) { a(m.key, m.session); }
template <class A, class V> void fields(A& a, QueryAnswer<V>& m) { a(m.written, m.repeated); }
template <class A, class V, class K> void fields(A& a, Store<V, K>& m) { a(m.key, m.written); }
template <class A> void fields(A&, StoreAnswer&) {}

template <class V, class K>
using Body = std::variant<Query<K>, QueryAnswer<V>, Store<V, K>, StoreAnswer>;

template <class V, class K>
struct Message {
  ServerId from = 0;
  ServerId to = 0;
  uint64_t operation = 0;  ///< of the coordinator: its start << 32 | the request's number there (A3)
  Body<V, K> body;

  void add_to(Hasher& hasher) const { HashWriter(hasher).value(*this); }
};
template <class A, class V, class K> void fields(A& a, Message<V, K>& m) { a.id(m.from).id(m.to)(m.operation, m.body); }

}  // namespace paxoscope::quorum_register
