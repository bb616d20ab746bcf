/** The facts of a pasted pool in the tool's link, such as `usage:derived,bytes:1682252790497,history:0.hdd4.2`. */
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
const history = row<VdevHistory>('.', {
  slot: whole(0, maxRackSlots),
  claimedBytes: { read: (text) => diskBytes(text) ?? null, write: diskToken },
  firstWidth: whole(1, maxRackSlots),
});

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

/** Only a RAIDZ can have been narrower, and it needs more disks than its parity. */
const fitsVdev = ({ vdevs }: OwnPool, { slot, firstWidth }: VdevHistory): boolean =>
  vdevs.some(({ layout, disks }) => {
    if (layout.type === 'disk') return disks.includes(slot) && firstWidth === 1;
    const least = layout.type === 'raidz' ? layout.parity + 1 : disks.length;
    return disks[0] === slot && firstWidth >= least && firstWidth <= disks.length;
  });

/** Adds the link's facts to its pool. Returns null if they do not fit it. */
export function withLinkedFacts(setup: OwnPool, fields: Fields): OwnPool | null {
  if (fields.usage !== undefined) {
    const facts = codec.decode(fields);
    return facts?.histories.every((one) => fitsVdev(setup, one)) ? { ...setup, facts } : null;
  }
  if (fields.names === undefined) return setup;
  // Releases up to 1.1.0 took a pasted pool's usage from CAP, and that of the example if the text had none.
  return { ...setup, facts: { ...LAYOUT_ONLY, usage: setup.used === EXAMPLE.used ? 'assumed' : 'derived' } };
}
