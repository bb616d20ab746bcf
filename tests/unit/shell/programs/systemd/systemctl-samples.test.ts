/** The sample of the command reference for a service's status, and how later releases differ from it. */
import { expect, it } from 'vitest';
import { referenceCluster } from '../reference-cluster.ts';

const STATUS = `● corosync.service - Corosync Cluster Engine
     Loaded: loaded (/lib/systemd/system/corosync.service; enabled; vendor preset: enabled)
     Active: active (running) since Tue 2022-11-22 10:03:31 CET; 27min ago
       Docs: man:corosync
             man:corosync.conf
             man:corosync_overview
   Main PID: 1302 (corosync)
`;

function maskVolatileValues(text: string): string {
  return text.replace(/since .*/g, 'since').replace(/PID: \d+/g, 'PID');
}

it.each([
  ['7.3', '/lib/systemd/system/corosync.service; enabled; vendor preset: enabled'],
  ['8.4', '/lib/systemd/system/corosync.service; enabled; preset: enabled'],
  ['9.2', '/usr/lib/systemd/system/corosync.service; enabled; preset: enabled'],
] as const)('prints the status header of Proxmox VE %s', (release, loaded) => {
  const { run } = referenceCluster({ nodes: 2, release });
  const status = run('pve1', 'systemctl status corosync --no-pager').text.replace(/ Invocation: .*\n/, '');
  const sample = STATUS.replace(/\(\/.*\)/, `(${loaded})`);
  expect(maskVolatileValues(status).startsWith(maskVolatileValues(sample))).toBe(true);
  expect(run('pve1', 'systemctl stop corosync; systemctl status corosync > /dev/null; echo $?').text).toBe(
    '3\n',
  );
});
