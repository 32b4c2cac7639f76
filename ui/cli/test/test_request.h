// The arguments of `paxoscope test`, checked before the program is built or started.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "play/player.h"
#include "session/tested_program.h"
#include "ui/cli/test_command.h"

namespace paxoscope::command {

struct TestRequest {
  TestArguments arguments = {};
  std::optional<testing::Part> part = {};  ///< Unset: the program's default.
  TimeUs budget_us = 0;                    ///< 0: no limit.
  testing::Recognizer recognizer = {};

  /// Calls prepare_program(), and shows a status line during a build.
  [[nodiscard]] Result<testing::TestedProgram> prepare() const;
  [[nodiscard]] testing::Subject subject_for(const testing::TestedProgram& program) const;
  /// Returns the plan that the flags ask for. Its election timeout has not been measured.
  [[nodiscard]] testing::TestPlan plan_for(const testing::FrontEnd& front_end,
                                           testing::Part default_part) const;
};

Result<TestRequest> read_test_request(TestArguments arguments);

/// Accepts a part's name, or the course's letter for it, with or without the lab's number: "log", "B", "3B".
std::optional<testing::Part> find_part(const std::string& text);

}  // namespace paxoscope::command
