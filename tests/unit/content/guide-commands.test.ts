/** What the guides, the cheat sheet and the nested lab may do with a value that the reader has typed. */
import { globSync, readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import sheet from '#content/cheat-sheet.json' with { type: 'json' };
import nestedNames from '#content/nested-lab.json' with { type: 'json' };
import { fillCommand, placeholdersIn } from '#course/how-to/fill-command.ts';
import { loadGuide, templatesOf } from '#site/how-to/files.ts';
import { guideIds } from '#tools/exercise/matrix.ts';

interface Page {
  readonly id: string;
  readonly names: Readonly<Record<string, { readonly kind: string; readonly format?: string | undefined }>>;
  readonly templates: readonly string[];
}

const PAGES: readonly Page[] = [
  ...guideIds().map((id) => ({
    id,
    names: loadGuide(id).guide.names,
    templates: templatesOf(loadGuide(id)),
  })),
  {
    id: 'cheat-sheet',
    names: sheet.names,
    templates: sheet.sections.flatMap(({ lines }) => lines.map(({ line }) => line)),
  },
  {
    id: 'nested-lab',
    names: nestedNames,
    templates: globSync('content/nested-lab/*.sh').flatMap((path) => readFileSync(path, 'utf8').split('\n')),
  },
];

/** The places where a program is known to take the address `fd00::1` as it is filled in. */
const IPV6_USES = [
  /(?<=^scp .*)'\[fd00::1\]'(?=:\/)/g,
  /(?<=\bping -c \d+ (-I \S+ )?)fd00::1(?=;|$)/g,
  /(?<=^pvecm (add|qdevice setup) | --link\d | --server |^ssh-keygen -R |^grep -swF |^grep -wF (-e \S+ )?-e |^ssh .* root@)fd00::1(?= |$)/g,
];

function unknownAddressUses({ names, templates }: Page): readonly string[] {
  const valueFor = (name: string): string => (names[name]?.kind === 'address' ? 'fd00::1' : 'x');
  return templates
    .map((template) => fillCommand(template, { type: 'vm', valueFor }))
    .filter((command) => IPV6_USES.reduce((rest, use) => rest.replace(use, 'x'), command).includes('fd00'));
}

const CHANGES =
  /\bsed\b.* -i|\b(rm|mv|unlink|destroy|rename|rollback|free|wipefs)\b|--delete|\b(qm|pct)\}? set\b/;

function uncheckedWords({ names, templates }: Page): readonly string[] {
  return templates
    .filter((template) => CHANGES.test(template))
    .flatMap(placeholdersIn)
    .filter((name) => names[name]?.kind === 'word' && !names[name].format);
}

it.each(PAGES)('$id uses an address only where IPv6 works and no prefix is appended', (page) => {
  expect(unknownAddressUses(page)).toEqual([]);
});

it.each(PAGES)('$id deletes or edits nothing by a word that has no format', (page) => {
  expect(uncheckedWords(page)).toEqual([]);
});

it.each(['pvesh set x --migration network={a}/24', 'pvecm create x --link0 {a}/24', "sed -i 's/{a}/x/' y"])(
  'the check of addresses reports %s',
  (template) => {
    const page = { id: '', names: { a: { kind: 'address' } }, templates: [template] };
    expect(unknownAddressUses(page)).toHaveLength(1);
  },
);

it.each(["sed -i '/^{a}:/d' x", 'rm /x/{a}', '{qm} set 100 --delete {a}'])(
  'the check of words reports %s',
  (template) => {
    expect(uncheckedWords({ id: '', names: { a: { kind: 'word' } }, templates: [template] })).toEqual(['a']);
  },
);

it('a ping names its port, unless it only asks whether a node answers on the LAN', () => {
  const plain = PAGES.filter(({ templates }) => templates.some((one) => /\bping -c \d+ \{/.test(one)));
  expect(plain.map(({ id }) => id).sort()).toEqual([
    'node-down',
    'rejoin-node',
    'remove-dead-node',
    'start-without-quorum',
  ]);
});
