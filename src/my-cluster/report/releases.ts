/**
 * Tells whether a node's QEMU is too old to start a VM that is pinned to a machine version, such as `pc-q35-9.2`.
 * The QEMU version is estimated from the node's Proxmox VE release.
 */
import type { Guest, Node } from '../inventory.ts';

/** The QEMU version that each Proxmox VE release first shipped with. */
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

/** The node's Proxmox VE release, such as `9.2`. Undefined if the pasted output does not show it. */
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
export function qemuTooOld(
  { machine, node }: Guest,
  target: Node,
  nodes: readonly Node[],
): 'certain' | 'possible' | undefined {
  const release = releaseOf(target) ?? '';
  const sourceRelease = releaseOf(nodes.find(({ name }) => name === node) ?? {});
  if (sourceRelease && !isNewer(sourceRelease, release)) return undefined;
  const shippedQemu = QEMU_VERSIONS[release];
  if (!machine || !shippedQemu || !isNewer(machine, shippedQemu)) return undefined;
  // Updates bring a node the QEMU of the next minor release. The last release of a major version gets none.
  const updatedQemu = QEMU_VERSIONS[`${target.version}.${(target.minorVersion ?? 0) + 1}`];
  if (updatedQemu) return isNewer(machine, updatedQemu) ? 'certain' : 'possible';
  const isSuperseded = Object.keys(QEMU_VERSIONS).some((other) => isNewer(other, release));
  return isSuperseded ? 'certain' : 'possible';
}
