/**
 * Builds the baseline for judging an exercise with steps. Unlike a ticket it has no `layout`, so its possible harms
 * are derived from the cluster at its start.
 */
import { resourcesOf } from '#simulator/ha/live/resources.ts';
import { isEventOfType } from '#simulator/story/event-steps.ts';
import { bindGoals } from '../exercise/bind.ts';
import { vmidOf } from '../exercise/checks/define.ts';
import type { Exercise, World } from '../exercise/exercise.ts';
import { isRunning } from '../exercise/facts/cluster.ts';
import { eventsSinceStart, nodesOf } from '../exercise/facts/since-start.ts';
import type { Wording } from '../exercise/sentence.ts';
import { backupRemovals } from './backups.ts';
import { Baseline } from './baseline.ts';
import type { PossibleHarm } from './harm.ts';
import { guestsOf } from './losses.ts';
import { STEP_REMOVALS } from './removals.ts';
import { standardHarmChecks } from './standard-harms.ts';

/**
 * Whether the guest's host crashed. Data loss in a crash depends on its exact timing, so a crash in the sample
 * solution excuses it.
 */
function hasCrashed(world: World, vmid: string): boolean {
  return eventsSinceStart(world).some(
    (event) =>
      isEventOfType(event, 'guests.ended') && event.data.vmid === vmid && event.data.reason === 'host-lost',
  );
}

/** Whether the guest is known to be no HA resource. Unlike the check `ha-off`, this needs no quorum. */
function lacksHa(world: World, guest: string): boolean {
  const nodes = nodesOf(world).filter((node) => isRunning(world, node, 'pve-cluster'));
  return nodes.length > 0 && !nodes.some((node) => resourcesOf(world, node).some(({ sid }) => sid === guest));
}

/**
 * Creates the baseline with the standard harms for every guest and node. `sentences` is the whole of
 * `content/i18n/checks.<lang>.json`.
 */
export function stepBaseline(
  { steps, lang, backups }: Pick<Exercise, 'steps' | 'lang' | 'backups'>,
  start: World,
  sentences: Wording['sentences'],
): Baseline {
  const nodes = nodesOf(start);
  const guests = guestsOf(start);
  const written = standardHarmChecks({
    guests,
    replicated: guests,
    withHa: guests.filter((guest) => !lacksHa(start, guest)),
    nodes,
    members: nodes,
    awaitingVote: nodes,
  });
  const harms = bindGoals(written, {}, { lang, sentences, code: {}, conditions: [] }).map(
    (harm, index): PossibleHarm => {
      const guest = written[index]?.['guest-lost-data'];
      if (!written[index]?.losesData) return harm;
      const isExcusedBy =
        typeof guest === 'string' ? (sample: World) => hasCrashed(sample, vmidOf(guest)) : undefined;
      return { ...harm, losesData: true, isExcusedBy };
    },
  );
  // Without a sample solution, nothing tells which removals the task asks for.
  const removals = steps.length > 0 ? [...STEP_REMOVALS, ...backupRemovals(backups)] : [];
  return new Baseline(start, steps, harms, { lang, sentences }, removals);
}
