// The Setup panel's initial logs: their text, its meaning, and the verdict on it.
#pragma once

#include <string>
#include <vector>

#include "engine/file/setup_edit.h"
#include "notation/translator/log_reader.h"
#include "replica/protocol_info.h"
#include "ui/views/common/fields.h"

namespace paxoscope::ui {

class TypedLogs {
 public:
  static constexpr char kFieldName[] = "Initial logs as terms";

  /// Replaces the text with one line for each log.
  void assign(const std::vector<InitialLog>& logs);
  /// Reads the text in the notation for `protocol`. If every log begins with one of `names`, it belongs to
  /// that server. Call it after any of these has changed.
  void parse(const ProtocolInfo& protocol, const std::vector<std::string>& names);
  /// Returns whether the last parse() found one of its names before every log.
  [[nodiscard]] bool uses_server_names() const { return uses_server_names_; }
  /// Draws the text box with a preview of its entries. Returns true if the user has changed the text.
  bool edit(Fields& fields, bool has_keyboard);
  /// Judges the logs as those of `world`. Call it after the text, the cluster or the protocol has changed.
  void judge(const WorldConfig& world, const ProtocolInfo& protocol);
  /// Returns the height of the verdict at this width; 0 if there is none.
  [[nodiscard]] float verdict_height(float width) const;
  void draw_verdict(Context& context, const Rect& area);

  /// Returns the logs up to the first syntax error.
  [[nodiscard]] const std::vector<InitialLog>& logs() const { return logs_; }
  /// Returns why the logs cannot be run; empty if they can. Impossible logs can be run.
  [[nodiscard]] std::string error() const { return status_ == Status::error ? message_ : ""; }

 private:
  enum class Status : uint8_t { empty, possible, unknown, impossible, error };

  void report(Status status, size_t line, const std::string& message);
  /// Returns whether the verdict answers if the logs are possible, and so has a Reveal button.
  [[nodiscard]] bool is_question() const { return status_ != Status::empty && status_ != Status::error; }
  [[nodiscard]] bool hides_verdict() const { return is_question() && !revealed_; }
  [[nodiscard]] std::string shown_verdict() const;
  void draw_preview(const Rect& area) const;

  std::string text_;
  std::vector<std::string> names_;
  bool uses_server_names_ = false;
  std::vector<InitialLog> logs_;
  std::vector<size_t> lines_;  ///< The line of each log, counted from 1.
  std::vector<notation::SkippedText> skipped_;
  std::optional<CommandConflict> conflict_;
  std::string syntax_warning_;
  std::string syntax_error_;
  size_t syntax_error_line_ = 0;
  Status status_ = Status::empty;
  std::string message_;
  size_t marked_line_ = 0;
  bool revealed_ = false;       ///< It lasts until the text or the protocol changes.
  bool has_acceptors_ = false;  ///< The protocol takes acceptors' states instead of logs.
};

}  // namespace paxoscope::ui
