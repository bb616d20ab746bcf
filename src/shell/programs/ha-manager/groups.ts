/**
 * `ha-manager groupadd`, `groupset`, `groupremove` and `groupconfig`. Proxmox VE 7 and 8 use groups instead of rules.
 */
import { GROUPS, writeText } from '#simulator/ha/live/files.ts';
import { formatRuleSections } from '#simulator/ha/live/rules-text.ts';
import { hasQuorum } from '#simulator/pmxcfs/cluster-status.ts';
import type { Section } from '#simulator/pmxcfs/section-config.ts';
import { splitList } from '#simulator/settings/values.ts';
import { groupSections, requireGroups } from '../../api/ha-rules.ts';
import { waitForDelivery } from '../../cluster-wait.ts';
import {
  type CommandDeclaration,
  deleteOption,
  type OptionDeclaration,
  type Parameters,
} from '../../pve-cli/declaration.ts';
import { catchPveError, fail } from '../../pve-cli/errors.ts';
import { syncProgram } from '../../sync-program.ts';
import type { Process, ProgramRun } from '../../types.ts';
import { withHaLock } from './ha-lock.ts';
import { readHaResources } from './resource-config.ts';
import { NODES_OPTION, oldGroups, validateHaConfigId } from './rule-config.ts';

const API_MODULE = 'PVE::API2::HA::Groups';

type HostContext = Pick<Process, 'ctx' | 'host'>;

const groupArgument = {
  name: 'group',
  type: 'string',
  refuse: validateHaConfigId,
  candidates: (where: HostContext) => oldGroups(where).map(({ id }) => id),
  description: 'Name of the group.',
} as const;

const SETTINGS: readonly OptionDeclaration[] = [
  { name: 'comment', type: 'string', maxLength: 4096, description: 'Free-text comment.' },
  {
    name: 'nofailback',
    type: 'boolean',
    description: 'Do not move resources back when a node with a higher priority comes online.',
  },
  {
    name: 'restricted',
    type: 'boolean',
    description: 'Allow the resources to run only on the nodes of this group.',
  },
];

/**
 * Changes the groups while holding the HA lock.
 * @throws PveError if the change fails or groups have been migrated to rules
 */
function* edit(
  process: Process,
  verb: 'create' | 'update' | 'delete',
  change: (sections: readonly Section[]) => readonly Section[],
): ProgramRun {
  const { ctx, host } = process;
  yield* waitForDelivery(ctx, host);
  requireGroups(ctx.world, host, verb);
  if (verb === 'create' && !hasQuorum(ctx.world, host)) fail('cluster not ready - no quorum?');
  return withHaLock(process, `${verb} ha group failed`, () =>
    writeText(ctx, host, GROUPS, formatRuleSections(change(groupSections(ctx.world, host)))),
  );
}

function add(process: Process, { text: { group = '', ...properties } }: Parameters): ProgramRun {
  return edit(process, 'create', (sections) => {
    if (sections.some(({ id }) => id === group)) fail(`ha group ID '${group}' already defined`);
    return [...sections, { type: 'group', id: group, properties }];
  });
}

function set(process: Process, { text }: Parameters): ProgramRun {
  const { group = '', delete: unset = '', ...settings } = text;
  const gone = splitList(unset);
  return edit(process, 'update', (sections) => {
    if (!sections.some(({ id }) => id === group)) fail(`no such ha group '${group}'`);
    const unknownOption = gone.find((name) => !SETTINGS.some((option) => option.name === name));
    if (unknownOption === 'nodes') fail("unable to delete required option 'nodes'");
    if (unknownOption !== undefined) fail(`no such option '${unknownOption}'`);
    return sections.map((section) => {
      if (section.id !== group) return section;
      const all = Object.entries({ ...section.properties, ...settings });
      return { ...section, properties: Object.fromEntries(all.filter(([name]) => !gone.includes(name))) };
    });
  });
}

function remove(process: Process, { text: { group = '' } }: Parameters): ProgramRun {
  return edit(process, 'delete', (sections) => {
    const user = readHaResources(process.ctx, process.host).find(
      ({ properties }) => properties.group === group,
    );
    if (user !== undefined) fail(`ha group is used by service '${user.sid}'`);
    return sections.filter(({ id }) => id !== group);
  });
}

function show({ ctx, host, out }: Process): number {
  requireGroups(ctx.world, host, 'index');
  const sorted = groupSections(ctx.world, host).sort((a, b) => (a.id < b.id ? -1 : 1));
  out(formatRuleSections(sorted));
  return 0;
}

export const groupCommands: readonly CommandDeclaration[] = [
  {
    words: ['groupadd'],
    implementedBy: API_MODULE,
    arguments: [groupArgument],
    options: [...SETTINGS, { ...NODES_OPTION, isRequired: true }],
    description: 'Create an HA group: a list of nodes on which its resources should run.',
    run: (process, parameters) => catchPveError(process, () => add(process, parameters)),
  },
  {
    words: ['groupset'],
    implementedBy: API_MODULE,
    arguments: [groupArgument],
    options: [...SETTINGS, NODES_OPTION, deleteOption],
    description: 'Change the settings of an HA group.',
    run: (process, parameters) => catchPveError(process, () => set(process, parameters)),
  },
  {
    words: ['groupremove'],
    implementedBy: API_MODULE,
    arguments: [groupArgument],
    options: [],
    description: 'Delete an HA group that no resource uses.',
    run: (process, parameters) => catchPveError(process, () => remove(process, parameters)),
  },
  {
    words: ['groupconfig'],
    implementedBy: API_MODULE,
    arguments: [],
    options: [],
    description: 'Show the configuration of all HA groups.',
    run: (process) => catchPveError(process, () => syncProgram(() => show(process))),
  },
];
