/** The debrief of a drill: the judge's verdict, what is left to do, downtime, data loss and the clues that were found. */
import { shellDefinition } from '#shell/on-demand.ts';
import '#simulator/all-rules.ts';
import { memoizeWeakly } from '#simulator/kernel/memoize.ts';
import { importedPools } from '#simulator/zfs/pool-state.ts';
import { runSync } from '../base/task.ts';
import type { Goal, World } from '../exercise/exercise.ts';
import { isDiskLost } from '../exercise/facts/guest-data.ts';
import { lossesOf, outagesOf, takeoverMs } from '../exercise/facts/since-start.ts';
import { backupRemovals } from '../judge/backups.ts';
import { Baseline, type RunState } from '../judge/baseline.ts';
import { type Judgement, judge } from '../judge/judge.ts';
import { TICKET_REMOVALS } from '../judge/removals.ts';
import { DATA_LOSS } from '../judge/standard-harms.ts';
import { buildStart } from '../start/build.ts';
import { type ClueResult, clueResults } from './clues.ts';
import type { Incident } from './incident.ts';

export interface Debrief extends Judgement {
  /** All goals are met. */
  readonly isRestored: boolean;
  /** The parts of the cause that are still there. */
  readonly remains: readonly Goal[];
  readonly elapsedMs: number;
  /** The total downtime of all guests since the learner took over. */
  readonly downtimeMs: number;
  /** The guests that were already down when the learner took over, and for how long. */
  readonly downBefore: readonly { readonly vmid: string; readonly ms: number }[];
  /**
   * The data loss: the milliseconds of writes that guests lost, `disk` if a guest's disk is gone, or `other` if one
   * of the reported harms describes the loss.
   */
  readonly lost: number | 'disk' | 'other';
  /** The pools for which `zpool status` reports data errors. */
  readonly dataErrors: readonly { readonly node: string; readonly pool: string; readonly count: number }[];
  readonly clues: readonly ClueResult[];
}

const sum = (values: readonly number[]) => values.reduce((total, value) => total + value, 0);

/** Returns the milliseconds of writes that the guests lost, or `disk` if a guest's disk is gone. */
export function lostWrites({ vmids }: Incident, world: World): number | 'disk' {
  const losses = vmids.flatMap((vmid) => lossesOf(world, vmid));
  if (losses.some(({ isEverything }) => isEverything) || vmids.some((vmid) => isDiskLost(world, vmid)))
    return 'disk';
  return sum(losses.map(({ fromMs, untilMs }) => untilMs - fromMs));
}

export function dataErrorsOf({ nodes }: Incident, world: World): Debrief['dataErrors'] {
  return nodes
    .flatMap((node) =>
      importedPools(world, node).map(({ name, errorLog }) => ({
        node,
        pool: name,
        count: errorLog.last.length + errorLog.scrub.length,
      })),
    )
    .filter(({ count }) => count > 0);
}

/**
 * Builds and caches the baseline against which work on an incident is judged. All of the shell's programs must be
 * loaded.
 */
export const ticketBaseline = memoizeWeakly((incident: Incident): Baseline => {
  const { world } = runSync(buildStart(incident.start, { define: shellDefinition }));
  const harms = incident.harms.filter(({ isUnavoidable }) => !isUnavoidable);
  const wording = { lang: incident.exercise.lang, sentences: incident.sentences };
  const removals = [...TICKET_REMOVALS, ...backupRemovals(incident.exercise.backups)];
  return new Baseline(world, [incident.step], harms, wording, removals);
});

/** Judges the learner's work and builds the debrief. `entries` are the inputs that led to `world`. */
export function debriefOf(incident: Incident, world: World, entries: RunState['entries']): Debrief {
  const startMs = takeoverMs(world);
  const isMet = (goal: Goal) => goal.isMet(world);
  const writes = lostWrites(incident, world);
  const isRestored = incident.step.goals.every(isMet);
  const remains = incident.remains.filter(isMet);
  const work = { state: { world, entries }, areGoalsMet: isRestored, isCauseLeft: remains.length > 0 };
  const judgement = runSync(judge(ticketBaseline(incident), work));
  const hasOtherLoss = judgement.harms.some(
    ({ id, losesData }) => losesData && (id !== DATA_LOSS || writes === 0),
  );
  const outages = incident.vmids.flatMap((vmid) => outagesOf(world, vmid).map((one) => ({ ...one, vmid })));
  return {
    ...judgement,
    isRestored,
    remains,
    elapsedMs: world.kernel.nowMs - startMs,
    downtimeMs: sum(outages.map(({ sinceMs, untilAtMs }) => untilAtMs - Math.max(sinceMs, startMs))),
    downBefore: outages
      .filter(({ sinceMs }) => sinceMs < startMs)
      .map(({ vmid, sinceMs }) => ({ vmid, ms: startMs - sinceMs })),
    lost: hasOtherLoss && writes !== 'disk' ? 'other' : writes,
    dataErrors: dataErrorsOf(incident, world),
    clues: clueResults(incident.clues, world),
  };
}

/** Whether the service is restored and the cause is completely removed. */
export const isFixed = ({ isRestored, remains }: Debrief): boolean => isRestored && remains.length === 0;
