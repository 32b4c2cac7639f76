// paxoscope check-history on the formats and conventions of other tools.
#include <doctest/doctest.h>

#include "base/text.h"
#include "tests/lab/calling.h"
#include "tests/text.h"

namespace paxoscope::test::history_formats {

Outcome check(const std::string& history, const std::string& flags = "") {
  const Folder folder;
  return call(folder, "check-history '" + folder.write("history", history) + "' " + flags);
}

/// An operation in EDN that completes at once.
std::string op(const std::string& f, const std::string& argument, const std::string& result,
               const std::string& outcome = "ok") {
  return "{:process 0 :type :invoke :f :" + f + " :value " + argument + "}\n{:process 0 :type :" + outcome +
         " :f :" + f + " :value " + result + "}\n";
}
std::string write_op(const std::string& value) {
  return op("write", value, value);
}
std::string read_op(const std::string& value) {
  return op("read", "nil", value);
}

/// The same as op(), in JSON and for the key 5.
std::string json_op(const std::string& f, const std::string& value) {
  const std::string rest = R"(,"process":0,"key":5,"f":")" + f + R"(","value":)" + value + "}\n";
  return R"({"type":"invoke")" + rest + R"({"type":"ok")" + rest;
}

TEST_SUITE("check-history") {
  TEST_CASE("every format is detected, and gives both verdicts") {
    // Each history writes 7 and then reads RESULT.
    const std::string edn = write_op("7") + read_op("RESULT");
    const std::string json = json_op("write", "7") + json_op("read", "RESULT");
    const std::string text =
        "@0\t:invoke\t:write\t7\n@0\t:ok\t:write\t7\n@:nemesis\t:info\t:start\t\"cut [\n"
        "@1\t:invoke\t:read\tnil\nWARN 3 retries :ok\n@1\t:ok\t:read\tRESULT\n";
    const std::string noise =
        R"(:error #error {:via [#object[a.B 0x1f "}"]] :at #inst "2020" [1] #{\} \" 1/3}}
        :error/type :ok, #_#_ :value 9 :old #<Foo [1 <2>> :m #:a{:b ##Inf} :re #"\d" :n -1.5e3M ; }
        :type)";
    const std::string histories[] = {
        edn,
        "; a comment\n[" + edn + "]",
        "(; a comment\n" + edn + "#_{:type :ok})\n",
        replace_all(edn, "{", "#jepsen.history.Op{"),
        replace_all(edn, ":type", noise),
        "{:process :nemesis :type :invoke :f :kill}\n{:process 4 :type :info :f :note}\n" + edn,
        json,
        "[\n" + replace_all(replace_all(json, "}\n{", "},{"), ",\"", ",\n  \"") + "]",
        replace_all(json, "\"process\":0", "\"process\":\"c1\""),
        replace_all(text, "@", ""),
        replace_all(replace_all(text, "@", "\x1b[32mINFO \x1b[0;1m"), "\n", "\x1b[0m\n"),
        replace_all(replace_all(text, "@", "INFO  jepsen.util - "), "\t", "   "),
        replace_all(text, "@", "[2024-01-02 03:04:05,678] {GMT} INFO [jepsen worker 2] jepsen.util: "),
        replace_all(text, "@", "INFO - ") + "INFO - Run complete, writing\n1\t:ok\t:read\t3\n",
    };
    for (const std::string& history : histories) {
      CAPTURE(history);
      const std::string good = replace_all(history, "RESULT", "7");
      const Outcome outcome = check(good);
      CHECK_MESSAGE(includes(outcome.out, ": linearizable (register, 2 operations, 1 key)"), outcome.err);
      CHECK(check(replace_all(history, "RESULT", "8")).exit == 1);
      CHECK(check("\xef\xbb\xbf" + replace_all(good, "\n", "\r\n")).exit == 0);
    }
  }

  TEST_CASE("a long file is decoded in pieces, which change no character and no line number") {
    std::string marks;
    for (int i = 0; i < 50'000; ++i) marks += "\uFEFF";
    const std::string value = "\"" + marks + "\"";
    const std::string history = write_op(value) + read_op(value);
    for (const char* shift : {"", " ", "  "}) CHECK(check(shift + history).exit == 0);
    const Outcome outcome = check(history + std::string(100'000, '\n') + "; Zo\xeb\n");
    CHECK(outcome.exit == 2);
    CHECK(includes(outcome.err, concat(":", test::lines(history) + 100'001, ": the text is not UTF-8")));
  }

  TEST_CASE("values are equal exactly when they denote the same thing") {
    CHECK(check(write_op("7N") + read_op("+7")).exit == 0);
    CHECK(check(write_op(R"("\u0061\n")") + read_op("\"a\n\"")).exit == 0);
    CHECK(check(write_op("#{1 2}") + read_op("#{2 1}"), "--independent no").exit == 0);
    CHECK(check(write_op("7") + read_op("\"7\"")).exit == 1);
    CHECK(check(write_op(":a") + read_op("\"a\"")).exit == 1);
    CHECK(check(write_op("\"ä\"") + read_op("\"ö\"")).exit == 1);
    const std::string big = "12345678901234567890123456789";
    CHECK(check(write_op(big + "0N") + read_op(big + "1N")).exit == 1);
    CHECK(check(json_op("write", big + "0") + json_op("read", big + "1")).exit == 1);
    CHECK(check(json_op("write", big) + json_op("read", big)).exit == 0);
  }

  TEST_CASE("[key value] pairs are told apart from the [old new] of a cas") {
    const std::string start = write_op("[1 3]") + op("cas", "[1 [3 4]]", "[1 [3 4]]");
    const Outcome good = check(start + op("read", "[2 nil]", "[2 nil]") + op("read", "[1 nil]", "[1 4]"));
    CHECK(includes(good.out, ": linearizable (cas-register, 4 operations, 2 keys)"));
    const Outcome bad = check(start + op("read", "[2 nil]", "[2 4]"), "--json");
    CHECK(nlohmann::json::parse(bad.out)["cannot_be_ordered"][0]["key"] == 2);
    CHECK(check(op("cas", "[nil 4]", "[nil 4]") + read_op("4")).exit == 0);
    const std::string vectors = write_op("[1 3]") + read_op("[1 3]");
    CHECK(includes(check(vectors).err, "--independent no"));
    CHECK(check(vectors, "--independent no").exit == 0);
  }

  TEST_CASE("a read of null means absent, unless --null-reads says otherwise") {
    CHECK(check(json_op("get", "null"), "--model kv").exit == 0);
    CHECK(check(json_op("put", "3") + json_op("get", "null")).exit == 1);
    const std::string lost = write_op("1") + read_op("nil");
    CHECK(includes(check(lost).out, "--null-reads any"));
    CHECK(check(lost, "--null-reads any").exit == 0);
  }

  TEST_CASE("a failed cas constrains the history only with --failed-cas mismatch") {
    const std::string history = write_op("1") + op("cas", "[1 2]", "[1 2]", "fail");
    CHECK(check(history).exit == 0);
    CHECK(check(history, "--failed-cas mismatch").exit == 1);
  }

  TEST_CASE("values of different EDN types differ, even if they are spelt alike") {
    const std::pair<std::string, std::string> pairs[] = {
        {":k", R"(":k")"},
        {"k", R"("k")"},
        {"2/3", R"("2/3")"},
        {R"(\k)", R"("\\k")"},
        {"99999999999999999999N", R"("99999999999999999999")"},
        {R"(#uuid "1f")", R"("1f")"},
        {"[:k]", R"([":k"])"},
        {"#{k}", R"(#{"k"})"},
        {"{:k 1}", R"({"k" 1})"},
        {"{1 1}", R"({"1" 1})"}};
    for (const auto& pair : pairs) {
      const auto& one = pair.first;
      const auto& other = pair.second;
      CHECK_MESSAGE(check(write_op(one) + read_op(one), "--independent no").exit == 0, std::string(one));
      CHECK_MESSAGE(check(write_op(one) + read_op(other), "--independent no").exit == 1, std::string(one));
    }
    CHECK(check(write_op("[:k 1]") + op("read", R"([":k" nil])", R"([":k" nil])")).exit == 0);
    CHECK(
        check(json_op("write", "99999999999999999999") + json_op("read", R"("99999999999999999999")")).exit ==
        1);
    CHECK(includes(check(read_op(":k")).out, "pass --initial :k."));
    CHECK(check(read_op(":k"), "--initial :k").exit == 0);
    CHECK(check(read_op(R"(":k")"), "--initial :k").exit == 1);
    CHECK(check(json_op("read", R"(":k")"), "--initial :k").exit == 0);
  }

  TEST_CASE("no-break spaces in log text do not hide a completion") {
    CHECK(check("0 :invoke :read nil\n0\u00a0:ok\u00a0:read\u00a07\n").exit == 1);
  }

  TEST_CASE("--initial sets the first value, and is suggested only where it helps") {
    for (const std::string& history : {read_op("0"), op("cas", "[0 1]", "[0 1]")}) {
      CHECK(includes(check(history).out, "pass --initial 0."));
      CHECK(check(history, "--initial 0").exit == 0);
      CHECK(check(history, "--initial 1").exit == 1);
    }
    CHECK(check(json_op("append", "\"b\"") + json_op("get", "\"ab\""), "--initial a").exit == 0);
    CHECK(!includes(check(read_op("nil") + read_op("0")).out, "--initial"));
    CHECK(!includes(check(write_op("1") + read_op("0")).out, "--initial"));
  }

  TEST_CASE("\"unknown\" is an ordinary value, except in Porcupine's etcd histories") {
    const std::string stale = json_op("put", "\"paid\"") + json_op("get", "\"unknown\"");
    CHECK(check(stale).exit == 1);
    CHECK(includes(check(stale).out, "record its completion as info"));
    CHECK(check(json_op("put", "\"unknown\"") + stale).exit == 1);
    CHECK(check(write_op("1") + read_op("\"unknown\"")).exit == 1);
    const std::string keyed =
        json_op("write", "1") + json_op("cas", "[1,2]") + json_op("read", "\"unknown\"");
    const std::string etcd = replace_all(keyed, "\"key\":5,", "");
    CHECK(check(keyed).exit == 1);
    CHECK(check(etcd).exit == 0);
    CHECK(check(replace_all(etcd, "[1,2]", "[1,\"two\"]")).exit == 1);
  }

  TEST_CASE("unsupported models and damaged files are named, with their line") {
    const std::pair<std::string, std::string> cases[] = {
        {op("acquire", "nil", "nil"), ":1: 'acquire' is an operation of the mutex model"},
        {read_op("#{}") + op("add", "1", "1"), ":3: 'add' is an operation of the set or counter model"},
        {op("enqueue", "1", "1"), "queue model"},
        {op("txn", "[[:r 1 nil]]", "[[:r 1 2]]"), "transaction"},
        {op("frob", "1", "1"), "'frob', which belongs to no supported model"},
        {read_op("{:x 1}"), ":2: \"value\" must be null"},
        {"[" + write_op("1"), ":3: the list of events is not closed"},
        {"[" + write_op("1") + "] []", ":3: unexpected text"},
        {write_op("1") + "{:process 0 :value \"a", ":3: the input ends inside a string"},
        {write_op("1") + "{:process}", ":3: an EDN map has a key without a value"},
        {write_op("[1}"), ":1: unexpected '}'"},
        {write_op(std::string(100'000, '[')), "nested more than 200 levels"},
        {write_op(replace_all(std::string(100'000, '!'), "!", "#_")), "nested more than 200 levels"},
        {json_op("write", std::string(100'000, '[')), "nested more than 200 levels"},
        {"[" + json_op("write", "1"), ":3: the JSON array is not closed"},
        {json_op("write", "1") + "{\"a\":\n\"" + std::string(9'000, 'x') + "\",\n}",
         ":3: the JSON object that starts here is invalid on line 5: unexpected '}'"},
        {"- 0 :invoke :read nil\nRun complete, writing\n- 0 :invoke :read nil\n", ":3: a second test run"},
        {"0 :invoke :read nil\n0? :ok :read 3\n", ":2: expected a process number before :ok"},
        {"// title\n" + json_op("write", "1"), "the file starts with '// title'"},
        {"\x1f\x8b\x08", "gzip"},
    };
    for (const auto& [history, message] : cases) {
      const Outcome outcome = check(history);
      CHECK(outcome.exit == 2);
      CHECK_MESSAGE(includes(outcome.err, message), outcome.err);
    }
  }

  TEST_CASE("a file of 40 MB is read, and one past the limit is refused") {
    const std::string padding = "{:process :nemesis :value \"" + std::string(1'000'000, 'x') + "\"}\n";
    std::string history = write_op("1");
    for (int i = 0; i < 40; ++i) history += padding;
    CHECK(includes(check(history + read_op("2")).out, "from line 44 on"));

    const Folder folder;
    const std::string sparse = folder.write("sparse", history.substr(0, 100));
    std::filesystem::resize_file(sparse, (uint64_t{2} << 30) + 1);
    CHECK(includes(call(folder, "check-history " + sparse).err, "exceeds the limit of 2 GiB"));
  }

  TEST_CASE("twelve concurrent appends are decided without trying all their orders") {
    std::string appends;
    for (const std::string type : {"invoke", "ok"})
      for (char letter = 'a'; letter <= 'l'; ++letter)
        appends += std::to_string(letter) + " :" + type + " :append \"" + letter + "\"\n";
    CHECK(check(appends + "1 :invoke :get nil\n1 :ok :get \"lkjihgfedcba\"", "--steps 1000000").exit == 0);
    CHECK(check(appends + "1 :invoke :get nil\n1 :ok :get \"lkjihgfedcb\"", "--steps 1000000").exit == 1);
  }

  TEST_CASE("the steps for a long history grow linearly, even if the search backtracks all the time") {
    // In each round the first guess, that the write precedes the cas, is wrong.
    const std::string round =
        "1 :invoke :write 1\n2 :invoke :cas [1 2]\n1 :ok :write 1\n2 :ok :cas [1 2]\n"
        "1 :invoke :read nil\n1 :ok :read 1\n";
    std::string history = "1 :invoke :write 1\n1 :ok :write 1\n";
    for (int i = 0; i < 10'000; ++i) history += round;
    CHECK(check(history, "--steps 1000000").exit == 0);
  }
}

}  // namespace paxoscope::test::history_formats
