/** The `ha-manager` subcommands for HA resources: `add`, `set`, `remove` and `config`. */
import { clusterGuests, findGuest } from '#simulator/guests/config.ts';
import type { Resource } from '#simulator/ha/live/resources.ts';
import { hasQuorum } from '#simulator/pmxcfs/cluster-status.ts';
import { splitList } from '#simulator/settings/values.ts';
import { areGroupsMigrated } from '../../api/ha-rules.ts';
import { waitForDelivery } from '../../cluster-wait.ts';
import {
  type CommandDeclaration,
  deleteOption,
  enumValidator,
  type OptionDeclaration,
} from '../../pve-cli/declaration.ts';
import { catchPveError, fail } from '../../pve-cli/errors.ts';
import { syncProgram } from '../../sync-program.ts';
import type { Process, ProgramRun } from '../../types.ts';
import { withHaLock } from './ha-lock.ts';
import { removeResource } from './remove-resource.ts';
import {
  knownSids,
  RESOURCE_OPTIONS,
  readHaResources,
  requireNoErrorState,
  resolveSid,
  writeHaResources,
} from './resource-config.ts';
import { oldGroups } from './rule-config.ts';

type Settings = Readonly<Record<string, string>>;

const API_MODULE = 'PVE::API2::HA::Resources';
const TYPES = ['ct', 'vm'];
const TYPE_OPTION: OptionDeclaration = {
  name: 'type',
  type: 'string',
  valueText: '<ct | vm>',
  refuse: enumValidator(TYPES),
  candidates: () => TYPES,
  description: 'Type of the resource: vm or ct.',
};

const sidArgument = {
  name: 'sid',
  type: 'string',
  valueText: '<type>:<name>',
  description: 'ID of the HA resource, such as vm:100 or ct:200. The VMID alone also works.',
} as const;

/** Guests that are not yet HA resources, for completion. */
function candidatesToAdd({ ctx, host }: Pick<Process, 'ctx' | 'host'>): string[] {
  const known = knownSids({ ctx, host });
  return clusterGuests(ctx.world, host)
    .map(({ vmid, type }) => `${type === 'qemu' ? 'vm' : 'ct'}:${vmid}`)
    .filter((sid) => !known.includes(sid));
}

function requireGuest(process: Process, sid: string): void {
  const guest = findGuest(process.ctx.world, process.host, sid.slice(sid.indexOf(':') + 1));
  if (guest === undefined) fail(`resource '${sid}' does not exist in cluster`);
  const type = guest?.type === 'qemu' ? 'vm' : 'ct';
  if (!sid.startsWith(`${type}:`)) {
    fail(
      `resource '${sid}' - guest with ID ${guest?.vmid} is not a ${sid.startsWith('vm') ? 'VM' : 'container'}`,
    );
  }
}

/**
 * Validates the `--group` option, if given.
 * @throws PveError if the group does not exist or groups have been migrated to rules
 */
function requireGroup(process: Process, name: string | undefined): void {
  if (name === undefined) return;
  if (areGroupsMigrated(process.ctx.world, process.host))
    fail("invalid parameter 'group': ha groups have been migrated to rules");
  if (!oldGroups(process).some(({ id }) => id === name)) fail(`HA group '${name}' does not exist`);
}

function* add(process: Process, typed: string, { type, ...settings }: Settings): ProgramRun {
  const { ctx, host } = process;
  yield* waitForDelivery(ctx, host);
  if (!hasQuorum(ctx.world, host)) fail('cluster not ready - no quorum?');
  const sid = resolveSid(process, typed);
  if (type !== undefined && !sid.startsWith(`${type}:`)) fail('types does not match');
  requireGuest(process, sid);
  requireGroup(process, settings.group);
  return withHaLock(process, 'create resource failed', () => {
    const resources = readHaResources(ctx, host);
    if (resources.some((one) => one.sid === sid)) fail(`resource ID '${sid}' already defined`);
    writeHaResources(ctx, host, [...resources, { sid, properties: settings }]);
  });
}

/**
 * Applies new and deleted settings.
 * @throws PveError if `--delete` names an unknown option
 */
function applySettings(before: Settings, { delete: typed = '', ...settings }: Settings): Settings {
  const toDelete = splitList(typed);
  const unknownOption = toDelete.find((name) => !RESOURCE_OPTIONS.some((option) => option.name === name));
  if (unknownOption !== undefined) fail(`no such option '${unknownOption}'`);
  const all = Object.entries({ ...before, ...settings });
  return Object.fromEntries(all.filter(([name]) => !toDelete.includes(name)));
}

function* set(process: Process, typed: string, settings: Settings): ProgramRun {
  const { ctx, host } = process;
  yield* waitForDelivery(ctx, host);
  const sid = resolveSid(process, typed);
  requireGroup(process, settings.group);
  requireNoErrorState(process, sid, settings.state);
  return withHaLock(process, 'update resources config failed', () => {
    const resources = readHaResources(ctx, host);
    if (!resources.some((one) => one.sid === sid)) fail(`no such resource '${sid}'`);
    const update = (one: Resource) =>
      one.sid === sid ? { sid, properties: applySettings(one.properties, settings) } : one;
    writeHaResources(ctx, host, resources.map(update));
  });
}

function* remove(process: Process, typed: string, hasToPurge: boolean): ProgramRun {
  const { ctx, host } = process;
  yield* waitForDelivery(ctx, host);
  const sid = resolveSid(process, typed);
  if (!knownSids(process).includes(sid)) fail(`cannot delete service '${sid}', not HA managed!`);
  return withHaLock(process, 'delete resource failed', () => removeResource(process, sid, hasToPurge));
}

function showConfig({ ctx, host, out }: Process, type = ''): number {
  const sorted = readHaResources(ctx, host)
    .filter(({ sid }) => sid.startsWith(type))
    .sort((a, b) => (a.sid < b.sid ? -1 : 1));
  for (const { sid, properties } of sorted) {
    const lines = Object.entries(properties)
      .sort(([a], [b]) => (a < b ? -1 : 1))
      .map(([key, value]) => `\t${key} ${value}\n`);
    out(`${sid}\n${lines.join('')}\n`);
  }
  return 0;
}

/** The command's parameters without the resource id. */
function settingsOf({ sid: _, ...settings }: Readonly<Record<string, string>>): Record<string, string> {
  return settings;
}

export const resourceCommands: readonly CommandDeclaration[] = [
  {
    words: ['add'],
    implementedBy: API_MODULE,
    arguments: [{ ...sidArgument, candidates: candidatesToAdd }],
    options: [...RESOURCE_OPTIONS, TYPE_OPTION],
    description: 'Add a guest as an HA resource, which makes it highly available.',
    run: (process, { text }) => catchPveError(process, () => add(process, text.sid ?? '', settingsOf(text))),
  },
  {
    words: ['set'],
    implementedBy: API_MODULE,
    arguments: [{ ...sidArgument, candidates: knownSids }],
    options: [...RESOURCE_OPTIONS, deleteOption],
    description: 'Change the settings of an HA resource.',
    run: (process, { text }) => catchPveError(process, () => set(process, text.sid ?? '', settingsOf(text))),
  },
  {
    words: ['remove'],
    implementedBy: API_MODULE,
    arguments: [{ ...sidArgument, candidates: knownSids }],
    options: [
      {
        since: '9.1',
        name: 'purge',
        type: 'boolean',
        description: 'Also remove the resource from all HA rules. This is on by default.',
      },
    ],
    description: 'Remove a resource from HA management. The guest is neither stopped nor deleted.',
    run: (process, { text }) =>
      catchPveError(process, () => remove(process, text.sid ?? '', text.purge !== '0')),
  },
  {
    words: ['config'],
    implementedBy: API_MODULE,
    arguments: [],
    options: [{ ...TYPE_OPTION, description: 'List only resources of this type: vm or ct.' }],
    description: 'Show the configuration of all HA resources.',
    run: (process, { text }) => syncProgram(() => showConfig(process, text.type)),
  },
];
