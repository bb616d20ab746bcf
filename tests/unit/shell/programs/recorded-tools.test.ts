/** Outputs in which the simulator follows the recordings in `tests/recordings/pve/`. */
import { test } from 'vitest';
import { openShell } from '../../support/shell.ts';

test('ping names the sender of a reply only if it was given a name', () => {
  openShell('pair').play(`PMX1# ping -c 1 192.0.2.11\n=> 64 bytes from 192.0.2.11: icmp_seq=1
    PMX1# ping -c 1 PMX1\n=> 64 bytes from PMX1.example.net (192.0.2.11): icmp_seq=1`);
});

test('enabling and disabling the QDevice client also runs its init script', () => {
  openShell(
    'pair-qdevice',
  ).play(`PMX1# systemctl enable corosync-qdevice\n=> systemd-sysv-install enable corosync-qdevice\n!> Created
    PMX1# systemctl enable pve-ha-lrm\n!> SysV
    PMX1# pvecm qdevice remove\n=> systemd-sysv-install disable corosync-qdevice
    => Removed '/etc/systemd/system/multi-user.target.wants/corosync-qdevice.service'.`);
});
