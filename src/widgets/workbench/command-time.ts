/** Runs a paused simulation clock for as long as a typed command or a web interface request needs to finish. */
import type { Input } from '#simulator/kernel/types.ts';
import { onLearnerInput } from './scene/inputs.ts';
import type { ClusterScene } from './scene/page-scenes.ts';

/**
 * How long the clock keeps running after a request: enough for one round each of the cluster's and the node's HA
 * manager, plus a margin.
 */
const SETTLE_MS = 30_000;
/** How long the clock keeps running after `pvesr schedule-now`, since replication jobs start only on the minute. */
const SCHEDULER_MS = 60_000 + SETTLE_MS;
/**
 * The longest time to wait for a request. One that hangs cannot be interrupted and must not keep the clock running
 * for ever.
 */
const REQUEST_MS_MAX = 3_600_000;

/**
 * Commands that run until they are interrupted. The clock is not started for them, because it would never pause
 * again.
 */
const ENDLESS_COMMANDS = [
  /(^|[;&|]\s*)(watch|top|while)(\s|$)/,
  /\b(journalctl|tail|zpool events)\b[^;|]*\s(-[a-zA-Z]*[fF]|--follow)/,
  /\b(ceph|dmesg)\s+-w\b/,
  /\bping\b(?![^;|]*\s-[a-z]*[cw])/,
  /\b(iostat|z?arcstat|zpool status)(\s+[^\s\d;|][^\s;|]*)*\s+\d+\s*$/,
];

export function isEndlessCommand(line: string): boolean {
  return ENDLESS_COMMANDS.some((pattern) => pattern.test(line));
}

/** Commands that may only place an order, which HA or the replication scheduler carries out later. */
export const DEFERRED_COMMAND =
  /\b((qm|pct) (migrate|start|stop|shutdown)|ha-manager (add|set|migrate|relocate|crm-command)|pvesr schedule-now)\b/;

/**
 * Watches the web interface request that was just made. The returned function reports whether a request, or a task
 * started since, is still running. A task can start later, because HA acts on a request only in its next round.
 */
export function watchRequest(scene: ClusterScene): () => boolean {
  const tasks = () =>
    Object.values(scene.world?.tasks ?? {}).flatMap((workers) => workers.map(({ upid }) => upid));
  const requestUpid = scene.world?.shell.requests?.at(-1)?.upid;
  const earlierUpids = tasks().filter((upid) => upid !== requestUpid);
  const endMs = scene.nowMs.peek() + REQUEST_MS_MAX;
  const isWaiting = () => scene.world?.shell.requests?.some(({ exitCode }) => exitCode === undefined);
  return () =>
    scene.nowMs.peek() < endMs && (isWaiting() || tasks().some((upid) => !earlierUpids.includes(upid)));
}

/**
 * Returns a function that is true until a request has finished and its result has had time to appear. Unlike a
 * terminal, the web interface has no prompt that signals the end.
 */
export function untilSettled(scene: ClusterScene, line: string): () => boolean {
  const isRequestRunning = watchRequest(scene);
  const settleMs = line.startsWith('pvesr schedule-now') ? SCHEDULER_MS : SETTLE_MS;
  let endMs = scene.nowMs.peek() + settleMs;
  return () => {
    const nowMs = scene.nowMs.peek();
    if (isRequestRunning()) endMs = Math.max(endMs, nowMs + SETTLE_MS);
    return nowMs < endMs;
  };
}

/** Returns a function that reports whether the input still needs time, or undefined if it needs none. */
function busyTestFor(scene: ClusterScene, input: Input): (() => boolean) | undefined {
  if (input.kind === 'shell.request') return untilSettled(scene, input.line);
  if (input.kind !== 'shell.line' || isEndlessCommand(input.text)) return undefined;
  const isBusy = () => scene.world?.shell.sessions[input.session]?.mode === 'busy';
  return isBusy() ? isBusy : undefined;
}

/** Runs a paused clock until the commands have ended or ask for input. Returns a function that stops watching. */
export function runClockForCommands(scene: ClusterScene): () => void {
  let busyTests: readonly (() => boolean)[] = [];
  let position = 0;
  const pauseWhenDone = () => {
    if (busyTests.length === 0) return;
    const isUndone = scene.mark().position < position;
    busyTests = isUndone ? [] : busyTests.filter((needsTime) => needsTime());
    if (busyTests.length === 0) scene.setPace('paused');
  };
  const stops = [
    onLearnerInput(scene, (input) => {
      const isPaused = scene.pace.peek() === 'paused';
      const busyTest = isPaused || busyTests.length > 0 ? busyTestFor(scene, input) : undefined;
      if (!busyTest) return;
      if (isPaused) scene.setPace('10');
      busyTests = [...busyTests, busyTest];
      position = scene.mark().position;
    }),
    scene.version.subscribe(pauseWhenDone),
    scene.nowMs.subscribe(pauseWhenDone),
    scene.pace.subscribe((pace) => {
      if (pace === 'paused') busyTests = [];
    }),
  ];
  return () => {
    for (const stop of stops) stop();
  };
}
