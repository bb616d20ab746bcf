/** `apt install`, `remove` and related commands: plan, summary, confirmation, download and unpacking. */
import type { OsHost } from '#simulator/os/types.ts';
import { NotSimulated, rejectIfListed } from '../../not-simulated.ts';
import type { Process, ProgramRun, Resume, Wait } from '../../types.ts';
import { archiveOf, candidateOf } from './apt-archive.ts';
import { downloadAll } from './apt-download.ts';
import { simulateInstall, simulateRemoval } from './apt-simulate.ts';
import { type AptStyle, reportReading } from './apt-style.ts';
import { type Change, summaryApt3, summaryClassic } from './apt-text.ts';
import { installAll } from './dpkg-install.ts';
import { removeAll } from './dpkg-remove.ts';
import { packageCatalogue } from './package-catalogue.ts';
import {
  type InstallPlan,
  installedPackages,
  isRequiredByPve,
  planAutoremove,
  planInstall,
  planRemoval,
  unpackOrder,
} from './package-plan.ts';
import { unknownPackageNote } from './unknown-package.ts';
import { UNSIMULATED_PACKAGES } from './unsimulated-packages.ts';

export type ChangeOperation = 'install' | 'remove' | 'autoremove';

export interface ChangeFlags {
  readonly isYes: boolean;
  readonly isSimulated: boolean;
  readonly isPurge: boolean;
  readonly isReinstall: boolean;
  /** Prints apt's own messages, which `-q` shortens. It has no effect on those of dpkg. */
  readonly reporter: Process;
}

/** Free space on the root file system as apt reports it: what the installer leaves on a small system disk. */
const ROOT_FREE_BYTES = 28_400_000_000;

function total(names: readonly string[], of: 'downloadBytes' | 'installedBytes'): number {
  return names.reduce((bytes, name) => bytes + (packageCatalogue[name]?.[of] ?? 0), 0);
}

function summarise(
  { reporter, isPurge, isSimulated }: ChangeFlags,
  style: AptStyle,
  { requested = [], additional = [], reinstalled = [], removed = [] }: Partial<Change>,
): void {
  const added = [...requested, ...additional];
  const change = {
    requested,
    additional,
    reinstalled,
    removed: removed.map((name) => (isPurge ? `${name}*` : name)),
    downloadBytes: total([...added, ...reinstalled], 'downloadBytes'),
    spaceBytes: total(added, 'installedBytes') - total(removed, 'installedBytes'),
    availableBytes: ROOT_FREE_BYTES,
    showsSizes: !isSimulated,
  };
  reporter.out((style.isClassic ? summaryClassic : summaryApt3)(change, reporter.columns));
}

function* confirm(process: Process, style: AptStyle, flags: ChangeFlags): Generator<Wait, boolean, Resume> {
  if (flags.isYes) return true;
  const answer = yield* process.ask(style.isClassic ? 'Do you want to continue? [Y/n] ' : 'Continue? [Y/n] ');
  const isYes = answer !== null && /^(y|yes)?$/i.test(answer.trim());
  if (!isYes) process.out('Abort.\n');
  return isYes;
}

function reportUnknownPackages(process: Process, style: AptStyle, unknown: readonly string[]): number {
  for (const name of unknown) rejectIfListed(UNSIMULATED_PACKAGES, name);
  for (const name of unknown) process.err(`${style.error} Unable to locate package ${name}\n`);
  process.err(unknownPackageNote(process, unknown));
  return 100;
}

/**
 * Checks whether a package needs Proxmox's Ceph repository and the host lacks it. Debian's own Ceph is no substitute:
 * it is older than the client libraries that come with Proxmox VE, and conflicts with them.
 */
function lacksCephArchive({ ctx, host }: Process, name: string): boolean {
  const facts = packageCatalogue[name];
  return facts?.origin === 'ceph' && archiveOf(ctx.world, host, facts) === undefined;
}

function* install(
  process: Process,
  os: OsHost,
  style: AptStyle,
  plan: InstallPlan,
  flags: ChangeFlags,
): ProgramRun {
  const reinstalled = flags.isReinstall ? plan.present : [];
  for (const name of plan.present) {
    const version = installedPackages(os)[name];
    if (!flags.isReinstall) flags.reporter.out(`${name} is already the newest version (${version}).\n`);
    else if (candidateOf(process, name)?.version !== version) throw new NotSimulated(`reinstall ${name}`);
  }
  if ([...plan.requested, ...reinstalled].some((name) => lacksCephArchive(process, name))) {
    process.err(`${style.error} Unable to correct problems, you have held broken packages.\n`);
    return 100;
  }
  summarise(flags, style, { ...plan, reinstalled });
  const names = [...unpackOrder(os, plan), ...reinstalled];
  if (names.length === 0) return 0;
  if (flags.isSimulated) return simulateInstall(process, names, reinstalled);
  if (plan.additional.length > 0 && !(yield* confirm(process, style, flags))) return 1;
  const exitCode = yield* downloadAll(flags.reporter, style, names);
  return exitCode === 0 ? yield* installAll(process, names, reinstalled) : exitCode;
}

/** Prints the error of pve-apt-hook, which prevents accidental removal of Proxmox VE. */
function reportBlockedRemoval(process: Process): number {
  process.err(
    "W: (pve-apt-hook) !! WARNING !!\nW: (pve-apt-hook) You are attempting to remove the meta-package 'proxmox-ve'!\n" +
      'W: (pve-apt-hook)\n' +
      "W: (pve-apt-hook) If you really want to permanently remove 'proxmox-ve' from your system, run the following command\n" +
      "W: (pve-apt-hook) \ttouch '/please-remove-proxmox-ve'\n" +
      'E: Sub-process /usr/share/proxmox-ve/pve-apt-hook returned an error code (1)\n' +
      'E: Failure running script /usr/share/proxmox-ve/pve-apt-hook\n',
  );
  return 100;
}

function* remove(
  process: Process,
  style: AptStyle,
  removed: readonly string[],
  flags: ChangeFlags,
): ProgramRun {
  const os = process.ctx.world.os[process.host];
  const left = os ? planAutoremove(os, removed).filter((name) => !removed.includes(name)) : [];
  if (left.length > 0 && removed.length > 0) {
    flags.reporter.out(
      left.length === 1
        ? 'The following package was automatically installed and is no longer required:\n'
        : 'The following packages were automatically installed and are no longer required:\n',
    );
    flags.reporter.out(
      `  ${left.join('  ')}\nUse '${style.name} autoremove' to remove ${left.length === 1 ? 'it' : 'them'}.\n\n`,
    );
  }
  summarise(flags, style, { removed });
  if (removed.length === 0) return 0;
  if (flags.isSimulated) return simulateRemoval(process, removed, flags.isPurge);
  if (os && removed.some((name) => isRequiredByPve(os, name))) return reportBlockedRemoval(process);
  const basePackage = removed.find((name) => !packageCatalogue[name]);
  if (basePackage) throw new NotSimulated(`remove ${basePackage}`);
  if (!(yield* confirm(process, style, flags))) return 1;
  return yield* removeAll(process, removed, flags.isPurge);
}

/** Runs an install or remove operation. Returns 0 on success, 1 if the user declines and 100 on error. */
export function* aptChange(
  process: Process,
  style: AptStyle,
  operation: ChangeOperation,
  names: readonly string[],
  flags: ChangeFlags,
): ProgramRun {
  const os = process.ctx.world.os[process.host];
  if (!os) return 100;
  reportReading(flags.reporter, style);
  if (operation === 'install') {
    const plan = planInstall(os, names);
    if (plan.unknown.length > 0) return reportUnknownPackages(process, style, plan.unknown);
    return yield* install(process, os, style, plan, flags);
  }
  const plan = planRemoval(os, names);
  if (plan.unknown.length > 0) return reportUnknownPackages(process, style, plan.unknown);
  for (const name of plan.absent) {
    flags.reporter.out(`Package '${name}' is not installed, so not removed\n`);
  }
  const unneeded = operation === 'autoremove' ? planAutoremove(os, plan.removed) : [];
  return yield* remove(process, style, [...plan.removed, ...unneeded].sort(), flags);
}
