#include "base/rules.h"

namespace paxoscope {

void Notes::add(uint8_t rule, ServerId server, const char* sentence, std::initializer_list<NoteValue> values) {
  if (notes_.size() >= kMaxNotes) return;
  PAXO_ASSERT(values.size() <= Note::kMaxValues);
  Note note{rule, server, sentence, 0, {}};
  for (const NoteValue& value : values) note.values[note.value_count++] = value;
  notes_.push_back(note);
}

}  // namespace paxoscope
