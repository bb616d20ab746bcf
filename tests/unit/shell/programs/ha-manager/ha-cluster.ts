/** A three-node cluster with guests, for testing the HA commands. */
import { openShell } from '../../../support/shell.ts';

/** A wait that is long enough for HA to bring every guest to its requested node and state. */
export const SETTLED_MS = 60_000;

/** A cluster whose first node has these VMs; those in `managed` are HA resources. */
export function haCluster(vmids: readonly number[], managed: readonly number[] = vmids) {
  const cluster = openShell('trio');
  for (const vmid of vmids) cluster.run('PMX1', `qm create ${vmid} --name guest${vmid}`);
  for (const vmid of managed) cluster.run('PMX1', `ha-manager add vm:${vmid}`);
  return {
    ...cluster,
    /** Cuts the power of a node and waits. */
    lose(host: string, ms: number) {
      cluster.fault({ kind: 'power-off', host });
      cluster.advance(ms);
    },
  };
}
