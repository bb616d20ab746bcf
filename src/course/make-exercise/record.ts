/** Turns a run and its marks into the scripts of an exercise, and finds the goals that each step could have. */
import type { ShellWorld } from '#shell/types.ts';
import { cloneWorld, type Simulation } from '#simulator/kernel/simulation.ts';
import type { Task } from '../base/task.ts';
import type { RecordedRun } from '../demo/clicks-as-commands.ts';
import { draftRun, markEntry, type RecordingProblem, type StepDraft } from '../demo/record-steps.ts';
import type { World } from '../exercise/exercise.ts';
import { isReadOnly } from '../how-to/read-only.ts';
import { backupFolders } from '../judge/backups.ts';
import { runInSlices, runScript, timeToPass } from '../script/run.ts';
import { parseSolution, type ScriptLine, scriptEntries } from '../script/script.ts';
import { playSetup, type SetupLoader } from '../start/setup.ts';
import type { Start } from '../start/start.ts';
import { type ChangedCheck, changesBetween, type GoalOffer, offersOf } from './goals.ts';
import type { Mark } from './marks.ts';
import {
  type RecordedPart,
  type ScriptStyle,
  type Unwritable,
  whyUnwritable,
  writeScript,
} from './write-script.ts';

type Cluster = Simulation<ShellWorld>;
type BareStart = Pick<Start, 'cluster' | 'release' | 'seed' | 'workload'>;

const MINUTE_MS = 60_000;
const DEFAULT_TIMEOUT_MINUTES = 5;
const TIMEOUT_MINUTES_MAX = 60;
/** How long the cluster is observed after a step, because the trainer may stop recording before it has reacted. */
const SETTLE_MS = 4 * MINUTE_MS;
const POLL_MS = 2000;
const OMISSIONS_MAX = 16;
/** The subjects of what a trainer may do besides a repair, such as keeping a copy. */
const BY_PRODUCT = /^(file|dataset|snapshot|copy|scrub) /;

/** The script styles to try, from the most readable to the one closest to the recording. */
const STYLES: readonly ScriptStyle[] = [
  { waits: 'trimmed', overlaps: false },
  { waits: 'end', overlaps: false },
  { waits: 'whole', overlaps: false },
  { waits: 'whole', overlaps: true },
];

export interface RecordTools {
  readonly build: (start: Start) => Task<Cluster>;
  readonly loadSetup: SetupLoader;
}

export interface RecordedExercise {
  readonly start: BareStart & { readonly setup?: string };
  /** The folders that hold guest backups at the start. */
  readonly backups?: readonly string[] | undefined;
  readonly steps: readonly {
    readonly solution: string;
    /** The step's timeout, set only if a command needs longer than the default allows. */
    readonly timeout: string | undefined;
    readonly offers: readonly GoalOffer[];
  }[];
  /** Whether a script ends in a different state than the recording. The offered goals follow the scripts. */
  readonly differs: boolean;
}

/**
 * The reason why a recording cannot become an exercise. `step` is 0 for the setup, and `unplayable` means that every
 * script style failed.
 */
export type ProgressProblem =
  | { readonly problem: RecordingProblem }
  | ((Unwritable | { readonly problem: 'unplayable' }) & { readonly step: number });

const copyOf = ({ world }: Cluster): World => cloneWorld(world, ['events', 'output']);

/**
 * Returns the run with its marks inserted as entries and its Start's setup inlined before it, because a standalone
 * file cannot refer to a lab or the demo.
 */
function* markedRun(
  bare: BareStart,
  start: Start,
  run: RecordedRun,
  marks: readonly Mark[],
  tools: RecordTools,
): Task<RecordedRun> {
  const simulation = yield* tools.build(bare);
  yield* playSetup(simulation, { ...start, workload: undefined }, tools.loadSetup);
  const { startMs, nowMs } = simulation;
  const own = marks.flatMap(({ position, afterMs }, index) => [
    ...run.entries
      .slice(marks[index - 1]?.position ?? 0, position)
      .map(({ atMs, input }) => ({ atMs: atMs - run.startMs + nowMs, input })),
    markEntry(nowMs + afterMs),
  ]);
  const entries = [markEntry(startMs), ...simulation.journal.entries, ...own];
  return { entries, startMs, endMs: entries.at(-1)?.atMs ?? nowMs };
}

function partsOf(drafts: readonly StepDraft[]): readonly RecordedPart[] {
  const marks = drafts.flatMap(({ mark }, index) => (mark ? [{ ...mark, index }] : []));
  return marks.flatMap(({ world: before, gap: lead, index }, at) => {
    const next = marks[at + 1];
    const inputs = drafts.slice(index, next?.index).flatMap((draft) => draft.inputs);
    return next ? [{ before, after: next.world, lead, inputs }] : [];
  });
}

/** Plays a script and returns the longest time that one command took, or undefined if the script fails. */
function* play(script: string, cluster: Cluster): Task<number | undefined> {
  const run = runScript(parseSolution(script), cluster, { isStrict: true });
  let [commandMs, longestMs] = [0, 0];
  for (let next = run.next(); ; next = run.next()) {
    if (next.done) return next.value ? undefined : longestMs;
    if (next.value.kind === 'typing') commandMs = 0;
    else {
      const ms = timeToPass(next.value, cluster.world, 'polled');
      cluster.apply({ kind: 'advance', ms });
      if (next.value.for === 'prompt') commandMs += ms;
      longestMs = Math.max(longestMs, commandMs);
    }
    yield 0;
  }
}

interface Played {
  readonly script: string;
  readonly cluster: Cluster;
  readonly longestMs: number;
}

/** Returns the first script whose end state matches the recording in every check, or else the last one that runs. */
function* fitScript(
  part: RecordedPart,
  isSetup: boolean,
  attempt: (script: string) => Task<Played | undefined>,
): Task<(Played & { readonly differs?: true }) | undefined> {
  let closest: Played | undefined;
  for (const script of new Set(STYLES.map((style) => writeScript(part, style, isSetup)))) {
    const played = yield* attempt(script);
    if (!played) continue;
    const changes = changesBetween(played.cluster.world, part.after, script);
    // Ignore `rebooted`: it counts from the end of the setup, which the recording does not mark.
    if (changes.every(({ check }) => 'rebooted' in check)) return played;
    closest = played;
  }
  return closest && { ...closest, differs: true };
}

function* waitOn(cluster: Cluster, ms: number, onPoll: (world: World) => void = () => {}): Task<World> {
  const waiting = cluster.fork();
  for (let waitedMs = 0; waitedMs < ms; waitedMs += POLL_MS) {
    waiting.apply({ kind: 'advance', ms: POLL_MS });
    onPoll(waiting.world);
    yield 0;
  }
  return waiting.world;
}

/** Returns the script once without each of its actions. Commands that depend on the omitted one may fail. */
function omissionsOf(script: string): ScriptLine[][] {
  const lines = parseSolution(script).map(
    (line): ScriptLine => (line.kind === 'command' ? { ...line, exit: 'any' } : line),
  );
  return lines.flatMap((line, at) => {
    if (line.kind !== 'command') return line.kind === 'fault' ? [lines.toSpliced(at, 1)] : [];
    const isPlainList = !/['"(){}]|\b(do|then)\b/.test(line.text);
    const commands = isPlainList ? line.text.split(/;|&&/) : [line.text];
    return commands.flatMap((command, index) =>
      isReadOnly(command) ? [] : [lines.with(at, { ...line, text: commands.with(index, 'true').join(';') })],
    );
  });
}

function* findOffers(
  before: Cluster,
  { cluster: after, script: solution }: Played,
  setup: { readonly script: string; readonly unprepared: World },
  timeoutMs: number,
): Task<readonly GoalOffer[]> {
  const script = setup.script + solution;
  const first = copyOf(before);
  const later = yield* waitOn(after, SETTLE_MS);
  const lasting = changesBetween(first, later, script);
  const passing = changesBetween(first, after.world, script).filter(({ isMet }) => !isMet(later));
  const changes = [...lasting, ...passing];
  const byWaiting = new Set<ChangedCheck>();
  yield* waitOn(before, timeoutMs, (world) => {
    for (const change of changes) if (change.isMet(world)) byWaiting.add(change);
  });
  const offers = offersOf(changes, (change) => {
    if (byWaiting.has(change)) return 'waiting';
    return passing.includes(change) ? 'passing' : undefined;
  });
  // Suggest one goal for each repair: if the goals so far do not notice an omitted action, add the best that does.
  const goals = changes.filter(({ check }) => offers.some((offer) => offer.check === check && !offer.caveat));
  const suggested = goals.slice(0, 1);
  const repairs = goals.filter(
    ({ subjects, isMet }) => !BY_PRODUCT.test(subjects[0] ?? '') || isMet(setup.unprepared),
  );
  for (const lines of omissionsOf(solution).slice(0, OMISSIONS_MAX)) {
    if (repairs.every((goal) => suggested.includes(goal))) break;
    const fork = before.fork();
    for (const _ of runInSlices(lines, fork, { timeoutMs })) yield 0;
    const world = yield* waitOn(fork, SETTLE_MS);
    const [missed, ...more] = repairs.filter(({ isMet }) => !isMet(world));
    // One of several changed lines may be a side effect, which another repair would not have.
    const isAmbiguous = more.length > 0 && missed?.subjects[0]?.startsWith('file ');
    if (missed && !isAmbiguous && suggested.every(({ isMet }) => isMet(world))) suggested.push(missed);
  }
  return offers.map((one) => ({ ...one, isSuggested: suggested.some(({ check }) => check === one.check) }));
}

function* buildSetup(bare: BareStart, script: string, { build }: RecordTools): Task<Played | undefined> {
  try {
    const setup = script === '' ? [] : scriptEntries(script.trimEnd());
    return { script, cluster: yield* build({ ...bare, setup }), longestMs: 0 };
  } catch {
    // The next style may succeed where a command of this one has failed.
    return undefined;
  }
}

/**
 * Converts a recorded run to an exercise. The first mark is the start of the exercise, and each further one ends a
 * step.
 */
export function* recordExercise(
  start: Start,
  run: RecordedRun,
  marks: readonly Mark[],
  tools: RecordTools,
): Task<RecordedExercise | ProgressProblem> {
  const { cluster, release, seed, workload } = start;
  const bare = { cluster, release, seed, workload };
  const drafts = yield* draftRun(() => tools.build(bare), yield* markedRun(bare, start, run, marks, tools));
  if (typeof drafts === 'string') return { problem: drafts };
  const parts = partsOf(drafts);
  for (const [step, part] of parts.entries()) {
    const unwritable = whyUnwritable(part, step === 0);
    if (unwritable) return { ...unwritable, step };
  }
  const [preparation, ...solutions] = parts;
  if (!preparation || solutions.length === 0) return { problem: 'empty' };
  const setup = yield* fitScript(preparation, true, (script) => buildSetup(bare, script, tools));
  if (!setup) return { problem: 'unplayable', step: 0 };

  const steps: RecordedExercise['steps'][number][] = [];
  const prepared = { script: setup.script, unprepared: preparation.before };
  const backups = backupFolders(setup.cluster.world);
  let before = setup.cluster;
  let differs = setup.differs === true;
  for (const [index, part] of solutions.entries()) {
    const played = yield* fitScript(part, false, function* (script) {
      const fork = before.fork();
      const longestMs = yield* play(script, fork);
      return longestMs === undefined ? undefined : { script, cluster: fork, longestMs };
    });
    if (!played) return { problem: 'unplayable', step: index + 1 };
    const needed = Math.min(TIMEOUT_MINUTES_MAX, Math.ceil((2 * played.longestMs) / MINUTE_MS));
    const minutes = Math.max(DEFAULT_TIMEOUT_MINUTES, needed);
    steps.push({
      solution: played.script,
      timeout: minutes > DEFAULT_TIMEOUT_MINUTES ? `${minutes}m` : undefined,
      offers: yield* findOffers(before, played, prepared, minutes * MINUTE_MS),
    });
    before = played.cluster;
    differs ||= played.differs === true;
  }
  return {
    start: { ...bare, ...(setup.script === '' ? {} : { setup: setup.script }) },
    backups,
    steps,
    differs,
  };
}
