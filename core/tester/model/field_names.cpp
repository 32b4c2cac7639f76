#include "model/field_names.h"

#include <initializer_list>

#include "base/ascii.h"
#include "base/text.h"

namespace paxoscope::testing {

namespace {

struct FieldSpelling {
  FieldRole role;
  std::string_view names;  ///< Separated by spaces.
};

/// The names of Figures 2 and 13 of the paper, which are also the keys of --field.
constexpr FieldSpelling kPaperSpellings[] = {
    {FieldRole::term, "term"},
    {FieldRole::last_index, "lastlogindex"},
    {FieldRole::last_term, "lastlogterm"},
    {FieldRole::granted, "votegranted"},
    {FieldRole::prev_index, "prevlogindex"},
    {FieldRole::prev_term, "prevlogterm"},
    {FieldRole::entries, "entries"},
    {FieldRole::leader_commit, "leadercommit"},
    {FieldRole::success, "success"},
    {FieldRole::snapshot_index, "lastincludedindex"},
    {FieldRole::snapshot_term, "lastincludedterm"},
    {FieldRole::entry_terms, "entryterm"},
    {FieldRole::pre_vote, "prevote"},
};

/// These are compared without the words that say whose field it is.
constexpr FieldSpelling kWholeSpellings[] = {
    {FieldRole::term,
     "term currentterm curterm currterm myterm termid termnum termnumber replyterm responseterm respterm "
     "requestterm reqterm"},
    {FieldRole::entries,
     "entries entry entrys ents log logs logentries logentry logentrys newentries newentry newlog newlogs "
     "newlogentries appendentries appendlogs entrylist loglist entriestoappend logitems records commands "
     "cmds"},
    {FieldRole::entry_terms, "terms entryterms entriesterm entriesterms logterms commandterms"},
    {FieldRole::granted, "vote voted isvote isvoted votefor votegiven givevote getvote voteresult support"},
    {FieldRole::success,
     "ok isok succ accept accepted isaccept isaccepted agree agreed isagree approve approved appended match "
     "matched ismatch logmatch logmatched logok consistent"},
    {FieldRole::rejected, "reject rejected isreject isrejected refuse refused denied fail failed"},
    {FieldRole::objection,
     "conflict isconflict hasconflict conflictvalid mismatch logmismatch inconsistent loginconsistent stale "
     "outdated outofdate expired ignored"},
    {FieldRole::result_code,
     "err error errcode errorcode errno code status statuscode result resultcode retcode appendresult "
     "appendstatus appendstate appenderr voteerr votestatus votestate"},
    {FieldRole::pre_vote, "pre ispre preelection ispreelection trial istrial dryrun isdryrun probe isprobe"},
};

/// These are also compared without the words "log" and "entry".
constexpr FieldSpelling kPositionSpellings[] = {
    {FieldRole::prev_index, "previndex previd indexprev priorindex indexbefore indexbeforenewentries"},
    {FieldRole::prev_term, "prevterm termprev priorterm termbefore termbeforenewentries previndexterm"},
    {FieldRole::last_index, "lastindex lastid latestindex indexoflast"},
    {FieldRole::last_term, "lastterm latestterm termoflast lastindexterm"},
    {FieldRole::snapshot_index,
     "lastincludedindex lastincludeindex lastinclindex includedindex snapshotindex snapindex "
     "lastsnapshotindex "
     "snapshotlastindex snapshotlastincludedindex"},
    {FieldRole::snapshot_term,
     "lastincludedterm lastincludeterm lastinclterm includedterm snapshotterm snapterm lastsnapshotterm "
     "snapshotlastterm snapshotlastincludedterm"},
    {FieldRole::leader_commit,
     "commit commitindex commitid committed committedindex commited commitedindex highestcommittedindex "
     "lastcommit lastcommitindex lastcommitted lastcommittedindex"},
    {FieldRole::match_index, "matchindex matchedindex lastmatchindex lastmatchedindex"},
};

template <size_t kCount>
FieldRole role_in(const FieldSpelling (&spellings)[kCount], std::string_view name) {
  const std::string word = concat(" ", name, " ");
  for (const FieldSpelling& spelling : spellings)
    if (concat(" ", spelling.names, " ").find(word) != std::string::npos) return spelling.role;
  return FieldRole::none;
}

void replace_words(std::string& name, std::initializer_list<std::string_view> words, std::string_view by) {
  for (std::string_view word : words)
    if (const size_t at = name.find(word); at != std::string::npos) name.replace(at, word.size(), by);
}

FieldRole variant_role(std::string name) {
  const auto has = [&](std::string_view part) { return name.find(part) != std::string::npos; };
  if (has("prevote")) return FieldRole::pre_vote;
  if (name == "leader" || name == "leaderid" || name == "leaderidx") return FieldRole::leader_id;
  if (has("grant") && !has("not")) return FieldRole::granted;
  if ((has("succes") || has("suces") || has("succeed")) && !has("not") && !has("unsuc"))
    return FieldRole::success;

  if (!has("snap")) replace_words(name, {"leaders", "candidates"}, "");
  replace_words(name, {"leader", "candidate", "follower", "voter", "sender", "server", "peer", "node"}, "");
  if (const FieldRole role = role_in(kWholeSpellings, name); role != FieldRole::none) return role;

  replace_words(name, {"idx"}, "index");
  replace_words(name, {"previous", "preceding", "prv"}, "prev");
  if (name.starts_with("pre") && !name.starts_with("prev")) name.insert(3, "v");
  replace_words(name, {"log", "entry"}, "");
  return role_in(kPositionSpellings, name);
}

}  // namespace

std::string fold_name(std::string_view name) {
  std::string folded;
  for (const char c : name)
    if (is_ascii_alphanumeric(c) || static_cast<unsigned char>(c) >= 0x80) folded += ascii_lower(c);
  return folded;
}

Result<void> FieldNames::add(std::string_view assignment) {
  const size_t equals = assignment.find('=');
  const std::string name = equals == std::string_view::npos ? "" : fold_name(assignment.substr(equals + 1));
  if (name.empty())
    return fail(concat("--field needs FIELD=NAME, such as prevlogindex=Before, but got ", quote(assignment)));
  const std::string_view field = assignment.substr(0, equals);
  const FieldRole role = role_in(kPaperSpellings, fold_name(field));
  if (role == FieldRole::none) {
    std::string known;
    for (const FieldSpelling& spelling : kPaperSpellings)
      known += concat(known.empty() ? "" : ", ", spelling.names);
    return fail(concat("--field does not know the field ", quote(field), "; choose one of ", known));
  }
  user_roles_[name] = role;
  cache_.clear();
  return {};
}

FieldMeaning FieldNames::meaning(std::string_view name) {
  if (const auto cached = cache_.find(name); cached != cache_.end()) return cached->second;
  const std::string folded = fold_name(name);
  FieldMeaning found{role_in(kPaperSpellings, folded), FieldMeaning::Rank::paper};
  if (const auto user = user_roles_.find(folded); user != user_roles_.end())
    found = {user->second, FieldMeaning::Rank::user};
  else if (found.role == FieldRole::none)
    found = {variant_role(folded), FieldMeaning::Rank::variant};
  cache_.emplace(name, found);
  return found;
}

}  // namespace paxoscope::testing
