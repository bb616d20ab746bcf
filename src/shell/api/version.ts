import type { World } from '#simulator/cluster.ts';

/** The response of `/version`: the version of pve-manager on a host. */
export type VersionInfo = {
  /** The major and minor version, e.g. `9.1`. */
  readonly release: string;
  /** The Git commit that pve-manager was built from. */
  readonly repoid: string;
  /** The full version, e.g. `9.1.1`. */
  readonly version: string;
};

/** Splits the host's version string, such as `9.1.1/42db4a6cf33dac83`, into its parts. */
export function versionInfo(world: World, host: string): VersionInfo {
  const [version = '', repoid = ''] = world.os[host]?.pveVersion?.split('/') ?? [];
  return { release: /^\d+\.\d+/.exec(version)?.[0] ?? version, repoid, version };
}
