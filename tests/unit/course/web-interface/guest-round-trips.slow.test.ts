/** Fills each guest dialog at random. */
import * as fc from 'fast-check';
import { test } from 'vitest';
import { findAction } from '#course/web-interface/actions/index.ts';
import { expectRoundTrip, openClicker } from './clicker.ts';

const GUESTS = `
PMX1# zpool create tank nvme0n1
PMX2# zpool create tank nvme0n1
PMX1# pvesm add zfspool vmdata --pool tank
PMX1# qm create 100 --name web1 --scsi0 vmdata:4 --ide2 none,media=cdrom --net0 virtio,bridge=vmbr0
PMX1# pct create 101 local:vztmpl/debian-13-standard_13.1-2_amd64.tar.zst --rootfs vmdata:2`;
const VM = { resource: 'qemu/100' };

test('each guest dialog round-trips through its command', async () => {
  const clicker = await openClicker({ cluster: 'pair' }, `${GUESTS}\nPMX1# qm snapshot 100 first`);
  const roundTrip = (id: string, more = {}) =>
    expectRoundTrip(clicker, { ...VM, action: findAction(id), ...more });
  for (const resource of ['qemu/100', 'lxc/101']) {
    for (const id of ['guest.start', 'guest.migrate', 'guest.notes', 'snapshot.take'])
      await roundTrip(id, { resource });
    for (const row of ['memory', 'cores', 'onboot', 'protection'])
      await roundTrip('guest.edit', { resource, row });
  }
  await roundTrip('guest.remove', { values: { confirm: fc.constant('100') } });
  await roundTrip('guest.edit', { row: 'ide2' });
  await roundTrip('guest.remove-device', { row: 'net0' });
  for (const id of ['guest.detach', 'guest.move-disk']) await roundTrip(id, { row: 'scsi0' });
  for (const id of ['snapshot.rollback', 'snapshot.remove']) await roundTrip(id, { row: 'first' });
  clicker.type('PMX1# qm start 100; pct start 101; qm suspend 100');
  for (const verb of ['shutdown', 'reboot', 'stop', 'migrate'])
    await roundTrip(`guest.${verb}`, { resource: 'lxc/101' });
  for (const verb of ['shutdown', 'reboot', 'stop', 'migrate', 'reset', 'suspend', 'resume'])
    await roundTrip(`guest.${verb}`);
});
