import type { PresetName } from '#simulator/scenarios/presets.ts';

export const SHELL_USAGE = '[--scenario NAME] [--lab NAME] [--script FILE] [--seed N]';

/** The help text for each scenario. The type ensures that no preset is missing. */
const SCENARIOS: Readonly<Record<PresetName, string>> = {
  'empty-pair': 'two nodes without a cluster',
  pair: 'a cluster of two nodes (default)',
  'pair-qdevice': 'two nodes and a QDevice',
  'pair-zfs-root': 'the same, installed on ZFS',
  'pair-8.4': 'two nodes with Proxmox VE 8.4',
  'pair-7.3': 'two nodes with Proxmox VE 7.3',
  trio: 'a cluster of three nodes',
  'trio-ceph-installed': 'three nodes, Ceph installed but not set up',
  'trio-ceph': 'three nodes with a running Ceph',
  'talk-screenshot': 'three nodes with Ceph on Proxmox VE 7.3',
};

const scenarioLines = Object.entries(SCENARIOS).map(([name, text]) => `      ${name.padEnd(21)}${text}`);

export const SHELL_OPTIONS = `  --scenario NAME  the cluster to start with:
${scenarioLines.join('\n')}
  --lab NAME       use the scenario of a lab, such as lose-quorum
  --script FILE    run the lines of FILE and print the transcript
  --seed N         seed for random events (default: 1)`;
