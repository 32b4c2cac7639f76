#include "ui/arguments/help.h"

#include <CLI/CLI.hpp>
#include <set>
#include <string>

#include "base/text.h"

namespace paxoscope::command {
namespace {

/// Returns a term with its description in a second column, which starts on the next line after a long term.
std::string help_entry(const std::string& term, const std::string& description) {
  constexpr size_t kDescriptionColumn = 30;
  const std::string line_break = "\n" + std::string(kDescriptionColumn, ' ');
  std::string text = "  " + term;
  text += text.size() < kDescriptionColumn ? std::string(kDescriptionColumn - text.size(), ' ') : line_break;
  for (const char character : description) text += character == '\n' ? line_break : std::string(1, character);
  return text + "\n";
}

/// Lists the options in the order of their declaration, because the set is ordered by memory address.
std::string help_relation(const CLI::App& command, const char* label, const std::set<CLI::Option*>& related) {
  const std::set<const CLI::Option*> members(related.begin(), related.end());
  std::string text = members.empty() ? "" : label;
  for (const CLI::Option* option : command.get_options())
    if (members.contains(option)) text += " " + option->get_name();
  return text;
}

bool takes_many_values(const CLI::Option& option) {
  return option.get_expected_max() > 1;
}

/// Returns, for example, "--count UINT:INT in [1 - 9]=3 Excludes: --all".
std::string help_term(const CLI::App& command, const CLI::Option& option) {
  std::string text = option.nonpositional() ? option.get_name(false, true) : option.get_name();
  if (option.get_expected_max() != 0) {
    text += " " + option.get_type_name();
    if (!option.get_default_str().empty()) text += "=" + option.get_default_str();
    if (takes_many_values(option)) text += " ...";
    if (option.get_required()) text += " REQUIRED";
  }
  return concat(text, help_relation(command, " Needs:", option.get_needs()),
                help_relation(command, " Excludes:", option.get_excludes()));
}

std::string help_usage(const CLI::App& command, const std::string& name) {
  std::string text = concat("Usage: ", name, " [OPTIONS]");
  for (const CLI::Option* option : command.get_options()) {
    if (option->nonpositional()) continue;
    const std::string word = option->get_name() + (takes_many_values(*option) ? "..." : "");
    text += option->get_required() ? " " + word : concat(" [", word, "]");
  }
  return text + (command.get_require_subcommand_min() != 0 ? " SUBCOMMAND\n" : "\n");
}

std::string help_section(const std::string& heading, const std::string& entries) {
  return entries.empty() ? "" : concat("\n", heading, ":\n", entries);
}

std::string help_text(const CLI::App& command, const std::string& name) {
  std::string positionals;
  for (const CLI::Option* option : command.get_options())
    if (!option->nonpositional())
      positionals += help_entry(help_term(command, *option), option->get_description());
  std::string text = concat(command.get_description(), "\n", help_usage(command, name),
                            help_section("Positionals", positionals));

  for (const std::string& group : command.get_groups()) {
    if (group.empty()) continue;  // CLI11 hides these options.
    std::string options;
    for (const CLI::Option* option : command.get_options())
      if (option->nonpositional() && option->get_group() == group)
        options += help_entry(help_term(command, *option), option->get_description());
    text += help_section(group == CLI::OptionDefaults().get_group() ? "Options" : group, options);
  }

  std::string subcommands;
  for (const CLI::App* subcommand : command.get_subcommands({}))
    subcommands += help_entry(subcommand->get_name(), subcommand->get_description());
  text += help_section("Subcommands", subcommands);
  return command.get_footer().empty() ? text : concat(text, "\n", command.get_footer(), "\n");
}

}  // namespace

void use_fixed_help_layout(CLI::App& app) {
  app.formatter_fn([](const CLI::App* command, const std::string& name, CLI::AppFormatMode) {
    return help_text(*command, name);
  });
}

}  // namespace paxoscope::command
