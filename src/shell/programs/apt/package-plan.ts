/** Computes the changes that an `apt` command would make, without applying them. */
import type { OsHost } from '#simulator/os/types.ts';
import { packageCatalogue } from './package-catalogue.ts';

export interface InstallPlan {
  /** Packages that were requested and are not yet installed. */
  readonly requested: readonly string[];
  /** Missing dependencies of the requested packages. */
  readonly additional: readonly string[];
  /** Packages that were requested but are already installed. */
  readonly present: readonly string[];
  /** Requested names that no archive has. */
  readonly unknown: readonly string[];
}

export interface RemovalPlan {
  readonly removed: readonly string[];
  /** Requested packages that exist but are not installed. */
  readonly absent: readonly string[];
  readonly unknown: readonly string[];
}

/**
 * The version of every installed package, including those bundled with Proxmox VE, which the host's state does not
 * list.
 */
export function installedPackages(os: OsHost): Readonly<Record<string, string>> {
  const bundled = Object.entries(packageCatalogue).flatMap(([name, facts]) =>
    os.pveVersion !== undefined && facts.isPartOfPve ? [[name, facts.version] as const] : [],
  );
  return { ...Object.fromEntries(bundled), ...os.packages };
}

function isInstalled(os: OsHost, name: string): boolean {
  return Object.hasOwn(installedPackages(os), name);
}

function isKnown(os: OsHost, name: string): boolean {
  return isInstalled(os, name) || Object.hasOwn(packageCatalogue, name);
}

/** The given packages and their dependencies that are not installed, dependencies first. */
function missingDependencies(os: OsHost, names: readonly string[], seen: Set<string>): string[] {
  return names.flatMap((name) => {
    if (seen.has(name) || isInstalled(os, name)) return [];
    seen.add(name);
    return [...missingDependencies(os, packageCatalogue[name]?.dependsOn ?? [], seen), name];
  });
}

/** Plans `apt install NAME…`. */
export function planInstall(os: OsHost, names: readonly string[]): InstallPlan {
  const wanted = [...new Set(names)];
  const unknown = wanted.filter((name) => !isKnown(os, name));
  const requested = wanted.filter((name) => isKnown(os, name) && !isInstalled(os, name));
  const all = missingDependencies(os, requested, new Set());
  return {
    requested: [...requested].sort(),
    additional: all.filter((name) => !requested.includes(name)),
    present: wanted.filter((name) => isInstalled(os, name)),
    unknown,
  };
}

/** The order in which to unpack a plan's packages: dependencies first. */
export function unpackOrder(os: OsHost, plan: InstallPlan): readonly string[] {
  return missingDependencies(os, plan.requested, new Set());
}

/** Plans `apt remove NAME…`. Packages that depend on a removed one are removed too. */
export function planRemoval(os: OsHost, names: readonly string[]): RemovalPlan {
  const wanted = [...new Set(names)];
  const removed = new Set(wanted.filter((name) => isInstalled(os, name)));
  for (let before = -1; before !== removed.size;) {
    before = removed.size;
    for (const [name, facts] of Object.entries(packageCatalogue)) {
      if (isInstalled(os, name) && facts.dependsOn.some((needed) => removed.has(needed))) removed.add(name);
    }
  }
  return {
    removed: [...removed].sort(),
    absent: wanted.filter((name) => !isInstalled(os, name) && isKnown(os, name)),
    unknown: wanted.filter((name) => !isKnown(os, name)),
  };
}

/** The installed libraries that no package needs once `removed` is gone. */
export function planAutoremove(os: OsHost, removed: readonly string[] = []): readonly string[] {
  const kept = new Set(Object.keys(os.packages).filter((name) => !removed.includes(name)));
  const unneeded: string[] = [];
  for (let before = -1; before !== unneeded.length;) {
    before = unneeded.length;
    for (const name of [...kept]) {
      const isNeeded = [...kept].some((other) => packageCatalogue[other]?.dependsOn.includes(name));
      if (packageCatalogue[name]?.isLibrary && !isNeeded) {
        kept.delete(name);
        unneeded.push(name);
      }
    }
  }
  return unneeded.sort();
}

/** Whether removing this package would also remove Proxmox VE. */
export function isRequiredByPve(os: OsHost, name: string): boolean {
  if (os.pveVersion === undefined || !isInstalled(os, name)) return false;
  const facts = packageCatalogue[name];
  return facts ? facts.isPartOfPve === true : /^(corosync|proxmox-|pve-|libpve-|qemu-server|zfs)/.test(name);
}
