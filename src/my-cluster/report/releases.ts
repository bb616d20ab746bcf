/** Compares the nodes' Proxmox VE releases, and a VM's pinned machine version with what they can run. */
import type { Guest, Node } from '../inventory.ts';

/** The QEMU version with which each release came out. Updates bring that of the next minor release early. */
const QEMU_VERSIONS: Readonly<Record<string, string>> = {
  '6.4': '5.2',
  '7.0': '6.0',
  '7.1': '6.1',
  '7.2': '6.2',
  '7.3': '7.1',
  '7.4': '7.2',
  '8.0': '8.0',
  '8.1': '8.1',
  '8.2': '8.1',
  '8.3': '9.0',
  '8.4': '9.2',
  '9.0': '10.0',
  '9.1': '10.1',
  '9.2': '11.0',
  '9.3': '11.1',
};

/** Such as `9.2`; undefined if it was not read. */
export function releaseOf({
  version,
  minorVersion,
}: Pick<Node, 'version' | 'minorVersion'>): string | undefined {
  return version === undefined || minorVersion === undefined ? undefined : `${version}.${minorVersion}`;
}

function isNewer(one: string, other: string): boolean {
  return one.localeCompare(other, 'en', { numeric: true }) > 0;
}

/**
 * Whether the target's QEMU is too old for the VM: `certain`, or `possible` if that depends on its updates. A target
 * with the release of the VM's own node is taken to have the same QEMU.
 */
export function lacksMachine(
  { machine, node }: Guest,
  target: Node,
  nodes: readonly Node[],
): 'certain' | 'possible' | undefined {
  const release = releaseOf(target) ?? '';
  const home = releaseOf(nodes.find(({ name }) => name === node) ?? {});
  const first = QEMU_VERSIONS[release];
  if (!machine || !first || (home && !isNewer(home, release)) || !isNewer(machine, first)) return undefined;
  const latest = QEMU_VERSIONS[`${target.version}.${(target.minorVersion ?? 0) + 1}`];
  const isFinal = Object.keys(QEMU_VERSIONS).some((other) => isNewer(other, release));
  return (latest ? isNewer(machine, latest) : isFinal) ? 'certain' : 'possible';
}
