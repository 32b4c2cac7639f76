// The hooks by which a replica reports the pseudo-code lines that it executes. Tracing never changes a run.
#pragma once

#include <concepts>
#include <cstdint>
#include <initializer_list>
#include <type_traits>

#include "base/ballot.h"
#include "base/types.h"

namespace paxoscope {

struct Command;      // replica/command.h
class LineRecorder;  // view/line_recorder.h

/// A value that a line read or wrote. It is formatted only while a recorder is attached.
struct LineValue {
  enum class Kind : uint8_t { number, boolean, text, server, servers, ballot, command };

  template <std::integral Number>
  LineValue(Number value)
      : kind(std::same_as<Number, bool> ? Kind::boolean : Kind::number),
        number(static_cast<uint64_t>(value)) {}
  LineValue(const char* value) : kind(Kind::text), pointer(value) {}
  LineValue(const Ballot& value) : kind(Kind::ballot), pointer(&value) {}
  LineValue(const Command& value) : kind(Kind::command), pointer(&value) {}
  LineValue(Kind value_kind, uint64_t value) : kind(value_kind), number(value) {}

  Kind kind;
  union {
    uint64_t number;
    const void* pointer;  ///< Valid until the end of the hook's expression.
  };
};

/// Shown as "B", or as "null" for 0.
inline LineValue line_server(ServerId id) {
  return {LineValue::Kind::server, id};
}
/// Shown as "{A, C}".
inline LineValue line_servers(ServerSet set) {
  return {LineValue::Kind::servers, set};
}

/// Where a hook stands in the C++ source. The page has no use for that, so there it is empty.
struct HookPlace {
#ifdef __EMSCRIPTEN__
  static constexpr HookPlace here() {
    return {};
  }
#else
  static constexpr HookPlace here(const char* file = __builtin_FILE(), int line = __builtin_LINE()) {
    return {file, line};
  }

  const char* file = "";
  int line = 0;
#endif
};

/// One server's connection to a recorder. The default is detached, and then each hook costs one branch.
/// A tracer is no part of a server's state, so it is neither hashed nor stored. A protocol calls it through
/// an Observer (observer.h).
class LineTracer {
 public:
  static constexpr bool kCompiled = true;
  using Values = std::initializer_list<LineValue>;

  LineTracer() = default;
  /// `recorder` must outlive every use of this tracer and of its copies.
  LineTracer(LineRecorder* recorder, ServerId server) : recorder_(recorder), server_(server) {}

  bool attached() const { return recorder_ != nullptr; }
  [[gnu::cold]] void statement(const char* id, const char* format, Values values,
                               HookPlace place = HookPlace::here()) const;
  /// Returns `enabled && holds`.
  [[gnu::cold]] bool condition(const char* id, bool enabled, bool holds, const char* format, Values values,
                               HookPlace place = HookPlace::here()) const;
  [[gnu::cold]] void skipped(const char* id, bool matters, const char* format, Values values,
                             HookPlace place = HookPlace::here()) const;

 private:
  LineRecorder* recorder_ = nullptr;
  ServerId server_ = 0;
};

/// Takes a LineTracer's place in real servers and in the library, where hooks compile to nothing.
struct NoLineTracer {
  static constexpr bool kCompiled = false;
  /// Accepts any value, because a user's entry type is no LineValue.
  struct Ignored {
    template <class Value>
    Ignored(const Value&) {}
  };
  using Values = std::initializer_list<Ignored>;

  NoLineTracer() = default;
  NoLineTracer(const LineTracer&) {}

  bool attached() const { return false; }
  void statement(const char*, const char*, Values) const {}
  bool condition(const char*, bool, bool, const char*, Values) const { return false; }
  void skipped(const char*, bool, const char*, Values) const {}
};

/// The tracer for a protocol whose log entries have type `Entry`: only the simulator's entries are traced.
template <class Entry>
using LineTracerFor = std::conditional_t<std::is_same_v<Entry, Command>, LineTracer, NoLineTracer>;

}  // namespace paxoscope
