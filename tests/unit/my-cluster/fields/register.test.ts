import { describe, expect, it } from 'vitest';
import { COLLECT_COMMAND } from '#my-cluster/collect-command.ts';
import { REGISTER } from './register.ts';
import { type Output, soundOutputs } from './sound-clusters.ts';

const CLUSTERS = ['pair', 'ceph', 'nfs', 'san'] as const;

const namesOf = (command: string): string[] =>
  Object.keys(REGISTER[command] ?? {}).flatMap((names) => names.split(', '));

/** Reads the script's commands, each group with the allowlist that filters its output. */
function collected(): { commands: string[]; allowlist?: string }[] {
  const unquote = (word: string): string => word.replace(/^['"]|['"]$/g, '');
  const variables = new Map([['$name', ['backup.example.com']]]);
  const groups: ReturnType<typeof collected> = [];
  const script = COLLECT_COMMAND.replace(/^\w+\(\) \{.*/gm, '');
  const parts = /(?:for (words|file) in |^(guests)=)([^;\n]*)|(show_\w+|keep_only) ('[^']*'|"[^"]*"|\S+)/gm;
  for (const [, loop, variable, values, call, quoted = ''] of script.matchAll(parts)) {
    const argument = unquote(quoted);
    const last = groups.at(-1);
    if (values) variables.set(`$${loop ?? variable}`, values.match(/'[^']*'|\S+/g)?.map(unquote) ?? []);
    else if (call === 'keep_only' && last) last.allowlist = argument;
    else {
      const command = call === 'show_file' ? `cat /etc/pve/${argument}` : argument;
      const name = /\$\w+/.exec(command)?.[0] ?? '';
      groups.push({
        commands: variables.get(name)?.map((value) => command.replace(name, value)) ?? [command],
      });
    }
  }
  return groups;
}

/** Multiplies out a pattern's alternatives: `a(b|c)` gives `ab` and `ac`. Optional groups stay whole. */
function alternativesOf(pattern: string): string[] {
  const tokens = pattern.match(/\\.|\[[^\]]*\]|\([^()]*\)[?*+]|./g) ?? [];
  const group = (): string[] => {
    let heads = [''];
    for (let token = tokens.shift(); token && token !== ')'; token = tokens.shift()) {
      if (token === '|') return [...heads, ...group()];
      const tails = token === '(' ? group() : [token];
      heads = heads.flatMap((head) => tails.map((tail) => head + tail));
    }
    return heads;
  };
  return group();
}

/** How each output labels its fields. The group holds one name, or a table's column headings. */
const LABELS: readonly (readonly [command: RegExp, name?: RegExp, headings?: RegExp])[] = [
  [/pvecm/, /^([\w ]+):/gm, /^ +(Nodeid.*)/gm],
  [/cfgtool/, /^\s*([a-z ]*[a-z])/gim],
  [/pvesh|rule dump/, /"([^"]+)":/g],
  [/ceph status|zpool status/, /^ *(\w+):/gm, /^\t(NAME.*)/gm],
  [/pool ls/, /(\w+) \S+(?: '\S+' \w+)?/g],
  [/free|list|pves[mr]|osd tree/, /^(\w+):/gm, /^(.*)/g],
  [/^grep/, /\.conf:([^:]+)/g],
  [/corosync.conf|datacenter/, /^\s*(\w+(?: \{)?)/gm],
  [/pveversion/, /([a-z][a-z -]+)[/:]/g],
  [/^date|^getent/],
  [/./, /^\s*(\S+)/gm],
];

function fieldsOf({ command, text }: Output): string[] {
  const [, name, headings] = LABELS.find(([pattern]) => pattern.test(command)) ?? [];
  const plain = text.replace(/ \(KiB\)|\.pve\d(?=\])/g, '');
  const find = (pattern?: RegExp): string[] =>
    pattern ? [...plain.matchAll(pattern)].map((match) => match[1] ?? '') : [];
  return [...find(name), ...find(headings).flatMap((line) => line.match(/\S+/g) ?? [])];
}

describe('the register of collected fields', () => {
  const commands = collected().flatMap((group) => group.commands);

  it('has exactly the commands that the script runs, and so has a sound cluster', () => {
    expect(Object.keys(REGISTER).toSorted()).toEqual(commands.toSorted());
    expect([...new Set(soundOutputs('ceph').map(({ command }) => command))]).toEqual(commands);
  });

  it('has every setting that an allowlist lets through', () => {
    const filtered = collected().filter(({ allowlist }) => allowlist);
    expect(filtered).toHaveLength(COLLECT_COMMAND.split('keep_only ').length - 1);
    const missing = filtered.flatMap(({ commands, allowlist = '' }) => {
      const lines = commands
        .flatMap(namesOf)
        .flatMap((name) => [
          `${name} = x`,
          `${name}: x`,
          `\t${name}`,
          `\t${name} x`,
          `100.conf:${name}: x y`,
        ]);
      return alternativesOf(allowlist).filter((pattern) => !lines.some((line) => line.match(pattern)));
    });
    expect(missing).toEqual([]);
  });

  it('is tried on outputs that the allowlists leave whole', () => {
    const outputs = CLUSTERS.flatMap((name) => soundOutputs(name));
    for (const { commands, allowlist = '.*' } of collected()) {
      const lines = outputs.flatMap(({ command, text }) =>
        commands.includes(command) ? text.split('\n') : [],
      );
      expect(lines.filter((line) => line && line.match(allowlist)?.[0] !== line)).toEqual([]);
    }
  });

  it.each(CLUSTERS)('has every field in the output of the cluster %s', (name) => {
    const missing = soundOutputs(name).flatMap((output) =>
      fieldsOf(output)
        .filter((field) => !namesOf(output.command).includes(field))
        .map((field) => `${output.command}: ${field}`),
    );
    expect(missing).toEqual([]);
  });
});
