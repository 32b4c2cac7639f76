// Storing My work: several windows, failed writes, damaged items, and the exported file.
#include <doctest/doctest.h>

#include <algorithm>
#include <set>

#include "base/text.h"
#include "engine/run/run_inputs.h"
#include "scenarios/builtin.h"
#include "tests/files.h"
#include "tests/required.h"
#include "work/autosave.h"
#include "work/saved_assignment.h"
#include "work/saved_run.h"
#include "work/work_directory.h"
#include "work/work_file.h"

namespace paxoscope::work_library_test {

using Lineage = Autosave::Lineage;

WorkItem item_named(const std::string& name) {
  AssignmentForm form;
  form.choices.title = name;
  form.choices.protocol = "raft";
  form.goal = "one\r\ntwo \\n";
  return save_assignment(form);
}

/// Returns the names in alphabetical order, with "?" for an unreadable item.
std::string names_in(const WorkLibrary& library) {
  std::multiset<std::string> sorted;
  for (const WorkLibrary::Entry* entry : library.list())
    sorted.insert(entry->summary ? entry->summary->name : "?");
  std::string names;
  for (const std::string& name : sorted) append_item(names, " ", name);
  return names;
}

struct Window {
  explicit Window(const std::filesystem::path& path) : directory(path) { directory.load_changes(library); }
  void edit(const std::string& name, Lineage lineage = Lineage::edited) {
    autosave.update(item_named(name), lineage, 1, library);
    directory.store_changes(library);
  }

  WorkDirectory directory;
  WorkLibrary library;
  Autosave autosave;
};

TEST_CASE("my work: an edit replaces its item, and two windows that edit one item keep both versions") {
  const test::Scratch scratch;
  const std::filesystem::path path = scratch.file("work");
  Window first(path);
  first.autosave.begin(item_named("blank"));
  first.edit("blank");
  CHECK_FALSE(std::filesystem::exists(path));
  first.edit("a");
  first.edit("ab");
  Window second(path);
  CHECK(names_in(second.library) == "ab");
  second.autosave.begin(item_named("ab"));
  first.edit("abc");
  second.edit("abd");
  first.directory.load_changes(first.library);
  CHECK(names_in(first.library) == "abc abd");
  CHECK(names_in(Window(path).library) == "abc abd");
}

TEST_CASE("my work: starting over, and passing through another item's contents, leave that item alone") {
  const test::Scratch scratch;
  Window window(scratch.file(""));
  window.edit("a");
  window.edit("b", Lineage::derived);
  window.autosave.begin(item_named("blank"));
  window.edit("a");
  window.edit("ac");
  CHECK(names_in(Window(scratch.file("")).library) == "a ac b");
}

TEST_CASE("my work: after failed writes, the old version stays stored until a later one is") {
  WorkLibrary library;
  const std::string old_key = item_named("a").summary.key;
  library.note_stored(old_key, write_work_item(item_named("a")));
  library.put(item_named("b"), old_key);
  for (const WorkWrite& write : library.take_writes()) library.finish_write(write.key, "It is full.");
  CHECK(library.failed_count() == 1);
  CHECK(library.take_writes().empty());
  library.put(item_named("c"), item_named("b").summary.key);
  const std::vector<WorkWrite> writes = library.take_writes();
  REQUIRE(writes.size() == 1);
  CHECK(std::count(writes[0].obsolete.begin(), writes[0].obsolete.end(), old_key) == 1);
  CHECK(library.error() == "It is full.");
  library.finish_write(writes[0].key, "");
  CHECK(library.error().empty());
}

TEST_CASE("my work: a directory that cannot be written is reported, and a damaged file hides nothing") {
  const test::Scratch scratch;
  scratch.write("file", "in the way");
  Window blocked(scratch.file("file/work"));
  blocked.edit("a");
  CHECK(blocked.library.error().find("cannot be written") != std::string::npos);
  CHECK(names_in(blocked.library) == "a");

  scratch.write("broken.item", "Paxoscope work item 1\n");
  Window window(scratch.file(""));
  window.edit("a");
  CHECK(names_in(Window(scratch.file("")).library) == "? a");
}

TEST_CASE("my work: any truncated or altered item is refused, and a newer one says so") {
  const std::string text = write_work_item(item_named("a"));
  CHECK(required(open_saved_assignment(required(read_work_item(text)))).goal == "one\r\ntwo \\n");
  for (size_t at = 0; at < text.size(); ++at) {
    std::string altered = text;
    altered[at] ^= 1;
    CHECK_FALSE(read_work_item(altered));
    CHECK_FALSE(read_work_item(text.substr(0, at)));
  }
  CHECK(read_work_item("Paxoscope work item 3\n").error().text.find("newer version") != std::string::npos);
  WorkItem escaping = item_named("a");
  escaping.summary.key = "../../0123456789";
  CHECK_FALSE(read_work_item(write_work_item(escaping)));
}

TEST_CASE("my work: an import adds what is intact, counts the rest and never overwrites") {
  WorkLibrary source;
  for (const char* name : {"a", "b", "c"}) source.put(item_named(name));
  const std::string file = required(export_work(source.list()));
  const auto outcome = [](const std::string& text, WorkLibrary library = {}) {
    const Result<ImportedWork> imported = import_work(text, library);
    return imported ? concat(imported->added, " ", imported->known, " ", imported->unreadable)
                    : imported.error().text;
  };
  CHECK(write_work_item(item_named({"a\0b", 3})).find('\0') == std::string::npos);
  CHECK(outcome(file) == "3 0 0");
  CHECK(outcome(file, source) == "0 3 0");
  CHECK(outcome(file.substr(0, file.size() - 1)) == "3 0 0");
  CHECK(outcome(file.substr(0, file.size() - 9)) == "2 0 1");
  CHECK(outcome(file.substr(0, file.rfind('\n', file.size() - 2))) == "2 0 1");
  std::string mailed = "\xef\xbb\xbf";
  for (const char character : file) mailed += character == '\n' ? " \r\n \r\n" : std::string(1, character);
  CHECK(outcome(mailed) == "3 0 0");
  CHECK(outcome("title = \"x\"\n").starts_with("This file was not exported"));
  CHECK(outcome(std::string("\xff\xfeP\0", 4)).ends_with("save the file as UTF-8."));
  CHECK(outcome("Paxoscope work file 2\n0\n").find("newer version") != std::string::npos);
  CHECK(outcome("Paxoscope work file 1\n5001\n").starts_with("This file has too many items"));
  CHECK_FALSE(check_work_file_size(kMaxWorkFileBytes + 1));
}

/// Imports a file that holds `item` into the directory, and returns how many items were added.
size_t import_item(const WorkItem& item, const std::filesystem::path& path) {
  WorkLibrary source;
  source.put(item);
  Window window(path);
  const ImportedWork imported = required(import_work(required(export_work(source.list())), window.library));
  window.directory.store_changes(window.library);
  return imported.added;
}

TEST_CASE("my work: an import keeps each version of an item once, in either order and whatever its key") {
  const std::unique_ptr<Run> run = required(start_run(find_builtin("lab")->toml, {}));
  const WorkItem experiment = required(save_run(*run, nullptr));
  const auto experiment_named = [&](const char* name) {
    return required(rename_saved_run(experiment, name));
  };
  for (auto [first, later] : {std::pair{item_named("a"), item_named("b")},
                              std::pair{experiment_named("a"), experiment_named("b")}}) {
    later.summary.key = first.summary.key;
    for (const auto& [own, other] : {std::pair{first, later}, std::pair{later, first}}) {
      const test::Scratch scratch;
      const std::filesystem::path path = scratch.file("work");
      Window window(path);
      window.library.put(own);
      window.directory.store_changes(window.library);
      CHECK(import_item(other, path) == 1);
      CHECK(import_item(other, path) == 0);
      CHECK(import_item(own, path) == 0);
      const Window reopened(path);
      CHECK(names_in(reopened.library) == "a b");
      // An editor finds an item by the key of its contents, so an edit must not replace the other version.
      CHECK(required(reopened.library.read(first.summary.key)).summary.name == "a");
    }
  }
}

TEST_CASE("my work: an import keeps items apart that differ only in a later version's field") {
  const test::Scratch scratch;
  const std::unique_ptr<Run> run = required(start_run(find_builtin("lab")->toml, {}));
  for (const WorkItem& known : {item_named("a"), required(save_run(*run, nullptr))}) {
    for (const char* appended : {"", "one\n", "another\n"}) {
      WorkItem item = known;
      item.body += appended;
      CHECK(import_item(item, scratch.file("work")) == 1);
      CHECK(import_item(item, scratch.file("work")) == 0);
    }
  }
}

TEST_CASE("my work: an import numbers a version of the same name, and passes on that it was handed out") {
  const test::Scratch scratch;
  const std::filesystem::path path = scratch.file("work");
  WorkItem first = item_named("a");
  AssignmentForm form = required(open_saved_assignment(first));
  form.goal = "another";
  const WorkItem later = save_assignment(form);
  CHECK(import_item(first, path) == 1);
  CHECK(import_item(later, path) == 1);
  CHECK(required(Window(path).library.read(later.summary.key)).summary.namesakes == 1);
  for (const bool is_handed_out : {true, false}) {
    first.summary.is_handed_out = is_handed_out;
    CHECK(import_item(first, path) == 0);
    CHECK(required(Window(path).library.read(first.summary.key)).summary.is_handed_out);
  }
}

}  // namespace paxoscope::work_library_test
