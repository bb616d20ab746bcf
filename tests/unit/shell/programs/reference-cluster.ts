/** Recreates the cluster shown in the command reference's sample output: `demo` with pve1, pve2 and pve3. */
import type { PveRelease } from '#simulator/os/pve-releases.ts';
import type { CorosyncConfig } from '#simulator/quorum/types.ts';
import type { ClusterSpec, HostSpec } from '#simulator/scenario.ts';
import { openShell } from '../../support/shell.ts';

/** Tue Nov 22 10:15:31 2022 in Berlin. */
const START_EPOCH_MS = Date.UTC(2022, 10, 22, 9, 15, 31);
const WITNESS = '192.168.1.20';
const QDEVICE_PACKAGE = '3.0.3-2';

interface ReferenceClusterOptions {
  readonly nodes: 2 | 3;
  readonly release?: PveRelease;
  /** True for standalone nodes that have not formed a cluster yet. */
  readonly isApart?: boolean;
}

function configOf(nodes: number): CorosyncConfig {
  return {
    clusterName: 'demo',
    configVersion: 2,
    linkNumbers: [0],
    nodes: Array.from({ length: nodes }, (_, at) => ({
      name: `pve${at + 1}`,
      nodeId: at + 1,
      votes: 1,
      addresses: { 0: `192.168.1.${11 + at}` },
    })),
  };
}

function specOf({ nodes, release = '9.2', isApart = false }: ReferenceClusterOptions): ClusterSpec {
  const node = (at: number): HostSpec => ({
    name: `pve${at + 1}`,
    role: 'pve',
    release,
    addresses: { lan: `192.168.1.${11 + at}` },
    packages: { 'corosync-qdevice': QDEVICE_PACKAGE },
  });
  const witness: HostSpec = {
    name: 'witness',
    role: 'witness',
    addresses: { lan: WITNESS },
    packages: { 'corosync-qnetd': QDEVICE_PACKAGE },
  };
  return {
    name: 'reference',
    startEpochMs: START_EPOCH_MS,
    networks: [{ name: 'lan', label: 'LAN', prefixLength: 24, nic: 'enp1s0' }],
    hosts: [...Array.from({ length: nodes }, (_, at) => node(at)), witness],
    ...(isApart ? {} : { cluster: configOf(nodes) }),
  };
}

/** The reference's cluster with a terminal on each host. */
export function referenceCluster(options: ReferenceClusterOptions) {
  return openShell(specOf(options));
}

/** Masks the values that differ between runs: timestamps, process ids and fingerprints. */
export function maskVolatileValues(text: string): string {
  return text
    .replace(/[A-Z][a-z]{2} [A-Z][a-z]{2} [ \d]\d \d\d:\d\d:\d\d \d{4}/g, 'DATE')
    .replace(/config-\d+\.sql/g, 'config-TIME.sql')
    .replace(/(?<=corosync\[|pmxcfs\[|1\/)\d+/g, 'PID')
    .replace(/(?:[0-9A-F]{2}:){2}(?:…32 pairs…:|(?:[0-9A-F]{2}:){29})[0-9A-F]{2}/g, 'FINGERPRINT');
}
