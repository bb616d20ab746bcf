/** Creates a freshly installed host: powered off, with its files, packages and services. */
import type { Host } from '../hardware/types.ts';
import { freshTree } from './files/fresh-tree.ts';
import { addPackage, freshUnit } from './packages.ts';
import { type PveRelease, pveReleases, trixie } from './pve-releases.ts';
import type { OsHost } from './types.ts';
import { unitTable } from './unit-table.ts';

export interface InstallOptions {
  /** Versions by package name, beyond those of the role. */
  readonly packages?: Readonly<Record<string, string>>;
  /** The Proxmox VE release. Used only for `pve` hosts. */
  readonly release: PveRelease;
  readonly rootPassword: string;
  readonly timezone: string;
}

/** Installs an operating system on a machine: Proxmox VE on a `pve` host, Debian 13 on a witness. */
export function installOs(host: Host, options: InstallOptions): OsHost {
  const proxmox = host.role === 'pve' ? pveReleases[options.release] : undefined;
  const debian = proxmox?.debian ?? trixie;
  const os: OsHost = {
    hostname: host.name,
    boot: 'off',
    upSinceMs: 0,
    bootCount: 0,
    nextPid: 400,
    units: {},
    files: {},
    packages: { ...debian.packages },
    rootPassword: options.rootPassword,
    timezone: options.timezone,
    ...(proxmox === undefined ? {} : { pveVersion: proxmox.pveVersion }),
  };
  for (const definition of unitTable) {
    if (definition.roles.includes(host.role)) os.units[definition.name] = freshUnit(definition);
  }
  const packages = { ...proxmox?.packages, ...options.packages };
  for (const [name, version] of Object.entries(packages)) addPackage(os, name, version);
  os.files = freshTree(host, os, debian);
  return os;
}
