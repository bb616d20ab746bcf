/**
 * Parses API responses about HA, replication, storages, backups and single guests, using the readers of the text
 * formats.
 */
import { addJob, wholeNumber } from '../context.ts';
import { addGuestConfig } from '../guest-config.ts';
import { addHaStatus } from '../ha-status.ts';
import { noteClock } from '../local-time.ts';
import { noteDate } from '../node-status.ts';
import { addSection } from '../section-config.ts';
import type { Row } from './document.ts';
import { type ApiResponse, numberIn } from './response.ts';

/**
 * Returns a reader that treats each row as a section of a configuration file. `idKey` is the key that holds the
 * section's id.
 */
export function sectionReader(idKey: string, defaultType = ''): (response: ApiResponse) => boolean {
  return ({ context, line, rows }) =>
    rows.filter((row) => {
      // The id of an HA resource begins with its type.
      const [id = '', type = row.get('type') ?? defaultType] = (row.get(idKey) ?? '').split(':').reverse();
      const values = new Map([...row].filter(([key]) => key !== idKey));
      return id === '' || addSection(context, { line, type, id, values }) === undefined;
    }).length === 0;
}

/**
 * Reads `/cluster/ha/status/current` by converting each row to the line that `ha-manager status` prints: its type and
 * status.
 */
export function readHaRows({ context, line, rows, isWhole }: ApiResponse): boolean {
  const { settings } = context.paste;
  const lines = rows.map((row) => ({
    number: line,
    lastNumber: line,
    indent: 0,
    text: `${row.get('type')} ${row.get('status')}`.slice(0, 200).replace(/\s+/g, ' '),
  }));
  addHaStatus(context, lines, isWhole);
  noteClock(context, 'pvesh', lines);
  for (const { text } of lines) noteDate(context, text);
  for (const row of rows) {
    const seconds = numberIn(row, 'timestamp');
    if (seconds) settings.epochS = Math.max(settings.epochS ?? 0, seconds);
  }
  return lines.every(({ text }) =>
    /^(?:quorum |(?:master|lrm|fencing) \w|service (?:vm|ct):\d+ \()/.test(text),
  );
}

/** Reads `/nodes/NODE/replication`: the node's jobs with their state. */
export function readReplicationRows(response: ApiResponse): boolean {
  const { context, line, rows, node } = response;
  if (!sectionReader('id', 'local')(response)) return false;
  for (const row of rows) {
    const sync = {
      line,
      isEpoch: true,
      lastS: numberIn(row, 'last_sync') || undefined,
      durationS: numberIn(row, 'duration'),
      isFailing: (numberIn(row, 'fail_count') ?? 0) > 0 || row.has('error'),
    };
    addJob(context, { line, id: row.get('id') ?? '', target: row.get('target') ?? '', source: node, sync });
  }
  return true;
}

/** Returns a guest's settings as key-value pairs, including a container's raw LXC settings from the `lxc` list. */
function settingsOf(row: Row): (readonly [string, string])[] {
  const raw = [...(row.get('lxc') ?? '').matchAll(/^(lxc\.\S+)[ \n](.*)$/gm)];
  const settings = [...row].filter(([key]) => !/^(?:lxc|description|digest)(?:\.|$)/.test(key));
  return [...settings, ...raw.map(([, key = '', value = '']) => [key, value] as const)]
    .slice(0, 1000)
    .map(([key, value]) => [key.slice(0, 40), value.slice(0, 600)]);
}

/**
 * Reads `/nodes/NODE/qemu/ID/config` or the container equivalent. Without a path, the volume names identify the
 * guest.
 */
export function readConfig({ context, line, rows, node, path, isWhole }: ApiResponse): boolean {
  return rows.every((row) => {
    const settings = settingsOf(row);
    const id = wholeNumber(
      (/\/(\d+)\//.exec(path) ?? /\b(?:vm|subvol)-(\d{3,9})-disk/.exec(settings.join(' ')))?.[1],
    );
    if (id === undefined) return false;
    const type = path.startsWith('/lxc') || row.has('rootfs') ? 'ct' : 'vm';
    // The prompt says nothing about the node, because the API answers for all of them.
    const seenOn = path === '' ? undefined : node;
    addGuestConfig(context, { line, id, type, seenOn }, settings, isWhole && settings.length < 1000);
    return true;
  });
}
