#include "reference/search_terms.h"

#include <algorithm>
#include <map>
#include <span>
#include <utility>

#include "reference/pages.h"

namespace paxoscope::reference {
namespace {

/// Function words, the fragments that contractions leave, and the padding around a question.
constexpr std::string_view kIgnoredWords =
    "a about actually also am an and another any anybody anyone anything anyway are aren arent as at "
    "basically be because been being between both bother but by can cannot cant confused could couldn d did "
    "didn didnt do does doesn doesnt doing don dont dummies each either eli5 else english ever explain "
    "explanation for from get give got guys had happen has hasn have haven he hello help here hi how hows i "
    "if im in into intuition intuitively is isn isnt it its itself just kinda let like ll m may me mean "
    "might must my of ok okay on onto or our please pls quite rather re really s shall should shouldn so "
    "some somebody somehow someone something stuff such suddenly supposed t than thanks that the their them "
    "themselves then there these they thing this those though to u understand us ve very want was wasn we "
    "were what whats when where whether which who whom whose why will with wonder wont would wouldn you your";

constexpr std::string_view kGenericWords =
    "able actual advantage after again algorithm all allow already always anymore approach around ask avoid "
    "away back bad based basic before benefit best better big bit briefly call calculate care case cause "
    "come compute concept "
    "correctly current deal define definition describe downside drawback during easy end enough ensure "
    "entire even every everybody everyone everything exactly example exist few find fine first go going good "
    "guy handle idea important inside instead issue keep kind know learn lesson life little long look lot "
    "main make many matter mechanism middle more most much necessary need never no nobody normal not nothing "
    "now off often once one only other out over overview own part people plain point possible prevent "
    "problem property protocol purpose put quick real reason require right run said say see seem sense "
    "several short "
    "show simple simply situation solve sometimes somewhere start stay still sure system take talk tell "
    "terribly think through together too topic try type under until up use used useful using usually way "
    "well while whole without word work world worth wrong yet";

/// The first word of each row stands for the words and phrases that follow it.
constexpr std::string_view kEverydayWords[] = {
    "server, node, machine, replica, computer, peer, host, process, box",
    "region, datacentre, datacenter, data centre, data center",
    "leader, master, boss, in charge, leadership, lead",
    "follower, slave, secondary",
    "crash, die, dies, died, dying, dead, death, fail, failure, kill, go down, goes down, went down, going "
    "down, is down, are down, be down, offline, outage, power cut, power loss, loses power, power goes out, "
    "stops working, stops responding, is gone",
    "restart, reboot, boot, come back, came back, back up, back online, wake up, revive, rejoin, reconnect",
    "partition, network split, netsplit, network is split, network gets split, cluster splits, cluster is "
    "split, cut off, disconnect, isolate, unplug, network breaks, network is cut, split in two, split in "
    "half",
    "choose, chosen, chose, pick, select",
    "lose, lost, loss, drop, vanish, disappear, go missing, goes missing",
    "tie, a draw, tied, ties, split vote, vote is split, same number of votes, equal votes",
    "lie, lies, lied, lying, liar, malicious, traitor, evil, cheat, dishonest, hacked, hacker, compromised, "
    "attacker, rogue, misbehave, adversary",
    "byzantine, bft",
    "disk, stable storage, hard drive, fsync, flush, ssd, persist, persistent, durable, save",
    "lag, behind, straggler",
    "stale, outdated, out of date",
    "old, older, previous, earlier, former, prior",
    "majority, more than half",
    "term, epoch",
    "howmany, how many, complexity",
    "remove, decommission, retire, kick out",
    "timeout, time out, timer",
    "random, randomize, randomness",
    "twice, duplicate, double, two times, more than once, deduplicate",
    "retry, resend, try again, retransmit, resubmit",
    "reply, response, respond, answer, hear back",
    "acknowledge, ack",
    "differ, different, diff, versus, vs, compare, comparison, distinguish",
    "detect, detector, notice, realize, find out, figure out, discover",
    "block, stuck, hang, stall, freeze",
    "tolerate, tolerant, survive, withstand",
    "repair, fix, reconcile",
    "conflict, diverge, mismatch, inconsistent, disagree, out of sync",
    "discard, delete, throw away, thrown away, erase, get rid of, garbage collect, clean up, trim, prune",
    "overwrite, overwritten, roll back, rollback, undo, undone, revert",
    "grow, how big can, too big, too large, too long, huge, fill up",
    "forever, endless, infinite, indefinitely",
    "concurrent, simultaneous, at the same time, at once",
    "compete, duel, fight, outbid, preempt, interrupt",
    "overlap, intersect",
    "reject, refuse, deny, say no",
    "ballot, proposal number, round number, ballot number, proposal id",
    "drift, skew",
    "replace, swap",
    "replicate, copy",
    "write, written, wrote, update",
    "send, sent",
    "succeed, success, successful",
    "decide, decision",
    "propose, proposal",
    "recover, recovery",
    "deliver, delivery",
    "safe, safety",
    "high, higher, highest",
    "fast, faster, speed",
    "broadcast, multicast",
    "two, 2",
    "three, 3",
    "four, 4",
    "five, 5",
    "six, 6",
    "seven, 7",
    "eight, 8",
    "2pc, two phase commit, 2 phase commit",
    "3pc, three phase commit, 3 phase commit",
    "3f, 3f 1, 3f plus 1, two thirds, one third",
    "2f, 2f 1, 2f plus 1",
    "odd, even number, odd number, uneven",
    "happenedbefore, happened before",
    "exactlyonce, exactly once, at most once, at least once",
    "uptodate, up to date",
    "noop, no op, empty entry, dummy entry, blank entry",
    "multipaxos, multi paxos",
    "omnipaxos, omni paxos, omni",
    "vr, viewstamped replication, viewstamped, vsr",
    "checkquorum, check quorum",
    "pseudocode, pseudo code",
    "wipe, lose disk, loses its disk, disk is lost, disk loss, disk fails, disk failure, amnesia",
    "heartbeat, heart beat, ping, keepalive",
    "practice, practise, quiz, exercise",
    "assignment, homework, coursework",
    "revise, cram, recap, study",
    "teacher, lecturer, instructor, professor",
    "slide, powerpoint, keynote, beamer",
    "lms, moodle, canvas, ilias, blackboard",
};

/// Strips the endings that plain questions vary most. NormalizedText has already removed plurals.
std::string stem_of(std::string word) {
  constexpr size_t kMinStem = 3;
  constexpr std::pair<std::string_view, std::string_view> kEndings[] = {
      {"bility", "ble"}, {"isation", "ise"}, {"uration", "ure"}, {"ality", "al"}, {"ency", "ent"},
      {"ence", "ent"},   {"ance", "ant"},    {"ement", "e"},     {"tion", "t"},   {"sion", "s"},
      {"ied", "y"},      {"ing", ""},        {"ed", ""},         {"aly", "al"},   {"ely", "e"},
      {"tly", "t"},      {"sly", "s"},       {"mly", "m"},       {"gly", "g"},    {"kly", "k"}};
  for (const auto& [ending, replacement] : kEndings) {
    if (!word.ends_with(ending) || word.size() - ending.size() + replacement.size() < kMinStem) continue;
    word.replace(word.size() - ending.size(), ending.size(), replacement);
    break;
  }
  while (word.size() > kMinStem && word.back() == 'e') word.pop_back();
  if (word.size() > kMinStem && word.back() == word[word.size() - 2]) word.pop_back();  // committed, commit
  return word;
}

std::vector<SearchTerm> stemmed_words(std::string_view text) {
  const NormalizedText normalized(text);
  std::vector<SearchTerm> words;
  for (const TextRange range : normalized.word_ranges())
    words.push_back({stem_of(std::string(normalized.word(words.size()))), range});
  return words;
}

/// What the tables above say about one stem.
struct WordUse {
  struct Phrase {
    std::vector<SearchTerm> words;
    std::string replacement;
  };

  bool ignored = false;
  bool generic = false;
  std::vector<Phrase> phrases;  ///< The everyday words and phrases that start with the stem.
};

/// Makes "commit index" stand for commitIndex. Names with a stop word or a generic one are left alone,
/// because "vote for" rarely means votedFor.
void add_spaced_name(std::string_view name, std::map<std::string, WordUse>& uses) {
  std::string spaced;
  for (const char c : name) {
    if (c >= 'A' && c <= 'Z') spaced += ' ';
    spaced += c;
  }
  const std::vector<SearchTerm> whole = stemmed_words(name), words = stemmed_words(spaced);
  if (whole.size() != 1 || words.size() < 2) return;
  for (const SearchTerm& word : words)
    if (const WordUse& use = uses[word.stem]; use.ignored || use.generic) return;
  uses[words.front().stem].phrases.push_back({words, whole.front().stem});
}

std::map<std::string, WordUse> collect_word_uses() {
  std::map<std::string, WordUse> uses;
  for (const SearchTerm& word : stemmed_words(kIgnoredWords)) uses[word.stem].ignored = true;
  for (const SearchTerm& word : stemmed_words(kGenericWords)) uses[word.stem].generic = true;
  for (const std::string_view row : kEverydayWords) {
    const std::string replacement = stemmed_words(row).front().stem;
    for (const std::string_view phrase : split_list(row, ',')) {
      const std::vector<SearchTerm> words = stemmed_words(phrase);
      uses[words.front().stem].phrases.push_back({words, replacement});
    }
  }
  for (const Page& page : pages())
    for (const Section& section : page.sections)
      if (section.kind == SectionKind::state || section.kind == SectionKind::messages)
        for (const Row& row : section.rows) add_spaced_name(row.name, uses);
  return uses;
}

bool starts_with_terms(std::span<const SearchTerm> terms, std::span<const SearchTerm> phrase) {
  return phrase.size() <= terms.size() &&
         std::equal(phrase.begin(), phrase.end(), terms.begin(),
                    [](const SearchTerm& a, const SearchTerm& b) { return a.stem == b.stem; });
}

}  // namespace

std::vector<SearchTerm> search_terms(std::string_view text) {
  static const std::map<std::string, WordUse> kUses = collect_word_uses();
  static const WordUse kOrdinaryWord;
  const std::vector<SearchTerm> words = stemmed_words(text);
  std::vector<SearchTerm> terms;
  for (size_t i = 0; i < words.size(); ++i) {
    const auto found = kUses.find(words[i].stem);
    const WordUse& use = found != kUses.end() ? found->second : kOrdinaryWord;
    const WordUse::Phrase* longest = nullptr;
    for (const WordUse::Phrase& phrase : use.phrases) {
      if (longest != nullptr && phrase.words.size() <= longest->words.size()) continue;
      if (starts_with_terms(std::span(words).subspan(i), phrase.words)) longest = &phrase;
    }
    if (longest != nullptr) {
      const size_t begin = words[i].source.begin;
      i += longest->words.size() - 1;
      terms.push_back({longest->replacement, {begin, words[i].source.end}});
    } else if (!use.ignored) {
      terms.push_back({words[i].stem, words[i].source, use.generic});
    }
  }
  return terms;
}

std::vector<std::pair<std::string, std::string>> everyday_stems() {
  std::vector<std::pair<std::string, std::string>> stems;
  for (const auto& [stem, use] : collect_word_uses())
    for (const WordUse::Phrase& phrase : use.phrases)
      if (phrase.words.size() == 1) stems.emplace_back(stem, phrase.replacement);
  return stems;
}

QuestionIntent intent_of(std::string_view question) {
  const NormalizedText text(question);
  const auto has_any = [&](std::string_view phrases) {
    const std::vector<std::string_view> list = split_list(phrases, ',');
    return std::any_of(list.begin(), list.end(), [&](std::string_view phrase) {
      return !text.find(NormalizedText(phrase), false).empty();
    });
  };
  if (has_any("why, how come, when can, when may, when must, when does, when is"))
    return QuestionIntent::reason;
  if (has_any("what is, what are, what's a, what's an, what exactly, mean, meaning, define, definition"))
    return QuestionIntent::definition;
  return has_any("do I, can I, how to, where is, lab, simulate, simulator") ? QuestionIntent::instructions
                                                                            : QuestionIntent::explanation;
}

}  // namespace paxoscope::reference
