/** Unpacks and sets up packages, with dpkg's output. */
import { SET_UP_MS, TRIGGERS_MS, UNPACK_MS } from '#simulator/os/durations.ts';
import { installPackage } from '#simulator/os/packages.ts';
import { unitTable } from '#simulator/os/unit-table.ts';
import { restartUnit, unitState } from '#simulator/os/units.ts';
import { configureQnetdPackage } from '#simulator/quorum/qnetd-store.ts';
import type { Process, ProgramRun } from '../../types.ts';
import { linksCreatedText } from '../systemd/unit-files.ts';
import { candidateOf } from './apt-archive.ts';
import { fileVersion } from './apt-download.ts';
import type { PackageFacts } from './package-catalogue.ts';

/** From this many packages on, apt numbers the files it hands to dpkg. */
const NUMBERED_FROM = 5;
const FILES_PER_PACKAGE = 83;
const FILES_BASE = 11_240;

/** Appends the architecture to the names of multiarch libraries. */
export function displayName(name: string, facts: PackageFacts | undefined): string {
  const isShared = name.startsWith('lib') && !name.endsWith('-tools') && !name.endsWith('-perl');
  return isShared && facts?.architecture === 'amd64' ? `${name}:amd64` : name;
}

/** The file count in dpkg's database, derived from the number of installed packages. */
export function databaseSize(packageCount: number): number {
  return FILES_BASE + packageCount * FILES_PER_PACKAGE;
}

function* unpack(process: Process, names: readonly string[], reinstalled: readonly string[]): ProgramRun {
  for (const [index, name] of names.entries()) {
    const facts = candidateOf(process, name);
    if (!facts) continue;
    const isAgain = reinstalled.includes(name);
    if (!isAgain) process.out(`Selecting previously unselected package ${displayName(name, facts)}.\n`);
    if (index === 0) {
      const count = Object.keys(process.ctx.world.os[process.host]?.packages ?? {}).length;
      process.out(
        `(Reading database ... ${databaseSize(count)} files and directories currently installed.)\n`,
      );
    }
    const number = names.length >= NUMBERED_FROM ? `${index}-` : '';
    process.out(
      `Preparing to unpack .../${number}${name}_${fileVersion(facts.version)}_${facts.architecture}.deb ...\n`,
    );
    yield { for: 'time', ms: UNPACK_MS };
    const over = isAgain ? ` over (${facts.version})` : '';
    process.out(`Unpacking ${displayName(name, facts)} (${facts.version})${over} ...\n`);
  }
  return 0;
}

/** Prints the installation scripts' messages about a package's systemd units. */
function announceUnits(process: Process, packageName: string): void {
  for (const { name, isLeftDisabled } of unitTable.filter((unit) => unit.packageName === packageName)) {
    process.out(
      isLeftDisabled
        ? `${name}.service is a disabled or a static unit, not starting it.\n`
        : linksCreatedText(name),
    );
  }
}

/** After a reinstallation, a unit is restarted unless it is both disabled and stopped. */
function restartUnits(process: Process, packageName: string): void {
  const { ctx, host } = process;
  for (const { name } of unitTable.filter((unit) => unit.packageName === packageName)) {
    const state = unitState(ctx.world, host, name);
    if (state?.enabled || state?.active === 'active') restartUnit(ctx, host, name);
    else process.out(`${name}.service is a disabled or a static unit not running, not starting it.\n`);
  }
}

/** Unpacks and sets up downloaded packages in this order. Those in `reinstalled` keep their configuration. */
export function* installAll(
  process: Process,
  names: readonly string[],
  reinstalled: readonly string[] = [],
): ProgramRun {
  yield* unpack(process, names, reinstalled);
  for (const name of names) {
    const facts = candidateOf(process, name);
    if (!facts) continue;
    process.out(`Setting up ${displayName(name, facts)} (${facts.version}) ...\n`);
    yield { for: 'time', ms: SET_UP_MS };
    if (name === 'corosync-qnetd') process.out(configureQnetdPackage(process.ctx, process.host) ?? '');
    if (reinstalled.includes(name)) restartUnits(process, name);
    else {
      installPackage(process.ctx, process.host, name, facts.version);
      announceUnits(process, name);
    }
  }
  yield { for: 'time', ms: TRIGGERS_MS };
  process.out('Processing triggers for man-db (2.13.1-1) ...\n');
  if (names.some((name) => name.startsWith('lib'))) {
    process.out('Processing triggers for libc-bin (2.41-12) ...\n');
  }
  return 0;
}
