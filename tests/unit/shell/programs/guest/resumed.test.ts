/** Shells and commands inside containers continue identically in a copy of the World. */
import { expect, it } from 'vitest';
import { shellDefinition } from '#shell/simulation.ts';
import type { ShellWorld } from '#shell/types.ts';
import { type InputStep, runUninterrupted, runWithCopies } from '../../copied-world.ts';

const line = (text: string, session = 'PMX1'): InputStep => ({ kind: 'shell.line', session, text });
const wait = (ms: number): InputStep => ({ kind: 'advance', ms });
const ctrlC: InputStep = { kind: 'shell.key', session: 'PMX1', key: 'ctrl-c' };

const START: readonly InputStep[] = [
  { kind: 'shell.open', session: 'PMX1', host: 'PMX1' },
  { kind: 'shell.open', session: 'PMX2', host: 'PMX2' },
  line('zpool create tank mirror /dev/disk/by-id/nvme-A /dev/disk/by-id/nvme-B'),
  line('pvesm add zfspool vmdata --pool tank'),
  line(
    'pct create 101 local:vztmpl/debian-13-standard_13.1-2_amd64.tar.zst --rootfs vmdata:8 --hostname dns1 --start 1',
  ),
  wait(15_000),
];

function shown({ output }: ShellWorld): string {
  return output.map(({ atMs, session, stream, text }) => `${atMs} ${session} ${stream} ${text}`).join('');
}

it.each([
  ['a command', [line('pct exec 101 -- tail -f /root/heartbeat'), wait(5000), ctrlC]],
  [
    'a shell',
    [line('pct enter 101'), line('cd /etc; x=1'), wait(3000), line('sleep 3; echo $x; pwd'), wait(5000)],
  ],
  [
    'a shell whose container ends',
    [
      line('pct enter 101'),
      line('sleep 60'),
      line('ssh PMX1 pct stop 101', 'PMX2'),
      wait(5000),
      line('hostname'),
    ],
  ],
] as const)('%s in a container', (_, steps) => {
  const definition = shellDefinition('pair-qdevice', 3);
  const all = [...START, ...steps];
  const { world, copies, chances } = runWithCopies(definition, all, 730);
  expect(shown(world)).toBe(shown(runUninterrupted(definition, all)));
  expect(copies / chances).toBeGreaterThan(0.5);
});
