#include "work/saved_assignment.h"

#include "base/hash.h"
#include "protocols.h"
#include "view/describe_text.h"
#include "work/line_archive.h"

namespace paxoscope {
namespace {

template <class Archive>
void visit_form(Archive& archive, AssignmentForm& form) {
  assignment::Assignment& choices = form.choices;
  archive.text(choices.title);
  archive.text(choices.description);
  archive.text(choices.protocol);
  archive.number(choices.servers);
  archive.number(choices.textbook);
  for (auto& rule : archive.list(choices.disabled_rules)) archive.text(rule);
  archive.number(choices.permissions);
  archive.number(choices.max_crashes);
  archive.number(choices.has_variants);
  archive.text(form.logs);
  archive.text(form.opening);
  archive.text(form.goal);
  archive.text(form.max_moves);
}

}  // namespace

WorkItem save_assignment(AssignmentForm form) {
  LineWriter writer;
  visit_form(writer, form);
  WorkSummary summary{.key = hex16(hash_of(writer.written)),
                      .kind = WorkKind::assignment,
                      .name = form.choices.title,
                      .protocol = form.choices.protocol};
  for (ServerId id = 1; id <= form.choices.servers; ++id)
    summary.sketch.servers.push_back({id, server_label(id)});
  return {std::move(summary), std::move(writer.written)};
}

Result<AssignmentForm> open_saved_assignment(const WorkItem& item) {
  LineReader reader(item.body);
  AssignmentForm form;
  visit_form(reader, form);
  if (reader.failed || find_protocol(form.choices.protocol) == nullptr ||
      form.choices.servers < assignment::kMinClusterSize ||
      form.choices.servers > assignment::kMaxClusterSize)
    return fail(kDamagedItem);
  return form;
}

}  // namespace paxoscope
