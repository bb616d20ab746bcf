/** Generates the planner's possible next steps, using the rules of the `zpool` operations. */
import { addRefusal, attachRefusal } from '../next-moves.ts';
import { addCommand, addObjections } from './add-command.ts';
import { chooseDisks, isLarger, smallestFirst } from './disk-choice.ts';
import { vdevName } from './format.ts';
import { type Goal, hasParity, isAuxiliary } from './goal.ts';
import { acceptsSize, listedBytes, newVdev, onDisks, vdevBytes } from './space.ts';
import { diskSizes, isEssential, onePerSize, type PlanState, purposeOf, shapeKey, vdevKey } from './state.ts';
import type { PlanDisk, PlanStep, PlanVdev, SizedVdev, StepKind, WantedVdev } from './task.ts';

export interface SearchState extends PlanState {
  readonly vdevs: readonly SizedVdev[];
}

export interface PlannedMove {
  readonly state: SearchState;
  readonly step: PlanStep;
  /** The vdev that the step adds, removes or leaves behind. */
  readonly vdev: SizedVdev;
  /** Whether the vdev's disks now have room for more metaslabs. */
  readonly makesRoom?: boolean;
  /** Search cost: 1 per command, more if it is risky. */
  readonly cost: number;
}

/** The extra cost of `-f`. It is low, so that a plan never takes a detour just to silence a warning. */
const FORCED_COST = 1;
/** The extra cost of giving up redundancy, which makes that a last resort. */
const RISK_COST = 3;

const isUnprotected = (vdev: Pick<PlanVdev, 'purpose' | 'layout'>): boolean =>
  isEssential(vdev) && vdev.layout.type === 'disk';

function move(
  { task }: Goal,
  state: SearchState,
  vdev: SizedVdev,
  step: Pick<PlanStep, 'kind' | 'command'> & Partial<PlanStep>,
): PlannedMove {
  const purpose = purposeOf(vdev);
  const losesRedundancy = (step.kind === 'add' || step.kind === 'detach') && isUnprotected(vdev);
  const isWanted = task.wanted.some((wanted) => purposeOf(wanted) === purpose && isUnprotected(wanted));
  return {
    state,
    vdev,
    step: { purpose, isReversible: true, isUnprotected: losesRedundancy, forced: [], ...step },
    cost: losesRedundancy && !isWanted ? 1 + RISK_COST : 1,
  };
}

function without(disks: readonly PlanDisk[], disk: PlanDisk): readonly PlanDisk[] {
  return disks.filter((other) => other !== disk);
}

/** Replaces, attaches and detaches the disks of one vdev. Smaller disks come first, so the search prefers them. */
function* diskMoves(goal: Goal, state: SearchState, vdev: SizedVdev): Generator<PlannedMove> {
  const { pool, version, wanted } = goal.task;
  const bytes = vdevBytes(vdev);
  const change = (kind: StepKind, command: string, disks: readonly PlanDisk[]): PlannedMove => {
    const changed = onDisks(vdev, disks);
    const vdevs = state.vdevs.map((other) => (other === vdev ? changed : other));
    const free = [...state.free, ...vdev.disks].filter((disk) => !disks.includes(disk));
    const step = { kind, command, isReversible: kind !== 'expand' };
    const makesRoom = (kind !== 'expand' || vdev.claimedBytes !== undefined) && vdevBytes(changed) > bytes;
    return { ...move(goal, { ...state, vdevs, free }, changed, step), makesRoom };
  };
  const members = onePerSize(smallestFirst(vdev.disks));
  const usable = onePerSize(smallestFirst(state.free)).filter((disk) => acceptsSize(vdev, disk.sizeBytes));
  for (const disk of usable) {
    for (const old of members.filter(({ sizeBytes }) => sizeBytes !== disk.sizeBytes)) {
      const disks = vdev.disks.map((member) => (member === old ? disk : member));
      yield change('replace', `zpool replace ${pool} ${old.name} ${disk.name}`, disks);
    }
  }
  const isNarrow = wanted.some(
    (to) => purposeOf(to) === purposeOf(vdev) && to.sizes.length > vdev.disks.length,
  );
  if (isNarrow && !attachRefusal({ ...vdev, disks: vdev.disks.length }, version)) {
    const partner = hasParity(vdev) ? vdevName(vdev) : vdev.disks[0]?.name;
    const kind = hasParity(vdev) ? 'expand' : 'attach';
    for (const disk of usable)
      yield change(kind, `zpool attach ${pool} ${partner} ${disk.name}`, [...vdev.disks, disk]);
  }
  if (vdev.layout.type !== 'mirror') return;
  for (const disk of members.toReversed())
    yield change('detach', `zpool detach ${pool} ${disk.name}`, without(vdev.disks, disk));
}

/** Vdevs that can be added to reach a wanted one: itself or, for a mirror, a subset that is completed by attaching. */
function startingVdevs(wanted: WantedVdev): readonly WantedVdev[] {
  if (wanted.layout.type !== 'mirror') return [wanted];
  const sizes = wanted.sizes.toSorted((a, b) => b - a);
  return sizes.map((_, left): WantedVdev => {
    const kept = sizes.slice(left);
    return { ...wanted, layout: kept.length === 1 ? { type: 'disk' } : wanted.layout, sizes: kept };
  });
}

/** The closest disks for a new vdev, and then those of each larger size, which may all be equal and need no `-f`. */
function* diskChoices(free: readonly PlanDisk[], sizes: readonly number[]): Generator<readonly PlanDisk[]> {
  const floors = diskSizes(onePerSize(smallestFirst(free))).filter((one) =>
    isLarger(one, Math.min(...sizes)),
  );
  for (const floor of [0, ...floors]) {
    const raised = sizes.map((size) => Math.max(size, floor));
    const disks = chooseDisks(free, raised).filter((disk) => disk !== undefined);
    if (disks.length < sizes.length) return;
    yield disks;
  }
}

function* addMoves(goal: Goal, state: SearchState): Generator<PlannedMove> {
  const { pool, version, start, wanted } = goal.task;
  const shapes = new Map(wanted.flatMap(startingVdevs).map((shape) => [shapeKey(shape), shape]));
  for (const { purpose, layout, sizes } of shapes.values()) {
    if (addRefusal(layout, version)) continue;
    for (const disks of diskChoices(state.free, sizes)) {
      const vdev = newVdev({ id: state.nextId, purpose, layout, ashift: start[0]?.ashift ?? 12, disks });
      const vdevs = [...state.vdevs, vdev];
      const free = state.free.filter((disk) => !disks.includes(disk));
      const forced = addObjections(state.vdevs, [vdev]);
      const added = move(goal, { vdevs, free, nextId: state.nextId + (isAuxiliary(vdev) ? 0 : 1) }, vdev, {
        kind: 'add',
        command: addCommand(pool, [vdev], forced.length > 0),
        isReversible: !isEssential(vdev) || goal.canEvacuate,
        forced,
      });
      yield { ...added, cost: added.cost + (forced.length > 0 ? FORCED_COST : 0) };
    }
  }
}

/** OpenZFS removes a data vdev only if as much space is available as the whole vdev provides. */
function isRemovable({ task, canEvacuate }: Goal, { vdevs }: SearchState, vdev: SizedVdev): boolean {
  if (!isEssential(vdev)) return true;
  return (
    canEvacuate && (vdev.purpose === 'special' || listedBytes(vdevs) - task.usedBytes >= vdevBytes(vdev))
  );
}

function removeMove(goal: Goal, state: SearchState, vdev: SizedVdev): PlannedMove {
  const vdevs = state.vdevs.filter((other) => other !== vdev);
  const command = `zpool remove ${goal.task.pool} ${vdevName(vdev)}`;
  return move(goal, { ...state, vdevs, free: [...state.free, ...vdev.disks] }, vdev, {
    kind: 'remove',
    command,
  });
}

/** Every allowed step that could lead to the wanted layout. Of identical vdevs, only the first is tried. */
export function* movesFrom(goal: Goal, state: SearchState): Generator<PlannedMove> {
  const keys = state.vdevs.map(vdevKey);
  const distinct = state.vdevs.filter((vdev, at) => keys.indexOf(vdevKey(vdev)) === at);
  for (const vdev of distinct) if (!isAuxiliary(vdev)) yield* diskMoves(goal, state, vdev);
  yield* addMoves(goal, state);
  for (const vdev of distinct) if (isRemovable(goal, state, vdev)) yield removeMove(goal, state, vdev);
}
