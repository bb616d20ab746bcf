/**
 * Builds the simulator's `ClusterSpec` for the hosts of a quorum recording (a session captured on a real corosync
 * test cluster).
 */
import type { ClusterSpec, HostSpec } from '#simulator/scenario.ts';
import type { QuorumRecording } from './recording.ts';

/** These units do not start at boot, because the recording's steps start them. */
const DISABLED_UNITS = ['corosync', 'corosync-qdevice', 'corosync-qnetd', 'pve-cluster'];
const WITNESS = 'qnetd';
const START_EPOCH_MS = 1_795_330_800_000;
/** Time allowed for the hosts to boot. All times in the recording count from its end. */
const BOOTED_AFTER_MS = 120_000;

function hostSpec(name: string, addresses: Readonly<Record<string, string>>): HostSpec {
  const isWitness = name === WITNESS;
  return {
    name,
    role: isWitness ? 'witness' : 'pve',
    addresses: Object.fromEntries(
      Object.entries(addresses).map(([link, address]) => [`link${link}`, address]),
    ),
    packages: { 'corosync-qnetd': '3.0.3-1', ...(isWitness ? {} : { 'corosync-qdevice': '3.0.3-1' }) },
    disabledUnits: DISABLED_UNITS,
  };
}

/**
 * Returns each node's corosync.conf and authkey. If a node had a different version, cluster name or key, that is
 * parsed from the recording's free-text `note`.
 */
function clusterFilesOf(recording: QuorumRecording): NonNullable<ClusterSpec['clusterFiles']> {
  const config = recording.config['corosync.conf'];
  const note = recording.note ?? '';
  return Object.fromEntries(
    recording.nodes
      .filter((node) => node !== WITNESS)
      .map((node) => {
        const version = new RegExp(`${node} has config_version (\\d+)|${node} config_version (\\d+)`).exec(
          note,
        );
        const clusterName = new RegExp(`${node} has cluster_name (\\S+)`).exec(note)?.[1];
        const hasOtherKey = note.includes(`${node} has a different authkey`);
        let text = config;
        const number = version?.[1] ?? version?.[2];
        if (number !== undefined) text = text.replace(/config_version: \d+/, `config_version: ${number}`);
        if (clusterName !== undefined)
          text = text.replace(/cluster_name: \S+/, `cluster_name: ${clusterName}`);
        return [
          node,
          { config: text, ...(hasOtherKey ? { authkey: `key of ${node}` } : { authkey: 'key' }) },
        ];
      }),
  );
}

export function recordedClusterSpec(recording: QuorumRecording): ClusterSpec {
  const { addresses } = recording.config;
  const links = [...new Set(Object.values(addresses).flatMap((byLink) => Object.keys(byLink)))].sort();
  return {
    name: recording.name,
    startEpochMs: START_EPOCH_MS,
    networks: links.map((link) => ({
      name: `link${link}`,
      label: `Link ${link}`,
      prefixLength: 24,
      nic: `link${link}`,
    })),
    hosts: Object.entries(addresses).map(([name, byLink]) => hostSpec(name, byLink)),
    clusterFiles: clusterFilesOf(recording),
    // Provide the QDevice certificates up front, because the recorded calls of the certificate tools are not
    // replayed.
    hasDeviceCertificates: true,
    runningForMs: BOOTED_AFTER_MS,
  };
}
