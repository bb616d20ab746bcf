import { expect, it } from 'vitest';
import { downtimes } from '#simulator/guests/heartbeat.ts';
import { openShell } from '../../support/shell.ts';

it.each([
  ['PMX1', 'PMX2'],
  ['PMX2', 'PMX1'],
])('a guest that runs twice stays reachable when %s fails', (failed, survivor) => {
  const terminal = openShell('trio');
  terminal.run('PMX1', 'qm create 100 && qm start 100 && sleep 60');
  terminal.run(
    'PMX2',
    'mv /etc/pve/nodes/PMX1/qemu-server/100.conf /etc/pve/qemu-server/; qm start 100; sleep 60',
  );
  terminal.fault({ kind: 'power-off', host: failed });
  const spans = terminal.world.guests.answering['100'] ?? [];
  expect(spans.filter(({ untilAtMs }) => untilAtMs === undefined)).toMatchObject([{ host: survivor }]);
  expect(downtimes(spans)).toEqual([]);
});
