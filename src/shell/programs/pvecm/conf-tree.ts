/** A mutable tree of corosync.conf sections, serialised in the format of Proxmox VE. */
import { type ConfigSection, formatSection } from '#simulator/quorum/config-text.ts';
import { fail } from '../../pve-cli/errors.ts';

export interface ConfSection {
  values: Record<string, string>;
  sections: { readonly name: string; readonly section: ConfSection }[];
}

export function emptySection(): ConfSection {
  return { values: {}, sections: [] };
}

/** The sections that may occur more than once. */
const LIST_SECTIONS: readonly string[] = ['node', 'interface'];

/**
 * Reads a corosync.conf as `parse_conf` in PVE/Corosync.pm does. Unlike corosync, it goes by words instead of lines,
 * and accepts a section that is never closed. Comments are dropped.
 * @throws PveError on a syntax error
 */
export function parseConf(text: string): ConfSection {
  const root = emptySection();
  const parents: ConfSection[] = [];
  const words = text.replace(/#.*$/gm, '').match(/\S+/g) ?? [];
  let current = root;
  for (let index = 0; index < words.length; index += 1) {
    const [word = '', next] = words.slice(index, index + 2);
    if (next === '{') {
      if (findSection(current, word) && !LIST_SECTIONS.includes(word))
        fail(`section '${word}' already exists and not marked as array!`);
      const section = emptySection();
      current.sections.push({ name: word, section });
      parents.push(current);
      current = section;
      index += 1;
    } else if (word === '}') {
      current = parents.pop() ?? fail("parse error - uncexpected '}'");
    } else {
      if (!word.endsWith(':')) fail(`missing ':' after key '${word}'`);
      const key = word.slice(0, -1);
      current.values[key] = next ?? fail(`parse error - no value for '${key}'`);
      index += 1;
    }
  }
  return root;
}

/** Orders sections of the same kind: nodes by name, interfaces by link number. */
function sortKey(section: ConfSection): string {
  return section.values.name ?? (section.values.linknumber ?? '').padStart(4, '0');
}

function toConfigSection(name: string, { values, sections }: ConfSection): ConfigSection {
  const sorted = sections.toSorted((a, b) => (sortKey(a.section) < sortKey(b.section) ? -1 : 1));
  return {
    name,
    values: Object.entries(values).map(([key, value]) => ({ key, value })),
    sections: sorted.map((child) => toConfigSection(child.name, child.section)),
  };
}

/** Writes a corosync.conf: keys and sections in alphabetical order, an empty line after each top section. */
export function formatConf(root: ConfSection): string {
  return root.sections
    .toSorted((a, b) => (a.name < b.name ? -1 : a.name > b.name ? 1 : 0))
    .map(({ name, section }) => `${formatSection(toConfigSection(name, section))}\n`)
    .join('');
}

/** Returns the named section, creating it if necessary. */
export function ensureSection(parent: ConfSection, name: string): ConfSection {
  const known = findSection(parent, name);
  if (known !== undefined) return known;
  const section = emptySection();
  parent.sections.push({ name, section });
  return section;
}

export function findSection(parent: ConfSection, name: string): ConfSection | undefined {
  return parent.sections.find((child) => child.name === name)?.section;
}
