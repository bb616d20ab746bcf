/** Fuzzes the readers with damaged copies of valid output. */
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { parseStart } from '#course/start/schema.ts';
import { defaultAssumptions } from '#my-cluster/assumptions.ts';
import { inventorySchema } from '#my-cluster/inventory.ts';
import { failuresOf } from '#my-cluster/report/failures.ts';
import { importCluster } from '#my-cluster/resolve/resolve.ts';
import { faultsOf } from '#my-cluster/simulated-copy/faults.ts';
import { simulatedCopyStart } from '#my-cluster/simulated-copy/start.ts';
import { EXAMPLE } from '#widgets/activities/my-cluster/example.ts';
import { testSeed } from '../../seed.ts';
import { assertNeverBetter, remarked, rewrapped } from './altered-pastes.ts';
import { REPORT } from './pvereport.ts';

it('turns any mutated or truncated paste into a valid Start or a refusal', async () => {
  const junk = fc.constantFrom(
    '',
    '\n',
    ' ',
    '{',
    '}',
    '0',
    '99999999999',
    '-1',
    '$(x)',
    "'",
    '__proto__',
    'constructor',
    'ä',
    '\0',
    'mirror',
    '.',
  );
  const edit = fc.tuple(fc.nat(), fc.nat(12), junk);
  const property = fc.property(
    fc.constantFrom(EXAMPLE, REPORT),
    fc.array(edit, { maxLength: 30, size: 'max' }),
    fc.nat(4000),
    (whole, edits, cut) => {
      const mutated = edits.reduce(
        (text, [at, length, insert]) =>
          text.slice(0, at % text.length) + insert + text.slice((at % text.length) + length),
        whole,
      );
      const result = importCluster(mutated.slice(0, mutated.length - (cut % 2) * cut));
      if (!result.ok) return;
      const { inventory } = result;
      const cluster = { inventory, assumptions: defaultAssumptions(inventory) };
      expect(inventorySchema.safeParse(inventory).error).toBeUndefined();
      expect(parseStart(simulatedCopyStart(cluster))).toMatchObject({ ok: true });
      // The simulated cluster has no disks for non-ZFS storage, and a bond survives the loss of one cable.
      const playable = failuresOf(cluster).filter(({ kind, isBonded }) => kind !== 'storage' && !isBonded);
      expect(playable.filter((failure) => faultsOf(cluster, failure).length === 0)).toEqual([]);
    },
  );
  await fc.assert(property, { seed: testSeed(25), numRuns: 600 });
});

it('never gives a better report for a paste with a remark', () => assertNeverBetter(remarked, 400));

it('never gives a better report for a wrapped paste', () => assertNeverBetter(rewrapped, 200));
