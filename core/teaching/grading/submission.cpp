#include "grading/submission.h"

#include <algorithm>

#include "base/ascii.h"
#include "base/hash.h"
#include "base/hex.h"
#include "base/percent_decoding.h"
#include "base/text.h"
#include "base/utf8.h"
#include "base/words.h"
#include "exam/result_code.h"
#include "grading/escaped_text.h"

namespace paxoscope::grading {
namespace {

constexpr std::string_view kPassPrefix = "-pass";
constexpr std::string_view kIndividualOption = "-individual";
constexpr std::string_view kNumberOption = "-number";
/// A student's plan must have a valid ID too, which limits its seed.
constexpr uint64_t kStudentSeeds = 999'000'000;
constexpr size_t kChecksumDigits = 6;

std::string code_digits(uint64_t number, size_t count) {
  return ascii_uppercase(to_hex(number, count));
}

std::string checksum(std::string_view text) {
  Hasher hasher;
  for (const char c : text) hasher.add(static_cast<unsigned char>(c));
  return code_digits(hasher.value(), kChecksumDigits);
}

std::string encode_name(std::string_view name) {
  std::string text;
  for (const char c : name) {
    if (is_ascii_alphanumeric(c))
      text += c;
    else
      text += c == ' ' ? "+" : "%" + code_digits(static_cast<unsigned char>(c), 2);
  }
  return text;
}

std::optional<std::string> decode_name(std::string_view text) {
  std::string spaced(text);
  std::replace(spaced.begin(), spaced.end(), '+', ' ');
  return decode_percent(spaced);
}

bool is_blank_or_control(uint32_t code) {
  return code <= 0x20 || (code >= 0x7f && code <= 0xa0) || (code >= 0x2028 && code <= 0x202e) ||
         (code >= 0x2066 && code <= 0x2069) || code == 0x3000 || code == 0xfeff;
}

Result<Submission> read_format_1(std::string_view code) {
  const auto answers = exam::read_result_code(code);
  if (!answers) return tl::unexpected<Error>(answers.error());
  if (answers->ticked.size() < answers->plan.count)
    return fail("This exam is unfinished: the result code covers only some of its questions.");
  return Submission{{answers->plan}, "", answers->ticked};
}

bool needs_format_3(const Assignment& assignment) {
  return assignment.individual || assignment.asks_number;
}

Result<Submission> read_format_2_or_3(std::string_view code) {
  const auto damaged = [] {
    return fail("The result code is incomplete or has a typo. Ask the student to copy it again.");
  };
  const size_t dash = code.rfind('-');
  if (dash == std::string_view::npos || checksum(code.substr(0, dash)) != code.substr(dash + 1))
    return damaged();
  const std::string_view body = code.substr(kCodeMark.size(), dash - kCodeMark.size());
  const size_t first = body.find('~');
  const size_t last = body.rfind('~');
  if (first == last) return damaged();
  const auto assignment = read_assignment(body.substr(0, first));
  if (!assignment) return tl::unexpected<Error>(assignment.error());
  const bool numbered = code.starts_with(kNumberedCodeMark);
  const size_t name_end = numbered ? body.find('~', first + 1) : last;
  if (numbered != needs_format_3(*assignment) || (numbered && name_end == last)) return damaged();
  const std::optional<std::string> name = decode_name(body.substr(first + 1, name_end - first - 1));
  const std::optional<std::string> number =
      decode_name(numbered ? body.substr(name_end + 1, last - name_end - 1) : "");
  const std::string_view digits = body.substr(last + 1);
  if (!name || !number || digits.size() > 2 * size_t{assignment->plan.count}) return damaged();
  Submission submission{*assignment, clean_name(*name), {}, clean_name(*number)};
  for (size_t i = 0; i < digits.size(); i += 2) {
    const std::optional<uint32_t> answer = hex_byte(digits, i);
    if (!answer) return damaged();
    submission.answers.push_back(*answer);
  }
  return submission;
}

}  // namespace

std::string assignment_id(const Assignment& assignment) {
  const std::string id =
      concat(exam::plan_id(assignment.plan), assignment.individual ? kIndividualOption : "",
             assignment.asks_number ? kNumberOption : "");
  return assignment.pass_mark ? concat(id, kPassPrefix, *assignment.pass_mark) : id;
}

Result<Assignment> read_assignment(std::string_view id) {
  const size_t suffix = id.rfind(kPassPrefix);
  std::string_view rest = id.substr(0, suffix);
  const auto take_option = [&rest](std::string_view option) {
    const bool present = rest.ends_with(option);
    if (present) rest.remove_suffix(option.size());
    return present;
  };
  const bool asks_number = take_option(kNumberOption);
  const bool individual = take_option(kIndividualOption);
  if (suffix == std::string_view::npos && (individual || asks_number)) {
    return fail(concat("There is no exam ", quote(id),
                       ". Individual questions and student numbers need a pass mark, as in "
                       "exam-1.9-7-10-individual-number-pass60."));
  }
  const auto plan = exam::read_plan(rest);
  if (!plan) return tl::unexpected<Error>(plan.error());
  if (suffix == std::string_view::npos) return Assignment{*plan};
  const std::optional<uint64_t> mark = read_number(id.substr(suffix + kPassPrefix.size()), 100);
  if (!mark || plan->practice) {
    return fail(concat("There is no exam ", quote(id),
                       ". A pass mark is a percentage from 0 to 100 after an exam's ID, as in "
                       "exam-1.9-7-10-pass60."));
  }
  return Assignment{*plan, static_cast<uint32_t>(*mark), individual, asks_number};
}

uint32_t percent(size_t part, size_t whole) {
  return static_cast<uint32_t>((200 * part + whole) / (2 * whole));
}

std::optional<bool> passes(const Assignment& assignment, size_t correct) {
  if (!assignment.pass_mark) return {};
  // The rounded percentage counts, because that is what the student sees and what an LMS is told.
  return percent(correct, assignment.plan.count) >= *assignment.pass_mark;
}

std::string clean_name(std::string_view name) {
  std::string cleaned;
  bool space_pending = false;
  while (!name.empty()) {
    uint32_t code = 0;
    const size_t length = decode_utf8(name, code);
    const std::string_view bytes = length == 0 ? "\xef\xbf\xbd" : name.substr(0, length);
    name.remove_prefix(std::max<size_t>(length, 1));
    if (length != 0 && is_blank_or_control(code)) {
      space_pending = !cleaned.empty();
      continue;
    }
    if (cleaned.size() + (space_pending ? 1 : 0) + bytes.size() > kMaxNameBytes) break;
    if (space_pending) cleaned += ' ';
    space_pending = false;
    cleaned += bytes;
  }
  return cleaned;
}

exam::Plan student_plan(const Submission& student) {
  exam::Plan plan = student.assignment.plan;
  if (!student.assignment.individual) return plan;
  Hasher hasher;
  hasher.add(plan.seed);
  for (const char c : student.number.empty() ? student.name : student.number)
    if (c != ' ') hasher.add(static_cast<unsigned char>(ascii_lower(c)));
  plan.seed = 1 + hasher.value() % kStudentSeeds;
  return plan;
}

std::string submission_code(const Submission& submission) {
  const bool numbered = needs_format_3(submission.assignment);
  std::string text = concat(numbered ? kNumberedCodeMark : kCodeMark, assignment_id(submission.assignment),
                            "~", encode_name(submission.name), "~");
  if (numbered) text += encode_name(submission.number) + "~";
  for (const uint32_t answer : submission.answers) text += code_digits(answer, 2);
  return concat(text, "-", checksum(text));
}

Result<Submission> read_submission(std::string_view code) {
  if (code.starts_with(kCodeMark) || code.starts_with(kNumberedCodeMark)) return read_format_2_or_3(code);
  if (code.starts_with("PX") && code.find('~') == kCodeMark.size() - 1)
    return fail("The result code is in a format that this version of Paxoscope does not recognize.");
  return read_format_1(code);
}

}  // namespace paxoscope::grading
