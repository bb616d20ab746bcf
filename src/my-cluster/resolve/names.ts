/** Sanitises pasted names, because they become arguments of the simulator's setup commands. */
import { addNote } from '../parse/context.ts';
import type { Paste } from '../parse/paste.ts';

type Notes = Pick<Paste, 'notes'>;

const RULES = {
  host: { invalid: /[^a-z\d-]+/gi, valid: /^[a-z\d]/i, length: 56 },
  guest: { invalid: /[^a-z\d.-]+|[.-]*\.[.-]+|-+\./gi, valid: /^[a-z\d]/i, length: 56 },
  pool: { invalid: /[^\w.-]+/g, valid: /^(?!mirror|raidz|draid|spare|log$)[a-z]/i, length: 56 },
  storage: { invalid: /[^\w.-]+/g, valid: /^[a-z]./i, length: 56 },
  disk: { invalid: /[^\w.:-]+/g, valid: /^[a-z\d]/i, length: 110 },
} as const;

export function safeName(kind: keyof typeof RULES, text: string): string {
  const { invalid, valid, length } = RULES[kind];
  const plain = text
    .slice(0, length)
    .replace(invalid, '-')
    .replace(/^[._-]+|[._-]+$/g, '');
  if (plain === '') return kind;
  return valid.test(plain) && !(plain in Object.prototype) ? plain : `x-${plain}`;
}

export function uniqueName(wanted: string, taken: Set<string>): string {
  let name = wanted;
  for (let count = 2; taken.has(name); count++) name = `${wanted}-${count}`;
  taken.add(name);
  return name;
}

/** Returns a function that maps each pasted name to a unique safe name and adds a parser note if the name changed. */
export function renamer(kind: keyof typeof RULES, notes: Notes): (text: string, line: number) => string {
  const names = new Map<string, string>();
  const taken = new Set<string>();
  return (text, line) => {
    const known = names.get(text);
    if (known !== undefined) return known;
    const name = uniqueName(safeName(kind, text), taken);
    names.set(text, name);
    if (name !== text)
      addNote(notes, { code: 'renamed', line, values: { before: text.slice(0, 80), after: name } });
    return name;
  };
}

/** Returns the new names of everything that had to be renamed, or undefined if nothing was. */
export function changedNames({ notes }: Notes): string[] | undefined {
  const names = notes.filter(({ code }) => code === 'renamed').map(({ values }) => String(values?.after));
  return names.length > 0 ? names : undefined;
}

export function clamp(value: number, minimum: number, maximum: number): number {
  return Math.min(maximum, Math.max(minimum, value));
}

/** Strips the partition suffix from a device name, which leaves the name of the disk. */
export function physicalName(name: string): string {
  return name
    .replace(/-part\d+$/, '')
    .replace(/^((?:s|v|xv)d[a-z]+)\d+$/, '$1')
    .replace(/^(nvme\d+n\d+)p\d+$/, '$1');
}
