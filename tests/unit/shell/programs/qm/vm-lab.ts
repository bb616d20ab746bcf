/** A node with a ZFS storage for VMs, for tests of qm. */
import { openShell } from '../../../support/shell.ts';

export function vmLab(scenario = 'pair') {
  const lab = openShell(scenario);
  lab.run('PMX1', [
    'zpool create tank mirror /dev/disk/by-id/nvme-A /dev/disk/by-id/nvme-B',
    'pvesm add zfspool local-zfs --pool tank --sparse 1',
  ]);
  return lab;
}
