/**
 * Defines exactly where recorded and simulated ZFS output may differ, following "Must be normalised when comparing"
 * in `tests/recordings/zfs/README.md`. Outputs are compared word by word. This file assigns each word that may differ
 * a comparison kind, which selects its tolerance (`zfs/kinds.ts`). All other words must be equal, and so must the
 * white space between them (`zfs/table-shape.ts`).
 */
import type { ComparisonKind } from './zfs/kinds.ts';

/**
 * Comparison kinds of properties, and of `list` columns by heading or by their name after `-o`. A `pool-size`
 * includes pool metadata; a `data-size` is the space of written data.
 */
export const PROPERTY_KINDS: Readonly<Record<string, ComparisonKind>> = {
  alloc: 'pool-size',
  allocated: 'pool-size',
  free: 'pool-size',
  avail: 'pool-size',
  available: 'pool-size',
  freeing: 'pool-size',
  ckpoint: 'pool-size',
  checkpoint: 'pool-size',
  used: 'used',
  usedchild: 'used',
  usedbychildren: 'used',
  usedds: 'data-size',
  usedbydataset: 'data-size',
  usedsnap: 'data-size',
  usedbysnapshots: 'data-size',
  usedrefreserv: 'data-size',
  usedbyrefreservation: 'data-size',
  refer: 'data-size',
  referenced: 'data-size',
  written: 'data-size',
  lused: 'used',
  logicalused: 'used',
  lrefer: 'data-size',
  logicalreferenced: 'data-size',
  ratio: 'ratio',
  compressratio: 'ratio',
  refratio: 'ratio',
  refcompressratio: 'ratio',
  frag: 'fragmentation',
  fragmentation: 'fragmentation',
  cap: 'share',
  capacity: 'share',
  'use%': 'share',
  guid: 'number',
  load_guid: 'number',
  createtxg: 'number',
  objsetid: 'number',
  last_scrubbed_txg: 'number-or-zero',
  creation: 'moment',
  receive_resume_token: 'token',
};

/** Comparison kinds of the keys in JSON output (`-j`) that are not properties. */
export const JSON_KINDS: Readonly<Record<string, ComparisonKind>> = {
  txg: 'number',
  createtxg: 'number',
  pool_guid: 'number',
  alloc_space: 'pool-size',
  read_errors: 'errors',
  write_errors: 'errors',
  checksum_errors: 'errors',
};

/** Comparison kinds of the error counters in `zpool status`. */
export const STATUS_COLUMNS: Readonly<Record<string, ComparisonKind>> = {
  READ: 'errors',
  WRITE: 'errors',
  CKSUM: 'errors',
  SLOW: 'errors',
};

/** Comparison kinds of the capacity and I/O columns in `zpool iostat`. */
export const IOSTAT_COLUMNS: Readonly<Record<string, ComparisonKind>> = {
  alloc: 'pool-size',
  free: 'pool-size',
  read: 'rate',
  write: 'rate',
};

export interface ProseRule {
  /** The rule applies only to commands that match this pattern. */
  readonly command: RegExp;
  /** If set, the rule applies only to outputs that match this pattern. */
  readonly output?: RegExp;
  /** Line templates, in which `{kind}` is a placeholder for a word of that kind. */
  readonly lines: readonly string[];
}

/** Rules for lines that are not table rows. */
export const PROSE_RULES: readonly ProseRule[] = [
  {
    command: /^zpool status\b/,
    lines: [
      '  scan: scrub repaired {repaired} in {duration} with {exact} errors on {exact}',
      '  scan: resilvered {resilvered} in {duration} with {exact} errors on {exact}',
      '  scan: resilvered ({exact}) {resilvered} in {duration} with {exact} errors on {exact}',
      '\t{progress} / {pool-size} scanned, {progress} / {pool-size} issued',
      '\t{progress} / {pool-size} scanned, {progress} / {pool-size} issued at {speed}',
      '\t{repaired} repaired, {percent} done',
      '\t{repaired} repaired, {percent} done, {duration} to go',
      '\t{repaired} repaired, {percent} done, no estimated completion time',
      '\t{progress} resilvered, {percent} done, {duration} to go',
      '\t{progress} resilvered, {percent} done, no estimated completion time',
      'expand: expanded {exact} copied {pool-size} in {duration}, on {exact}',
      '\t{progress} / {pool-size} copied at {speed}, {percent} done, {duration} to go',
      '\t{progress} / {pool-size} copied at {speed}, {percent} done, (copy is slow, no estimated time)',
      'remove: Removal of vdev {exact} copied {pool-size} in {duration}, completed on {exact}',
      '\t{progress} copied out of {pool-size} at {speed}, {percent} done, {duration} to go',
      '\t{progress} copied out of {pool-size} at {speed}, {percent} done, (copy is slow, no estimated time)',
      'checkpoint: created {exact}, consumes {pool-size}',
    ],
  },
  {
    command: /(^|\| )dd\b/,
    lines: ['{exact} bytes ({exact} {exact} {exact} {exact}) copied, {rate} s, {rate} {unit}/s'],
  },
  {
    command: /(^|\| )dd\b/,
    output: /No space left on device|Disk quota exceeded/,
    lines: [
      '{dd-records}+0 records in',
      '{dd-records}+0 records out',
      '{data-size} bytes copied, {rate} s, {rate} {unit}/s',
      '{data-size} bytes ({dd-size} {unit}, {dd-size} {unit}) copied, {rate} s, {rate} {unit}/s',
    ],
  },
  { command: /\| zfs recv\b/, lines: ['    zfs send -t {token}'] },
  { command: /^du\b/, lines: ['{data-size}\t{exact}'] },
  { command: /^zfs send\b.*-\w*t/, lines: ['\tobject = {exact}', '\toffset = {hex}', '\tbytes = {hex}'] },
];

interface Mask {
  readonly what: string;
  readonly pattern: RegExp;
}

/** Timestamp formats. Each match is masked with a single word of the same width. */
export const TIMESTAMP_MASKS: readonly Mask[] = [
  {
    what: 'date and time as ctime() prints them',
    pattern: /\b[A-Z][a-z]{2} [A-Z][a-z]{2} [ \d]\d [ \d]\d:\d\d(?::\d\d)? \d{4}\b/g,
  },
  { what: 'time of an entry of zpool history', pattern: /^\d{4}-\d\d-\d\d\.\d\d:\d\d:\d\d(?= )/gm },
  { what: 'time of a file in a listing', pattern: /\b[A-Z][a-z]{2} [ \d]\d \d\d:\d\d (?=\S)/g },
];

/**
 * Matches the random GUIDs of pools, vdevs and snapshots. Recorded and simulated GUIDs must map one to one
 * throughout.
 */
export const GUID = /(?<![0-9a-fx.])(?:\d{16,20}|0x[0-9a-f]{13,16})(?![0-9a-f.])/g;

/**
 * Matches commands that keep a scrub, resilver or other background operation from finishing, by suspending it or
 * slowing a disk.
 */
export const THROTTLE_SCAN_COMMAND =
  /^(?:echo [1-9]\d* > \S*_(?:suspend_progress|max_reflow_bytes)|zinject -d \S+ -D )/;
/** Matches commands that let such operations run at full speed again. */
export const UNTHROTTLE_SCAN_COMMAND =
  /^(?:echo 0 > \S*_(?:suspend_progress|max_reflow_bytes)|zinject -c all)$/;

const RUNNING_SCRUB_LINES =
  /^ {2}scan: scrub in progress since .+\n\t.+ scanned, .+ issued.*\n\t0B repaired, .+% done.*\n/m;
const FINISHED_SCRUB_LINE = /^ {2}scan: scrub repaired 0B in \S+ with 0 errors on .+\n/m;

/**
 * Replaces the scan lines of a simulated `zpool status` with the recorded ones if only one of the two scrubs has
 * finished. With little data, either state is possible. A scrub that found errors is left unchanged. Do not call this
 * while scans are suspended or slowed.
 */
export function withScrubAsRecorded(recorded: string, simulated: string): string {
  const [running, done] = [RUNNING_SCRUB_LINES.exec(recorded), FINISHED_SCRUB_LINE.exec(recorded)];
  if (running && !done) return simulated.replace(FINISHED_SCRUB_LINE, () => running[0]);
  return done && !running ? simulated.replace(RUNNING_SCRUB_LINES, () => done[0]) : simulated;
}
