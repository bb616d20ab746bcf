/** Tries each value of the register in a sound cluster's output. `TEST_SEED` chooses cluster and occurrence. */
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { gapsOf } from '#my-cluster/report/gaps.ts';
import { verdictOf } from '#my-cluster/report/verdict.ts';
import { risksOf } from '#my-cluster/risks/risks.ts';
import { TEST_SEED } from '../../../seed.ts';
import { clusterOf } from '../support.ts';
import type { Probe } from './entries.ts';
import { REGISTER } from './register.ts';
import { objectionsTo, pasteOf, reportOf, soundOutputs } from './sound-clusters.ts';

interface Change {
  readonly place: string;
  readonly before: string;
  readonly after: string;
}

async function change(
  command: string,
  { at, on = ['pair', 'ceph'], given = [] }: Probe,
  value: string,
): Promise<Change> {
  const occurrences = on.flatMap((name) =>
    soundOutputs(name, ...given).flatMap((output, index, outputs) =>
      (output.command === command ? [...output.text.matchAll(new RegExp(at, 'dgm'))] : []).map((match) => ({
        name,
        outputs,
        output,
        index,
        range: match.indices?.[1],
      })),
    ),
  );
  // Each case has its own seed, so that it makes the same choice when it runs alone.
  const seed = fc.hash(`${TEST_SEED} ${command} ${at} ${value}`);
  const [chosen] =
    occurrences.length > 0
      ? await fc.sample(fc.noBias(fc.constantFrom(...occurrences)), { seed, numRuns: 1 })
      : [];
  if (!chosen?.range) throw new Error(`No sound cluster has ${at} in ${command}`);
  const { name, outputs, output, index, range } = chosen;
  const head = output.text.slice(0, range[0]);
  return {
    place: `${name}, ${output.node}, after ${JSON.stringify(head.slice(-60))}`,
    before: pasteOf(outputs),
    after: pasteOf(outputs.with(index, { ...output, text: head + value + output.text.slice(range[1]) })),
  };
}

/** Simulates the failures only if the present state leaves the verdict open. */
function isOk(text: string): boolean {
  const cluster = clusterOf(text);
  return verdictOf(risksOf(cluster), gapsOf(cluster, [])) === 'ok' && reportOf(text).verdict === 'ok';
}

const knownSound = new Set<string>();

function expectSound(text: string): void {
  if (!knownSound.has(text)) expect(objectionsTo(text), 'before the change').toBe('');
  knownSound.add(text);
}

for (const [command, fields] of Object.entries(REGISTER))
  describe(command, () => {
    for (const [names, entry] of Object.entries(fields))
      for (const probe of typeof entry === 'string' ? [] : [entry].flat()) {
        const check = (values: Probe['bad'], claim: string, test: (change: Change) => void): void => {
          for (const value of values ?? [])
            it(`${names}: ${JSON.stringify(value)} ${claim}`, async () =>
              test(await change(command, probe, value)));
        };
        check(probe.bad, 'rules out "ok"', ({ place, before, after }) => {
          expectSound(before);
          expect(isOk(after), place).toBe(false);
        });
        check(probe.healthy, 'keeps "ok"', ({ place, after }) => {
          expect(objectionsTo(after), place).toBe('');
        });
        check(probe.altering, 'alters the inventory', ({ place, before, after }) => {
          expect(clusterOf(after).inventory, place).not.toEqual(clusterOf(before).inventory);
        });
      }
  });
