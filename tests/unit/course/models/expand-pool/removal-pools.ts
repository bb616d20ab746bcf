/** Random pools that their OpenZFS version can have, with all roles and mixed sector sizes. */
import * as fc from 'fast-check';
import { obstructionOf } from '#course/models/expand-pool/options.ts';
import { versions } from '#course/models/pool-setup/design.ts';
import { MAX_USED } from '#course/models/pool-setup/rows.ts';
import { REMOVALS, removalCodec } from '#widgets/explorables/zfs/expand-pool/removal-link.ts';

const PLAIN = [
  ['stripe', 1],
  ['stripe', 2],
  ['mirror', 2],
  ['mirror', 2],
  ['mirror', 3],
] as const;
const PARITY = [
  ['raidz1', 3],
  ['raidz2', 4],
  ['raidz3', 4],
  ['draid1', 3],
] as const;

const rowOf = (purposes: readonly string[]) =>
  fc
    .record({
      purpose: fc.constantFrom(...purposes),
      plain: fc.constantFrom(...PLAIN),
      parity: fc.oneof({ weight: 5, arbitrary: fc.constant(undefined) }, fc.constantFrom(...PARITY)),
      sizes: fc.constantFrom([1e12], [1e12], [4e12], [1e12, 4e12]),
      ashift: fc.constantFrom(12, 12, 12, 12, 12, 9),
    })
    .map(({ plain, parity, ...row }) => {
      const allowsParity = row.purpose === 'data' || (row.purpose === 'special' && parity?.[0] !== 'draid1');
      const [kind, count] = (allowsParity && parity) || plain;
      return { ...row, kind, count };
    });

export const removalPools = fc
  .record({
    first: rowOf(['data']),
    others: fc.array(rowOf(['data', 'data', 'special', 'log', 'cache', 'spare']), { maxLength: 4 }),
    version: fc.constantFrom(...versions),
    used: fc.nat(MAX_USED),
  })
  .map(
    ({ first, others, ...rest }) =>
      removalCodec('', { ...REMOVALS.mirrors, ...rest, rows: [first, ...others] }).initial,
  )
  .filter((game) => !obstructionOf(game));
