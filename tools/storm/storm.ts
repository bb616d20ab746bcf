/**
 * Runs one storm: a simulated hour of random faults and commands on a cluster with HA guests, with continuous
 * invariant checks.
 */
import { shellSubsystems } from '#shell/simulation.ts';
import type { ShellWorld } from '#shell/types.ts';
import { RefusedFault } from '#simulator/hardware/faults.ts';
import type { Fault } from '#simulator/hardware/types.ts';
import { createEngine, type Engine } from '#simulator/kernel/engine.ts';
import { clusterOf, type StormCluster, startWorld } from './cluster.ts';
import { Judge, type StormVerdict } from './judge.ts';
import { nodesWithOrphanedGuests, remainingProblems, repairCommands } from './recovery.ts';
import { drawSteps, HOUR_MS, type StormAction, type StormStep } from './steps.ts';
import { hasPrompt, typeLine } from './typing.ts';

const SAMPLE_MS = 5000;
/** After the hour, the simulated administrator checks the cluster at this interval, at most `REPAIR_ROUNDS` times. */
const REPAIR_ROUND_MS = 120_000;
const REPAIR_ROUNDS = 15;

export interface Storm {
  readonly seed: number;
  readonly steps: readonly StormStep[];
}

export interface StormOutcome extends StormVerdict {
  /** The number of faults and commands that had an effect, by kind. Repairs are not counted. */
  readonly kinds: Readonly<Record<string, number>>;
  /** The steps that were executed, in order. */
  readonly executedSteps: readonly StormStep[];
  /** The final state. */
  readonly world: Readonly<ShellWorld>;
}

export function makeStorm(seed: number): Storm {
  return { seed, steps: drawSteps(seed) };
}

/** Injects a fault. Returns false if the simulator refuses it, such as killing a process that is not running. */
function applyFault(engine: Engine<ShellWorld>, fault: Fault): boolean {
  try {
    engine.apply({ kind: 'hardware.fault', fault });
    return true;
  } catch (error) {
    if (error instanceof RefusedFault) return false;
    throw error;
  }
}

/** Executes an action. Returns false if it caused no event, or if its host has no prompt. */
function executeAction(engine: Engine<ShellWorld>, action: StormAction): boolean {
  const { nextEventSeq } = engine.world.kernel;
  const wasAccepted =
    action.kind === 'fault' ? applyFault(engine, action.fault) : typeLine(engine, action.host, action.line);
  return wasAccepted && engine.world.kernel.nextEventSeq > nextEventSeq;
}

/** The state of a running storm. */
interface StormRun {
  readonly engine: Engine<ShellWorld>;
  readonly judge: Judge;
  readonly kinds: Record<string, number>;
  readonly executedSteps: StormStep[];
}

function executeStep(
  { engine, judge, kinds, executedSteps }: StormRun,
  { atMs, action, instead }: StormStep,
): void {
  if (action.kind === 'command' && action.override && hasPrompt(engine, action.host))
    judge.expectOverride(action.host, action.override);
  const executedAction = executeAction(engine, action)
    ? action
    : instead && executeAction(engine, instead) && instead;
  if (!executedAction) return;
  executedSteps.push({ atMs, action: executedAction });
  const kind = executedAction.kind === 'fault' ? executedAction.fault.kind : executedAction.name;
  if (!executedAction.isRepair) kinds[kind] = (kinds[kind] ?? 0) + 1;
}

/** Advances simulated time. Stops and returns false at the first violation. */
function runUntil({ engine, judge }: StormRun, untilMs: number): boolean {
  const { kernel } = engine.world;
  while (kernel.nowMs < untilMs && judge.verdict.violation === undefined) {
    engine.runUntil(Math.min(untilMs, kernel.nowMs + SAMPLE_MS));
    judge.sample();
  }
  return judge.verdict.violation === undefined;
}

function runRepairCommands({ engine, judge, kinds }: StormRun, cluster: StormCluster): void {
  const { world } = engine;
  // Reset nodes that still run a guest whose configuration has moved away. That is only legitimate after a tolerated
  // violation (an "excuse") or a manual move of the configuration.
  if (judge.verdict.excuses.length > 0 || kinds['move config'] !== undefined) {
    for (const host of nodesWithOrphanedGuests(world)) applyFault(engine, { kind: 'reset', host });
  }
  for (const host of Object.keys(world.os)) {
    const commands = repairCommands(world, cluster, host);
    if (commands.length === 0) continue;
    if (!hasPrompt(engine, host)) engine.apply({ kind: 'shell.key', session: host, key: 'ctrl-c' });
    typeLine(engine, host, commands.join('; '));
  }
}

/** Repairs everything that the storm broke. The cluster must then be healthy in two consecutive checks. */
function recover(run: StormRun, cluster: StormCluster): void {
  const { engine, judge, executedSteps } = run;
  for (const { action } of executedSteps)
    if (action.kind === 'fault' && action.repair) applyFault(engine, action.repair);
  let wasHealthy = false;
  for (let round = 0; round < REPAIR_ROUNDS; round++) {
    runRepairCommands(run, cluster);
    if (!runUntil(run, engine.world.kernel.nowMs + REPAIR_ROUND_MS)) return;
    const isHealthy = remainingProblems(engine.world, cluster).length === 0;
    if (isHealthy && wasHealthy) return;
    wasHealthy = isHealthy;
  }
  const problems = remainingProblems(engine.world, cluster).join('; ') || 'the cluster is not stable';
  judge.report({ law: 'progress', what: `after the repairs: ${problems}` });
}

/** Plays a storm and the repairs after it, to the end or to the first violation. */
export function playStorm({ seed, steps }: Storm): StormOutcome {
  const cluster = clusterOf(seed);
  const world = startWorld(seed);
  const judge = new Judge(world, cluster.nodes);
  const engine = createEngine(world, [...shellSubsystems.map((make) => make()), judge.subsystem]);
  const run: StormRun = { engine, judge, kinds: {}, executedSteps: [] };
  const beginMs = world.kernel.nowMs;
  for (const step of steps) if (runUntil(run, beginMs + step.atMs)) executeStep(run, step);
  if (runUntil(run, beginMs + HOUR_MS)) recover(run, cluster);
  return { ...judge.verdict, kinds: run.kinds, executedSteps: run.executedSteps, world };
}

/**
 * Minimises a failing storm. Removes ranges of steps, halves first and then ever shorter ones, until every remaining
 * step is needed for a violation.
 */
export function minimizeStorm(storm: Storm): Storm {
  let { steps } = storm;
  for (let length = Math.ceil(steps.length / 2); length > 0;) {
    const before = steps.length;
    for (let at = steps.length - length; at >= 0; at -= length) {
      const fewer = steps.toSpliced(at, length);
      if (playStorm({ ...storm, steps: fewer }).violation !== undefined) steps = fewer;
    }
    if (length > 1) length = Math.floor(length / 2);
    else if (steps.length === before) length = 0;
  }
  return { ...storm, steps };
}
