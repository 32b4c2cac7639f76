#include "pbft/lies.h"

#include <algorithm>
#include <memory>
#include <optional>
#include <type_traits>
#include <variant>

#include "base/overloaded.h"
#include "pbft/cluster.h"
#include "pbft/view_plan.h"

namespace paxoscope::pbft {
namespace {

constexpr LogIndex kFarIndex = 1'000'000;
/// Made-up requests are numbered from here on, so that they are not mistaken for a client's own.
constexpr uint32_t kFirstMadeUpNumber = 900'000;

template <class T>
std::vector<T> editable(const Entries<T>& list) {
  return {list.begin(), list.end()};
}

template <class T>
Entries<T> without_last(const Entries<T>& list) {
  std::vector<T> items = editable(list);
  items.pop_back();
  return shared_list(items);
}

/// Returns the request that the message names, or the last of several. It is null if there is none.
Command named_request(const Body& body) {
  const auto last = [](const auto& list) { return list.empty() ? nullptr : &*(list.end() - 1); };
  return std::visit(
      Overloaded{[](const Request& m) { return m.command; },
                 [](const PrePrepare& m) { return m.request.command; },
                 [](const Prepare& m) { return m.request; }, [](const Commit& m) { return m.request; },
                 [&](const ViewChange& m) {
                   const PreparedCertificate* certificate = last(m.certificates);
                   return certificate ? certificate->proposal.request.command : Command{};
                 },
                 [&](const NewView& m) {
                   const PrePrepare* proposal = last(m.proposals);
                   return proposal ? proposal->request.command : Command{};
                 },
                 [&](const Transfer& m) {
                   const CommitCertificate* certificate = last(m.commits);
                   return certificate ? certificate->request : Command{};
                 },
                 [](const auto&) { return Command{}; }},
      body);
}

/// Returns the request that the lie names, as Lie::request describes it.
std::optional<Request> choose_request(const Lie& lie, const Command& honest, const LiarMeans& means) {
  const std::string_view text = lie.request.view();
  for (auto envelope = means.requests.rbegin(); envelope != means.requests.rend(); ++envelope) {
    const auto* request = std::get_if<Request>(&envelope->letter.as<Message>().body);
    if (request != nullptr && (text.empty() ? request->command != honest : request->command.label() == text))
      return *request;
  }
  if (text.empty()) return std::nullopt;
  Request made_up{Command::make(1, kFirstMadeUpNumber + static_cast<uint32_t>(hash_of(text) % 65'536), text)};
  made_up.signature = Signature::forged(client_address(1), digest_of(made_up));
  return made_up;
}

/// Applies one lie, which possible_lies() has listed for the message.
class Liar {
 public:
  Liar(const Lie& lie, const LiarMeans& means, const std::optional<Request>& request)
      : lie_(lie), means_(means), request_(request.value_or(Request{})), has_request_(request.has_value()) {}

  template <class M>
  Body operator()(M message) const {
    alter(message);
    // A request keeps the signature of its client.
    if constexpr (!std::is_same_v<M, Request>)
      message.signature =
          sign_as(is(LieKind::forge) ? lie_.in_name_of : means_.key.identity(), digest_of(message));
    return message;
  }

 private:
  bool is(LieKind kind) const { return lie_.kind == kind; }

  Signature sign_as(ServerId signer, uint64_t digest) const {
    return signer == means_.key.identity() ? means_.key.sign(digest) : Signature::forged(signer, digest);
  }

  /// Returns `count` signatures of `voters`: the liar's own if it is one of them, and forged ones.
  Entries<Signature> invent_votes(ServerSet voters, uint32_t count, uint64_t digest) const {
    const ServerId self = means_.key.identity();
    std::vector<Signature> signatures;
    if (contains(voters, self)) signatures.push_back(sign_as(self, digest));
    for (const ServerId voter : servers_in(voters & ~server_bit(self)))
      if (signatures.size() < count) signatures.push_back(sign_as(voter, digest));
    return shared_list(signatures);
  }

  void shift_view(View& view) const {
    if (is(LieKind::next_view)) ++view;
    if (is(LieKind::previous_view)) --view;
  }

  void shift_index(LogIndex& index) const {
    if (is(LieKind::next_index)) ++index;
    if (is(LieKind::previous_index)) --index;
    if (is(LieKind::far_index)) index += kFarIndex - 1;
  }

  void alter(Status& message) const {
    const bool has_entered = message.entered == message.view;
    shift_view(message.view);
    message.entered = has_entered ? message.view : std::min(message.entered, message.view);
    shift_index(message.executed);
  }

  void alter(Request& message) const { message = request_; }

  void alter(PrePrepare& message) const {
    shift_view(message.view);
    shift_index(message.index);
    if (has_request_) message.request = request_;
  }

  void alter(Vote& message) const {
    shift_view(message.view);
    shift_index(message.index);
    if (has_request_) message.request = request_.command;
  }

  /// All liars report the same false result, so that their replies match.
  static void alter(Reply& message) { message.result = ShortText(message.result.view() == "9" ? "8" : "9"); }

  void alter(Checkpoint& message) const {
    shift_index(message.index);
    if (is(LieKind::corrupt_snapshot)) ++message.digest;
  }

  void alter(ViewChange& message) const {
    shift_view(message.view);
    if (is(LieKind::omit_certificate)) message.certificates = without_last(message.certificates);
    if (is(LieKind::invent_certificate)) invent_certificate(message);
  }

  /// Replaces the last certificate, or adds a first one, and dates it to the latest possible view.
  void invent_certificate(ViewChange& message) const {
    std::vector<PreparedCertificate> certificates = editable(message.certificates);
    if (certificates.empty()) certificates.push_back({{.index = message.checkpoint.index + 1}});
    PrePrepare proposal{std::max(message.view, View{2}) - 1, certificates.back().proposal.index, request_};
    const ServerId primary = primary_of(means_.members, proposal.view);
    proposal.signature = sign_as(primary, digest_of(proposal));
    const uint64_t digest = vote_digest(Phase::prepare, proposal.view, proposal.index, request_.command);
    certificates.back() = {
        proposal, invent_votes(means_.members & ~server_bit(primary), means_.bounds.quorum - 1, digest)};
    message.certificates = shared_list(certificates);
  }

  void alter(NewView& message) const {
    shift_view(message.view);
    if (is(LieKind::omit_certificate)) message.proposals = without_last(message.proposals);
    if (is(LieKind::other_request)) {
      std::vector<PrePrepare> proposals = editable(message.proposals);
      proposals.back().request = request_;
      proposals.back() = signed_by(means_.key, proposals.back());
      message.proposals = shared_list(proposals);
    }
    if (!is(LieKind::invent_certificate)) return;
    // The liar puts the certificate into its own ViewChange, and computes the proposals correctly from there.
    std::vector<ViewChange> view_changes = editable(message.view_changes);
    const auto is_own = [&](const ViewChange& other) {
      return other.signature.signer() == means_.key.identity();
    };
    const auto own = std::find_if(view_changes.begin(), view_changes.end(), is_own);
    if (own != view_changes.end()) std::rotate(view_changes.begin(), own, own + 1);
    ViewChange& first = view_changes.front();  // Of two certificates from one view, the first is chosen.
    invent_certificate(first);
    first.signature = sign_as(first.signature.signer(), digest_of(first));
    const Entries<ViewChange> altered = shared_list(view_changes);
    const Cluster cluster{.members = means_.members, .bounds = means_.bounds, .window = UINT16_MAX};
    message = plan_view(cluster, message.view, altered).to_message(means_.key, message.view, altered);
  }

  void alter(Transfer& message) const {
    if (is(LieKind::omit_certificate)) message.commits = without_last(message.commits);
    if (message.state != nullptr && (is(LieKind::corrupt_snapshot) || is(LieKind::invent_certificate)))
      return falsify_snapshot(message);
    if (!is(LieKind::other_request) && !is(LieKind::invent_certificate)) return;
    std::vector<CommitCertificate> commits = editable(message.commits);
    CommitCertificate& last = commits.back();
    last.request = request_.command;
    if (is(LieKind::invent_certificate))
      last.commits = invent_votes(means_.members, means_.bounds.quorum,
                                  vote_digest(Phase::commit, last.view, last.index, last.request));
    message.commits = shared_list(commits);
  }

  /// Changes one value in the snapshot. An invented proof then certifies the false digest.
  void falsify_snapshot(Transfer& message) const {
    KeyValues state = *message.state;
    const KeyValues::Row row = state.rows.empty() ? KeyValues::Row{ShortText("x"), {}} : state.rows.front();
    Command write{.open = Command::kNoSession, .text = row.key};
    write.text.append(row.value.view() == "9" ? "=8" : "=9");
    CheckpointProof& proof = message.checkpoint;
    apply_command(state, proof.index, write);
    message.state = std::make_shared<const KeyValues>(std::move(state));
    if (!is(LieKind::invent_certificate)) return;
    proof.digest = state_digest(*message.state);
    proof.signatures =
        invent_votes(means_.members, means_.bounds.quorum, digest_of(Checkpoint{proof.index, proof.digest}));
  }

  const Lie& lie_;
  const LiarMeans& means_;
  Request request_;  ///< The request that the lie names, if `has_request_`.
  bool has_request_;
};

/// Collects the lies that apply to a message, in the order of LieKind.
struct LieList {
  std::vector<LieKind> kinds = {};

  void add(LieKind kind, bool applies = true) {
    if (applies) kinds.push_back(kind);
  }
  void add_views(View view) {
    add(LieKind::next_view);
    add(LieKind::previous_view, view > 1);
  }
  void add_indexes(LogIndex index) {
    add(LieKind::next_index);
    add(LieKind::previous_index, index > 1);
    add(LieKind::far_index);
  }
  void add_agreement(View view, LogIndex index) {
    add(LieKind::other_request);
    add_views(view);
    add_indexes(index);
  }

  void operator()(const Status& message) {
    add_views(message.view);
    add_indexes(message.executed);
  }
  void operator()(const Request&) { add(LieKind::other_request); }
  void operator()(const PrePrepare& message) { add_agreement(message.view, message.index); }
  void operator()(const Vote& message) { add_agreement(message.view, message.index); }
  void operator()(const Reply&) { add(LieKind::wrong_reply); }
  void operator()(const Checkpoint& message) {
    add_indexes(message.index);
    add(LieKind::corrupt_snapshot);
  }
  void operator()(const ViewChange& message) {
    add_views(message.view);
    add(LieKind::omit_certificate, !message.certificates.empty());
    add(LieKind::invent_certificate);
  }
  void operator()(const NewView& message) {
    add(LieKind::other_request, !message.proposals.empty());
    add_views(message.view);
    add(LieKind::omit_certificate, !message.proposals.empty());
    add(LieKind::invent_certificate, !message.view_changes.empty());
  }
  void operator()(const Transfer& message) {
    add(LieKind::other_request, !message.commits.empty());
    add(LieKind::omit_certificate, !message.commits.empty());
    add(LieKind::invent_certificate, !message.commits.empty() || message.state != nullptr);
    add(LieKind::corrupt_snapshot, message.state != nullptr);
  }
};

}  // namespace

std::vector<LieKind> possible_lies(const Body& body) {
  LieList list;
  std::visit(list, body);
  list.add(LieKind::forge, !std::holds_alternative<Request>(body));
  return std::move(list.kinds);
}

Result<Body> tell_lie(const Body& body, const Lie& lie, const LiarMeans& means) {
  const std::vector<LieKind> possible = possible_lies(body);
  if (std::find(possible.begin(), possible.end(), lie.kind) == possible.end())
    return fail("this lie does not apply to this message");
  if (lie.kind == LieKind::forge &&
      (lie.in_name_of > kMaxServerId || !contains(means.members, lie.in_name_of) ||
       lie.in_name_of == means.key.identity()))
    return fail("a forged message must name another server of the cluster");

  const auto* transfer = std::get_if<Transfer>(&body);
  const bool invents_checkpoint = transfer != nullptr && transfer->state != nullptr;
  const bool needs_request = lie.kind == LieKind::other_request ||
                             (lie.kind == LieKind::invent_certificate && !invents_checkpoint) ||
                             (lie.kind == LieKind::forge && !lie.request.view().empty());
  std::optional<Request> request;
  if (needs_request) {
    request = choose_request(lie, named_request(body), means);
    if (!request) return fail("no client has signed another request; name one to make it up, such as y=2");
  }
  return std::visit(Liar(lie, means, request), body);
}

}  // namespace paxoscope::pbft
