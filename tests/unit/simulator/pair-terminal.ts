import type { ClusterSpec } from '#simulator/scenario.ts';
import { type PresetName, presets } from '#simulator/scenarios/presets.ts';
import { openShell } from '../support/shell.ts';

export const MINUTE_MS = 60_000;

/**
 * Creates two nodes with the ZFS storage `vmdata` and the stopped VM 100. `outputOf` returns a command's output
 * without log timestamps.
 */
export function pairWithVm(name: PresetName = 'pair', release: '7.3' | '8.4' | '9.2' = '9.2') {
  const preset: ClusterSpec = presets[name];
  const cluster = openShell({ ...preset, hosts: preset.hosts.map((host) => ({ ...host, release })) });
  const outputOf = (line: string, host = 'PMX1') =>
    cluster.run(host, line).text.replaceAll(/^\d{4}-\d\d-\d\d \d\d:\d\d:\d\d /gm, '');
  for (const host of ['PMX1', 'PMX2']) outputOf('zpool create tank mirror nvme0n1 nvme1n1', host);
  outputOf('pvesm add zfspool vmdata --pool tank --content images,rootdir --sparse 1');
  outputOf('qm create 100 --memory 512 --scsi0 vmdata:1');
  const addContainer = () => {
    outputOf('pvesm alloc vmdata 101 subvol-101-disk-0 1G --format subvol');
    outputOf("printf 'memory: 512\\nrootfs: vmdata:subvol-101-disk-0,size=1G\\n' > /etc/pve/lxc/101.conf");
  };
  const datasets = (host: string) => outputOf('zfs list -H -o name', host).trim().split('\n').slice(1);
  return { ...cluster, outputOf, addContainer, datasets };
}
