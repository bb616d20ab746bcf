/**
 * Maps `pvesh set`, `create` and `delete` on each API path to the command of another tool that calls the same API
 * function with the same parameters.
 */

import { splitList } from '#simulator/settings/values.ts';
import type { FoundPath } from '../../api/find-path.ts';
import {
  type CommandDeclaration,
  type OptionDeclaration,
  optionNames,
  type Parameters,
  type ToolDeclaration,
  toolForHost,
} from '../../pve-cli/declaration.ts';
import type { ToolProgram } from '../../pve-cli/tool.ts';
import type { Process } from '../../types.ts';
import { vzdump } from '../backup/vzdump.ts';
import { haManager } from '../ha-manager/ha-manager.ts';
import { pct } from '../pct/pct.ts';
import { pvenode } from '../pvenode/pvenode.ts';
import { pvesm } from '../pvesm/pvesm.ts';
import { pvesr } from '../pvesr/pvesr.ts';
import { pveum } from '../pveum/pveum.ts';
import { qm } from '../qm/qm.ts';
import { createBackupJob } from './backup-job.ts';
import { setClusterOptions } from './cluster-options.ts';
import type { Method } from './methods.ts';
import { nodePower } from './node-power.ts';
import { serviceControlCommands } from './service-control.ts';

/**
 * The mapping table. Each line has an API path and the command for each method. `{guests}` expands to `qemu` and
 * `lxc`, and `{tool}` to `qm` and `pct`.
 */
const TABLE = `
/access/acl set=pveum acl modify
/access/domains create=pveum realm add
/access/domains/{realm} set=pveum realm modify, delete=pveum realm delete
/access/domains/{realm}/sync create=pveum realm sync
/access/groups create=pveum group add
/access/groups/{groupid} set=pveum group modify, delete=pveum group delete
/access/roles create=pveum role add
/access/roles/{roleid} set=pveum role modify, delete=pveum role delete
/access/users create=pveum user add
/access/users/{userid} set=pveum user modify, delete=pveum user delete
/access/users/{userid}/token/{tokenid} create=pveum user token add, set=pveum user token modify, delete=pveum user token delete
/cluster/backup create=node backup-job
/cluster/ha/groups create=ha-manager groupadd
/cluster/ha/groups/{group} set=ha-manager groupset, delete=ha-manager groupremove
/cluster/ha/resources create=ha-manager add
/cluster/ha/resources/{sid} set=ha-manager set, delete=ha-manager remove
/cluster/ha/resources/{sid}/migrate create=ha-manager crm-command migrate
/cluster/ha/resources/{sid}/relocate create=ha-manager crm-command relocate
/cluster/ha/rules create=ha-manager rules add
/cluster/ha/rules/{rule} set=ha-manager rules set, delete=ha-manager rules remove
/cluster/ha/status/arm-ha create=ha-manager crm-command arm-ha
/cluster/ha/status/disarm-ha create=ha-manager crm-command disarm-ha
/cluster/options set=node options
/cluster/replication create=pvesr create-local-job
/cluster/replication/{id} set=pvesr update, delete=pvesr delete
/nodes/{node}/config set=pvenode config set
/nodes/{node}/migrateall create=pvenode migrateall
/nodes/{node}/replication/{id}/schedule_now create=pvesr schedule-now
/nodes/{node}/services/{service}/reload create=node service-reload
/nodes/{node}/services/{service}/restart create=node service-restart
/nodes/{node}/services/{service}/start create=node service-start
/nodes/{node}/services/{service}/stop create=node service-stop
/nodes/{node}/startall create=pvenode startall
/nodes/{node}/status create=node power
/nodes/{node}/stopall create=pvenode stopall
/nodes/{node}/vzdump create=vzdump
/nodes/{node}/{guests} create={tool} create
/nodes/{node}/{guests}/{vmid} delete={tool} destroy
/nodes/{node}/{guests}/{vmid}/clone create={tool} clone
/nodes/{node}/{guests}/{vmid}/config set={tool} set
/nodes/{node}/{guests}/{vmid}/migrate create={tool} migrate
/nodes/{node}/{guests}/{vmid}/resize set={tool} resize
/nodes/{node}/{guests}/{vmid}/snapshot create={tool} snapshot
/nodes/{node}/{guests}/{vmid}/snapshot/{snapname} delete={tool} delsnapshot
/nodes/{node}/{guests}/{vmid}/snapshot/{snapname}/rollback create={tool} rollback
/nodes/{node}/{guests}/{vmid}/status/reboot create={tool} reboot
/nodes/{node}/{guests}/{vmid}/status/resume create={tool} resume
/nodes/{node}/{guests}/{vmid}/status/shutdown create={tool} shutdown
/nodes/{node}/{guests}/{vmid}/status/start create={tool} start
/nodes/{node}/{guests}/{vmid}/status/stop create={tool} stop
/nodes/{node}/{guests}/{vmid}/status/suspend create={tool} suspend
/nodes/{node}/{guests}/{vmid}/template create={tool} template
/nodes/{node}/lxc/{vmid}/move_volume create=pct move-volume
/nodes/{node}/qemu/{vmid}/move_disk create=qm disk move
/nodes/{node}/qemu/{vmid}/status/reset create=qm reset
/nodes/{node}/qemu/{vmid}/unlink set=qm disk unlink
/pools create=pveum pool add, set=pveum pool modify, delete=pveum pool delete
/pools/{poolid} set=pveum pool modify, delete=pveum pool delete
/storage create=pvesm add
/storage/{storage} set=pvesm set, delete=pvesm remove
`;

const TOOLS: readonly Pick<ToolProgram, 'name' | 'tool'>[] = [
  haManager,
  pct,
  pvenode,
  pvesm,
  pvesr,
  pveum,
  qm,
  vzdump,
  {
    name: 'node',
    tool: {
      name: 'node',
      commands: [createBackupJob, nodePower, setClusterOptions, ...serviceControlCommands],
    },
  },
];

/** `TABLE` as a map from method and path to command: `set /storage/{storage}` → `pvesm set`. */
const COMMANDS: ReadonlyMap<string, string> = new Map(
  TABLE.trim()
    .split('\n')
    .flatMap((line) =>
      line.includes('{guests}')
        ? [
            line.replace('{guests}', 'qemu').replace('{tool}', 'qm'),
            line.replace('{guests}', 'lxc').replace('{tool}', 'pct'),
          ]
        : [line],
    )
    .flatMap((line) => {
      const [, pattern = '', calls = ''] = /^(\S+) (.*)$/.exec(line) ?? [];
      return calls.split(', ').map((call): [string, string] => {
        const [method = '', command = ''] = call.split('=');
        return [`${method} ${pattern}`, command];
      });
    }),
);

function findDeclared(tool: ToolDeclaration, words: string): CommandDeclaration | undefined {
  return tool.commands.find(
    (command) => command.words.join(' ') === words && command.unsimulatedUsage === undefined,
  );
}

/** Returns the command that implements a method on a path in this host's release, or undefined if there is none. */
export function actionOf(
  where: Pick<Process, 'ctx' | 'host'>,
  method: Method,
  { pattern }: FoundPath,
): CommandDeclaration | undefined {
  const [name, ...words] = COMMANDS.get(`${method} ${pattern}`)?.split(' ') ?? [];
  const tool = TOOLS.find((program) => program.name === name)?.tool;
  if (tool === undefined) return undefined;
  return findDeclared(toolForHost(where, tool), words.join(' '));
}

/** The `type` option of a replication job. The API requires it, whereas pvesr encodes it in the command name. */
const JOB_TYPE: OptionDeclaration = {
  name: 'type',
  type: 'string',
  isRequired: true,
  valueText: '<local>',
  refuse: (value) =>
    value === 'local' ? undefined : `value '${value}' does not have a value in the enumeration 'local'`,
  description: 'Type of the replication job. The only type is local.',
};

/** The command's parameters that are not part of the path. Its positional arguments become options in pvesh. */
export function optionsOfAction(command: CommandDeclaration, path: FoundPath): readonly OptionDeclaration[] {
  const named = command.arguments
    .filter(({ name }) => path.names[name] === undefined)
    .map(({ isOptional, isRest: _, ...parameter }) => ({ ...parameter, isRequired: isOptional !== true }));
  const own = command.words[0] === 'create-local-job' ? [JOB_TYPE] : [];
  const byName = (a: OptionDeclaration, b: OptionDeclaration) => (a.name < b.name ? -1 : 1);
  return [...[...named, ...own].sort(byName), ...command.options];
}

/** Parameters of a command, taken from the path and the options that were given. */
export function parametersOf(
  command: CommandDeclaration,
  path: FoundPath,
  options: Readonly<Record<string, string>>,
): Parameters {
  const names = [...command.arguments, ...command.options].flatMap(optionNames);
  const given = Object.entries({ ...options, ...path.names }).filter(([name]) => names.includes(name));
  const list = command.arguments.find(({ isRest }) => isRest)?.name;
  return {
    text: Object.fromEntries(given.filter(([name]) => name !== list)),
    rest: given.flatMap(([name, value]) => (name === list ? splitList(value) : [])),
  };
}
