#include "ui/arguments/option_readers.h"

#include <string>

#include "base/ascii.h"

namespace paxoscope::command {
namespace {

/// Removes leading zeros, which would make CLI11 read the number as octal.
std::string without_leading_zeros(std::string number) {
  const size_t first = number.find_first_not_of(" +-");
  while (first < number.size() && number[first] == '0' && is_ascii_digit(number[first + 1]))
    number.erase(first, 1);
  return number;
}

}  // namespace

void use_shared_readers(CLI::App& app) {
  for (CLI::Option* option : app.get_options()) {
    const std::string type = option->get_type_name();
    if (type.starts_with("INT") || type.starts_with("UINT")) option->transform(without_leading_zeros);
    if (option->check_lname("protocol") || option->check_lname("compare"))
      option->transform([](const std::string& name) { return ascii_lowercase(name); });
  }
  for (CLI::App* subcommand : app.get_subcommands({})) use_shared_readers(*subcommand);
}

}  // namespace paxoscope::command
