/** Section configs, the form of `storage.cfg`, `replication.cfg` and the files below `ha/` (PVE::SectionConfig). */

/** One section: a type, an id and tab-indented properties. */
export interface Section {
  readonly type: string;
  readonly id: string;
  readonly properties: Readonly<Record<string, string>>;
}

const HEADING = /^([a-z][a-z-]*):\s*(\S+)\s*$/;
const PROPERTY = /^\s+(\S+)\s*(.*)$/;

function readProperties(lines: readonly string[]): Record<string, string> {
  const pairs = lines.flatMap((line) => {
    const [, key, value] = PROPERTY.exec(line.trimEnd()) ?? [];
    return key === undefined ? [] : [[key, value ?? '']];
  });
  return Object.fromEntries(pairs);
}

/** Parses the sections of a file. Lines outside any section are skipped, as Proxmox VE does (with a warning). */
export function readSections(text: string): Section[] {
  const blocks = text.split(/\n(?=\S)/).map((block) => block.split('\n'));
  return blocks.flatMap(([heading = '', ...lines]) => {
    const [, type, id] = HEADING.exec(heading) ?? [];
    return type === undefined || id === undefined ? [] : [{ type, id, properties: readProperties(lines) }];
  });
}

/** Formats sections, keeping the order of their properties. An empty value prints only the name. */
export function formatSections(sections: readonly Section[]): string {
  return sections
    .map(({ type, id, properties }) => {
      const lines = Object.entries(properties).map(([key, value]) => `\t${key}${value && ` ${value}`}\n`);
      return `${type}: ${id}\n${lines.join('')}\n`;
    })
    .join('');
}

/** Splits a list at commas, semicolons or white space. */
export function readList(text: string | undefined): string[] {
  return (text ?? '').split(/[,;\s]+/).filter((word) => word !== '');
}

/** Parses a boolean property. A name without a value means true. */
export function isTrueValue(value: string | undefined): boolean {
  return value !== undefined && ['', '1', 'yes', 'on', 'true'].includes(value);
}
