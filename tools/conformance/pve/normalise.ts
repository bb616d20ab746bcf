/** Masks what varies between real runs of Proxmox VE's tools, or comes from the hardware. */
import type { Result } from './lab.ts';
import { STORAGE_MASKS } from './storage-masks.ts';

/** The parts of names that hold the time of their creation: of backups, replication snapshots and tasks. */
export const GENERATED_NAME =
  /\d{4}_\d\d_\d\d-\d\d_\d\d_\d\d|(?<=_)\d{10}(?=__)|(?<=UPID:\w+)(?::[\dA-F]{8,9}){3}/g;

type Mask = readonly [pattern: RegExp, mask: string];

const WEEKDAY = '(?:Mon|Tue|Wed|Thu|Fri|Sat|Sun)';
const MONTH = '(?:Jan|Feb|Mar|Apr|May|Jun|Jul|Aug|Sep|Oct|Nov|Dec)';

/** These apply to the output of every command, after runs of white space have become one space. */
const MASKS: readonly Mask[] = [
  [GENERATED_NAME, '<time>'],
  // systemctl's arrow depends on the locale.
  [/→/g, '->'],
  [/(?<=Client address: \S+:)\d+$/g, '<port>'],
  [
    new RegExp(
      `(?:${WEEKDAY} )?${MONTH} \\d\\d? \\d\\d:\\d\\d(?::\\d\\d(?:\\.\\d+)?)?(?: [A-Z]{3,4}(?= \\d{4}))?(?: \\d{4}\\b)?`,
      'g',
    ),
    '<date>',
  ],
  [
    new RegExp(
      `(?:${WEEKDAY} )?\\d{4}-\\d\\d-\\d\\d[ _T]\\d\\d:\\d\\d:\\d\\d(?: UTC| CES?T|[+-]\\d\\d:?\\d\\d)?`,
      'g',
    ),
    '<date>',
  ],
  [/\b(?:[\dA-F]{2}:){5,}[\dA-F]{2}\b/gi, '<hex>'],
  [/\b\d\d:\d\d:\d\d\b/g, '<clock>'],
  [/\bfe80::[\da-f:]+/g, '<link-local>'],
  [/SHA256:[\w+/]{43}|\b[\da-f]{64}\b|\b[\da-f]{40}\b/g, '<hash>'],
  [/\b[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}\b/gi, '<uuid>'],
  [/(?<=\w)\[\d+\](?=:)/g, '[<pid>]'],
  [/(?<=running => )[1-9]\d*/g, '<pid>'],
  [/(?<=Ring ID: )\S+|(?<=membership \()[\da-f.]+/g, '<ring>'],
  [/(?<=time[= ])[\d.]+ ?ms|(?<=mdev = ).*/g, '<duration>'],
  [/(?<=mtu: )\d+/g, '<mtu>'],
  // Printed once a second while a daemon happens to hold the lock. A timeout has a line of its own.
  [/^trying to acquire cfs lock '\S+' \.\.\.$/g, ''],
];

/** These apply to the lines of the commands that match. */
const COMMAND_MASKS: readonly (readonly [command: RegExp, ...Mask])[] = [
  ...STORAGE_MASKS,
  [/pvesr status/, / \d+\.\d+(?= \d+ )/, ' <duration>'],
  // Whether an unanswered ping also reports errors depends on the age of the neighbour cache.
  [/ping/, /^From .* Destination Host Unreachable$|^pipe \d+$|\+\d+ errors, /, ''],
  [/qm list/, /(?<=\d\.\d\d )[1-9]\d*$/, '<pid>'],
  [/pvesm status/, /(?<= active) \d+ \d+ \d+ [\d.]+%$/, ' <sizes>'],
  [/pgrep/, /^\d+\b/, '<pid>'],
  // This counts the writes to /etc/pve since pmxcfs started.
  [/\.vmlist|\.members/, /(?<="version": )\d+(?= \}|,$)/, '<n>'],
  [/pvecm add/, /(?<=config-)\d+(?=\.sql)/, '<time>'],
  // The echo of a password is as long as the password, which differs.
  [/pvecm add/, /(?<=password for \S+:) \*+$/, ''],
  // Perl names the file handle that it happened to read last. Both forms were recorded.
  [/pvecm/, /, <DATA> line \d+(?=\.$)/, ''],
  [/\bdd /, /(?<= copied, ).*/, '<speed>'],
  [/scp /, /(?<= 100%).*/, ''],
  [/uptime/, /\d+ users?, load average: .*|(?<=up )\d+(?= min)/g, '<n>'],
  // Which of the nodes that are alive wins the master lock is chance.
  [/ha-manager status/, /(?<=^master )\S+(?= \((?:active|idle))/, '<node>'],
];

/**
 * The order of these lines is chance: pvecm passes on a child's stdout and stderr as it reads them, systemctl removes
 * links in directory order, and ip lists the ports of guests in the order in which they started.
 * proxmox-boot-tool sorts by random volume IDs.
 */
const UNORDERED = /^(?:pvecm delnode|systemctl disable|ip -br) [^;&]+$|^proxmox-boot-tool clean$/;

/** A Perl program that dies exits with whatever `errno` was left by an earlier system call, or else with 255. */
const ENDS_WITH_PERL = /(?:^|; |&& )(?:pve(?:cm|sr|sm|sh|node)|ha-manager|qm|qmrestore|pct|vzdump) [^;|&]*$/;
const LAST_ERRNO = 125;

function maskErrno(exit: Result['exit'], command: string): Result['exit'] {
  const isErrno = typeof exit === 'number' && exit > 1 && exit <= LAST_ERRNO;
  return isErrno && ENDS_WITH_PERL.test(command) ? 255 : exit;
}

const closeUp = (text: string): string => text.trim().replace(/\s+/g, ' ');

export function maskVarying(text: string): string {
  return MASKS.reduce((masked, [pattern, mask]) => masked.replace(pattern, mask), closeUp(text));
}

/** A line as it is compared (`text`), and as it was printed. */
export interface Line {
  readonly text: string;
  readonly source: string;
}

/** The lines to compare, ending with the exit status. Empty lines and the widths of columns do not count. */
export function normalise({ output, exit }: Result, command: string): readonly Line[] {
  const own = COMMAND_MASKS.filter(([commands]) => commands.test(command));
  const lines = output
    .map((source) => ({
      source,
      text: own.reduce((text, [, pattern, mask]) => text.replace(pattern, mask), maskVarying(source)),
    }))
    .filter(({ text }) => text !== '');
  if (UNORDERED.test(command)) lines.sort((a, b) => a.text.localeCompare(b.text));
  return [...lines, { text: `[exit ${maskErrno(exit, command)}]`, source: `[exit ${exit}]` }];
}
