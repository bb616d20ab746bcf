import { expect, it } from 'vitest';
import { endpoints } from '#shell/api/endpoints.ts';
import { programs } from '#shell/programs/index.ts';
import { createBackupJob } from '#shell/programs/pvesh/backup-job.ts';
import { setClusterOptions } from '#shell/programs/pvesh/cluster-options.ts';
import { nodePower } from '#shell/programs/pvesh/node-power.ts';
import { serviceControlCommands } from '#shell/programs/pvesh/service-control.ts';
import { type CommandDeclaration, optionsOf } from '#shell/pve-cli/declaration.ts';
import type { ToolProgram } from '#shell/pve-cli/tool.ts';
import { labNode } from '#simulator/scenarios/lab-world.ts';

/** Starts with a capital letter, has at least two words and ends with a full stop. */
const SENTENCE = /^[A-Z]\S* .*\.$/;

function textsOf(tool: string, command: CommandDeclaration): string[][] {
  const label = [tool, ...command.words].join(' ');
  const parameters = [...command.arguments, ...optionsOf(command)];
  return [
    [label, command.description],
    ...parameters.map(({ name, description }) => [`${label} ${name}`, description]),
  ];
}

const tools = programs.filter((program): program is ToolProgram => 'tool' in program);

function allTexts(): string[][] {
  const apiOnly = [createBackupJob, nodePower, setClusterOptions, ...serviceControlCommands];
  return [
    ...tools.flatMap(({ name, tool }) => tool.commands.flatMap((command) => textsOf(name, command))),
    ...apiOnly.flatMap((command) => textsOf('pvesh', command)),
    ...Object.entries(endpoints).flatMap(([path, { options = [] }]) =>
      options.map(({ name, description }) => [`${path} ${name}`, description]),
    ),
  ];
}

it('describes every command, argument and option in a sentence', () => {
  expect(tools.map(({ name }) => name)).toContain('qm');
  expect(allTexts().filter(([, description = '']) => !SENTENCE.test(description))).toEqual([]);
});

it('suggests no Corosync network for migration, replication or Ceph', () => {
  const { corosync0, corosync1 } = labNode(1).addresses;
  const reserved = [corosync0, corosync1].map((address) => address?.replace(/\d+$/, '0/24'));
  const examples = allTexts().flatMap(([, text = '']) => text.match(/[\d.]+\.0\/24/g) ?? []);
  expect(reserved).toContain('10.10.10.0/24');
  expect(examples.length).toBeGreaterThanOrEqual(4);
  expect(examples.filter((network) => reserved.includes(network))).toEqual([]);
});
