/** The pools that one sentence describes: a kind from Proxmox VE's dialog, a number of disks, and one size. */

import { topLevelsOf } from '../pool-setup/design.ts';
import { layoutOfKind, vdevKinds } from '../pool-setup/edit.ts';
import { writeRack, writeVdevs } from '../pool-setup/notation.ts';
import type { PoolSetup } from '../pool-setup/setup.ts';
import { MAX_DISKS } from './own-pool.ts';

export const SIMPLE_KINDS = ['stripe', 'mirror', 'raid10', ...vdevKinds.slice(2)] as const;
type Kind = (typeof SIMPLE_KINDS)[number];
type Disks = Pick<PoolSetup, 'rack' | 'vdevs'>;

export interface SimplePool {
  readonly kind: Kind;
  readonly count: number;
  readonly size: number;
}

/** The numbers of disks that Proxmox VE accepts for a kind. A mirror of more than four is too rare to list. */
export function countsOf(kind: Kind): number[] {
  const all = Array.from({ length: MAX_DISKS }, (_, at) => at + 1);
  if (kind === 'stripe') return all;
  if (kind === 'mirror') return [2, 3, 4];
  if (kind === 'raid10') return all.filter((count) => count >= 4 && count % 2 === 0);
  return all.filter((count) => count >= Number(kind.at(-1)) + 2);
}

/** Takes the nearest number of disks that the kind allows. */
export function disksOfSimple({ kind, count: wanted, size }: SimplePool): Disks {
  const counts = countsOf(kind);
  const slots = [...Array(counts.find((count) => count >= wanted) ?? counts.at(-1)).keys()];
  const vdevs =
    kind === 'raid10'
      ? slots.flatMap((slot) =>
          slot % 2 === 0 ? { layout: layoutOfKind('mirror', 2), disks: [slot, slot + 1] } : [],
        )
      : [{ layout: layoutOfKind(kind, slots.length), disks: slots }];
  return { rack: slots.map(() => size), vdevs };
}

const keyOf = (disks: Disks): string => `${writeRack(disks.rack)} ${writeVdevs(topLevelsOf(disks))}`;

/** Undefined if the sentence cannot say everything about the pool's vdevs. Free disks do not count. */
export function simplePoolOf({ rack, vdevs }: Disks): SimplePool | undefined {
  const count = vdevs.flatMap(({ disks }) => disks).length;
  const key = keyOf({ rack: rack.slice(0, count), vdevs });
  return SIMPLE_KINDS.map((kind) => ({ kind, count, size: rack[0] ?? 0 })).find(
    (simple) => keyOf(disksOfSimple(simple)) === key,
  );
}
