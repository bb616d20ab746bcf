/** Parses the output of `pveversion`, `free`, `date`, and `systemctl is-active` for the HA services. */
import { HA_UNITS } from '../inventory/node.ts';
import { plainCommand } from './commands.ts';
import { addHost, type Context, markRead, noteOtherNode, parseSize, type Reader } from './context.ts';
import { reportValue } from './health.ts';
import { localSeconds } from './local-time.ts';

/**
 * Records the date from a line that shows the current time, keeping the newest. Returns whether the line has a
 * timestamp.
 */
export function noteDate({ paste: { settings } }: Context, text: string): boolean {
  const seconds = localSeconds(text);
  if (seconds === undefined) return false;
  const date = new Date(seconds * 1000).toISOString().slice(0, 10);
  if (date > (settings.date ?? '')) settings.date = date;
  return true;
}

/** Converts a number printed by `free` to bytes. If it has no suffix, the unit comes from the command's options. */
function bytesOf(word: string | undefined, command: string): number | undefined {
  if (word === undefined || /[A-Z]i?$/.test(word)) return parseSize(word?.replace(/i$/, ''));
  const [isFree, unit = 'k'] = /^free(?: -[tw]*([bkmg])[tw]*)?(?: -[tw]+)*$/.exec(command) ?? [];
  return isFree ? parseSize(`${word}${unit.toUpperCase()}`) : undefined;
}

const readMemory: Reader = (context, { text, number }, at) => {
  if (!/^(?:total|gesamt|Mem|Speicher|Swap)\b/i.test(text)) return undefined;
  const read = { format: 'free', count: 1 } as const;
  const isHeader = (line = '') => /^(?:total used free|gesamt benutzt frei) /.test(line);
  const isInside = context.paste.read.at(-1)?.format === 'free';
  if (isHeader(text) || (isInside && /^(?:Swap|Total|Gesamt): ?\d/.test(text))) return read;
  const header = context.lines[at - 1]?.text;
  if (!/^(?:Mem|Speicher): ?\d/.test(text) || !isHeader(header)) return undefined;
  const words = text.replace(/^\w+: ?/, '').split(' ');
  const command = plainCommand(context.command);
  const [total, used, last] = [words[0], words[1], words.at(-1)].map((word) => bytesOf(word, command));
  if (!total || used === undefined || last === undefined) return undefined;
  const needed = /(?:available|verfügbar)$/.test(header ?? '') ? total - last : used;
  noteOtherNode(context, 'memory', Math.round(total / 2 ** 30), number);
  addHost(context, context.host, { memoryBytes: total, usedMemoryBytes: needed });
  markRead(context, 'memory');
  return read;
};

const readHaUnits: Reader = (context, line, at) => {
  const states = context.lines.slice(at, at + HA_UNITS.length).map(({ text }) => text);
  if (!/^(?:(?:(?:in)?active|failed|(?:de)?activating)(?:,|$)){3}$/.test(states.join())) {
    reportValue(context, line);
    return undefined;
  }
  addHost(context, context.host, { stoppedUnits: HA_UNITS.filter((_, place) => states[place] !== 'active') });
  return { format: 'systemctl is-active', count: states.length };
};

export function versionIn(text: string): { version: number; minorVersion: number } | undefined {
  const [, major, minor] = /^pve-manager(?:\/|: )(\d{1,2})\.(\d{1,2})/.exec(text) ?? [];
  return major === undefined ? undefined : { version: Number(major), minorVersion: Number(minor) };
}

export const readNodeStatus: Reader = (context, line, at) => {
  const version = versionIn(line.text);
  if (version) {
    noteOtherNode(context, 'version', `${version.version}.${version.minorVersion}`, line.number);
    addHost(context, context.host, version);
    return { format: 'pveversion', count: 1 };
  }
  const command = context.lines[at - 1]?.command ?? '';
  if (command.endsWith(`systemctl is-active ${HA_UNITS.join(' ')}`)) return readHaUnits(context, line, at);
  return /^date(?: -[IR]\w*)?$/.test(command) && noteDate(context, line.text)
    ? { format: 'date', count: 1 }
    : readMemory(context, line, at);
};
