/** Variants of a lab with another Proxmox VE than the default: `pair-qdevice-8.4` is `pair-qdevice` with release 8.4. */
import type { PveRelease } from '../os/pve-releases.ts';
import type { ClusterSpec } from '../scenario.ts';
import { DEFAULT_RELEASE, migrateRelease, type ReleaseName } from './release-name.ts';

type OtherRelease = Exclude<PveRelease, typeof DEFAULT_RELEASE>;

/** The simulated Proxmox VE releases, newest first. */
export const RELEASES = ['9.2', '8.4', '7.3'] as const satisfies readonly PveRelease[];

export const RELEASE_NAMES = [...RELEASES, '9.1'] as const satisfies readonly ReleaseName[];

/** The version of the QDevice packages in each release's Debian base. */
const QDEVICE_VERSIONS: Readonly<Record<OtherRelease, string>> = { '8.4': '3.0.3-1', '7.3': '3.0.1-1' };

/** Splits a scenario name into lab and release. */
export function splitRelease(scenario: string): { readonly lab: string; readonly release: PveRelease } {
  const name = RELEASE_NAMES.find((one) => scenario.endsWith(`-${one}`));
  return { lab: name ? scenario.slice(0, -name.length - 1) : scenario, release: migrateRelease(name) };
}

/** The scenario name for a lab with this release. The default release has no suffix. */
export function withRelease(scenario: string, name: ReleaseName): string {
  const { lab } = splitRelease(scenario);
  const release = migrateRelease(name);
  return release === DEFAULT_RELEASE ? lab : `${lab}-${release}`;
}

/** Whether a lab can run any release. One with Ceph cannot, since its Ceph packages match only one. */
export function supportsEveryRelease({ hosts }: ClusterSpec): boolean {
  return hosts.every(({ packages = {} }) => !('ceph' in packages));
}

/** The lab with another Proxmox VE. An older one does not write `token_coefficient` to corosync.conf. */
export function atRelease(lab: ClusterSpec, release: OtherRelease): ClusterSpec {
  const hosts = lab.hosts.map((host) => {
    if (host.role !== 'pve') return host;
    const device = host.packages?.['corosync-qdevice'] && { 'corosync-qdevice': QDEVICE_VERSIONS[release] };
    return { ...host, release, packages: { ...host.packages, ...device } };
  });
  const variant = { ...lab, name: withRelease(lab.name, release), hosts };
  const isNewer = RELEASES.indexOf(release) < RELEASES.indexOf(DEFAULT_RELEASE);
  if (!lab.cluster || isNewer) return variant;
  const { tokenCoefficientMs: _since9, ...cluster } = lab.cluster;
  return { ...variant, cluster };
}
