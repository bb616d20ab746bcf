/** The kinds of vdev that the forms offer, and the order of a design's vdevs. */
import { defaultDraidData } from '#simulator/zfs/vdev/draid-spec.ts';
import type { Layout } from '#simulator/zfs/vdev/layout.ts';
import type { DesignVdev } from './design.ts';
import { purposeOf, purposes } from './purpose.ts';

/** The vdev kinds to choose from, named as on the command line. */
export const vdevKinds = [
  'stripe',
  'mirror',
  'raidz1',
  'raidz2',
  'raidz3',
  'draid1',
  'draid2',
  'draid3',
] as const;
export type VdevKind = (typeof vdevKinds)[number];

export function kindOf({ layout }: DesignVdev): VdevKind {
  const name = layout.type === 'disk' ? 'stripe' : layout.type === 'mirror' ? 'mirror' : '';
  const word = 'parity' in layout ? `${layout.type}${layout.parity}` : name;
  return vdevKinds.find((kind) => kind === word) ?? 'stripe';
}

/** The layout for a vdev kind and disk count. A dRAID gets one distributed spare if it has enough disks. */
export function layoutOfKind(kind: VdevKind, disks: number): Layout {
  if (kind === 'stripe') return { type: 'disk' };
  if (kind === 'mirror') return { type: 'mirror' };
  const parity = Number(kind.slice(-1));
  if (kind.startsWith('raidz')) return { type: 'raidz', parity };
  const spares = disks > parity + 2 ? 1 : 0;
  return { type: 'draid', parity, data: Math.max(1, defaultDraidData(disks, parity, spares)), spares };
}

/**
 * Orders vdevs as the command line lists them: by role, and within a role with all single disks in one leading stripe.
 * Empty vdevs are dropped.
 */
export function normalizeVdevs(vdevs: readonly DesignVdev[]): readonly DesignVdev[] {
  return purposes.flatMap((purpose) => {
    const own = vdevs.filter((vdev) => purposeOf(vdev) === purpose && vdev.disks.length > 0);
    const stripes = own.filter(({ layout }) => layout.type === 'disk');
    const merged = stripes
      .slice(0, 1)
      .map((first) => ({ ...first, disks: stripes.flatMap(({ disks }) => disks) }));
    return [...merged, ...own.filter(({ layout }) => layout.type !== 'disk')];
  });
}
