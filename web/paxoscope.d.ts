// Typings of the headless module, for browsers, Workers and Node. Times are virtual microseconds; events are numbered
// from 0 (the initial state); seeds and hashes are strings, because 64 bits do not fit a number.

export type StepUnit = 'event' | 'delivery' | 'change' | 'decided' | 'leader' | 'narration' | 'settled' | 'violation' | `message ${string}` |
  `line ${string}` | `invariant ${string}` | `server ${string}` | `event ${number}` | `when ${string}` | `watch ${string}` | `${string} at ${string}`;
/** "A", "B", …; "A′" for a twin; and "k1" for a PBFT client, where a message, note or event is at one. */
export type ServerLabel = string;
/** A ballot such as "5·A"; "" where there is none. */
export type EpochLabel = string;

export interface RunOptions {
  /** Appears in errors and permalinks: the scenario's file name. */
  name?: string;
  /** Default: the scenario's first protocol. */
  protocol?: string;
  /** Default 1. Numbers above 2^53 as string or BigInt. */
  seed?: number | bigint | string;
  /** Rule switches to turn off, such as "P5.session". */
  off?: string | string[];
  /** So many servers in place of the scenario's; 0: as it is written. */
  servers?: number;
  /** Lines of "<after event> <action>", as `position().journal` gives them. The first line may be "# edition N". */
  journal?: string;
  /** A protocol that plays the same script beside it, under the same clock, or "none". Default: what the scenario says. */
  right?: string;
  /** Default: as `seed`. */
  rightSeed?: number | bigint | string;
  /** Rule switches that are off on that side. */
  rightOff?: string | string[];
  /**
   * Of the link that these come from. Below kLinkVersion the journal ends before the first action that no longer applies.
   * With a version, a scenario's doubtful text keeps the reading that the link had, instead of being refused.
   */
  version?: number;
  /**
   * For fromBuiltin(): 1 runs a lesson as it was before textbook mode, and 2 as it is now. The default is the edition that
   * `journal` names. If it names none, a link with actions or an event number means 1, and any other journal means the edition that
   * it fits, or 1 if it fits both. A run without a journal has edition 2.
   */
  edition?: number;
  /** For fromBuiltin(): these members of a stored Position help to find its edition if it names none. The run still starts at event 0. */
  event?: number;
  timeUs?: number;
}

export interface Field {
  name: string;
  value: string;
  /** The value before the last event, if that event changed it. */
  old?: string;
  /** What the disk still holds, if that differs. */
  onDisk?: string;
  /** Survives a crash. */
  durable: boolean;
}

export interface Note {
  rule: string;
  server: ServerLabel;
  sentence: string;
  values: Field[];
  source: string;
}

export interface EventDescription {
  number: number;
  timeUs: number;
  kind: 'initial' | 'delivery' | 'timer' | 'client' | 'disk' | 'action' | 'script';
  server: ServerLabel | '';
  messageId: number;
  heartbeat: boolean;
  title: string;
  /** The sentences under the title, with the values that decided the step. */
  reasons: string;
  subtitle: string;
  causeEvent: number;
  causeText: string;
  notes: Note[];
}

/** OmniPaxos: identifies one attempt to get an entry decided. */
export interface ShadowEntry {
  /** "D#4", or "D.2#4" from the second incarnation on. */
  name: string;
  proposer: ServerLabel;
  incarnation: number;
  counter: number;
  /** Only this ballot's leader may append it. Empty until it is sent. */
  ballot: EpochLabel;
}

/** OmniPaxos: a server's shadow log, apart from the entries under its log cells. */
export interface ShadowLog {
  /** The oldest 16 of its own unsettled entries that have no index. */
  pending: {entry: ShadowEntry; label: string; status: string; attemptId: number}[];
  pendingCount: number;
  /** From its decided log: each proposer has seen all its counters below `counter` settled. */
  marks: {proposer: ServerLabel; incarnation: number; counter: number}[];
  /** The low-water mark that its next proposal carries. */
  ownMark: number;
  nextCounter: number;
  /** It holds the log of the ballot that it has promised. */
  synchronized: boolean;
  /** It knows that a quorum has accepted that log. */
  syncDecided: boolean;
}

export interface LifeStage {
  kind: 'pending' | 'accepted' | 'overwritten' | 'resolved' | 'cancelled' | 'lost';
  /** The event that began the stage. */
  event: number;
  timeUs: number;
  /** For accepted, overwritten and resolved; otherwise 0. */
  index: number;
  title: string;
  detail: string;
}

/** OmniPaxos: a future from its proposal until now. */
export interface FutureLife {
  id: string;
  command: string;
  server: ServerLabel;
  attemptId: number;
  /** Each automatic retry adds one. */
  attempts: {entry: ShadowEntry; stages: LifeStage[]}[];
  certain: boolean;
  /** The rule that settled it, or that it waits for: "F5". */
  rule: string;
  /** Why the outcome is certain, or why it is not. */
  why: string;
  /** If certain: what the proposer could not rule out one step before. */
  earlier: string;
}

export interface HeartbeatReply {
  from: ServerLabel;
  /** The sender's own ballot. */
  ballot: EpochLabel;
  /** Breaks ties between ballots with the same number. */
  priority: number;
  quorumConnected: boolean;
}

/** OmniPaxos: a server's part in ballot leader election. */
export interface Election {
  /** How many heartbeat rounds have ended. */
  round: number;
  /** How many servers it must hear, including itself. */
  quorum: number;
  ballot: EpochLabel;
  quorumConnected: boolean;
  elected: EpochLabel;
  promised: EpochLabel;
  /** How far Sequence Paxos has acted on the elected ballot. */
  handOver: 'none' | 'preparing' | 'leading' | 'awaiting-prepare' | 'awaiting-sync' | 'following' | 'preempted';
  lastRound: HeartbeatReply[];
  openRound: HeartbeatReply[];
}

export interface Configuration {
  id: number;
  members: ServerLabel[];
  learners: ServerLabel[];
  joint: boolean;
  sealed: boolean;
  /** Once sealed: the index of its last entry, which in OmniPaxos is the stop-sign. */
  sealedLength: number;
}

/** PBFT: the votes that one server has collected for one purpose. */
export interface Certificate {
  kind: 'prepare' | 'commit' | 'checkpoint' | 'view-change';
  /** 0 for a view change. */
  index: number;
  epoch: EpochLabel;
  /** The request that the server has accepted at that index; 0 for none or a null request. */
  attemptId: number;
  counted: number;
  needed: number;
  /** In order of arrival. `changed`: the last event added it. */
  votes: {signer: ServerLabel; status: 'counted' | 'other-request' | 'bad-signature' | 'not-allowed'; attemptId: number; changed: boolean}[];
}

/** PBFT: a client's newest request, and the replies to it. */
export interface ClientRequest {
  command: string;
  attemptId: number;
  replies: {server: ServerLabel; result: string}[];
  /** The size of the largest group of equal replies, and the size that the client needs. */
  matching: number;
  needed: number;
  accepted: boolean;
  /** Valid if `accepted`. */
  result: string;
}

export type LieName = 'request' | 'next-view' | 'previous-view' | 'next-index' | 'previous-index' | 'far-index' | 'wrong-reply' |
  'omit-certificate' | 'invent-certificate' | 'corrupt-snapshot' | 'forge';

/** A message that a Byzantine server has held back or altered. */
export interface TrayEntry {
  /** Names it in actions: "send 42", "lie 42 next-view". */
  id: number;
  from: ServerLabel;
  to: ServerLabel;
  name: string;
  state: 'waiting' | 'withheld' | 'sent' | 'delivered' | 'lost';
  /** How it was altered, as the `lie` action spells it; empty if it was not. */
  told: string;
  /** The lies that it allows. */
  lies: LieName[];
}

export interface ByzantineFaults {
  /** The invariants do not cover these servers or their twins. */
  marked: ServerLabel[];
  /** The messages of these servers wait in the tray. */
  played: ServerLabel[];
  /** f, the number of Byzantine servers that the cluster survives. */
  tolerated: number;
  /** Messages are signed, and clients send and receive messages of their own. */
  signed: boolean;
  tray: TrayEntry[];
  /** `to` may also be "all" or "clients". An empty `name` covers every message, and an empty `lie` withholds it. */
  standingLies: {from: ServerLabel; to: string; name: string; lie: string}[];
}

export interface LogCell {
  /** 1-based. */
  index: number;
  label: string;
  epoch: EpochLabel;
  state: 'accepted' | 'decided' | 'trimmed' | 'snapshot' | 'stop-sign';
  durable: boolean;
  changed: boolean;
  /** The future of this very server that stands behind the entry, if any. */
  future?: FutureState;
  /** The same for one proposal in every log, message, future and operation. */
  attemptId: number;
  /** OmniPaxos. Missing once its memory has been released. */
  shadow?: ShadowEntry;
  /** The proposer's low-water mark that travels with `shadow`. */
  lowWaterMark?: number;
  /** A decided entry carries the proposer's low-water mark past this shadow entry. */
  cleanedUp?: boolean;
  /** A joining server has fetched the entry from this donor, and has not installed it yet. */
  fetchedFrom?: ServerLabel;
  /** PBFT only. */
  phase?: 'pre-prepared' | 'prepared' | 'committed';
}

export interface Server {
  id: number;
  label: ServerLabel;
  status: 'up' | 'down' | 'paused';
  stateLost: boolean;
  role: 'follower' | 'leader' | 'old-leader' | 'candidate' | 'preparing' | 'recovering' | 'learner' | 'retired';
  roleText: string;
  activity: string;
  epoch: EpochLabel;
  leads: EpochLabel;
  /** Missing where the protocol does not know the notion. */
  quorumConnected?: boolean;
  heard: number;
  members: number;
  /** 0: nothing is decided. */
  decidedIndex: number;
  logLength: number;
  trimmedTo: number;
  /** A snapshot stands for the entries up to here; 0: none. */
  snapshotTo: number;
  timers: {id: string; remainingUs: number; periodUs: number}[];
  fields: Field[];
  cells: LogCell[];
  /** Without a log: what it holds, ascending by key. */
  registers: {key: string; value: string; timestamp: EpochLabel; durable: boolean; changed: boolean}[];
  /** Without a log: the operations that it coordinates. */
  rounds: Round[];
  /** The configuration that it runs, or 0. */
  configuration: number;
  /** The configuration for which it fetches the log, or 0. */
  joining: number;
  /** While joining: the parts of the log that it needs. `donor` is empty until one is asked. */
  segments: {first: number; last: number; donor: ServerLabel; fetched: boolean}[];
  /** OmniPaxos only. */
  shadowLog?: ShadowLog;
  /** OmniPaxos only, while the server runs a configuration. */
  election?: Election;
  /** PBFT only: it accepts the indexes above the low watermark, up to the high one. */
  lowWatermark?: number;
  highWatermark?: number;
  /** PBFT only. Ascending by index. */
  certificates?: Certificate[];
}

/** A client's operation at the coordinator of a register. */
export interface Round {
  id: string;
  command: string;
  phase: 'waiting' | 'query' | 'store' | 'write-back';
  /** Answers in this phase, and how many it needs. */
  answers: number;
  needed: number;
  value: string;
  timestamp: EpochLabel;
  attemptId: number;
}

export interface Link {
  from: ServerLabel;
  to: ServerLabel;
  up: boolean;
  latencyUs: number;
  lossPermille: number;
  slow: boolean;
  duplicationPermille: number;
  /** The length of each outage and each working phase of a flapping link, or 0. */
  flapUs: number;
}

/** A client of the store. */
export interface Client {
  /** "k1" */
  id: string;
  /** That it asks now. */
  server: ServerLabel;
  gone: boolean;
  loop: 'closed' | 'open';
  everyUs: number;
  /** "put 1, get 1" */
  mix: string;
  /** Operations without an answer. */
  waiting: number;
  /** PBFT only, once it has sent a request. */
  request?: ClientRequest;
}

export interface Message {
  /** Names it in actions: "deliver 42". */
  id: number;
  from: ServerLabel;
  to: ServerLabel;
  family: 'request' | 'reply' | 'refusal' | 'decision' | 'heartbeat' | 'transfer';
  name: string;
  value: string;
  epoch: EpochLabel;
  sentUs: number;
  deliverUs: number;
  /** Of the proposals it carries: `attemptId`. */
  attempts: number[];
  fields: Field[];
  /** It has not left its Byzantine sender, so `deliverUs` means nothing. */
  tray?: 'waiting' | 'withheld';
  /** How its Byzantine sender altered it. */
  lie?: LieName;
}

export interface Check {
  id: string;
  name: string;
  detail: string;
  holds: boolean;
  text: string;
}

export interface Violation {
  check: string;
  text: string;
  /** The event where it showed: the last of `events`. */
  event: number;
  events: number[];
}

export type FutureState = 'pending' | 'accepted' | 'resolved' | 'cancelled' | 'unknown';

/** A proposal at one server, as that server knows it. */
export interface Future {
  /** The operation it serves: "k1#12"; "op#3" for what a person proposed. */
  id: string;
  command: string;
  server: ServerLabel;
  epoch: EpochLabel;
  /** unknown: its server lost it in a crash. */
  state: FutureState;
  /** Where it was accepted or decided, else 0. */
  index: number;
  reason: string;
  /** Until now, or until it was settled. */
  ageUs: number;
  /** -1: never. */
  acceptedAfterUs: number;
  attemptId: number;
  madeEvent: number;
  /** 0: not yet. */
  settledEvent: number;
}

/** What a client asked and saw. */
export interface Operation {
  id: string;
  client: number;
  command: string;
  key: string;
  /** "3" for a get, "true" or "false" for a cas, "" for the others. */
  result: string;
  /** Asked last. */
  server: ServerLabel | '';
  tries: number;
  /** unknown: it may take effect at any later time, or never. */
  end: 'open' | 'ok' | 'failed' | 'unknown';
  invokedUs: number;
  /** -1: not yet. */
  returnedUs: number;
  invokedEvent: number;
  returnedEvent: number;
  /** Where it may be taken to have happened; -1: nowhere, or not looked for. */
  pointUs: number;
  /** Part of what has no order that explains it. */
  cannotBeOrdered: boolean;
  attemptId: number;
}

/** A server's state machine; servers that are down have none. */
export interface Store {
  server: ServerLabel;
  /** Entries up to here are in it. */
  applied: number;
  /** Ascending by key. */
  rows: {
    key: string;
    value: string;
    /** The entry that wrote it; 0: not known, it came with a snapshot. */
    index: number;
    changed: boolean;
    /** The value before the last event, if that event changed it; "": it was not there. */
    old?: string;
  }[];
}

export interface Observation {
  protocol: string;
  timeUs: number;
  event: EventDescription;
  windowFirst: number;
  servers: Server[];
  links: Link[];
  /** k1 first, those that left included. */
  clients: Client[];
  messages: Message[];
  checks: Check[];
  /** By the order of their making. */
  futures: Future[];
  /** OmniPaxos only: the open futures and the latest settled ones, oldest first. */
  lives: FutureLife[];
  /** Ascending by ID. */
  configurations: Configuration[];
  /** The history, by invocation. */
  operations: Operation[];
  stores: Store[];
  byzantine: ByzantineFaults;
}

export interface Pending {
  id: string;
  text: string;
  /** Makes it happen now: pass it to `perform`. Empty: a person cannot. */
  action: string;
  /** Why not, or what will come of it. */
  reason: string;
  /** -1: never, as things are. */
  dueUs: number;
}

export interface CodeLine {
  kind: 'comment' | 'statement' | 'continuation';
  /** From 1 within its handler; 0 for a comment. */
  number: number;
  /** In spaces. */
  indent: number;
  text: string;
  /** "vote.log-term". Continuation lines share their statement's id; comments have none. */
  id: string;
  /** "R2", or empty. */
  rule: string;
  /** The switch that disables the line, "R2.uptodate", or empty. */
  switch: string;
}

export interface CodeHandler {
  title: string;
  lines: CodeLine[];
}

/** One execution of a pseudo-code statement. */
export interface ExecutedLine {
  id: string;
  server: string;
  /** The handler's title, and the number and text of the statement's first line. */
  handler: string;
  number: number;
  text: string;
  /** "4 < 3". A newline separates the values of continuation lines. */
  values: string;
  /** The result of a condition; null for any other statement. */
  condition: boolean | null;
  /** The server reached the line, but its switch is off. */
  disabled: boolean;
  /** The line is disabled, and running it would have changed the outcome of this event. */
  wouldChange: boolean;
}

export interface LessonStep {
  title: string;
  text: string;
  state: 'to-come' | 'current' | 'done';
  event: number;
  reached: boolean;
  /** What the step asks of who watches, and the answers to pick from; left out where nothing is asked. */
  ask?: string;
  answers?: string[];
}

/** As `paxoscope run --json` prints it. */
export interface Summary {
  scenario: string;
  protocol: string;
  seed: string;
  events: number;
  time_us: number;
  state_hash: string;
  /** `held`: of registers, the keys with a value. */
  servers: {id: ServerLabel; decided: number; held?: number}[];
  /** How often entries were decided under a new ballot. */
  leader_changes: number;
  /** How often a server was elected after a different one, as `metrics()` counts its `leader_changes`. */
  elected_leader_changes: number;
  longest_stall_us: number;
  /** The limit on events ended the run early. `expectations` then has an entry that says so, and did not hold. */
  cut_short: boolean;
  /** The steps of the script, numbered from 1, that the run has not reached. */
  unreached_steps: {step: number; text: string}[];
  violations: {check: string; event: number; text: string}[];
  expectations: {text: string; held: boolean}[];
  futures: {resolved: number; cancelled: number; pending: number; unknown: number};
}

/** An element of the `story` member of `paxoscope run --story --json`. */
export interface StoryStep {
  event: number;
  time_us: number;
  kind: 'action' | 'progress' | 'obstacle' | 'ending' | 'rest';
  /** The view that shows it best, as a link names it; null for an action that is about no subject. */
  subject: 'election' | 'leader-change' | 'logs' | 'futures' | 'reconfiguration' | null;
  headline: string;
  reason: string;
  /** What the scenario's script says at this event. */
  remark: string | null;
  /** It is the last step, and the run has come to rest. */
  at_rest: boolean;
  /** At rest, the same elections keep happening. */
  repeats: boolean;
}

/** An element of the `odds` member of `paxoscope run --odds --json`. */
export interface Odds {
  question: string;
  answer: 'yes' | 'no';
  headline: string;
  reason: string;
  /** What differs between the futures. */
  method: string;
  /** Of `runs` other futures from each step, `same` give the same answer. Performing `reseed` with `other_seed` there gives the other. */
  steps: {event: number; label: string; runs: number; same: number; other_seed: number | null; settles: boolean}[];
  /** The edits that give the other answer, with the run's seed and `changed` of `runs` others. `scenario` is the edited file. */
  changes: {text: string; evidence: string; runs: number; changed: number; scenario: string}[];
  /** What was tried, and which actions did not matter. */
  search: string;
}

/** A line of `paxoscope table --vary --json`, without its link. A figure is null if its run has none. */
export interface CurveRow {
  setting: string;
  /** In microseconds, permille or servers. */
  value: number;
  protocol: string;
  name: string;
  seeds: number;
  worst_outcome: 'recovers' | 'unstable' | 'stuck' | 'unsafe' | 'incomplete';
  worst_seed: number;
  outcomes: Record<'recovers' | 'unstable' | 'stuck' | 'unsafe', number>;
  incomplete_seeds: number;
  not_performed?: string;
  downtime_us: Record<'min' | 'median' | 'max', number | null>;
  leader_changes: Record<'min' | 'median' | 'max', number | null>;
  /** These two are medians. */
  leaderless_us: number | null;
  latency_us: number | null;
  questions: {question: string; runs: number; yes: number}[];
}

/** The `progress` member of `paxoscope run --json`. Times count from the start of the trial run. */
export interface Progress {
  verdict: 'available' | 'recovering' | 'unstable' | 'stuck';
  /** The cluster is stuck because no quorum exists. Otherwise a stall was only observed. */
  certain: boolean;
  /** The verdict rests on a trial run that reached its limit of events. */
  inconclusive: boolean;
  /** The length of the trial run in which nobody acts. */
  trial_us: number;
  first_answer_us: number | null;
  /** The servers at which a request that is sent now would be answered. */
  answering: ServerLabel[];
  /** The same for a request that is sent after the coming leader changes, if there are any. */
  answering_later: ServerLabel[];
  /** The verdict, what the network allows and what the servers believe, in sentences. */
  text: string;
  network: string;
  beliefs: string;
  /** Parts of `text`: what has been happening, what happens if nobody acts, and where a request would be answered. */
  history: string;
  forecast: string;
  requests: string;
  /** Empty unless the cluster is stuck or unstable. `rule` is empty if the cause is not known. */
  causes: {rule: string; text: string}[];
  /** Actions for `perform()` that a trial run has shown to help; empty if none are needed or none were found. */
  repair: string[];
  /** A second stage: it stops the servers that a pending reconfiguration removes once `repair` has worked. */
  repair_later: string[];
  /** The search for a repair reached its limit, so there may be one that it missed, or a smaller one. */
  repair_gave_up: boolean;
}

export interface MetricsOptions {
  /** The length of a window: a whole number of milliseconds, given in microseconds. Default: 500,000. */
  windowUs?: number;
  /** How many seeds to measure, counting up from the run's own: 1 (the default) to 1,000. */
  seeds?: number;
}

/** The figures for a whole run. Latencies and `messages_per_op` are null if no operation completed. */
export interface MetricFigures<T> {
  operations: T;
  p50_us: T | null;
  p99_us: T | null;
  max_us: T | null;
  downtime_us: T;
  /** How often a client's timeout expired before its request was answered. */
  timeouts: T;
  leader_changes: T;
  /** Messages between servers for each completed operation, without heartbeats. */
  messages_per_op: T | null;
}

export interface RunMetrics extends MetricFigures<number> {
  seed: string;
  end_us: number;
  /** The run reached its limit on events or client operations at `end_us`. */
  truncated: boolean;
  /** The verdict on progress at `end_us`. A stuck run's downtime has not ended, so `downtime_us` is only a lower bound. */
  outcome: 'recovers' | 'unstable' | 'stuck';
  /** Operations count in the window in which they complete. */
  windows: {from_us: number; to_us: number; operations: number; ops_per_s: number; p50_us: number | null; p99_us: number | null}[];
  faults: {from_us: number; to_us: number; label: string}[];
}

export interface MetricsSeries {
  protocol: string;
  /** What distinguishes two series of the same protocol, such as "without R5.term"; otherwise empty. */
  variant: string;
  summary: MetricFigures<{median: number; min: number; max: number}>;
  /** One for each seed. */
  runs: RunMetrics[];
}

export interface Metrics {
  /** The run's protocol, then the one that it is compared with, if any. */
  series: MetricsSeries[];
  /** What `paxoscope run --metrics` writes. */
  csv: string;
}

export interface Position {
  scenario: string;
  protocol: string;
  seed: string;
  off: string;
  /** 0: as the scenario is written. */
  servers: number;
  event: number;
  timeUs: number;
  /** As in RunOptions; 0 if the scenario has only one, or is not built in. */
  edition: number;
  /** One line for each action. If `edition` is not 0, the line "# edition N" comes first; an empty journal has it only in edition 1. */
  journal: string;
  /** As in Permalink. */
  right: string;
  rightSeed: string;
  rightOff: string;
  /** 16 hexadecimal digits over the whole world; equal on every platform. */
  stateHash: string;
}

/** One run. Methods throw an Error with a sentence on bad input. */
export declare class Simulation {
  private constructor();
  /** Starts a scenario given as TOML text, or as the bytes of a UTF-8 file. */
  static fromScenario(text: string | Uint8Array, options?: RunOptions): Simulation;
  /** Starts a scenario that comes with the module. */
  static fromBuiltin(id: string, options?: RunOptions): Simulation;
  /** The scenarios that come with the module. In the page a `toml` is empty until `await paxoscope.fetchScenarios()`. */
  static builtin(): {
    id: string;
    toml: string;
    /** Its text in edition 1, if it has two editions. */
    released?: string;
  }[];
  static protocols(): string[];

  load(text: string | Uint8Array, options?: RunOptions): this;
  /** Each returns false when nothing moved: start or end of the run, or a violation paused it. */
  step(unit?: StepUnit): boolean;
  stepBack(unit?: StepUnit): boolean;
  runUntil(timeUs: number): boolean;
  seek(event: number): boolean;
  runToEnd(): boolean;
  /** "cut A-B", "crash C", "deliver 42", …: the actions in the manual's scenario reference. In the past it starts a branch. */
  perform(action: string): void;
  /** Takes the last action back, and what it replaced is there again. */
  undo(): boolean;

  observe(window?: {first?: number; count?: number}): Observation;
  pending(): Pending[];
  /** The pseudo-code of the run's protocol. */
  pseudoCode(): CodeHandler[];
  /** The pseudo-code lines that the present event executed, in order. `step("line ID")` goes to an event that executes one. */
  executedLines(): ExecutedLine[];
  violations(): Violation[];
  /** One sentence for each key or action of the scenario that the chosen protocol ignores, and one if the journal's edition is in doubt. */
  warnings(): string[];
  lesson(): LessonStep[];
  summary(): Summary;
  /** Says whether the cluster would answer requests now, and if not, why. It plays a copy, so the run stays where it is. */
  progress(): Progress;
  /** Tells the story of the whole run, and leaves the run where it is. Throws for a protocol without step-by-step views. */
  story(): StoryStep[];
  /** Says of each outcome whether it was luck, and what would have changed it. It plays copies, and throws as `story` does. */
  odds(): Odds[];
  /** Plays the experiment with each of `values`, such as `'election_timeout=25ms,50ms'`. By default it compares all protocols, with 20 seeds. */
  vary(values: string, options?: {protocols?: string[]; seeds?: number}): {rows: CurveRow[]; csv: string};
  /** Measures latency and throughput over the whole run. It simulates a copy, so the run stays where it is. */
  metrics(options?: MetricsOptions): Metrics;
  position(): Position;
  stateHash(): string;
  /** The TOML text of the scenario. */
  toml(): string;
  /** The text that was loaded; null where that is a built-in scenario. */
  ownSource(): string | null;
  /** The edition of the built-in scenario that was loaded; 0 if it has only one, or is not built in. */
  edition(): number;
  /** What brings the run back to this moment; nothing where no scenario is loaded. */
  place(): Partial<Permalink> | undefined;
  /** The URL hash that brings another person to this moment. */
  permalink(): Promise<string>;
  /** Frees the memory; the object cannot be used afterwards. */
  delete(): void;
}

export interface Paxoscope {
  Simulation: typeof Simulation;
  /** The loops of `paxoscope bench`, as WebAssembly; takes some seconds. */
  bench(): {
    /** batch_1, batch_10, batch_100; the same with _durable and _snapshots. */
    decided_per_s: Record<string, number>;
    world_copies_per_s: number;
    events_per_s: number;
  };
}

/** The number in `#v1/`. It rises whenever a run changes. */
export declare const kLinkVersion: number;

export interface Permalink {
  /** Below kLinkVersion: the run may differ from the one that the link's maker saw. */
  version: number;
  scenario: string | null;
  protocol: string;
  seed: string;
  at: number;
  /** As in RunOptions; 0 if the link names none. */
  edition: number;
  off: string;
  servers: number;
  /** As in Position. */
  journal: string;
  /** What stands on the right, as in RunOptions; "": what the scenario says. */
  right: string;
  rightSeed: string;
  rightOff: string;
  /** TOML text of an own scenario, else null. */
  source: string | null;
  /** The lab's view that the link opens. Without one, it opens Everything. */
  view?: 'election' | 'leader-change' | 'logs' | 'futures' | 'reconfiguration';
  /** Whether that view follows the story. Without it, the run's default applies. */
  follow?: '0' | '1';
}

export declare function decodeLink(hash: string): Promise<Permalink | null>;
export declare function encodeLink(link: Partial<Permalink>): Promise<string>;

export interface LoadOptions {
  /** The URL of engine.wasm (in Node, its path or a URL object), or its bytes. The default is the file that comes with the module. */
  wasm?: string | URL | ArrayBuffer | Uint8Array;
  /** Called during the download with the number of bytes that have arrived, after decompression. */
  onProgress?: (bytes: number) => void;
}

/** Loads a new instance of the engine. Instances share nothing. */
export default function createPaxoscope(options?: LoadOptions): Promise<Paxoscope>;

/** What the page around the frame posts to it; answered by an EmbedReply with the same `id`. */
export interface EmbedRequest {
  paxoscope: 1;
  id: number | string;
  /** `open` takes a link's hash, `play` a boolean; the others are those of Simulation. */
  call: 'open' | 'play' | 'step' | 'stepBack' | 'runUntil' | 'seek' | 'runToEnd' | 'perform' | 'undo' | 'observe' | 'pending' |
    'pseudoCode' | 'executedLines' | 'violations' | 'lesson' | 'summary' | 'progress' | 'story' | 'position' | 'permalink';
  arguments?: unknown[];
}

export interface EmbedReply {
  paxoscope: 1;
  id: number | string;
  /** What the call returned; left out where there was an error. */
  result?: unknown;
  /** One sentence. */
  error?: string;
}

/** What the frame tells by itself: that it is there, and that the run stands somewhere else. */
export interface EmbedNotice {
  paxoscope: 1;
  notice: 'ready' | 'moved';
  position: Position;
}

/**
 * A key pressed in the frame that has no meaning there: a slide show may turn its page. The words are a KeyboardEvent's. One of
 * reveal.js needs not listen: the frame posts its own message, '{"method":"triggerKey","args":[39]}', whatever page is around.
 */
export interface EmbedKey {
  paxoscope: 1;
  notice: 'key';
  key: string;
  code: string;
  shiftKey: boolean;
}
