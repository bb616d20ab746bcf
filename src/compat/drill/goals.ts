/**
 * The goals that tickets in the older TypeScript format import, implemented with the named checks of the exercise
 * format.
 */
import { predicateOf, readCheck, type WrittenCheck } from '../../course/exercise/check.ts';
import { disksOf as disksIn } from '../../course/exercise/checks/service.ts';
import type { Pool } from '../../simulator/zfs/types.ts';
import texts from './findings.json' with { type: 'json' };
import type { Evidence, Finding } from './types.ts';

/** Creates a goal or harm from the key of its text and a function that builds its check. */
export function finding(name: keyof typeof texts, checkOf: (evidence: Evidence) => WrittenCheck): Finding {
  return {
    text: texts[name],
    holds: (evidence) => predicateOf(readCheck(checkOf(evidence)), {})(evidence.world),
  };
}

export const disksOf = ({ world }: Evidence, host: string, pool: Pool) => disksIn(world, host, pool);

function serving({ layout, names }: Evidence, vmid: string): WrittenCheck[] {
  const isResource = layout.hasHa && vmid === names.vm;
  return [{ 'guest-in-service': vmid }, ...(isResource ? [{ 'ha-started': vmid }] : [])];
}

export const guestsRun = finding('guestsRun', (evidence) => ({
  all: evidence.vmids.flatMap((vmid) => serving(evidence, vmid)),
}));

export const clusterComplete = finding('clusterComplete', ({ nodes }) => ({ 'cluster-complete': nodes }));

export const threeVotes = finding('threeVotes', ({ nodes }) => ({
  all: nodes.flatMap((node) => [{ 'qdevice-votes': node }, { 'total-votes': { node, count: 3 } }]),
}));

export const survivesSwitch = finding('survivesSwitch', ({ nodes }) => ({ 'links-redundant': nodes }));

export const guestMoved = finding('guestMoved', (evidence) => {
  const { vm, b } = evidence.names;
  return { all: [{ 'guest-runs': { guest: vm, node: b } }, ...serving(evidence, vm)] };
});

export const replicates = finding('replicates', ({ names }) => ({ 'replicated-again': names.vm }));

export const poolsRedundant = finding('poolsRedundant', ({ names }) => ({
  'pools-sound': { node: names.a, pool: names.pool },
}));

export const hasSpace = finding('hasSpace', ({ names }) => ({
  'space-available': { node: names.a, pool: names.pool, size: '50 GiB' },
}));
