// Every narration names only lines, operands and facts that exist, also in the sentences that few runs reach.
#include <doctest/doctest.h>

#include <algorithm>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "base/text.h"
#include "protocols.h"
#include "view/pseudo_code.h"
#include "world/step_facts.h"

namespace paxoscope::narration_texts_test {

/// Splits `text` at each `separator` that is outside all parentheses and braces.
std::vector<std::string> split(std::string_view text, std::string_view separator) {
  std::vector<std::string> parts(1);
  int depth = 0;
  for (size_t at = 0; at < text.size(); ++at) {
    if (depth == 0 && text.substr(at).starts_with(separator)) {
      parts.emplace_back();
      at += separator.size() - 1;
      continue;
    }
    depth += text[at] == '(' || text[at] == '{' ? 1 : text[at] == ')' || text[at] == '}' ? -1 : 0;
    parts.back() += text[at];
  }
  return parts;
}

/// Returns the lines of a narration, with their continuation lines joined.
std::vector<std::string> statements_of(std::string_view narration) {
  std::vector<std::string> statements;
  for (const std::string& line : split(narration, "\n")) {
    if (line.starts_with("  "))
      statements.back() += line.substr(1);
    else
      statements.push_back(line);
  }
  return statements;
}

class NarrationCheck {
 public:
  /// Accepts the lines of every variant that shares the narration, with and without its optimizations.
  explicit NarrationCheck(std::string_view narration) {
    for (const auto* protocol : protocols())
      if (narration == protocol->info().narration)
        for (const SwitchSet optimizations : {SwitchSet(), no_optimizations()})
          for (const CodeHandler& handler : pseudo_code_of(protocol->info(), "", optimizations).handlers)
            for (const CodeLine& line : handler.lines) ids_.insert(line.id);
  }

  std::vector<std::string> problems_in(std::string_view narration) {
    std::set<std::string> block_names;
    bool in_block = false;
    for (const std::string& statement : statements_of(narration)) {
      if (statement.empty()) in_block = false;
      if (statement.empty() || statement[0] == '#') continue;
      if (statement.starts_with("when ") || statement.starts_with("also ")) {
        if (in_block) problems_.push_back("no blank line before " + statement);
        in_block = true;
        names_.clear();
        check_conditions(statement.substr(5));
        block_names = names_;
      } else if (in_block && std::string_view("=-~|<>").find(statement[0]) != std::string_view::npos) {
        names_ = block_names;
        check_sentence(statement[0], statement.substr(2));
      } else {
        problems_.push_back("stray line " + statement);
      }
    }
    return problems_;
  }

 private:
  void check_sentence(char marker, std::string text) {
    if (text.starts_with('[')) {
      const std::string conditions = split(text, "] ")[0];
      check_conditions(conditions.substr(1));
      text.erase(0, conditions.size() + 2);
    }
    if (!text.ends_with(marker == '<' ? ',' : '.')) problems_.push_back("unfinished sentence " + text);
    for (size_t open = text.find('{'); open != std::string::npos; open = text.find('{', open + 1)) {
      const std::vector<std::string> forms =
          split(text.substr(open + 1, text.find('}', open) - open - 1), "|");
      if (forms.size() != 1 && forms.size() != 3) problems_.push_back("not a singular and a plural: " + text);
      check_value(forms[0]);
    }
  }

  void check_conditions(const std::string& conditions) {
    for (std::string condition : split(conditions, " ")) {
      condition.erase(0, condition.find_first_not_of("!^"));
      if (condition.starts_with('{')) {
        check_value(condition.substr(1, condition.size() - 2));
        continue;
      }
      const size_t open = std::min(condition.find('('), condition.size());
      std::string ids = condition.substr(0, open);
      if (ids.ends_with('+') || ids.ends_with('-') || ids.ends_with('!')) ids.pop_back();
      for (const std::string& id : split(ids, "|"))
        if (!ids_.contains(id)) problems_.push_back("unknown line " + id);
      if (open == condition.size()) continue;
      for (const std::string& name : split(condition.substr(open + 1, condition.size() - open - 2), ", "))
        names_.insert(name);
    }
  }

  void check_value(const std::string& value) {
    for (const char* symbol : {" = ", " < ", " > ", " + ", " - "}) {
      const std::vector<std::string> operands = split(value, symbol);
      if (operands.size() == 1) continue;
      if (operands.size() > 2) problems_.push_back("repeated operator in " + value);
      for (const std::string& operand : operands) check_value(operand);
      return;
    }
    const size_t open = value.find('(');
    if (open == std::string::npos) {
      const bool number = value.find_first_not_of("0123456789") == std::string::npos;
      if (!number && value != "lines" && !names_.contains(value) && !StepFacts::exists(value, 0))
        problems_.push_back("unknown name " + value);
      return;
    }
    const std::string function = value.substr(0, open);
    const std::vector<std::string> arguments = split(value.substr(open + 1, value.size() - open - 2), ", ");
    if (function == "last" || function == "all") {
      if (!names_.contains(arguments[0])) problems_.push_back("unbound name in " + value);
    } else if (function != "quoted" && !StepFacts::exists(function, arguments.size())) {
      problems_.push_back("unknown fact " + value);
    }
    for (const std::string& argument : arguments) check_value(argument);
  }

  std::set<std::string> ids_;
  std::set<std::string> names_;
  std::vector<std::string> problems_;
};

TEST_CASE("sentences: every protocol has a narration, which refers only to what exists") {
  for (const auto* protocol : protocols()) {
    const std::string_view narration = protocol->info().narration;
    CHECK_MESSAGE(narration.find("\nwhen ") != std::string_view::npos, protocol->info().id);
    for (const std::string& problem : NarrationCheck(narration).problems_in(narration))
      FAIL_CHECK(concat(protocol->info().id, ": ", problem));
  }
}

TEST_CASE("sentences: the check of a narration finds misspelt lines and names") {
  NarrationCheck check(find_protocol("raft")->info().narration);
  CHECK(check.problems_in("\nwhen vote.grant(vote) vote.grnat\n= {s} votes for {form} after {vote}\n") ==
        std::vector<std::string>{"unknown line vote.grnat",
                                 "unfinished sentence {s} votes for {form} after {vote}",
                                 "unknown name form"});
}

}  // namespace paxoscope::narration_texts_test
