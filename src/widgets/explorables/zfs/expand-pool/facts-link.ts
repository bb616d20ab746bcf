/**
 * Encodes and decodes `PoolFacts` in the URL of "Expand a ZFS pool". These are the details from pasted `zpool` output
 * beyond the layout, such as usage and feature flags, and whether each is `given`, `derived` or `assumed`. Example:
 * `usage:derived,bytes:1682252790497,history:0.hdd4.2`.
 */
import { EXAMPLE, type OwnPool } from '#course/models/expand-pool/own-pool.ts';
import { diskSizeRange, maxRackSlots } from '#course/models/pool-setup/design.ts';
import { diskBytes, diskToken } from '#course/models/pool-setup/notation.ts';
import {
  FEATURES,
  LAYOUT_ONLY,
  type PoolFacts,
  SOURCES,
  type VdevHistory,
} from '#course/models/pool-setup/pool-facts.ts';
import {
  type Fields,
  flag,
  ifSet,
  linkCodec,
  list,
  oneOf,
  optional,
  row,
  whole,
} from '../../../authoring.ts';

const source = optional(oneOf(SOURCES));
const features = optional(list(oneOf(FEATURES), '.'));
const bytes = ifSet(whole(0, maxRackSlots * diskSizeRange.maximum));
const yesOrNo = optional(flag('yes', 'no'));
/** A vdev's past as `SLOT.SIZE.WIDTH`: its first disk's index, the space used per disk, and its original disk count. */
const history = row<VdevHistory>('.', {
  slot: whole(0, maxRackSlots),
  claimedBytes: { read: (text) => diskBytes(text) ?? null, write: diskToken },
  firstWidth: whole(1, maxRackSlots),
});

/** `LAYOUT_ONLY` has the defaults. A pair gives a field another name in the URL, and `usage` is always written. */
const codec = linkCodec<PoolFacts>('', LAYOUT_ONLY, {
  usage: oneOf(SOURCES),
  usedBytes: ['bytes', bytes],
  listedBytes: ['listed', bytes],
  sizes: source,
  widths: source,
  ashift: ['sectors', source],
  health: source,
  histories: ['history', optional(list(history, '~'))],
  enabled: features,
  disabled: features,
  hasBlockSizeNote: ['note', yesOrNo],
  hasRemoved: ['indirect', yesOrNo],
});

export const writeFacts = ({ facts }: OwnPool): Fields => (facts ? codec.encode(facts) : {});

/** Checks a history against the pool. Only a RAIDZ can have had fewer disks, and always more than its parity. */
const fitsVdev = ({ vdevs }: OwnPool, { slot, firstWidth }: VdevHistory): boolean =>
  vdevs.some(({ layout, disks }) => {
    if (layout.type === 'disk') return disks.includes(slot) && firstWidth === 1;
    const least = layout.type === 'raidz' ? layout.parity + 1 : disks.length;
    return disks[0] === slot && firstWidth >= least && firstWidth <= disks.length;
  });

/** Adds the facts in the URL's fields to the pool. Returns null if they are invalid or do not match its vdevs. */
export function withLinkedFacts(setup: OwnPool, fields: Fields): OwnPool | null {
  if (fields.usage !== undefined) {
    const facts = codec.decode(fields);
    return facts?.histories.every((one) => fitsVdev(setup, one)) ? { ...setup, facts } : null;
  }
  if (fields.names === undefined) return setup;
  // A URL with names but no `usage` is a pasted pool from 1.1.0 or earlier. Its usage was CAP, or else the example's.
  return { ...setup, facts: { ...LAYOUT_ONLY, usage: setup.used === EXAMPLE.used ? 'assumed' : 'derived' } };
}
