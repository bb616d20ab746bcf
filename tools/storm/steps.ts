/** Generates the random schedule of faults, repairs and commands of a storm (a randomised fault test). */
import type { Fault } from '#simulator/hardware/types.ts';
import { clusterOf, type DrawInt, type StormCluster, seededDraw } from './cluster.ts';
import { type Command, drawCommand, drawOverride, fillPool, stopOsd } from './commands.ts';
import { drawFaultWithRepair, drawReadErrors } from './faults.ts';

export const HOUR_MS = 3_600_000;
/** The period in which steps are scheduled. The last ten minutes have none, so that the cluster can settle. */
const SCHEDULE_SPAN_MS = HOUR_MS - 600_000;

/** The number of faults and of commands per storm, not counting repairs. */
const FAULTS = 12;
const COMMANDS = 6;
/** The maximum number of simultaneous faults. At this limit, a repair comes next. */
const MAX_ACTIVE_FAULTS = 4;
/** One in this many faults is a full pool. */
const FULL_POOL_ONE_IN = 12;
/** With Ceph, one in this many faults is a stopped OSD instead. */
const STOPPED_OSD_ONE_IN = 3;
/** One in this many storms has a command that bypasses a safeguard, such as `pvecm expected 1`. */
const OVERRIDE_ONE_IN = 4;

export type StormAction =
  | { readonly kind: 'fault'; readonly fault: Fault; readonly repair?: Fault; readonly isRepair?: true }
  | ({ readonly kind: 'command'; readonly isRepair?: true } & Command);

export interface StormStep {
  /** Time since the start of the storm. */
  readonly atMs: number;
  readonly action: StormAction;
  /** The fallback if `action` has no effect, such as a command for a host that is booting. */
  readonly instead?: StormAction;
}

/** A fault and its repair. */
interface FaultActions {
  readonly action: StormAction;
  readonly repair?: StormAction;
}

function drawFaultActions(draw: DrawInt, cluster: StormCluster): FaultActions {
  if (draw(1, cluster.hasCeph ? STOPPED_OSD_ONE_IN : FULL_POOL_ONE_IN) === 1) {
    const { command, repair } = (cluster.hasCeph ? stopOsd : fillPool)(draw, cluster);
    return {
      action: { kind: 'command', ...command },
      repair: { kind: 'command', isRepair: true, ...repair },
    };
  }
  const { fault, repair } = drawFaultWithRepair(draw, cluster);
  return {
    action: { kind: 'fault', fault, ...(repair && { repair }) },
    ...(repair && { repair: { kind: 'fault', isRepair: true, fault: repair } }),
  };
}

function hostOf(action: StormAction): string | undefined {
  if (action.kind === 'command') return action.host;
  return 'host' in action.fault ? action.fault.host : undefined;
}

/** Whether the fault would have no effect, because it is already active or its host has no power. */
function hasNoEffect(
  { action }: FaultActions,
  activeFaults: readonly Pick<FaultActions, 'action'>[],
): boolean {
  const same = JSON.stringify(action);
  return activeFaults.some(({ action: other }) => {
    const isOff = other.kind === 'fault' && other.fault.kind === 'power-off';
    return JSON.stringify(other) === same || (isOff && other.fault.host === hostOf(action));
  });
}

/** Picks `FAULTS` random faults, interleaved with repairs of some of them. */
function drawFaults(draw: DrawInt, cluster: StormCluster): StormAction[] {
  const activeFaults: Required<FaultActions>[] = [];
  const actions: StormAction[] = [];
  for (let faults = 0; faults < FAULTS;) {
    const isRepair = activeFaults.length > 0 && draw(1, MAX_ACTIVE_FAULTS) <= activeFaults.length;
    const [repaired] = isRepair ? activeFaults.splice(draw(0, activeFaults.length - 1), 1) : [];
    if (repaired !== undefined) {
      actions.push(repaired.repair);
      continue;
    }
    const { action, repair } = drawFaultActions(draw, cluster);
    if (hasNoEffect({ action }, activeFaults)) continue;
    if (repair !== undefined) activeFaults.push({ action, repair });
    actions.push(action);
    faults += 1;
  }
  return actions;
}

function scheduleActions(draw: DrawInt, cluster: StormCluster, actions: readonly StormAction[]): StormStep[] {
  const apartMs = Math.floor(SCHEDULE_SPAN_MS / actions.length);
  return actions.map((action, at) => ({
    atMs: at * apartMs + draw(0, apartMs - 1),
    action,
    ...(!action.isRepair && { instead: { kind: 'fault', ...drawReadErrors(draw, cluster) } }),
  }));
}

/** The steps of a seed's storm, in order. */
export function drawSteps(seed: number): readonly StormStep[] {
  const cluster = clusterOf(seed);
  const draw = seededDraw(`storm ${seed}`);
  const faults = drawFaults(draw, cluster);
  const commands = Array.from(
    { length: COMMANDS },
    (): StormAction => ({ kind: 'command', ...drawCommand(draw, cluster) }),
  );
  const steps = [...scheduleActions(draw, cluster, faults), ...scheduleActions(draw, cluster, commands)];
  if (draw(1, OVERRIDE_ONE_IN) === 1)
    steps.push({
      atMs: draw(0, SCHEDULE_SPAN_MS),
      action: { kind: 'command', ...drawOverride(draw, cluster) },
    });
  return steps.sort((a, b) => a.atMs - b.atMs);
}

/** Formats a step as one line of a failure report. */
export function stepText({ atMs, action }: StormStep): string {
  const what =
    action.kind === 'fault'
      ? `@ fault ${Object.values(action.fault).flat(2).join(' ')}`
      : `${action.host}# ${action.line}`;
  return `${(atMs / 1000).toFixed(1).padStart(7)} s  ${what}`;
}
