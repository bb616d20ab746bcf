/** Filters journal entries for `journalctl`. */

import type { World } from '#simulator/cluster.ts';
import type { JournalLine } from '#simulator/journal.ts';
import { FNV_OFFSET, fnv1a } from '#simulator/kernel/fnv1a.ts';
import { unitName } from '#simulator/os/unit-table.ts';
import { matchesGlob } from '../../language/patterns.ts';
import type { Regex } from '../../regex/types.ts';

export interface JournalFilter {
  readonly units: readonly string[];
  readonly identifiers: readonly string[];
  /** The inclusive range of syslog priorities, most urgent first. */
  readonly priorities: readonly [number, number] | undefined;
  readonly isKernelOnly: boolean;
  readonly boot: number | undefined;
  readonly sinceMs: number | undefined;
  readonly untilMs: number | undefined;
  readonly pattern: Regex | undefined;
  readonly matches: readonly (readonly [string, string])[];
}

const LEVELS = ['emerg', 'alert', 'crit', 'err', 'warning', 'notice', 'info', 'debug'];

function levelOf(text: string): number | undefined {
  if (/^[0-7]$/.test(text)) return Number(text);
  const at = LEVELS.indexOf({ error: 'err', warn: 'warning', panic: 'emerg' }[text] ?? text);
  return at < 0 ? undefined : at;
}

/**
 * Parses `warning` (that level and more urgent ones) or a range such as `err..alert`. Returns undefined for an
 * unknown level.
 */
export function parsePriorities(text: string): readonly [number, number] | undefined {
  const ends = text.split('..');
  const levels = ends.map(levelOf);
  const [first, second] = levels;
  if (first === undefined || ends.length > 2) return undefined;
  if (ends.length === 1) return [0, first];
  return second === undefined ? undefined : [Math.min(first, second), Math.max(first, second)];
}

/** Matches a unit name, with `*` and `?` as glob wildcards. */
function unitMatches(pattern: string, unit: string): boolean {
  const name = unitName(pattern === 'sshd' ? 'ssh' : pattern);
  if (!/[*?]/.test(name)) return name === unit;
  return matchesGlob(name, unit);
}

function fieldOf(entry: JournalLine, field: string): string | undefined {
  if (field === '_PID') return entry.pid === undefined ? undefined : String(entry.pid);
  if (field === '_SYSTEMD_UNIT' || field === 'UNIT') return entry.unit && `${entry.unit}.service`;
  if (field === 'SYSLOG_IDENTIFIER' || field === '_COMM') return entry.identifier;
  if (field === 'PRIORITY') return String(entry.priority);
  return field === 'MESSAGE' ? entry.text : undefined;
}

/** Whether an entry passes the filter. */
export function matchesJournalFilter(filter: JournalFilter, entry: JournalLine): boolean {
  const { units, identifiers, priorities, pattern } = filter;
  const unit = entry.unit;
  if (units.length > 0 && !(unit !== undefined && units.some((wanted) => unitMatches(wanted, unit))))
    return false;
  if (identifiers.length > 0 && !identifiers.includes(entry.identifier)) return false;
  if (priorities && (entry.priority < priorities[0] || entry.priority > priorities[1])) return false;
  if (filter.isKernelOnly && entry.identifier !== 'kernel') return false;
  if (filter.boot !== undefined && entry.boot !== filter.boot) return false;
  if (filter.sinceMs !== undefined && entry.atMs < filter.sinceMs) return false;
  if (filter.untilMs !== undefined && entry.atMs > filter.untilMs) return false;
  if (pattern && !pattern.test(entry.text)) return false;
  return filter.matches.every(([field, value]) => fieldOf(entry, field) === value);
}

/** Resolves the argument of `-b` to a boot number: `0` is the current boot, `-1` the previous one and `1` the first. */
export function resolveBoot(world: World, host: string, text: string): number | undefined {
  const count = world.os[host]?.bootCount ?? 0;
  if (/^[0-9a-f]{32}$/.test(text)) {
    for (let boot = 1; boot <= count; boot++) if (bootId(host, boot) === text) return boot;
    return undefined;
  }
  if (!/^[+-]?\d+$/.test(text)) return undefined;
  const offset = Number(text);
  const boot = offset <= 0 ? count + offset : offset;
  return boot >= 1 && boot <= count ? boot : undefined;
}

/** A systemd id of 32 hexadecimal digits, which is always the same for one `seed`. */
export function stableId(seed: string): string {
  let hash = FNV_OFFSET;
  let digits = '';
  for (let block = 0; block < 4; block++) {
    hash = fnv1a([...`${block}${seed}`], hash);
    digits += (hash >>> 0).toString(16).padStart(8, '0');
  }
  return digits;
}

/** A deterministic boot id. */
export function bootId(host: string, boot: number): string {
  return stableId(`${host}#${boot}`);
}
