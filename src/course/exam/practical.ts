/** Grades the practical part on the state of the cluster. How the learner got there makes no difference. */
import type { ShellWorld } from '../../shell/types.ts';
import { findGuest } from '../../simulator/guests/config.ts';
import { diskOf } from '../../simulator/guests/written-data.ts';
import { localJobs } from '../../simulator/replication/due.ts';
import { storageStatuses } from '../../simulator/storage/status.ts';
import { poolByName } from '../../simulator/zfs/pool-state.ts';
import { lastNoteMs } from '../../simulator/zfs/steady-writes.ts';
import {
  answersOn,
  areJobsOff,
  connectedLinks,
  hasDeviceVote,
  isInCluster,
  isPoolHealthy,
  isQuorate,
  isReplicated,
  isStartedByHa,
  memberCount,
  replicationIntervalS,
} from '../exercise/facts/cluster.ts';
import { dataVdevs, survivesAnyDisk } from '../exercise/facts/pools.ts';
import { type Failover, failoversOf } from './failovers.ts';
import { isNear, likelyMistake } from './mistakes.ts';
import { type Assignment, type PracticalResult, REPORTS, type Reports, TASKS, type TaskId } from './tasks.ts';

type World = Readonly<ShellWorld>;

const NODES = ['PMX1', 'PMX2'];

/** A guest notes the time once a second, so its last note may be this much older than the power cut. */
const NOTE_GAP_MS = 1000;

const isJoined = (world: World) =>
  NODES.every((node) => memberCount(world, node) === 2 && isQuorate(world, node));

function hasMirror(world: World, node: string, pool: string): boolean {
  const isMirror = dataVdevs(world, node, pool).every(({ layout }) => layout.type === 'mirror');
  return isPoolHealthy(world, node, pool) && isMirror && survivesAnyDisk(world, node, pool);
}

function hasStorage(world: World, node: string, { storage: id, pool }: Assignment): boolean {
  return storageStatuses(world, node).some(
    ({ storage, state }) =>
      storage.id === id &&
      state === 'active' &&
      storage.type === 'zfspool' &&
      storage.properties.pool?.split('/')[0] === pool,
  );
}

function runsFromStorage(world: World, node: string, { vmid, storage }: Assignment): boolean {
  const guest = world.guests.running[node]?.[vmid];
  const isOnStorage = guest && diskOf(world, node, guest)?.startsWith(`${storage}:`);
  return (
    isOnStorage === true && findGuest(world, node, vmid)?.type === 'qemu' && answersOn(world, node, vmid)
  );
}

function replicates(world: World, node: string, { vmid, minutes }: Assignment): boolean {
  return localJobs(world, node).some(
    ({ job: { id } }) =>
      id.startsWith(`${vmid}-`) &&
      isReplicated(world, node, id) &&
      !areJobsOff(world, node, id) &&
      (replicationIntervalS(world, node, id) ?? Number.POSITIVE_INFINITY) <= minutes * 60,
  );
}

/** Does a dataset that replication leaves alone hold what the VM wrote up to one of the power cuts? */
function hasRescued(world: World, { vmid, pool, storage }: Assignment): boolean {
  const cuts = failoversOf(world, vmid).filter(({ lostS }) => lostS > 0);
  return NODES.some((node) => {
    const root = storageStatuses(world, node).find((one) => one.storage.id === storage)?.storage.properties
      .pool;
    return Object.keys(poolByName(world, node, pool)?.content.datasets ?? {}).some((dataset) => {
      if (dataset === `${root ?? pool}/vm-${vmid}-disk-0`) return false;
      const noteMs = lastNoteMs(world, node, dataset) ?? Number.NEGATIVE_INFINITY;
      return cuts.some(({ cutMs }) => Math.abs(cutMs - noteMs) <= NOTE_GAP_MS);
    });
  });
}

const CHECKS: Readonly<Record<TaskId, (world: World, assignment: Assignment) => boolean>> = {
  cluster: (world, { cluster }) =>
    isJoined(world) &&
    NODES.every((node) => isInCluster(world, node, cluster) && connectedLinks(world, node) >= 2),
  qdevice: (world) => isJoined(world) && NODES.every((node) => hasDeviceVote(world, node)),
  pools: (world, { pool }) => NODES.every((node) => hasMirror(world, node, pool)),
  storage: (world, assignment) => NODES.every((node) => hasStorage(world, node, assignment)),
  vm: (world, assignment) => NODES.some((node) => runsFromStorage(world, node, assignment)),
  replication: (world, assignment) => NODES.some((node) => replicates(world, node, assignment)),
  ha: (world, { vmid }) => NODES.some((node) => isStartedByHa(world, node, node, `vm:${vmid}`)),
  failover: (world, { vmid }) => failoversOf(world, vmid).some(({ wasMaster }) => !wasMaster),
  'master-failover': (world, { vmid }) => failoversOf(world, vmid).some(({ wasMaster }) => wasMaster),
  rescue: (world, assignment) => isJoined(world) && hasRescued(world, assignment),
};

export function checkTasks(world: World, assignment: Assignment): readonly TaskId[] {
  return TASKS.filter((task) => CHECKS[task](world, assignment));
}

/** The failover to report: the latest one, unless a result has already shown its figures. */
export function gradedFailover(
  failovers: readonly Failover[],
  revealedUntilS = Number.NEGATIVE_INFINITY,
): Failover | undefined {
  return failovers.findLast(({ times }) => times.cutS >= revealedUntilS);
}

export function gradePractical(
  world: World,
  assignment: Assignment,
  reports: Reports,
  nowMs: number,
  revealedUntilS?: number,
): PracticalResult {
  const tasks = { finishedAt: nowMs, met: checkTasks(world, assignment) };
  const failovers = failoversOf(world, assignment.vmid);
  const failover = gradedFailover(failovers, revealedUntilS);
  if (!failover) return { ...tasks, isRight: { downtimeS: false, lostS: false } };
  const { downtimeS, lostS, replicaAgeS, times } = failover;
  const isRight = {
    downtimeS: isNear(reports.downtimeS, 'downtimeS', downtimeS),
    // The lessons measure from the replica's snapshot, so that reading counts too.
    lostS: [lostS, replicaAgeS].some((value) => isNear(reports.lostS, 'lostS', value)),
  };
  const evidence = { failover, earlier: failovers.slice(0, -1), intervalS: assignment.minutes * 60 };
  const mistakes = Object.fromEntries(
    REPORTS.filter((report) => !isRight[report]).map((report) => [
      report,
      likelyMistake(reports[report], report, evidence),
    ]),
  );
  return { ...tasks, measured: { downtimeS, lostS }, isRight, times, mistakes };
}
