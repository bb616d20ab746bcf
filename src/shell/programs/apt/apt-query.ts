/** `apt list`, `policy`, `search` and `show`: what is installed and what the archives offer. */

import type { OsHost } from '#simulator/os/types.ts';
import { matchesGlob } from '../../language/patterns.ts';
import { NotSimulated, partialNote, rejectIfListed } from '../../not-simulated.ts';
import type { Process } from '../../types.ts';
import { archiveOf, candidateOf } from './apt-archive.ts';
import type { AptStyle } from './apt-style.ts';
import { aptSize } from './apt-text.ts';
import { packageCatalogue } from './package-catalogue.ts';
import { installedPackages } from './package-plan.ts';
import { unknownPackageNote } from './unknown-package.ts';
import { PREINSTALLED_PACKAGES, UNSIMULATED_PACKAGES } from './unsimulated-packages.ts';

function knownNames(os: OsHost): readonly string[] {
  return [...new Set([...Object.keys(packageCatalogue), ...Object.keys(installedPackages(os))])].sort();
}

function matching(os: OsHost, patterns: readonly string[]): readonly string[] {
  if (patterns.length === 0) return knownNames(os);
  return knownNames(os).filter((name) => patterns.some((pattern) => matchesGlob(pattern, name)));
}

/** `apt list [--installed] [--upgradable] [PATTERN…]`. */
export function aptList(process: Process, patterns: readonly string[], options: ReadonlySet<string>): number {
  const os = process.ctx.world.os[process.host];
  if (!os) return 100;
  const unknown = patterns.filter((pattern) => matching(os, [pattern]).length === 0);
  for (const name of unknown)
    rejectIfListed(options.has('installed') ? PREINSTALLED_PACKAGES : UNSIMULATED_PACKAGES, name);
  for (const name of matching(os, patterns)) {
    const installed = installedPackages(os)[name];
    if (options.has('upgradable') || (options.has('installed') && installed === undefined)) continue;
    const facts = candidateOf(process, name);
    const version = installed ?? facts?.version ?? '';
    const architecture = facts?.architecture ?? 'amd64';
    const state = installed === undefined ? '' : facts?.isLibrary ? ' [installed,automatic]' : ' [installed]';
    const where = installed === undefined ? 'stable' : 'stable,now';
    process.out(`${name}/${where} ${version} ${architecture}${state}\n`);
  }
  const isComplete = patterns.length > 0 && unknown.length === 0 && !/[*?]/.test(patterns.join());
  if (!isComplete && !options.has('upgradable')) process.err(partialNote(process.session.readerLang));
  return 0;
}

/** `apt policy [NAME…]`: the installed version, candidate and version table. Unknown names get no entry. */
export function aptPolicy(process: Process, names: readonly string[]): number {
  const { world } = process.ctx;
  const os = world.os[process.host];
  if (!os) return 100;
  for (const name of names) {
    const facts = candidateOf(process, name);
    const installed = installedPackages(os)[name];
    const candidate = facts?.version ?? installed;
    if (candidate === undefined) {
      rejectIfListed(UNSIMULATED_PACKAGES, name);
      process.err(unknownPackageNote(process, [name]));
      continue;
    }
    const archive = facts && archiveOf(world, process.host, facts);
    const mark = installed === candidate ? ' ***' : '    ';
    process.out(
      `${name}:\n  Installed: ${installed ?? '(none)'}\n  Candidate: ${candidate}\n  Version table:\n`,
    );
    process.out(`${mark} ${candidate} ${archive ? 500 : 100}\n`);
    if (archive) {
      process.out(`        500 ${archive.uri} ${archive.suite}/${archive.component} amd64 Packages\n`);
    }
    if (installed !== undefined) process.out('        100 /var/lib/dpkg/status\n');
  }
  return 0;
}

/** `apt search WORD…`: every word must occur in the name or the description. */
export function aptSearch(process: Process, style: AptStyle, words: readonly string[]): number {
  if (words.length === 0) {
    process.err(`${style.error} You must give at least one search pattern\n`);
    return 100;
  }
  const os = process.ctx.world.os[process.host];
  for (const name of Object.keys(packageCatalogue).sort()) {
    const facts = candidateOf(process, name);
    if (!facts) continue;
    const text = `${name} ${facts.description}`.toLowerCase();
    if (!words.every((word) => text.includes(word.toLowerCase()))) continue;
    const state = !os || installedPackages(os)[name] === undefined ? '' : ' [installed]';
    process.out(`${name}/stable ${facts.version} ${facts.architecture}${state}\n  ${facts.description}\n\n`);
  }
  process.err(partialNote(process.session.readerLang));
  return 0;
}

/** `apt show NAME…`: the record of a package. */
export function aptShow(process: Process, style: AptStyle, names: readonly string[]): number {
  let exitCode = 0;
  for (const name of names) {
    const facts = candidateOf(process, name);
    if (!facts) {
      if (process.ctx.world.os[process.host]?.packages[name]) throw new NotSimulated(`show ${name}`);
      rejectIfListed(UNSIMULATED_PACKAGES, name);
      process.err(`${style.error} No packages found\n${unknownPackageNote(process, [name])}`);
      exitCode = 100;
      continue;
    }
    const depends = facts.dependsOn.length > 0 ? `Depends: ${facts.dependsOn.join(', ')}\n` : '';
    process.out(
      `Package: ${name}\nVersion: ${facts.version}\nInstalled-Size: ${aptSize(facts.installedBytes)}B\n${depends}` +
        `Download-Size: ${aptSize(facts.downloadBytes)}B\nDescription: ${facts.description}\n\n`,
    );
  }
  return exitCode;
}
