#include "tests/scramble/scrambled_protocol.h"

#include <algorithm>
#include <utility>

#include "view/fields.h"
#include "view/observation.h"

namespace paxoscope::scramble {
namespace {

bool is_letter(char c) {
  return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z');
}

/// Scrambles the sentences of a protocol's narration, but neither its conditions nor its placeholders.
std::string scrambled_narration(std::string_view text) {
  std::string result;
  bool in_sentence = false;
  int depth = 0;
  for (size_t at = 0; at < text.size();) {
    const char c = text[at];
    if ((at == 0 || text[at - 1] == '\n') && c != ' ')
      in_sentence = std::string_view("=-~|<>").find(c) != std::string_view::npos;
    depth += static_cast<int>(c == '{' || c == '[') - static_cast<int>(c == '}' || c == ']');
    size_t end = at + 1;
    while (is_letter(c) && end < text.size() && is_letter(text[end])) ++end;
    const std::string_view piece = text.substr(at, end - at);
    result += in_sentence && depth == 0 ? scrambled(piece) : std::string(piece);
    at = end;
  }
  return result;
}

void scramble_fields(std::vector<Field>& fields) {
  for (Field& field : fields) {
    // These hold a client's command, which is data.
    const bool is_data = field.id == field_id::kValue || field.id == field_id::kAcceptedValue ||
                         field.id == field_id::kLearnedValue;
    field.name = scrambled(field.name);
    if (!is_data) field.value.text = scrambled(field.value.text);
  }
}

void scramble_server(ServerView& view) {
  for (std::string* text : {&view.role_text, &view.activity, &view.support}) *text = scrambled(*text);
  scramble_fields(view.fields);
  scramble_fields(view.details);
  for (CertificateView& certificate : view.certificates) certificate.name = scrambled(certificate.name);
  for (LogCell& cell : view.cells)
    if (cell.content == CellContent::no_op || cell.outcome == TransactionOutcome::aborted)
      cell.label = scrambled(cell.label);
}

template <class T>
Result<T> scrambled_error(Result<T> result) {
  if (!result) result.error().text = scrambled(result.error().text);
  return result;
}

void scramble_notes(const ScrambledProtocol& protocol, std::vector<Note>& notes, size_t first) {
  for (size_t i = first; i < notes.size(); ++i) {
    notes[i].sentence = protocol.scrambled_literal(notes[i].sentence);
    for (NoteValue& value : notes[i].values) value.name = protocol.scrambled_literal(value.name);
  }
}

class ScrambledDurable final : public Durable<Command> {
 public:
  /// Owns `original`.
  explicit ScrambledDurable(std::unique_ptr<Durable> original)
      : owned_(std::move(original)), original_(owned_.get()) {}
  /// A read-only view, for Replica::durable().
  ScrambledDurable() = default;
  const ScrambledDurable& view(const Durable& original) {
    original_ = &original;
    return *this;
  }
  static const Durable& original_of(const Durable& scrambled_durable) {
    return *static_cast<const ScrambledDurable&>(scrambled_durable).original_;
  }

  void describe(const LogWindow& window, ServerView& view) const override {
    original_->describe(window, view);
    scramble_server(view);
  }

  std::unique_ptr<Durable> copy() const override {
    return std::make_unique<ScrambledDurable>(original_->copy());
  }
  DiskFacts facts() const override { return original_->facts(); }
  const Command* at(LogIndex index) const override { return original_->at(index); }
  uint64_t identity(LogIndex index) const override { return original_->identity(index); }
  AttemptName attempt(LogIndex index) const override { return original_->attempt(index); }
  Snapshot snapshot() const override { return original_->snapshot(); }
  AcceptedLog accepted() const override { return original_->accepted(); }
  Epoch accepted_in(LogIndex index) const override { return original_->accepted_in(index); }
  Epoch created_in(LogIndex index) const override { return original_->created_in(index); }
  void configurations(std::vector<Configuration>& out) const override { original_->configurations(out); }
  void registers(std::vector<HeldValue>& held) const override { original_->registers(held); }
  void add_to(Hasher& hasher) const override { original_->add_to(hasher); }
  std::string bytes() const override { return original_->bytes(); }
  std::string changes(const Durable& before) const override {
    return original_->changes(original_of(before));
  }
  Result<void> apply(std::string_view changes) override { return scrambled_error(owned_->apply(changes)); }
  void learn_decided(const Durable& other) override { owned_->learn_decided(original_of(other)); }
  void forget() override { owned_->forget(); }
  QuorumSizes chosen_quorums(ConfigurationId id) const override { return original_->chosen_quorums(id); }

 private:
  std::unique_ptr<Durable> owned_;
  const Durable* original_ = nullptr;
};

class ScrambledReplica final : public Replica<Command> {
 public:
  ScrambledReplica(const ScrambledProtocol& protocol, std::unique_ptr<Replica> original)
      : protocol_(protocol), original_(std::move(original)) {}

  void take(Output<Command>& out) override {
    const size_t old_notes = out.notes.size();
    const size_t old_news = out.news.size();
    original_->take(out);
    scramble_notes(protocol_, out.notes, old_notes);
    for (size_t i = old_news; i < out.news.size(); ++i)
      out.news[i].reason = protocol_.scrambled_literal(out.news[i].reason);
  }
  void describe(const LogWindow& window, ServerView& view) const override {
    original_->describe(window, view);
    scramble_server(view);
  }
  Facts facts() const override {
    Facts facts = original_->facts();
    if (facts.broken != nullptr) facts.broken = protocol_.scrambled_literal(facts.broken);
    return facts;
  }
  Result<uint64_t> propose(const Command& entry) override {
    return scrambled_error(original_->propose(entry));
  }
  Result<uint64_t> read() override { return scrambled_error(original_->read()); }
  Result<uint64_t> reconfigure(const Command& entry, ServerSet members, ServerId leader) override {
    return scrambled_error(original_->reconfigure(entry, members, leader));
  }
  Result<void> compact(LogIndex index, Compaction how) override {
    return scrambled_error(original_->compact(index, how));
  }
  Result<void> choose_ballot(uint32_t number) override {
    return scrambled_error(original_->choose_ballot(number));
  }
  Result<uint64_t> reconfigure_with_quorums(const Command& entry, ServerSet members, ServerId leader,
                                            QuorumSizes sizes) override {
    return scrambled_error(original_->reconfigure_with_quorums(entry, members, leader, sizes));
  }
  Result<void> set_priority(uint32_t priority) override {
    return scrambled_error(original_->set_priority(priority));
  }
  Result<void> set_learners(ServerSet learners) override {
    return scrambled_error(original_->set_learners(learners));
  }

  std::unique_ptr<Replica> copy() const override {
    return std::make_unique<ScrambledReplica>(protocol_, original_->copy());
  }
  const Durable<Command>& durable() const override { return durable_.view(original_->durable()); }
  void tick(uint32_t ticks) override { original_->tick(ticks); }
  void completed(uint64_t write) override { original_->completed(write); }
  void deliver(const Envelope& message) override { original_->deliver(message); }
  Aims aims() const override { return original_->aims(); }
  Quorum quorum(LogIndex index) const override { return original_->quorum(index); }
  void add_to(Hasher& hasher) const override { original_->add_to(hasher); }
  void reconnected(ServerId peer) override { original_->reconnected(peer); }
  void fire(std::string_view timer) override { original_->fire(timer); }
  void set_resubmit(bool on) override { original_->set_resubmit(on); }
  void trace_lines(LineTracer tracer) override { original_->trace_lines(tracer); }
  ServerSet learners() const override { return original_->learners(); }
  void clock_starts_in(uint32_t ticks) override { original_->clock_starts_in(ticks); }
  bool fetch_decided(LogIndex applied, LogIndex last) override {
    return original_->fetch_decided(applied, last);
  }
  std::vector<FetchedEntries<Command>> take_fetched() override { return original_->take_fetched(); }
  std::span<const UnstoredAcceptance> unstored_acceptances() const override {
    return original_->unstored_acceptances();
  }
  bool only_relays(const Envelope& message) const override { return original_->only_relays(message); }
  bool open_attempts(std::vector<News<Command>>& open) const override {
    return original_->open_attempts(open);
  }
  bool defer_writes() override { return original_->defer_writes(); }
  void reseed(uint64_t seed) override { original_->reseed(seed); }
  void adopt_timestamp(const ChosenTimestamp& chosen) override { original_->adopt_timestamp(chosen); }

 private:
  const ScrambledProtocol& protocol_;
  std::unique_ptr<Replica> original_;
  mutable ScrambledDurable durable_;
};

class ScrambledClient final : public ProtocolClient {
 public:
  ScrambledClient(const ScrambledProtocol& protocol, std::unique_ptr<ProtocolClient> original)
      : protocol_(protocol), original_(std::move(original)) {}

  void take(ClientOutput& out) override {
    const size_t old_notes = out.notes.size();
    original_->take(out);
    scramble_notes(protocol_, out.notes, old_notes);
  }

  std::unique_ptr<ProtocolClient> copy() const override {
    return std::make_unique<ScrambledClient>(protocol_, original_->copy());
  }
  void request(const Command& command, ServerId first) override { original_->request(command, first); }
  void time_out() override { original_->time_out(); }
  void deliver(const Envelope& message) override { original_->deliver(message); }
  void trace_lines(LineTracer lines) override { original_->trace_lines(lines); }
  void describe(ClientProgress& view) const override { original_->describe(view); }
  void add_to(Hasher& hasher) const override { original_->add_to(hasher); }

 private:
  const ScrambledProtocol& protocol_;
  std::unique_ptr<ProtocolClient> original_;
};

std::unique_ptr<Durable<Command>> wrapped(std::unique_ptr<Durable<Command>> original) {
  if (original == nullptr) return nullptr;
  return std::make_unique<ScrambledDurable>(std::move(original));
}

}  // namespace

std::string scrambled(std::string_view text) {
  std::string result(text);
  for (auto word = result.begin(); word != result.end();) {
    word = std::find_if(word, result.end(), is_letter);
    const auto end = std::find_if_not(word, result.end(), is_letter);
    std::reverse(word, end);
    word = end;
  }
  return result;
}

ScrambledSupport::ScrambledSupport(const ScrambledProtocol& protocol, const ByzantineSupport& original)
    : protocol_(protocol), original_(original) {
  for (const char* phase : original.phases()) phases_.push_back(protocol.scrambled_literal(phase));
}

std::unique_ptr<ProtocolClient> ScrambledSupport::start_client(const Start& start) const {
  return std::make_unique<ScrambledClient>(protocol_, original_.start_client(start));
}

Result<Envelope> ScrambledSupport::tell(const Envelope& message, const Lie& lie,
                                        const LiarMeans& means) const {
  return scrambled_error(original_.tell(message, lie, means));
}

void ScrambledSupport::certificates(const Durable<Command>& storage,
                                    std::vector<HeldCertificate>& out) const {
  original_.certificates(ScrambledDurable::original_of(storage), out);
}

ScrambledProtocol::ScrambledProtocol(const Protocol<Command>& original)
    : original_(original),
      narration_(scrambled_narration(original.info().narration)),
      info_(original.info()) {
  ProtocolWords& words = info_.words;
  for (const char** text : {&info_.name, &words.epoch, &words.stop_sign, &words.joined, &words.chosen,
                            &words.ended, &words.decide, &words.final, &words.stored, &words.promise,
                            &words.leader, &words.uncertified, &words.certified})
    *text = scrambled_literal(*text);
  if (info_.extension != nullptr) info_.extension = scrambled_literal(info_.extension);
  if (info_.short_name != nullptr) info_.short_name = scrambled_literal(info_.short_name);
  for (const RuleInfo& rule : info_.rules)
    rules_.push_back({rule.id, scrambled_literal(rule.text), scrambled_literal(rule.source)});
  for (const SwitchInfo& one : info_.switches)
    switches_.push_back({one.id, one.kind, scrambled_literal(one.text)});
  info_.rules = rules_;
  info_.switches = switches_;
  info_.narration = narration_.c_str();
  if (const ByzantineSupport* support = original.byzantine()) support_.emplace(*this, *support);
}

const char* ScrambledProtocol::scrambled_literal(const char* literal) const {
  const auto [entry, is_new] = literals_.try_emplace(literal);
  if (is_new) entry->second = scrambled(literal);
  return entry->second.c_str();
}

std::unique_ptr<Durable<Command>> ScrambledProtocol::empty() const {
  return wrapped(original_.empty());
}

Result<std::unique_ptr<Replica<Command>>> ScrambledProtocol::start(const Start& start,
                                                                   const Durable<Command>& durable) const {
  auto replica = scrambled_error(original_.start(start, ScrambledDurable::original_of(durable)));
  if (replica) *replica = std::make_unique<ScrambledReplica>(*this, std::move(*replica));
  return replica;
}

MessageLabel ScrambledProtocol::label(const Envelope& message) const {
  MessageLabel label = original_.label(message);
  label.name = scrambled_literal(label.name);
  label.brief.format = scrambled_literal(label.brief.format);
  return label;
}

void ScrambledProtocol::describe(const Envelope& message, MessageView& view) const {
  original_.describe(message, view);
  for (std::string* text : {&view.value, &view.summary, &view.detail}) *text = scrambled(*text);
  scramble_fields(view.fields);
}

Result<std::unique_ptr<Durable<Command>>> ScrambledProtocol::read(std::string_view bytes) const {
  auto durable = scrambled_error(original_.read(bytes));
  if (durable) *durable = wrapped(std::move(*durable));
  return durable;
}

std::unique_ptr<Durable<Command>> ScrambledProtocol::preloaded(const InitialState<Command>& state) const {
  return wrapped(original_.preloaded(state));
}

}  // namespace paxoscope::scramble
