#include "notation/normalizer.h"

#include <algorithm>
#include <utility>

#include "base/ascii.h"
#include "base/decode_text.h"
#include "base/typography.h"
#include "base/words.h"

namespace paxoscope::notation {
namespace {

/// Each group is a plain form, and then the spellings that it replaces. The first match counts.
constexpr std::string_view kSpellings =
    " ** ` \ufeff \u00ad \u200c \u200d \u200e \u200f \u2060 \u2061 \u200b \ufe0f </sub> </sup> \\( \\)\n"
    "-> → ⟶ ⇒ ⟹ ↦ ⇾ ➔ ➝ ➞ ➜ ⇢ ↝ ⇝ \uf0e0 \uf0ae \\rightarrow \\longrightarrow \\Rightarrow \\to\n"
    "<- ← ⟵ ⇐ \uf0df \uf0ac \\leftarrow \\gets\n"
    "-/-> ↛ ⇏ \\nrightarrow \\not\\to \\not\\rightarrow\n"
    ":= ≔\n|| ∥ ‖ \\parallel \\|\n| ∣ ├ ┤\n' ′ ʹ ´\n'' ″\n.. …\n⊥ ⟂ \\bot \\perp\n"
    "< &lt; \\langle \\<\n> &gt; \\rangle \\>\n_ \\_\n^ <sup>\n[ \\[\n] \\]\n{ \\{\n} \\}\n- \\-\n. \\.\n"
    "ff ﬀ\nfi ﬁ\nfl ﬂ\nffi ﬃ\nffl ﬄ\nh ℎ\ni ᵢ\nj ⱼ\nk ₖ\nx ₓ";
constexpr std::u16string_view kSuperscripts = u"⁰¹²³⁴⁵⁶⁷⁸⁹";

bool is_unprintable(uint32_t code) {
  return (code < 0x20 && code != '\t') || (code >= 0x7f && code < 0xa0) || code == 0xfffd ||
         (code >= 0x202a && code <= 0x202e) || (code >= 0x2066 && code <= 0x2069);
}

class Normalizer {
 public:
  explicit Normalizer(std::string_view typed) : rest_(typed) {}

  NormalLine run() {
    uint32_t column = 0;
    while (!rest_.empty()) {
      const std::string_view before = rest_;
      const size_t start = line_.text.size();
      const std::string_view replacement = take_piece();
      const std::string_view typed = before.substr(0, before.size() - rest_.size());
      const bool is_ascii = (typed[0] & 0x80) == 0, is_invisible = line_.text.size() == start && !is_ascii;
      line_.columns.resize(line_.text.size(), column);
      line_.spellings.resize(line_.text.size());
      if (line_.text.size() > start)
        line_.spellings[start] = is_ascii && typed.size() > 1 ? replacement : typed;
      if (typed == "\t") column |= 7;
      if (!is_invisible)
        for (const char byte : typed) column += (byte & 0xc0) != 0x80 ? 1 : 0;
    }
    line_.columns.push_back(column);
    remove_math_delimiters();
    for (const char mark : {'*', '_'}) remove_emphasis(mark);
    return std::move(line_);
  }

 private:
  [[nodiscard]] bool follows_digit() const {
    return !line_.text.empty() && is_ascii_digit(line_.text.back());
  }
  [[nodiscard]] bool has_digit_after(std::string_view prefix) const {
    return rest_.size() > prefix.size() && rest_.starts_with(prefix) && is_ascii_digit(rest_[prefix.size()]);
  }
  std::string_view replace(std::string_view typed, std::string_view plain) {
    rest_.remove_prefix(typed.size());
    line_.text += plain;
    return plain;
  }

  /// Normalizes one character or one piece of markup. For markup, it returns what has taken its place.
  std::string_view take_piece() {
    const char script = std::exchange(script_, 0);
    if (rest_.starts_with("&nbsp;")) return replace("&nbsp;", " ");
    // Removing these would join two numbers.
    if (follows_digit() && has_digit_after("\u200b")) return replace("\u200b", " ");
    if (rest_.starts_with("<sub>")) return replace("<sub>", follows_digit() ? "_" : "");
    // Around numbers, these are Markdown's escaped brackets rather than LaTeX's delimiters.
    if (has_digit_after("\\(")) {
      has_escaped_bracket_ = true;
      return replace("\\(", "(");
    }
    if (rest_.starts_with("\\)") && std::exchange(has_escaped_bracket_, false)) return replace("\\)", ")");
    if (!is_ascii_alphanumeric(rest_[0]) && rest_[0] != ' ' && rest_[0] != '-')
      for (std::string_view groups = kSpellings; !groups.empty();) {
        std::string_view group = take_until(groups, '\n');
        const std::string_view plain = take_until(group, ' ');
        while (!group.empty())
          if (const std::string_view typed = take_until(group, ' '); rest_.starts_with(typed))
            return replace(typed, plain);
      }
    take_plain_character(script);
    return {};
  }

  void take_plain_character(char previous_script) {
    std::string& text = line_.text;
    uint32_t code = 0;
    const std::string_view bytes = take_character(rest_, code);
    uint32_t ascii = static_cast<unsigned char>(plain_punctuation(code));
    if (ascii == 0) ascii = plain_character(code);
    if (code >= 0x2080 && code <= 0x2089) script_ = '_';
    if (const size_t digit = kSuperscripts.find(static_cast<char16_t>(code)); digit < 10 && code < 0x10000) {
      script_ = '^';
      ascii = '0' + static_cast<uint32_t>(digit);
    }
    if (script_ != previous_script && (script_ == '^' || (script_ == '_' && follows_digit())))
      text += script_;
    if (is_bullet(code) && text.find_first_not_of(" \t") == std::string::npos)
      text += kBullet;
    else if (ascii != 0)
      text += static_cast<char>(ascii);
    else
      text += is_unprintable(code) ? "\ufffd" : bytes;
  }

  /// Removes the bytes for which `is_removed` is not 0.
  void remove(const std::string& is_removed) {
    size_t kept = 0;
    for (size_t at = 0; at < is_removed.size(); ++at) {
      if (is_removed[at] != 0) continue;
      line_.text[kept] = line_.text[at];
      line_.spellings[kept] = line_.spellings[at];
      line_.columns[kept++] = line_.columns[at];
    }
    line_.text.resize(kept);
    line_.spellings.resize(kept);
    line_.columns[kept] = line_.columns.back();
    line_.columns.resize(kept + 1);
  }

  /// Removes the marks around "$P_1$", but not those of the prices in "$5 or $6".
  void remove_math_delimiters() {
    const std::string& text = line_.text;
    std::string is_removed(text.size(), 0);
    size_t opening = std::string::npos;
    for (size_t at = text.find('$'); at != std::string::npos; at = text.find('$', at + 1)) {
      if (opening == std::string::npos || is_ascii_digit(text[at + 1]))
        opening = at;
      else
        is_removed[at] = is_removed[std::exchange(opening, std::string::npos)] = 1;
    }
    remove(is_removed);
  }

  /// Removes the marks around "*A*" or "_A_". A mark without a partner may be a part of a value.
  void remove_emphasis(char mark) {
    const auto is_one_of = [](char c, std::string_view characters) {
      return characters.find(c) != std::string_view::npos;
    };
    const std::string& text = line_.text;
    std::string is_removed(text.size(), 0);
    size_t opening = 0, opening_end = 0;
    for (size_t at = text.find(mark); at != std::string::npos;) {
      const size_t end = std::min(text.find_first_not_of(mark, at), text.size());
      const char before = at == 0 ? ' ' : text[at - 1], after = end == text.size() ? ' ' : text[end];
      if (opening_end != 0 && !is_one_of(before, " \t") && is_one_of(after, kPunctuation)) {
        is_removed.replace(opening, opening_end - opening, opening_end - opening, 1);
        is_removed.replace(at, end - at, end - at, 1);
        opening_end = 0;
      } else if (is_one_of(before, kPunctuation) && !is_one_of(after, " \t,;|")) {
        opening = at;
        opening_end = end;
      }
      at = text.find(mark, end);
    }
    remove(is_removed);
  }

  std::string_view rest_;
  NormalLine line_;
  char script_ = 0;  ///< '_' or '^' after a subscript or superscript digit.
  bool has_escaped_bracket_ = false;
};

}  // namespace

std::string NormalLine::as_typed(size_t first, size_t last) const {
  std::string typed;
  for (size_t at = first; at < last; ++at) typed += spellings[at];
  return typed;
}

NormalLine normalize(std::string_view typed) {
  return Normalizer(typed).run();
}

bool is_file_syntax(std::string_view typed) {
  typed = without_byte_order_mark(typed);
  typed.remove_prefix(std::min(typed.find_first_not_of(" \t"), typed.size()));
  if (typed.size() == 5 && typed.starts_with("sep=")) return true;
  if (!typed.starts_with("```") && !typed.starts_with("~~~")) return false;
  // A fence is followed by at most the name of a language.
  typed = trim_blanks(typed.substr(std::min(typed.find_first_not_of(typed[0]), typed.size())));
  return std::all_of(typed.begin(), typed.end(), [](char c) { return is_ascii_letter(c) || c == '+'; });
}

}  // namespace paxoscope::notation
