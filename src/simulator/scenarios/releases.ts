/** Variants of a lab with an older Proxmox VE: `pair-qdevice-8.4` is `pair-qdevice` with release 8.4. */
import type { Lang } from '../../i18n/language.ts';
import type { PveRelease } from '../os/pve-releases.ts';
import type { ClusterSpec } from '../scenario.ts';

type OlderRelease = Exclude<PveRelease, '9.1'>;

/** The simulated Proxmox VE releases, newest first. */
export const RELEASES = ['9.1', '8.4', '7.3'] as const satisfies readonly PveRelease[];

/** The version of the QDevice packages in each release's Debian base. */
const QDEVICE_VERSIONS: Readonly<Record<OlderRelease, string>> = { '8.4': '3.0.3-1', '7.3': '3.0.1-1' };

/** Splits a scenario name into lab and release. */
export function splitRelease(scenario: string): { readonly lab: string; readonly release: PveRelease } {
  const release = RELEASES.find((one) => scenario.endsWith(`-${one}`));
  return release
    ? { lab: scenario.slice(0, -release.length - 1), release }
    : { lab: scenario, release: '9.1' };
}

/** The scenario name for a lab with this release. The newest release has no suffix. */
export function withRelease(scenario: string, release: PveRelease): string {
  const { lab } = splitRelease(scenario);
  return release === '9.1' ? lab : `${lab}-${release}`;
}

/** Whether a lab can run any release. One with Ceph cannot, since its Ceph packages match only one. */
export function supportsEveryRelease({ hosts }: ClusterSpec): boolean {
  return hosts.every(({ packages = {} }) => !('ceph' in packages));
}

/** The lab with an older Proxmox VE, which does not write `token_coefficient` to corosync.conf. */
export function atRelease(lab: ClusterSpec, release: OlderRelease): ClusterSpec {
  const hosts = lab.hosts.map((host) => {
    if (host.role !== 'pve') return host;
    const device = host.packages?.['corosync-qdevice'] && { 'corosync-qdevice': QDEVICE_VERSIONS[release] };
    return { ...host, release, packages: { ...host.packages, ...device } };
  });
  const older = { ...lab, name: withRelease(lab.name, release), hosts };
  if (!lab.cluster) return older;
  const { tokenCoefficientMs: _since9, ...cluster } = lab.cluster;
  return { ...older, cluster };
}

/** The name to show for a release. The newest is 9.1 with later HA and cluster packages, so it has `disarm-ha` of 9.2. */
export function releaseLabel(release: PveRelease, lang: Lang): string {
  if (release !== '9.1') return release;
  return { de: `${release} + Updates`, en: `${release} + updates` }[lang];
}
