import { test } from 'vitest';
import { openShell } from '../../support/shell.ts';

const SSH = "'^/usr/bin/ssh .*HostKeyAlias=PMX2 '";
const HANGING = `PMX1# zpool create tank nvme0n1
  PMX2# zpool create tank nvme0n1
  PMX1# pvesm add zfspool vmdata --pool tank
  PMX1# qm create 100 --scsi0 vmdata:8; qm start 100
  @ advance 1m
  PMX1# pvesr create-local-job 100-0 PMX2 --rate 1; pvesr schedule-now 100-0
  @ advance 70s
  @ fault power-off PMX2
  @ advance 1m
  PMX1# pvesr delete 100-0 --keep
  @ advance 5m`;

test('a run whose target died keeps its ssh process, and its job stays in the list', () => {
  openShell('pair-qdevice').play(
    HANGING,
    `PMX1# pvesr status\n=> SYNCING
    PMX1# pgrep -af ${SSH}\n=> root@192.0.2.12 -- pvesm import vmdata:vm-100-disk-0 zfs -
    PMX1# pkill -0 -f ${SSH}; pkill -f HostKeyAlias=PMX3
    @ advance 2m
    PMX1# pvesr status\n=> SYNCING`,
  );
});

test.each([`pkill -f ${SSH}`, 'kill $(pgrep -x ssh)'])(
  '%s fails the run, so the job is removed',
  (command) => {
    openShell('pair-qdevice').play(
      HANGING,
      `PMX1# ${command}
    @ advance 2s
    PMX1# pvesr status\n=> failed: exit code 255
    PMX1# pgrep -cf 'HostKeyAlias|zfs send'\n=> 0
    @ advance 2m
    PMX1# pvesr list\n!> 100-0`,
    );
  },
);
