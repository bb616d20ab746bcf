/** A restored World continues exactly like the original, down to the location of each ZFS block. */
import { expect, test } from 'vitest';
import { shellDefinition } from '#shell/simulation.ts';
import { type InputStep, runUninterrupted, runWithCopies } from './copied-world.ts';

test('a rewound pool allocates the same blocks as an uninterrupted one', () => {
  const type = (text: string): InputStep[] => [
    { kind: 'shell.line', session: 'PMX1', text },
    { kind: 'advance', ms: 7000 },
  ];
  const steps: InputStep[] = [
    { kind: 'shell.open', session: 'PMX1', host: 'PMX1' },
    ...type('zpool create tank mirror nvme0n1 nvme1n1'),
    ...type('zfs create tank/one && zfs create tank/two'),
    ...type('seq 100000 > /tank/one/numbers; zfs snapshot -r tank@before'),
    ...type('seq 5 > /tank/two/numbers'),
    ...type('seq 5 > /tank/one/more'),
  ];
  const definition = shellDefinition('pair', 3);
  const { world, copies } = runWithCopies(definition, steps, 2000, definition.clone);
  expect(copies).toBeGreaterThan(steps.length);
  expect(world.zfs).toEqual(runUninterrupted(definition, steps).zfs);
});
