/** Masks what varies between real runs of Proxmox VE's tools, or comes from the hardware. */
import type { Result } from './lab.ts';
import { STORAGE_MASKS } from './storage-masks.ts';

/** The parts of names that hold the time of their creation. */
const GENERATED_PARTS = [
  /\d{4}_\d\d_\d\d-\d\d_\d\d_\d\d/, // vzdump-qemu-100-2027_01_03-04_36_30.vma.zst
  /(?<=_)\d{10}(?=__)/, // __replicate_100-0_1798948825__
  /(?<=UPID:\w+)(?::[\dA-F]{8,9}){3}/, // UPID:PMX2:000000FE:00001794:6B38980B:startall
];
export const GENERATED_NAME = new RegExp(GENERATED_PARTS.map(({ source }) => source).join('|'), 'g');

type Mask = readonly [pattern: RegExp, mask: string];

const WEEKDAY = '(?:Mon|Tue|Wed|Thu|Fri|Sat|Sun)';
const MONTH = '(?:Jan|Feb|Mar|Apr|May|Jun|Jul|Aug|Sep|Oct|Nov|Dec)';

/** These apply to the output of every command, after runs of white space have become one space. */
const MASKS: readonly Mask[] = [
  [GENERATED_NAME, '<time>'],
  // systemctl's arrow depends on the locale.
  [/→/g, '->'],
  [/(?<=Client address: \S+:)\d+$/g, '<port>'], // Client address: ::ffff:192.0.2.12:38650
  // `Sun Jan 3 05:01:20 2027` or `Jan 03 05:01`
  [
    new RegExp(
      `(?:${WEEKDAY} )?${MONTH} \\d\\d? \\d\\d:\\d\\d(?::\\d\\d(?:\\.\\d+)?)?(?: [A-Z]{3,4}(?= \\d{4}))?(?: \\d{4}\\b)?`,
      'g',
    ),
    '<date>',
  ],
  // `Sun 2027-01-03 05:00:26 CET` or `2027-01-03_05:00:01`
  [
    new RegExp(
      `(?:${WEEKDAY} )?\\d{4}-\\d\\d-\\d\\d[ _T]\\d\\d:\\d\\d:\\d\\d(?: UTC| CES?T|[+-]\\d\\d:?\\d\\d)?`,
      'g',
    ),
    '<date>',
  ],
  [/\b(?:[\dA-F]{2}:){5,}[\dA-F]{2}\b/gi, '<hex>'], // A MAC address or a certificate's fingerprint
  [/\b\d\d:\d\d:\d\d\b/g, '<clock>'],
  [/\bfe80::[\da-f:]+/g, '<link-local>'],
  [/SHA256:[\w+/]{43}|\b[\da-f]{64}\b|\b[\da-f]{40}\b/g, '<hash>'],
  [/\b[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}\b/gi, '<uuid>'],
  [/(?<=\w)\[\d+\](?=:)/g, '[<pid>]'], // corosync[127]:
  [/(?<=running => )[1-9]\d*/g, '<pid>'], // VM 100, running => 1027
  [/(?<=Ring ID: )\S+|(?<=membership \()[\da-f.]+/g, '<ring>'], // `Ring ID: 1.9` or `membership (2.1b)`
  [/(?<=time[= ])[\d.]+ ?ms|(?<=mdev = ).*/g, '<duration>'], // ping's `time=0.4 ms` and its summary
  [/(?<=mtu: )\d+/g, '<mtu>'],
  // Printed once a second while a daemon happens to hold the lock. A timeout has a line of its own.
  [/^trying to acquire cfs lock '\S+' \.\.\.$/g, ''],
];

/** These apply to the lines of the commands that match. */
const COMMAND_MASKS: readonly (readonly [command: RegExp, ...Mask])[] = [
  ...STORAGE_MASKS,
  [/pvesr status/, / \d+\.\d+(?= \d+ )/, ' <duration>'], // 14.100324 0 OK
  // Whether an unanswered ping also reports errors depends on the age of the neighbour cache.
  [/ping/, /^From .* Destination Host Unreachable$|^pipe \d+$|\+\d+ errors, /, ''],
  [/qm list/, /(?<=\d\.\d\d )[1-9]\d*$/, '<pid>'], // 100 test running 1024 4.00 586
  [/pvesm status/, /(?<= active) \d+ \d+ \d+ [\d.]+%$/, ' <sizes>'], // active 1474600 19300 1438916 1.31%
  [/pgrep/, /^\d+\b/, '<pid>'],
  // This counts the writes to /etc/pve since pmxcfs started.
  [/\.vmlist|\.members/, /(?<="version": )\d+(?= \}|,$)/, '<n>'],
  [/pvecm add/, /(?<=config-)\d+(?=\.sql)/, '<time>'], // config-1798948687.sql.gz
  // The echo of a password is as long as the password, which differs.
  [/pvecm add/, /(?<=password for \S+:) \*+$/, ''],
  // Perl names the file handle that it happened to read last. Both forms were recorded.
  [/pvecm/, /, <DATA> line \d+(?=\.$)/, ''],
  [/\bdd /, /(?<= copied, ).*/, '<speed>'], // copied, 0.232015 s, 2.3 MB/s
  [/scp /, /(?<= 100%).*/, ''],
  [/uptime/, /\d+ users?, load average: .*|(?<=up )\d+(?= min)/g, '<n>'], // up 2 min, 0 users, load average: 0.35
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
/** The shell gives statuses from 126 its own meanings, such as 127 for an unknown command. */
const FIRST_SHELL_STATUS = 126;

function maskErrno(exit: Result['exit'], command: string): Result['exit'] {
  // 1 is also the status of an ordinary failure, so it is compared as it is.
  const isErrno = typeof exit === 'number' && exit > 1 && exit < FIRST_SHELL_STATUS;
  return isErrno && ENDS_WITH_PERL.test(command) ? 255 : exit;
}

const collapseSpaces = (text: string): string => text.trim().replace(/\s+/g, ' ');

export function maskVarying(text: string): string {
  return MASKS.reduce((masked, [pattern, mask]) => masked.replace(pattern, mask), collapseSpaces(text));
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
