#include "go/runtime_edits.h"

#include "embedded/embedded_files.h"

namespace paxoscope::testing {
namespace {

/// `anchor` must occur exactly once in `file`. No edit adds a line, so that stack traces match the real
/// source.
struct RuntimeEdit {
  enum Action : uint8_t { append, replace };
  std::string_view file, anchor;
  Action action;
  std::string_view text;
};

constexpr auto kAppend = RuntimeEdit::append;
constexpr auto kReplace = RuntimeEdit::replace;

constexpr RuntimeEdit kRuntimeEdits[] = {
    // Scheduling. Without the monitor thread, nothing preempts a goroutine or takes its P during a system
    // call.
    {"runtime/proc.go", "newm(sysmon, nil, -1)", kReplace, ""},
    {"runtime/proc.go", "beforeIdle(now, pollUntil)", kReplace, "paxoscopeIdle()"},
    {"runtime/proc.go", "\nfunc execute(gp *g, inheritTime bool) {", kAppend, "paxoscopeSwitch(gp);"},
    {"runtime/proc.go", "\nfunc ready(gp *g, traceskip int, next bool) {", kAppend,
     "if paxoscopeIsDead(gp) { return };"},
    {"runtime/debug.go", "\nfunc GOMAXPROCS(n int) int {", kAppend, "n = 0;"},
    {"time/sleep.go", "\nfunc AfterFunc(d Duration, f func()) *Timer {", kAppend,
     "owner, run := paxoscope.PaxoscopeCurrent(), f; f = func() { paxoscope.PaxoscopeBecome(owner); run() "
     "};"},
    // Only the adapter collects garbage. The scavenger's timers would change the order of the program's.
    {"runtime/mgc.go", "\nfunc GC() {", kAppend, "if getg().labels != nil { return };"},
    {"runtime/mgcscavenge.go", "\nfunc bgscavenge(c chan int) {", kAppend,
     "if faketime != 0 { c <- 1; return };"},

    // Randomness.
    {"runtime/rand.go", "globalRand.state.Init(*seed)", kReplace, "globalRand.state.Init([32]byte{})"},
    {"runtime/rand.go", "\nfunc rand() uint64 {", kAppend,
     "if getg().labels != nil { return paxoscopeInstantRand() };"},
    {"runtime/select.go", "cheaprandn(uint32(norder + 1))", kReplace,
     "paxoscopeSelectOrder(uint32(norder + 1))"},
    {"math/rand/rand.go", "//go:linkname runtime_rand runtime.rand\n", kReplace,
     "//go:linkname runtime_rand runtime.PaxoscopeRand\n"},
    {"math/rand/v2/rand.go", "//go:linkname runtime_rand runtime.rand\n", kReplace,
     "//go:linkname runtime_rand runtime.PaxoscopeRand\n"},
    {"os/tempfile.go", "//go:linkname runtime_rand runtime.rand\n", kReplace,
     "//go:linkname runtime_rand runtime.PaxoscopeRand\n"},
    {"math/rand/rand.go", "\nfunc Seed(seed int64) {", kAppend, "if true { return };"},

    // Time.
    {"runtime/time_fake.go", "return faketime / 1e9, int32(faketime % 1e9), faketime", kReplace,
     "return paxoscopeNow()"},
    {"runtime/time.go", "\nfunc timeSleep(ns int64) {", kAppend,
     "if ns <= 0 { PaxoscopePoll() }; ns = PaxoscopeDelay(ns);"},
    {"time/sleep.go", "\nfunc when(d Duration) int64 {", kAppend,
     "d = Duration(paxoscope.PaxoscopeDelay(int64(d)));"},
    {"time/tick.go", "\nfunc NewTicker(d Duration) *Ticker {", kAppend,
     "if d > 0 { d = max(d, Millisecond) };"},

    // Busy loops.
    {"sync/mutex.go", "\nfunc (m *Mutex) Lock() {", kAppend, "defer paxoscope.PaxoscopeLocked();"},
    {"sync/mutex.go", "\nfunc (m *Mutex) Unlock() {", kAppend, "defer paxoscope.PaxoscopeUnlocked();"},
    {"sync/rwmutex.go", "\nfunc (rw *RWMutex) RLock() {", kAppend, "defer paxoscope.PaxoscopeLocked();"},
    {"sync/rwmutex.go", "\nfunc (rw *RWMutex) RUnlock() {", kAppend, "defer paxoscope.PaxoscopeUnlocked();"},
    {"time/time.go", "\nfunc Now() Time {", kAppend, "paxoscope.PaxoscopePoll();"},
    {"time/time.go", "\nfunc Since(t Time) Duration {", kAppend, "paxoscope.PaxoscopePoll();"},
    {"runtime/proc.go", "\nfunc Gosched() {", kAppend, "PaxoscopePoll();"},
    {"runtime/chan.go", "\nfunc selectnbrecv(elem unsafe.Pointer, c *hchan) (selected, received bool) {",
     kAppend, "PaxoscopePoll();"},
    {"runtime/select.go", "nsends, nrecvs int, block bool) (int, bool) {", kAppend, "PaxoscopePoll();"},

    // What a service receives from applyCh.
    {"runtime/chan.go", "\nfunc chanrecv(c *hchan, ep unsafe.Pointer, block bool)", kReplace,
     "\nfunc chanrecv(c *hchan, ep unsafe.Pointer, block bool) (selected, received bool) {"
     " selected, received = paxoscopeChanrecv(c, ep, block); if received { paxoscopeReceived(c, ep) }; "
     "return };"
     " func paxoscopeChanrecv(c *hchan, ep unsafe.Pointer, block bool)"},
    {"runtime/select.go", "return casi, recvOK", kReplace,
     "if recvOK { paxoscopeReceived(scases[casi].c, scases[casi].elem) }; return casi, recvOK"},

    // Output and exits. What goes to a log file is both reported and written.
    {"os/file.go", "\nfunc (f *File) Write(b []byte) (n int, err error) {", kAppend,
     "if report := paxoscope.PaxoscopePrint; report != nil && f != nil { report(b);"
     " if fd := f.pfd.Sysfd; fd == 1 || fd == 2 { return len(b), nil } };"},
    {"runtime/print.go", "\nfunc gwrite(b []byte) {", kAppend, "if paxoscopePrintln(b) { return };"},
    {"os/proc.go", "\nfunc Exit(code int) {", kAppend,
     "if report := paxoscope.PaxoscopeExit; report != nil { report(code) };"},
};

bool apply_runtime_edit(const RuntimeEdit& edit, std::string& source) {
  const size_t offset = source.find(edit.anchor);
  if (offset == std::string::npos || offset != source.rfind(edit.anchor)) return false;
  if (edit.action == kReplace)
    source.replace(offset, edit.anchor.size(), edit.text);
  else
    source.insert(offset + edit.anchor.size(), edit.text);
  return true;
}

/// Lets a file outside package runtime refer to that package as `paxoscope`.
bool import_edited_runtime(const std::filesystem::path& path, std::string& source) {
  if (!has_text(source, "paxoscope.Paxoscope")) return true;
  const std::string clause = "\npackage " + path.parent_path().filename().string();
  const size_t offset = source.find(clause + "\n");
  if (offset != std::string::npos) source.insert(offset + clause.size(), "; import paxoscope \"runtime\"");
  return offset != std::string::npos;
}

}  // namespace

std::string unknown_go_runtime(const GoToolchain& go) {
  return "The runtime of " + go.version +
         " differs from those that this version of Paxoscope can replay exactly. " + kSupportedGoAdvice;
}

Result<GoOverlay> edited_go_runtime(const GoToolchain& go) {
  if (go.number.minor < kRecommendedGo)
    return fail("Exact replay needs Go 1.22 or later, and this is " + go.version + ". " +
                go_installation_advice());
  if (!go.gomodcache.empty() && go.goroot.starts_with(go.gomodcache + "/"))
    return fail("This " + go.version +
                " was downloaded into Go's module cache, whose files a build cannot replace. For exact "
                "replay, install it from https://go.dev/dl/.");

  const std::filesystem::path library = std::filesystem::path(go.goroot) / "src";
  GoOverlay overlay;
  for (const RuntimeEdit& edit : kRuntimeEdits) {
    const std::filesystem::path path = library / edit.file;
    if (!overlay.contains(path)) overlay[path] = read_source_file(path).value_or("");
    if (!apply_runtime_edit(edit, overlay[path])) return fail(unknown_go_runtime(go));
  }
  for (auto& [path, source] : overlay)
    if (!import_edited_runtime(path, source)) return fail(unknown_go_runtime(go));
  for (const EmbeddedFile& file : embedded_files())
    if (file.directory == "runtime") overlay[library / "runtime" / file.name] = file.text;
  return overlay;
}

}  // namespace paxoscope::testing
