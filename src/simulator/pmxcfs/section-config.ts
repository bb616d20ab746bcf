/** Section configs, the form of `storage.cfg`, `replication.cfg` and the files below `ha/` (PVE::SectionConfig). */

import { memoize } from '../kernel/memoize.ts';
import { valueError } from '../settings/check.ts';
import { ownEntry, type Schema } from '../settings/property-string.ts';
import { PRUNE_BACKUPS } from '../settings/retention.ts';
import { each, integer, NUMBER } from '../settings/schemas.ts';

/** One section: a type, an id and tab-indented properties. */
export interface Section {
  readonly type: string;
  readonly id: string;
  readonly properties: Readonly<Record<string, string>>;
}

const HEADING = /^([a-z][a-z-]*):\s*(\S+)\s*$/;
const PROPERTY = /^\s+(\S+)\s*(.*)$/;

/** The typed properties of storages, jobs, HA and realms. A name has the same type in every file. */
const TYPES: Readonly<Record<string, Schema>> = {
  ...each<Schema>(
    `all create-base-path create-subdirs default disable enabled failback fuse krbd mkdir nofailback repeat-missed
    restricted shared snapshot-as-volume-chain sparse strict`,
    { type: 'boolean' },
  ),
  ...each('max_relocate max_restart', integer(0)),
  'prune-backups': PRUNE_BACKUPS,
  rate: NUMBER,
};

/** Unlike elsewhere, a boolean must be `1`, `0` or its bare name, which is read as `1` (`check_value`). */
export function readSectionValue(key: string, written: string): { value: string; error?: string } {
  const schema = ownEntry(TYPES, key);
  const value = schema?.type === 'boolean' ? written || '1' : written;
  return { value, error: schema && valueError(schema, value) };
}

/** Parses the sections of a file, and skips lines outside any section. An invalid value is dropped and added to `warnings`. */
export function readSections(text: string, warnings: string[] = []): Section[] {
  let lineCount = 0;
  return text.split(/\n(?=\S)/).flatMap((block) => {
    const [heading = '', ...lines] = block.split('\n');
    const firstLine = lineCount + 2;
    lineCount += lines.length + 1;
    const [, type, id] = HEADING.exec(heading) ?? [];
    if (type === undefined || id === undefined) return [];
    const pairs = lines.flatMap((line, index) => {
      const [, key, written = ''] = PROPERTY.exec(line.trimEnd()) ?? [];
      if (key === undefined) return [];
      const { value, error } = readSectionValue(key, written);
      if (error === undefined) return [[key, value]];
      const name = type === 'vm' || type === 'ct' ? `${type}:${id}` : id;
      warnings.push(
        `line ${firstLine + index} (section '${name}') - unable to parse value of '${key}': ${error}`,
      );
      return [];
    });
    return [{ type, id, properties: Object.fromEntries(pairs) }];
  });
}

/** A section's properties as the API returns them, with booleans and numbers as numbers. */
export function typedProperties<T>(properties: Readonly<Record<string, T>>): Record<string, T | number> {
  const isText = (key: string) => (ownEntry(TYPES, key)?.type ?? 'string') === 'string';
  return Object.fromEntries(
    Object.entries(properties).map(([key, value]) => [key, isText(key) ? value : Number(value)]),
  );
}

export const sectionWarnings = memoize((text): readonly string[] => {
  const warnings: string[] = [];
  readSections(text, warnings);
  return warnings;
});

/** Formats sections, keeping the order of their properties. An empty value prints only the name. */
export function formatSections(sections: readonly Section[]): string {
  return sections
    .map(({ type, id, properties }) => {
      const lines = Object.entries(properties).map(([key, value]) => `\t${key}${value && ` ${value}`}\n`);
      return `${type}: ${id}\n${lines.join('')}\n`;
    })
    .join('');
}
