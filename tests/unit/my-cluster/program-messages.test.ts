/** Errors and warnings that programs print around their output. */
import { describe, expect, it } from 'vitest';
import { risksOf } from '#my-cluster/risks/risks.ts';
import { clusterOf } from './support.ts';

const run = (command: string, ...output: string[]) => `root@elm:~# ${command}\n${output.join('\n')}\n`;
const STORAGES = 'Name Type Status Total Used Available %\nlocal dir active 1000 100 900 10.00%';
const GUESTS = 'VMID NAME STATUS MEM(MB) BOOTDISK(GB) PID\n100 web running 2048 32.00 1234';
const CONFIG = 'boot: c\ncores: 1\nmemory: 512\nscsi0: fast:vm-100-disk-0,size=4G';
const LOCALE = `perl: warning: Setting locale failed.
perl: warning: Please check that your locale settings:
\tLANGUAGE = (unset),
\tLC_ALL = (unset),
\tLANG = "en_US.UTF-8"
    are supported and installed on your system.
perl: warning: Falling back to the standard locale ("C").`;
const findings = (text: string) => risksOf(clusterOf(text)).flatMap((risk) => risk.findings);

describe.each([
  ['pvesm status', STORAGES],
  ['qm list', GUESTS],
  ['qm config 100', CONFIG],
])('around the output of %s', (command, output) => {
  const { guests, storages } = clusterOf(run(command, output)).inventory;

  it.each([
    "command '/usr/bin/iscsiadm --mode session' failed: exit code 21",
    'iscsiadm: No portals found',
    'mount.nfs: access denied by server while mounting 10.0.0.5:/export',
    "zfs error: cannot open 'slow': no such pool",
    'ssh: connect to host 10.0.0.2 port 22: No route to host',
    '-bash: lvs: command not found',
    'WARNING: Not using device /dev/sdc for PV abc.',
    'Use of uninitialized value $used in int at /usr/share/perl5/PVE/Storage.pm line 12.',
    'got timeout',
  ])('%j is quoted, and the facts stay', (message) => {
    for (const text of [run(command, message, output), run(command, output, message)]) {
      const { inventory } = clusterOf(text);
      expect(inventory.flaws).toMatchObject([
        { kind: expect.stringMatching(/message|failed/), text: message },
      ]);
      expect([inventory.guests, inventory.storages]).toEqual([guests, storages]);
    }
  });

  it('warnings about the locale change nothing', () => {
    const { inventory } = clusterOf(run(command, LOCALE, output));
    expect([inventory.flaws, inventory.guests]).toEqual([undefined, guests]);
  });
});

it.each([
  ['pvesm status', "storage 'nas' is not online", 'inactiveStorage', 'nas'],
  ['pvesm status', 'pbs: error fetching datastores - 401 Unauthorized', 'inactiveStorage', 'pbs'],
  ['pvecm status', 'Cannot initialize CMAP service', 'clusterServiceDown', 'corosync'],
  ['qm list', 'ipcc_send_rec[1] failed: Connection refused', 'clusterServiceDown', 'pve-cluster'],
])('draws a risk from %s with %j', (command, message, code, name) => {
  expect(findings(run(command, message))).toContainEqual(
    expect.objectContaining({ code, name, node: 'elm' }),
  );
});

it('forgets a stopped service once the node shows its votes', () => {
  const text =
    run('pvecm status', 'Cannot initialize CMAP service') +
    run('pvecm status', 'Expected votes: 3\nTotal votes: 3');
  expect(findings(text)).toEqual([]);
});

it('quotes the error of ssh, although nothing else names that node', () => {
  const text = 'ssh: connect to host oak port 22: No route to host';
  expect(clusterOf(run('ssh oak zpool status', text)).inventory.flaws).toMatchObject([
    { kind: 'failed', text },
  ]);
});

it('takes the lines below a message for its rest, and removes logins', () => {
  const message = 'mount error: //ann:secret@nas/share refused\nRefer to the manual page';
  expect(clusterOf(run('pvesm status', message, STORAGES)).inventory.flaws).toMatchObject([
    { kind: 'message', text: 'mount error: //nas/share refused' },
  ]);
});

it('does not take prose or damaged text for a message', () => {
  expect(clusterOf(`My node failed yesterday:\n${STORAGES}`).inventory.flaws).toBeUndefined();
  expect(clusterOf(run('pvesm status', STORAGES, 'x7 %% 12')).inventory.flaws).toMatchObject([
    { kind: 'unclear' },
  ]);
});

it('reads a pool that is named like a setting', () => {
  const status =
    '  pool: storage\n state: ONLINE\nconfig:\n\n\tNAME STATE READ WRITE CKSUM\n\tstorage ONLINE 0 0 0\n\t  sda ONLINE 0 0 0';
  expect(
    clusterOf(run('zpool status', status, '\nerrors: No known data errors')).inventory.flaws,
  ).toBeUndefined();
});
