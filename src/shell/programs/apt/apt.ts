/** `apt` and `apt-get`: option parsing and subcommand dispatch. */

import { rejectIfListed } from '../../not-simulated.ts';
import type { Process, Program, ProgramRun } from '../../types.ts';
import { UNSIMULATED } from '../system/unsimulated-options.ts';
import { wholeWords } from '../system/whole-words.ts';
import { aptChange, type ChangeFlags } from './apt-change.ts';
import { aptList, aptPolicy, aptSearch, aptShow } from './apt-query.ts';
import type { AptStyle } from './apt-style.ts';
import { aptUpdate } from './apt-update.ts';
import { packageCatalogue } from './package-catalogue.ts';

interface AptCall {
  readonly style: AptStyle;
  readonly operation: string | undefined;
  readonly names: readonly string[];
  readonly options: ReadonlySet<string>;
  /** How often `-q` was given. */
  readonly quiet: number;
}

const OPTIONS: Readonly<Record<string, string>> = {
  '-y': 'yes',
  '--yes': 'yes',
  '--assume-yes': 'yes',
  '-s': 'simulate',
  '--simulate': 'simulate',
  '--dry-run': 'simulate',
  '--installed': 'installed',
  '--upgradable': 'upgradable',
  '--purge': 'purge',
  '--reinstall': 'reinstall',
  '-a': 'all-versions',
  '--all-versions': 'all-versions',
  '--no-install-recommends': 'no-recommends',
  '--install-recommends': 'recommends',
  '-q': 'quiet',
  '--quiet': 'quiet',
  '-h': 'help',
  '--help': 'help',
  '-v': 'version',
  '--version': 'version',
};

const CHANGES = 'install reinstall remove purge autoremove autopurge upgrade dist-upgrade full-upgrade';
const FETCHES = `${CHANGES} update clean autoclean search policy`;

/** The operations that understand an option. All of them understand those that are not listed. */
const OPERATIONS: Readonly<Record<string, string>> = {
  yes: FETCHES,
  recommends: FETCHES,
  'no-recommends': FETCHES,
  simulate: `${CHANGES} clean autoclean`,
  purge: CHANGES,
  reinstall: CHANGES,
  installed: 'list',
  upgradable: 'list',
  'all-versions': 'list show',
};

const USAGE = `Usage: NAME [options] command

Most used commands:
  update - fetch the lists of available packages
  install - install packages
  remove - remove packages
  purge - remove packages together with their configuration
  autoremove - remove dependencies that are no longer needed
  upgrade - upgrade the installed packages
  list - list packages by name
  search - search package names and descriptions
  show - show the details of a package
  policy - show the versions of a package and their repositories
`;

/** Splits bundled short options: `-sy` becomes `-s` and `-y`. */
function splitOptions(word: string): readonly string[] {
  if (word.startsWith('--') || OPTIONS[word] !== undefined) return [word];
  return [...word.slice(1)].map((letter) => `-${letter}`);
}

function isUnderstood(meaning: string, operation = ''): boolean {
  const isSimulatedOperation = `${FETCHES} list show`.split(' ').includes(operation);
  return !isSimulatedOperation || (OPERATIONS[meaning]?.split(' ').includes(operation) ?? true);
}

function readArguments(style: AptStyle, args: readonly string[]): AptCall | string {
  const isOption = (word: string): boolean => word.startsWith('-') && word !== '-';
  const [operation, ...names] = args.filter((word) => !isOption(word));
  const meanings: string[] = [];
  for (const word of args.filter(isOption)) {
    for (const option of splitOptions(word)) {
      const meaning = OPTIONS[option];
      if (meaning === undefined || !isUnderstood(meaning, operation))
        return unknownOptionMessage(option, word);
      meanings.push(meaning);
    }
  }
  const quiet = meanings.filter((meaning) => meaning === 'quiet').length;
  return { style, operation, names, options: new Set(meanings), quiet };
}

function unknownOptionMessage(option: string, word: string): string {
  rejectIfListed(UNSIMULATED.apt, option);
  if (word.startsWith('--')) {
    return `Command line option ${word} is not understood in combination with the other options`;
  }
  return `Command line option '${option.slice(1)}' [from ${word}] is not understood in combination with the other options.`;
}

/** `-q` drops the progress display, and `-qq` all of apt's own messages except errors. */
function quietened(process: Process, { quiet }: AptCall): Process {
  if (quiet === 0) return process;
  return { ...process, isTty: false, out: quiet > 1 ? () => undefined : (text) => process.out(text) };
}

function flagsOf(process: Process, call: AptCall): ChangeFlags {
  const { operation = '', options, quiet } = call;
  return {
    isYes: options.has('yes') || quiet > 1,
    isSimulated: options.has('simulate'),
    isPurge: options.has('purge') || operation.endsWith('purge'),
    isReinstall: options.has('reinstall') || operation === 'reinstall',
    reporter: quietened(process, call),
  };
}

function* perform(process: Process, call: AptCall): ProgramRun {
  const { style, names } = call;
  const flags = flagsOf(process, call);
  switch (call.operation) {
    case 'update':
      if (names.length === 0) return yield* aptUpdate(flags.reporter, style);
      process.err(`${style.error} The update command takes no arguments\n`);
      return 100;
    case 'install':
    case 'reinstall':
    case 'upgrade':
    case 'dist-upgrade':
    case 'full-upgrade':
      return yield* aptChange(process, style, 'install', names, flags);
    case 'remove':
    case 'purge':
      return yield* aptChange(process, style, 'remove', names, flags);
    case 'autoremove':
    case 'autopurge':
      return yield* aptChange(process, style, 'autoremove', names, flags);
    case 'clean':
    case 'autoclean':
      return 0;
    default:
      return query(process, call);
  }
}

function query(process: Process, call: AptCall): number {
  const { style, names, options, operation } = call;
  if (style.name === 'apt') {
    if (operation === 'list') return aptList(process, names, options);
    if (operation === 'policy') return aptPolicy(process, names);
    if (operation === 'search') return aptSearch(process, style, names);
    if (operation === 'show') return aptShow(process, style, names);
  }
  rejectIfListed(UNSIMULATED.apt, operation ?? '');
  process.err(`${style.error} Invalid operation ${operation ?? ''}\n`);
  return 100;
}

function aptProgram(style: AptStyle, summary: Program['summary']): Program {
  return {
    name: style.name,
    summary,
    *run(process) {
      if (style.name === 'apt' && !process.isTty) {
        process.err('\nWARNING: apt does not have a stable CLI interface. Use with caution in scripts.\n\n');
      }
      const call = readArguments(style, process.args);
      if (typeof call === 'string') {
        process.err(`${style.error} ${call}\n`);
        return 100;
      }
      if (call.options.has('version')) {
        process.out('apt 3.0.3 (amd64)\n');
        return 0;
      }
      if (call.operation === undefined || call.operation === 'help' || call.options.has('help')) {
        process.out(`apt 3.0.3 (amd64)\n${USAGE.replace('NAME', style.name)}`);
        return call.operation === 'help' || call.options.has('help') ? 0 : 1;
      }
      return yield* perform(process, call);
    },
    complete: (process, words) =>
      completeApt(style, process.ctx.world.os[process.host]?.packages ?? {}, words),
  };
}

function completeApt(style: AptStyle, installed: Readonly<Record<string, string>>, words: readonly string[]) {
  const common = ['update', 'install', 'remove', 'purge', 'autoremove', 'upgrade', 'full-upgrade'];
  const queries = style.name === 'apt' ? ['list', 'policy', 'search', 'show'] : [];
  const operation = words.slice(1, -1).find((word) => !word.startsWith('-'));
  const choices =
    operation === undefined
      ? [...common, ...queries]
      : ['remove', 'purge'].includes(operation)
        ? Object.keys(installed)
        : [...new Set([...Object.keys(packageCatalogue), ...Object.keys(installed)])];
  return wholeWords(choices);
}

export const apt = aptProgram(
  { name: 'apt', error: 'Error:', isClassic: false },
  { de: 'Pakete installieren und entfernen', en: 'install and remove packages' },
);

export const aptGet = aptProgram(
  { name: 'apt-get', error: 'E:', isClassic: true },
  { de: 'Pakete installieren und entfernen (für Skripte)', en: 'install and remove packages (for scripts)' },
);
