/** Lists the ways in which the simulated copy of the user's cluster cannot reproduce a row of the failure report. */

import type { Cluster } from '../assumptions.ts';
import type { Guest } from '../inventory.ts';
import type { Outcome, Row } from '../report/types.ts';
import { faultsOf } from './faults.ts';
import { simulatedGuests, simulatedStorage } from './guests.ts';
import { stoppedLrms } from './ha-lines.ts';
import { serverOf } from './servers.ts';

const GUEST_CODES = ['omitted', 'unknown', 'tie', 'storage', 'memory', 'replica', 'haState'] as const;
type GuestCode = (typeof GUEST_CODES)[number];

/**
 * One deviation of the simulation from the report, with the guests concerned. The less obvious codes are:
 * - `omitted`: the guests are not simulated.
 * - `tie`: they depend on a local resource, lock, bridge, machine version or number of CPUs.
 * - `bond`, `noFault`: the failure has no simulated fault.
 * - `external`: NFS stands in for another storage type.
 * - `crush`: custom CRUSH rules are not simulated.
 */
export interface Difference {
  readonly code: GuestCode | 'bond' | 'noFault' | 'bridges' | 'assumed' | 'external' | 'crush';
  readonly guests: readonly Guest[];
}

function hasOtherHaState({ inventory }: Cluster, { haState, node }: Guest): boolean {
  if (haState === 'freeze') return !inventory.haFault && !stoppedLrms(inventory).includes(node);
  return haState === 'queued' && !inventory.haFault;
}

function codeOf(cluster: Cluster, guest: Guest, outcome: Outcome): GuestCode | undefined {
  if (outcome.kind === 'unknown')
    return outcome.doubt === 'memory' ? 'memory' : outcome.doubt === 'tie' ? 'tie' : 'unknown';
  const reason = outcome.kind === 'down' ? outcome.reason : undefined;
  if (
    reason === 'tie' ||
    reason === 'locked' ||
    reason === 'noCpu' ||
    reason === 'noMachine' ||
    (outcome.kind === 'down' && outcome.bridge) ||
    reason === 'noBridge'
  )
    return 'tie';
  if (reason === 'noMemory') return 'memory';
  const storage = simulatedStorage(cluster, guest);
  const cause = outcome.kind === 'down' ? outcome.storage : undefined;
  if (cause !== undefined && cause !== storage?.id) return 'storage';
  if (outcome.kind === 'back' && outcome.isStale) return 'replica';
  return hasOtherHaState(cluster, guest) ? 'haState' : undefined;
}

export function differencesOf(cluster: Cluster, { failure, impact, guests, unseen }: Row): Difference[] {
  const { inventory } = cluster;
  if (faultsOf(cluster, failure).length === 0)
    return [{ code: failure.isBonded ? 'bond' : 'noFault', guests: [] }];
  const simulated = simulatedGuests(inventory);
  const outcomes = new Map(guests.map(({ id, outcome }) => [id, outcome]));
  const codes = new Map(
    inventory.guests.map((guest) => {
      const outcome = outcomes.get(guest.id);
      if (!simulated.includes(guest)) return [guest, guest.isStopped ? undefined : 'omitted'];
      return [guest, outcome && codeOf(cluster, guest, outcome)];
    }),
  );
  const isReplaced = (id: string) =>
    serverOf(inventory, id)?.storages.some((storage) => storage.id === id && storage.type !== 'nfs');
  const hitsCeph =
    failure.kind === 'osd' ||
    impact.storages.some(({ id }) =>
      inventory.storages.some((each) => each.id === id && each.kind === 'ceph'),
    );
  const hasOwnRules = inventory.ceph?.pools.some((pool) => pool.class || (pool.domain ?? 'host') !== 'host');
  const general = [
    hitsCeph && hasOwnRules && 'crush',
    impact.cutOff.some(({ bridges }) => bridges) && 'bridges',
    impact.storages.some(({ id }) => isReplaced(id)) && 'external',
    (impact.quorum === 'unknown' || unseen.length > 0) && 'assumed',
  ] as const;
  return [
    ...GUEST_CODES.map((code) => ({
      code,
      guests: inventory.guests.filter((guest) => codes.get(guest) === code),
    })).filter((each) => each.guests.length > 0),
    ...general.flatMap((code) => (code ? { code, guests: [] } : [])),
  ];
}
