/** Reads the recordings of Proxmox VE's own tools. `tests/recordings/pve/README.md` describes the format. */
import { readdirSync, readFileSync } from 'node:fs';
import { join, relative, sep } from 'node:path';

const PVE_RECORDINGS = 'tests/recordings/pve';
/** Stands for the shared final check where a guide's slug is expected. */
export const VERIFY = 'verify';

const MACHINES = ['containers', 'virtual machines'] as const;
const HEADERS = [
  'case',
  'machines',
  'start',
  'continues',
  'cluster',
  'layout',
  'master',
  'began',
  'unreplayed',
] as const;
const EVENTS = ['watchdog-reset', 'reboot', 'shutdown'] as const;
const ENDINGS = ['interrupted', 'killed', 'off'] as const;
const FOLLOWED = ['verdict', 'stop', 'resume', 'fold', 'procedure', 'day-after'] as const;

/** `machines: containers` */
const HEADER_LINE = /^([a-z]+): (.+)$/;
/** `[12] PMX1# pvecm status`: the first line of an entry, with its second. The next four match what follows that. */
const ENTRY_START = /^\[(\d+)\] (.+)$/s;
/** `guide: node-down` */
const GUIDE = /^guide: ([a-z][a-z-]*)$/;
/** `PMX1# qm list`, `PMX1 rig# qm list` for a command that is not compared, or `PMX1 web: 101 → Migrate` */
const COMMAND_OR_CLICKS = /^([\w.]+)(#| rig#| web:) (.+)$/;
/** `PMX1 setup# qm start 100` */
const SETUP = /^(\w+) setup# (.+)$/;
/** `@ fault power-off PMX1`, `! reboot PMX1`, `// A note` or `followed: verdict wait` */
const MARKED_ENTRY = /^(@|!|\/\/|followed:) ?(.*)$/;
/** `| Quorate: Yes`, or `|` for an empty line */
const OUTPUT_LINE = /^\|( |$)/;
/** `< "Are you sure" yes`: a prompt and what was typed at it */
const ANSWER_LINE = /^< "(.*?)"(?: (.*))?$/;
/** `= 0 after 3 s` or `= interrupted after 60 s` */
const EXIT_LINE = /^= (\w+) after (\d+) s$/;

export interface HostCommand {
  readonly host: string;
  readonly command: string;
}

interface Position {
  readonly line: number;
  /** Seconds since the first recording of the chain began. */
  readonly atS: number;
  /** The guide being followed: a slug, or `verify` for the shared final check. Undefined after `guide: none`. */
  readonly guide: string | undefined;
}

/** A command that was typed at a console. One that is not compared only gives evidence or serves the test machines. */
export interface CommandEntry extends Position, HostCommand {
  readonly kind: 'command';
  readonly isCompared: boolean;
  readonly answers: readonly { readonly prompt: string; readonly text: string }[];
  readonly output: readonly string[];
  readonly exit: number | (typeof ENDINGS)[number];
  readonly durationS: number;
}

/** Clicks in the web interface. `same` has the shell commands with the same effect. */
export interface WebEntry extends Position {
  readonly kind: 'web';
  readonly host: string;
  readonly steps: string;
  readonly requests: readonly string[];
  readonly seen: readonly string[];
  readonly same: readonly HostCommand[];
}

/** The reader has followed this part of the guide to its end, and it was true. */
export interface FollowedEntry extends Position {
  readonly kind: 'followed';
  readonly what: (typeof FOLLOWED)[number];
  readonly name: string;
}

export type PveEntry =
  | CommandEntry
  | WebEntry
  | FollowedEntry
  /** A command that only brings the simulator into the recorded state. */
  | (Position & HostCommand & { readonly kind: 'setup' })
  /** Something done to the machines, without its `@`, such as `fault power-off PMX1`. */
  | (Position & { readonly kind: 'action'; readonly text: string })
  | (Position & { readonly kind: 'event'; readonly event: (typeof EVENTS)[number]; readonly host: string })
  | (Position & { readonly kind: 'note'; readonly text: string });

export interface PveRecording {
  /** The path below `tests/recordings/pve`, without `.txt`, such as `node-down/wait`. */
  readonly name: string;
  readonly title: string;
  readonly machines: (typeof MACHINES)[number];
  /** A cluster of `labs/how-to/matrix.yaml`, or `fresh`. A recording has either this or `continues`. */
  readonly start?: string;
  /** The name of the recording whose state and clock this one takes over. */
  readonly continues?: string;
  /** The simulator's cluster for a `fresh` start. */
  readonly cluster?: string;
  /** Changes to its links and disks, written like a variant's `layout`. */
  readonly layout?: string;
  readonly master?: string;
  readonly beganMs?: number;
  /** Why the simulator cannot replay this recording. */
  readonly unreplayed?: string;
  readonly entries: readonly PveEntry[];
}

type Header = Partial<Record<(typeof HEADERS)[number], string>>;
type Draft<T> = { -readonly [K in keyof T]: T[K] extends readonly (infer Item)[] ? Item[] : T[K] };

function oneOf<T extends string>(values: readonly T[], text: string | undefined): T | undefined {
  return values.find((value) => value === text);
}

/** Splits `PMX1# a; b; PMX2# c` into one command line per host. */
function parseSame(text: string): HostCommand[] | undefined {
  const commands = text.split(/; (?=\w+# )/).flatMap((part) => {
    const [, host, command] = /^(\w+)# (.+)$/.exec(part) ?? [];
    return host && command ? { host, command } : [];
  });
  return /^\w+# ./.test(text) ? commands : undefined;
}

/** Parses the entries that take a single line. */
function parseSingleLine(text: string, position: Position): PveEntry | undefined {
  const [, mark, rest = ''] = MARKED_ENTRY.exec(text) ?? [];
  const [first, ...words] = rest.split(' ');
  if (mark === '//') return { kind: 'note', ...position, text: rest };
  if (mark === '@' && words.length > 0) return { kind: 'action', ...position, text: rest };
  const event = oneOf(EVENTS, first);
  if (mark === '!' && event && words.length === 1)
    return { kind: 'event', ...position, event, host: words.join('') };
  const what = oneOf(FOLLOWED, first);
  if (mark === 'followed:' && what && words.length > 0)
    return { kind: 'followed', ...position, what, name: words.join(' ') };
  const [, host, command] = SETUP.exec(text) ?? [];
  return host && command ? { kind: 'setup', ...position, host, command } : undefined;
}

/** Collects entries line by line. Other entries may stand between a command and its output. */
function createEntryReader() {
  const entries: PveEntry[] = [];
  const running: Draft<CommandEntry>[] = [];
  let clicks: Draft<WebEntry> | undefined;
  let guide: string | undefined;

  function startEntry(text: string, line: number, atS: number): boolean {
    clicks = undefined;
    const [, slug] = GUIDE.exec(text) ?? [];
    if (slug) {
      guide = slug === 'none' ? undefined : slug;
      return true;
    }
    const position = { line, atS, guide };
    const [, host, mode, rest] = COMMAND_OR_CLICKS.exec(text) ?? [];
    if (host && rest && mode === ' web:') {
      clicks = { kind: 'web', ...position, host, steps: rest, requests: [], seen: [], same: [] };
      entries.push(clicks);
    } else if (host && rest) {
      const result = { answers: [], output: [], exit: 0, durationS: 0 };
      running.push({
        kind: 'command',
        ...position,
        host,
        command: rest,
        isCompared: mode === '#',
        ...result,
      });
      entries.push(...running.slice(-1));
    } else {
      const entry = parseSingleLine(text, position);
      if (entry === undefined) return false;
      entries.push(entry);
    }
    return true;
  }

  function readClicks(entry: Draft<WebEntry>, text: string): boolean {
    const same = text.startsWith('same: ') ? parseSame(text.slice('same: '.length)) : undefined;
    if (same) entry.same.push(...same);
    else if (text.startsWith('> ')) entry.requests.push(text.slice(2));
    else if (OUTPUT_LINE.test(text)) entry.seen.push(text.slice(2));
    else return false;
    return true;
  }

  function readResult(entry: Draft<CommandEntry>, text: string): boolean {
    const [, prompt, answer = ''] = ANSWER_LINE.exec(text) ?? [];
    const [, status = '', seconds] = EXIT_LINE.exec(text) ?? [];
    const exit = /^\d+$/.test(status) ? Number(status) : oneOf(ENDINGS, status);
    if (prompt !== undefined) entry.answers.push({ prompt, text: answer });
    else if (OUTPUT_LINE.test(text)) entry.output.push(text.slice(2));
    else if (exit === undefined) return false;
    else {
      Object.assign(entry, { exit, durationS: Number(seconds) });
      running.pop();
    }
    return true;
  }

  /** Returns whether the line was understood. */
  function read(text: string, line: number): boolean {
    const [, seconds, entry] = ENTRY_START.exec(text) ?? [];
    if (entry) return startEntry(entry, line, Number(seconds));
    if (clicks) return readClicks(clicks, text);
    const command = running.at(-1);
    return command !== undefined && readResult(command, text);
  }

  return { entries, running, read };
}

function checkHeader(name: string, header: Header): Omit<PveRecording, 'entries'> {
  const { case: title, machines: machinesText, began, ...rest } = header;
  const machines = oneOf(MACHINES, machinesText);
  const beganMs = began === undefined ? undefined : Date.parse(began);
  const hasOneOrigin = Boolean(rest.start) !== Boolean(rest.continues);
  if (!title || !machines || !hasOneOrigin || Number.isNaN(beganMs))
    throw new Error(
      `${name}.txt:1: the header needs case, machines, either start or continues, and a valid date`,
    );
  return { name, title, machines, beganMs, ...rest };
}

/**
 * Parses one recording. It follows no guide until its first `guide:` line, even if it continues another.
 * @throws with the file and line of anything that is not understood
 */
export function parsePveRecording(name: string, text: string): PveRecording {
  const header: Header = {};
  const { entries, running, read } = createEntryReader();
  let isInHeader = true;
  for (const [index, raw] of text.split(/\r?\n/).entries()) {
    const line = raw.startsWith('|') ? raw : raw.trimEnd();
    const [, key, value] = HEADER_LINE.exec(line) ?? [];
    const field = isInHeader ? oneOf(HEADERS, key) : undefined;
    if (line === '') isInHeader = false;
    else if (field) header[field] = value;
    else if (isInHeader || !read(line, index + 1))
      throw new Error(`${name}.txt:${index + 1}: the line '${line}' is not understood`);
  }
  const [unfinished] = running;
  if (unfinished) throw new Error(`${name}.txt:${unfinished.line}: the command has no exit status`);
  return { ...checkHeader(name, header), entries };
}

/**
 * Loads all recordings below a folder, sorted by name.
 * @throws when one is malformed, or continues one that is missing
 */
export function loadPveRecordings(folder = PVE_RECORDINGS): PveRecording[] {
  const recordings = readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile() && entry.name.endsWith('.txt'))
    .map((entry) => join(entry.parentPath, entry.name))
    .sort()
    .map((path) => {
      const name = relative(folder, path)
        .replaceAll(sep, '/')
        .replace(/\.txt$/, '');
      return parsePveRecording(name, readFileSync(path, 'utf8'));
    });
  for (const { name, continues } of recordings) {
    if (continues && !recordings.some((other) => other.name === continues))
      throw new Error(`${name}.txt: it continues ${continues}, which is missing`);
  }
  return recordings;
}

/** The commands that an entry ran on the real programs: typed, or by clicks with the same effect. */
export function commandsOf(entry: PveEntry): readonly HostCommand[] {
  if (entry.kind === 'web') return entry.same;
  return entry.kind === 'command' && entry.isCompared ? [entry] : [];
}

/** The recordings in `earlier/` follow guide texts that differ from the present ones, and are counted separately. */
export const followsOldGuides = (name: string): boolean => name.startsWith('earlier/');
