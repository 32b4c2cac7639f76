// Passes collected notes to a callback that takes a rule, a sentence and a list of values.
#pragma once

#include <concepts>
#include <initializer_list>

#include "base/rules.h"

namespace paxoscope {

template <class Callback, class Rule>
concept NoteCallback = std::invocable<Callback&, Rule, const char*, std::initializer_list<NoteValue>>;

/// Calls `callback` with each note in `notes`, and empties `notes`.
template <class Rule, NoteCallback<Rule> Callback>
void forward_notes(Notes& notes, Callback& callback) {
  static_assert(Note::kMaxValues == 5);
  for (const Note& note : notes.take()) {
    const NoteValue* v = note.values;
    // An initializer_list cannot be built with a length that is known only at run time.
    const auto call = [&](std::initializer_list<NoteValue> values) {
      if (values.size() == note.value_count) callback(static_cast<Rule>(note.rule), note.sentence, values);
    };
    call({});
    call({v[0]});
    call({v[0], v[1]});
    call({v[0], v[1], v[2]});
    call({v[0], v[1], v[2], v[3]});
    call({v[0], v[1], v[2], v[3], v[4]});
  }
}

}  // namespace paxoscope
