/** An option that a program declares must be gone from its list of unsimulated options. */
import { describe, expect, it } from 'vitest';
import { expandNames, isListed } from '#shell/not-simulated.ts';
import { UNSIMULATED as BLOCK } from '#shell/programs/block/unsimulated-options.ts';
import { UNSIMULATED as CORE } from '#shell/programs/core/unsimulated-options.ts';
import { UNSIMULATED as COROSYNC } from '#shell/programs/corosync-tools/short-options.ts';
import { programs } from '#shell/programs/index.ts';
import { UNSIMULATED as LVM, UNSIMULATED_IN_ALL } from '#shell/programs/lvm/unsimulated-options.ts';
import { UNSIMULATED as SYSTEM } from '#shell/programs/system/unsimulated-options.ts';
import { optionNames, optionsOf } from '#shell/pve-cli/declaration.ts';
import { UNSIMULATED as PVE } from '#shell/pve-cli/unsimulated-options.ts';
import { openShell } from '../support/shell.ts';

const LISTS = [
  ...[BLOCK, CORE, COROSYNC, SYSTEM].flatMap((table) => Object.entries(table)),
  ...Object.entries(LVM).map(([name, list]) => [name, `${list} ${UNSIMULATED_IN_ALL}`]),
];

describe('a listed option is reported as not simulated', () => {
  const { run, world } = openShell('pair-qdevice');
  const witness = Object.values(world.hardware.hosts).find(({ role }) => role !== 'pve').name;

  it.each(LISTS.filter(([, list]) => list.includes('-')))('by %s', (name, list) => {
    const options = expandNames(list).filter((option) => /^-[^*]+$/.test(option));
    const host = name === 'corosync-qnetd-tool' ? witness : 'PMX1';
    const program = name === 'mkfs' ? 'mkfs.ext4' : name;
    const { text } = run(host, options.map((option) => `${program} '${option}'`).join('; '));
    const refused = [...text.matchAll(/(\S+): not simulated yet/g)].map(([, option]) => option);
    expect(options.filter((option) => !refused.includes(option))).toEqual([]);
  });
});

it.each(Object.entries(PVE))('%s declares none of its listed options', (line, list) => {
  const [name, ...words] = line.split(' ');
  const { commands } = programs.find((program) => program.name === name).tool;
  const command = commands.find((one) => one.words.join(' ') === words.join(' '));
  const declared = optionsOf(command).flatMap(optionNames);
  expect(declared.filter((option) => isListed(list, `--${option}`))).toEqual([]);
});
