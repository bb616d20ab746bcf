import { expect, it } from 'vitest';
import { startSimulation } from '#shell/simulation.ts';
import type { Fault } from '#simulator/hardware/types.ts';
import { isTokenLost } from '#simulator/pmxcfs/token.ts';

it('blocks writes on a node that is still forming a membership, even if it reaches all others again', () => {
  const simulation = startSimulation('trio');
  const apply = (fault: Fault) => simulation.apply({ kind: 'hardware.fault', fault });
  const hanging = () => ['PMX1', 'PMX2', 'PMX3'].filter((host) => isTokenLost(simulation.world, host));
  const path = { from: 'PMX2', to: 'PMX3', network: 'corosync0' };
  apply({ kind: 'switch-off', switch: 'corosync1' });
  apply({ kind: 'cut-path', ...path });
  simulation.apply({ kind: 'advance', ms: 150_000 });
  expect(hanging()).not.toEqual([]);
  apply({ kind: 'restore-path', ...path });
  expect(hanging()).not.toEqual([]);
  simulation.apply({ kind: 'advance', ms: 60_000 });
  expect(hanging()).toEqual([]);
});

it('blocks writes until the new membership is synchronised', () => {
  const simulation = startSimulation('pair-qdevice');
  const advance = (ms: number) => simulation.apply({ kind: 'advance', ms });
  simulation.apply({ kind: 'hardware.fault', fault: { kind: 'power-off', host: 'PMX2' } });
  const has = (type: string) =>
    simulation.world.events.some((event) => event.type === type && event.atMs > 0);
  while (!has('quorum.synchronized')) {
    expect(isTokenLost(simulation.world, 'PMX1')).toBe(true);
    advance(500);
  }
  expect(has('quorum.membership')).toBe(true);
  expect(isTokenLost(simulation.world, 'PMX1')).toBe(false);
});
