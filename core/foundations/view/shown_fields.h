// How protocols show their messages and logs to a person.
#pragma once

#include "replica/codec.h"
#include "view/describe_text.h"
#include "view/fields.h"
#include "view/observation.h"

namespace paxoscope {

/// What each message of a kind is called.
struct MessageKind {
  MessageFamily family;
  const char* name;
  MessageTraits traits = {};
  const char* brief = "";  ///< MessageBrief::format
};

/// Whether an entry of any type only stands for a term in a scenario's initial log.
template <class T>
bool has_invented_command(const T& entry) {
  if constexpr (std::is_same_v<T, Command>) return is_placeholder(entry);
  return false;
}

template <class T>
CellContent content_of(const T& entry) {
  return has_invented_command(entry) ? CellContent::placeholder : CellContent::command;
}

/// The part of a log that the window wants; `view` says how long it is and what is gone. `fill(index, cell)`: what stands there;
/// false: nothing.
template <class Fill>
void show_log(const LogWindow& window, ServerView& view, Fill&& fill) {
  for (LogIndex index = window.first; index < window.first + window.count && index <= view.log_length; ++index) {
    LogCell cell;
    cell.index = index;
    if (index <= view.trimmed_to)
      cell.state = view.snapshot_to != 0 ? CellState::snapshot : CellState::trimmed;
    else if (!fill(index, cell))
      continue;
    view.cells.push_back(std::move(cell));
  }
}

/// An archive (replica/codec.h) that lists the named fields of a message. `Own` may show more of what only its protocol knows: ballots, entries, snapshots.
template <class Own>
class ShownFields : public Archive<Own> {
 public:
  static constexpr bool kReads = false;

  explicit ShownFields(MessageView& view) : view_(view) {}

  template <class V>
  void value(V& v) {
    if constexpr (detail::kVariant<V>)
      std::visit([&](auto& one) { value(one); }, v);
    else if constexpr (std::is_class_v<V> && !detail::kList<V> && !detail::kSequence<V> && !detail::kShared<V> && !std::is_convertible_v<V, std::string_view>)
      fields(own(), v);
  }
  /// Counts for the named fields up to the next call.
  Own& when(bool shown) {
    shown_ = shown;
    return own();
  }
  template <class V>
  Own& count(const char* name, V& v) { return add(name, count_value(static_cast<int64_t>(v))); }
  template <class V>
  Own& index(const char* name, V& v) { return add(name, index_value(v)); }
  Own& flag(const char* name, bool& v) { return add(name, boolean_value(v)); }
  Own& server(const char* name, ServerId& v) { return add(name, server_value(v)); }
  Own& servers(const char* name, ServerSet& v) { return add(name, servers_value(servers_of(v))); }

 protected:
  /// The name in a `fields` function is the field's ID, and also its label.
  Own& add(const char* name, FieldValue value) {
    if (shown_) add_field(view_, {name, name}, std::move(value));
    return own();
  }
  MessageView& view_;
  bool shown_ = true;

 private:
  Own& own() { return static_cast<Own&>(*this); }
};

/// Where that is all.
struct NamedFields final : ShownFields<NamedFields> {
  using ShownFields::ShownFields;
};

}  // namespace paxoscope
