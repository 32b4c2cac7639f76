// Replaces a primary: asks for views, collects ViewChanges, and starts or verifies a new view (Z7 to Z9).
// Its decisions, and why they are safe, are in view_change_rules.h.
#pragma once

#include <span>
#include <vector>

#include "pbft/context.h"

namespace paxoscope::pbft {

class ViewChanger {
 public:
  /// After a restart during a view change, rebuilds the server's own ViewChange.
  void restore(Context& context);
  /// Stops voting, and sends ViewChange for a view above Storage::view.
  void ask_for(Context& context, View view);
  void handle(Context& context, const ViewChange& message);
  void handle(Context& context, const NewView& message);

  /// Returns each server's newest ViewChange for a view that this server has not entered, by signer.
  std::span<const ViewChange> view_changes() const { return view_changes_; }
  /// Returns null if there is none from this server.
  const ViewChange* newest_from(ServerId server) const;
  /// Returns how many servers have asked for `view` or a later one.
  uint32_t count_asking(View view) const;
  void add_to(Hasher& hasher) const;

 private:
  void keep(const ViewChange& message);
  void join_if_outnumbered(Context& context);
  void try_start_view(Context& context);
  /// Server::react then calls Agreement::resume, which accepts the proposals of the NewView.
  void enter(Context& context, const NewView& message);

  std::vector<ViewChange> view_changes_;
};

}  // namespace paxoscope::pbft
