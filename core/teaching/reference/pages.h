// The reference as data: one page per protocol, the glossary and the invariants. The app, the search index
// and the printable HTML are all built from these pages.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "view/pseudo_code.h"

namespace paxoscope::reference {

inline constexpr std::string_view kGlossaryPage = "glossary";
inline constexpr std::string_view kInvariantsPage = "invariants";

enum class SectionKind : uint8_t {
  terms,
  state,
  messages,
  rules,
  invariants,
  differences,
  pseudo_code,
  textbook,
  optimizations,
  properties
};

/// One item of a section. All fields are plain text.
struct Row {
  std::string name;    ///< A term, variable, message name or rule code.
  std::string text;    ///< What it is or does.
  std::string detail;  ///< A second line: synonyms, storage class, fields or source. May be empty.
  std::vector<std::string> aliases = {};  ///< Other names under which the search finds the row.
  std::string heading = {};               ///< A rule's short title. Empty for other rows.
  std::vector<CodeLine> code = {};        ///< A handler's pseudo-code. Empty for other rows.
  std::string_view published_name = {};   ///< See RuleTitle.
  std::string_view source = {};           ///< A rule's paper and section, with which `detail` begins.
};

struct Section {
  SectionKind kind = SectionKind::terms;
  std::string title;
  std::string note;  ///< Shown before the rows. May be empty.
  std::vector<Row> rows = {};
};

struct Page {
  std::string id;  ///< A protocol ID, kGlossaryPage or kInvariantsPage.
  std::string title;
  std::string summary;
  std::string source;  ///< The paper that the page follows. May be empty.
  std::vector<Section> sections = {};
};

/// A position in the reference.
struct Location {
  const Page* page = nullptr;
  const Row* row = nullptr;  ///< Null for the top of the page.
};

/// Returns all pages in display order. There are none until the page has fetched the glossary and
/// the sheets, and then they never change.
const std::vector<Page>& pages();

/// Returns the page with this ID, or null. A protocol variant such as "raft-prevote" yields its protocol's
/// page.
const Page* find_page(std::string_view id);

/// Locates rule `code` ("F5") on the page of `protocol`. Either member of the result is null if it is
/// unknown.
Location find_rule(std::string_view protocol, std::string_view code);

}  // namespace paxoscope::reference
