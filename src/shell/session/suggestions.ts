/** Suggests the program, subcommand or name that a mistyped one was probably meant to be. */
import { clusterGuests } from '#simulator/guests/config.ts';
import { unitTable } from '#simulator/os/unit-table.ts';
import { storagesOf } from '#simulator/storage/config.ts';
import { didYouMeanNote, nearNames } from '../near-names.ts';
import type { ShellWorld } from '../types.ts';
import { findProgram } from './lookup.ts';
import type { Shell } from './shell.ts';

/** Matches a program and its subcommand typed without a space, such as `pvecmstatus`. */
const MISSING_SPACE = /^(pvecm|pvesr|pvesm|ha-manager|qm|pct|zpool|zfs|ceph|systemctl)[-_]?([a-z]{4,})$/;
/** Matches a message that rejects a name because nothing has it. */
const UNKNOWN_NAME =
  /unknown|unrecognized|no such (?!file)|not (?:be )?found|not loaded|not exist|not known|not resolve|unable to find|no valid command|invalid (?:command|operation)/i;
const WORDS_MAX = 40;
/** With more names equally near, as among disks, a suggestion would be a guess. */
const NEAR_NAMES_MAX = 2;

/**
 * Returns the "Did you mean" note that follows "command not found". Returns '' if there is no suggestion or standard
 * error is redirected: pipes and files get only bash's own output.
 */
export function suggestionNote(shell: Shell, [name = '', next = '']: readonly string[]): string {
  const { programs } = shell.runtime;
  // A known name is spelled correctly; it is just not installed here.
  if (!shell.streams.stderr.isTty || programs.has(name)) return '';
  const typed = name.toLowerCase();
  const isInstalled = (program = '') => findProgram(shell, program) !== undefined;
  const joined = ['', '-', '_'].map((separator) => typed + separator + next.toLowerCase().replace(/^-+/, ''));
  const split = MISSING_SPACE.exec(typed);
  const groups = [
    programs.names.filter((program) => joined.includes(program) && isInstalled(program)),
    nearNames(name, programs.names, isInstalled),
    split && isInstalled(split[1]) ? [`${split[1]} ${split[2]}`] : [],
  ];
  return didYouMeanNote(shell.session.readerLang, groups.find(({ length }) => length > 0) ?? []);
}

/** The names of the hosts, and of the pools, storages, guests and services that a host knows. */
function namesOn(world: ShellWorld, host: string): readonly string[] {
  return [
    ...Object.keys(world.hardware.hosts),
    ...Object.values(world.zfs[host]?.pools ?? {}).map(({ name }) => name),
    ...storagesOf(world, host).map(({ id }) => id),
    ...clusterGuests(world, host).map(({ vmid }) => String(vmid)),
    ...unitTable.flatMap(({ name }) => [name, `${name}.service`]),
  ];
}

/** What the session's terminal has shown since its last input. */
function latestOutput({ runtime, session, streams }: Shell): string {
  const { world } = runtime.ctx;
  streams.stderr.flush();
  runtime.terminal.flush(world);
  const from = world.output.findLastIndex((chunk) => chunk.session === session.id && chunk.stream === 'echo');
  return world.output
    .slice(from + 1)
    .flatMap((chunk) => (chunk.session === session.id ? chunk.text : []))
    .join('');
}

/**
 * After a failed command line on a page, suggests a name for the word that the error message calls unknown. The
 * candidates are what exists and what the Tab key would offer in its place.
 */
export function noteUnknownName(shell: Shell, line: string): void {
  const { runtime, session, streams } = shell;
  if (!session.isOnPage || session.container) return;
  const output = latestOutput(shell);
  const complaints = output.split('\n').filter((text) => UNKNOWN_NAME.test(text));
  if (complaints.length === 0 || /^Quorate: |did you mean/im.test(output)) return;
  const complaint = complaints.join('\n').toLowerCase();
  const { ctx } = runtime;
  const words = line.replace(/['"]/g, '').trim().split(/\s+/, WORDS_MAX);
  const program = findProgram(shell, words[0] ?? '');
  const existing = namesOn(ctx.world, session.host);
  for (const [at, word] of words.entries()) {
    if (at === 0) continue;
    const rejected = [word, ...word.split(/[=,:/@]/)].filter(
      (part) => /^\w/.test(part) && complaint.includes(part.toLowerCase()),
    );
    if (rejected.length === 0) continue;
    const offered = program?.complete?.({ ctx, host: session.host }, [...words.slice(0, at), '']) ?? [];
    const names = [...offered.map(({ text }) => text), ...existing];
    if (names.includes(word)) continue;
    const near = rejected.map((part) => nearNames(part, names)).find(({ length }) => length > 0);
    if (!near || near.length > NEAR_NAMES_MAX) continue;
    streams.stderr.write(didYouMeanNote(session.readerLang, near));
    return;
  }
}
