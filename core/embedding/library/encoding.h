// Converts messages and entries to bytes and back. A struct takes part by listing its members:
//   template <class A> void fields(A& a, KeyValue& m) { a(m.key, m.value); }
#pragma once

#include <string>
#include <string_view>

#include "base/result.h"
#include "replica/codec.h"

namespace paxoscope {

/// Returns the bytes of `value`. They are the same on every platform.
template <class Value>
std::string to_bytes(const Value& value) {
  ByteWriter writer;
  writer.value(value);
  return writer.take();
}

/// Reverses to_bytes(). Fails if `bytes` is anything other than one whole value.
template <class Value>
Result<Value> from_bytes(std::string_view bytes) {
  if constexpr (requires { Value::check_version(bytes).error().text; })
    if (Result<void> known = Value::check_version(bytes); !known) return tl::unexpected<Error>(known.error());
  Value value{};
  Reader reader(bytes);
  reader.value(value);
  if (!reader.done()) return fail("the bytes are truncated, or encode a value of another type");
  return value;
}

}  // namespace paxoscope
