/** A VM runs only on a node whose QEMU knows its machine type. */
import { expect, test } from 'vitest';
import { presets } from '#simulator/scenarios/presets.ts';
import { atRelease } from '#simulator/scenarios/releases.ts';
import { openShell } from '../../support/shell.ts';

const OLD_QEMU = "Installed QEMU version '9.2.0' is too old to run machine type";

test.each([
  ['pc-i440fx-11.0+pve0', `${OLD_QEMU} 'pc-i440fx-11.0+pve0', please upgrade node 'PMX1'`],
  ['viommu=virtio,type=pc-q35-99.0', `${OLD_QEMU} 'pc-q35-99.0+pve0'`],
  ['pc-q35-10.0.pxe', `${OLD_QEMU} 'pc-q35-10.0+pve0.pxe'`],
  ['pc-q35-9.2+pve2', 'Installed qemu-server (max feature level for 9.2 is pve1) is too old'],
  ['pc-i440fx-9.0+pve1', 'Installed qemu-server (max feature level for 9.0 is pve0) is too old'],
  ['pc-q35-9.2+pve1', 'status: running'],
  ['q35', 'status: running'],
])('starting the machine type %s on Proxmox VE 8.4', (machine, answer) => {
  openShell('pair-8.4').play(
    `PMX1# qm create 100 --machine ${machine}; qm start 100; qm status 100\n=> ${answer}`,
  );
});

test('HA cannot start a machine type that is too new either', () => {
  openShell('pair').play(`PMX1# qm create 100 --machine pc-q35-99.0; ha-manager add vm:100
    @ advance 4m
    PMX1# ha-manager status; cat /var/log/pve/tasks/index
    => , error)
    => Installed QEMU version '11.0.3' is too old to run machine type 'pc-q35-99.0+pve0'`);
});

test('a running VM keeps the machine version of the node on which it started', () => {
  const old = atRelease(presets.pair, '8.4');
  const hosts = old.hosts.map((host, at) => (at === 0 ? (presets.pair.hosts[0] ?? host) : host));
  const { run } = openShell({ ...old, name: 'pair-during-upgrade', hosts });
  run('PMX1', 'qm create 100; qm start 100');
  expect(run('PMX1', 'qm migrate 100 PMX2 --online').text).toContain(
    `[PMX2] ${OLD_QEMU} 'pc-i440fx-11.0+pve0', please upgrade node 'PMX2'`,
  );
  expect(run('PMX1', 'qm status 100').text).toContain('running');
  expect(run('PMX1', 'qm stop 100; qm migrate 100 PMX2').exitCode).toBe(0);
  expect(run('PMX2', 'qm start 100 && qm migrate 100 PMX1 --online').exitCode).toBe(0);
  expect(run('PMX1', 'qm migrate 100 PMX2 --online').exitCode).toBe(0);
});
