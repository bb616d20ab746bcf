/** Which newer ZFS snapshots block the rollback of a guest. */
import { describe, test } from 'vitest';
import { openShell } from '../../../support/shell.ts';

describe.each([
  ['qm', '--scsi0 guests:1'],
  ['pct', 'local:vztmpl/debian-13-standard_13.1-2_amd64.tar.zst --rootfs guests:1'],
])('%s rollback', (tool, options) => {
  const setup = `PMX1# zpool create data sda
    PMX2# zpool create data sda
    PMX1# pvesm add zfspool guests --pool data
    PMX1# ${tool} create 200 ${options}; ${tool} snapshot 200 good
    PMX1# pvesr create-local-job 200-0 PMX2; pvesr run --id 200-0`;
  const rollBack = `PMX1# ${tool} rollback 200 good && echo done`;
  const list = 'PMX1# zfs list -t snapshot';

  test.each(['enable', 'disable'])('removes the snapshot of a job after pvesr %s', (verb) => {
    openShell('pair').play(setup, `PMX1# pvesr ${verb} 200-0`, rollBack, '=> done', list, '!> __replicate_');
  });

  test.each([
    ['pvesr delete 200-0 --force', "'good' is not most recent snapshot"],
    ['zfs snapshot -r data@foreign', "'good' is not most recent snapshot"],
    ['zfs hold keep $(zfs list -H -t snapshot -o name | grep replicate)', 'cannot destroy snapshot'],
  ])('changes nothing after %s', (line, error) => {
    openShell('pair').play(
      setup,
      `PMX1# ${line}`,
      rollBack,
      `=> ${error}`,
      list,
      '=> __replicate_',
      `PMX1# ${tool} config 200`,
      '!> lock:',
    );
  });
});
