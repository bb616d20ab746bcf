/** `ha-manager migrate`, `relocate`, `crm-command …`: requests that the master reads in its next round. */
import { queueCommand } from '#simulator/ha/live/files.ts';
import { previewMove } from '#simulator/ha/live/move-preview.ts';
import type { MoveKind } from '#simulator/ha/types.ts';
import { waitForDelivery } from '../../cluster-wait.ts';
import { clusterNodes, validateNodeName } from '../../pve-cli/cluster-nodes.ts';
import { type CommandDeclaration, enumValidator } from '../../pve-cli/declaration.ts';
import { catchPveError, fail } from '../../pve-cli/errors.ts';
import type { Process, ProgramRun } from '../../types.ts';
import { withHaLock } from './ha-lock.ts';
import { knownSids, requireManaged, requireNoErrorState, resolveSid } from './resource-config.ts';

const API_MODULE = 'PVE::API2::HA::Resources';

const sidArgument = {
  name: 'sid',
  type: 'string',
  valueText: '<type>:<name>',
  candidates: knownSids,
  description: 'ID of the HA resource, such as vm:100 or ct:200. The VMID alone also works.',
} as const;

const nodeArgument = {
  name: 'node',
  type: 'string',
  refuse: validateNodeName,
  candidates: clusterNodes,
  description: 'Name of the node.',
} as const;

function* queue(process: Process, command: string): ProgramRun {
  const { ctx, host } = process;
  yield* waitForDelivery(ctx, host);
  return withHaLock(process, undefined, () => queueCommand(ctx, host, command));
}

/** Queues the request even if a rule blocks it, as Proxmox VE does. The master then rejects it too. */
function* move(process: Process, kind: MoveKind, typed: string, node: string): ProgramRun {
  const sid = resolveSid(process, typed);
  requireManaged(process, sid);
  requireNoErrorState(process, sid);
  const exit = yield* queue(process, `${kind} ${sid} ${node}`);
  const { isNotAllowed, conflicting, companions } = previewMove(process.ctx.world, process.host, sid, node);
  const reasons = conflicting.map(
    (other) => `- resource '${other}' on target node '${node}' in negative affinity with resource '${sid}'`,
  );
  if (isNotAllowed) reasons.unshift(`- resource '${sid}' not allowed on target node '${node}'`);
  if (reasons.length > 0)
    fail([`cannot ${kind} resource '${sid}' to node '${node}':`, '', ...reasons].join('\n'));
  for (const other of companions) {
    process.out(
      `also ${kind} resource '${other}' in positive affinity with resource '${sid}' to target node '${node}'\n`,
    );
  }
  return exit;
}

function moveCommand(kind: MoveKind): CommandDeclaration {
  return {
    words: ['crm-command', kind],
    implementedBy: API_MODULE,
    arguments: [sidArgument, { ...nodeArgument, description: 'Name of the target node.' }],
    options: [],
    description:
      kind === 'migrate'
        ? 'Move an HA resource to another node. A running VM migrates live; a container restarts.'
        : 'Stop an HA resource and start it again on another node.',
    run: (process, { text }) =>
      catchPveError(process, () => move(process, kind, text.sid ?? '', text.node ?? '')),
  };
}

function maintenanceCommand(verb: 'enable' | 'disable'): CommandDeclaration {
  return {
    words: ['crm-command', 'node-maintenance', verb],
    since: '8',
    implementedBy: 'PVE::CLI::ha_manager',
    arguments: [nodeArgument],
    options: [],
    description:
      verb === 'enable'
        ? 'Put a node into maintenance mode and move its HA resources to other nodes.'
        : 'Take a node out of maintenance mode and move its HA resources back to it.',
    run: (process, { text }) =>
      catchPveError(process, () => {
        const { node = '' } = text;
        if (!clusterNodes(process).includes(node)) fail(`no such cluster node '${node}'`);
        return queue(process, `${verb}-node-maintenance ${node}`);
      }),
  };
}

const MODES = ['freeze', 'ignore'];

export const crmCommands: readonly CommandDeclaration[] = [
  moveCommand('migrate'),
  moveCommand('relocate'),
  maintenanceCommand('enable'),
  maintenanceCommand('disable'),
  {
    words: ['crm-command', 'stop'],
    implementedBy: 'PVE::CLI::ha_manager',
    arguments: [
      sidArgument,
      {
        name: 'timeout',
        type: 'integer',
        minimum: 0,
        description: 'Seconds to wait for a clean shutdown. With 0, the guest is stopped immediately.',
      },
    ],
    options: [],
    description: 'Ask the HA manager to stop a resource.',
    run: (process, { text }) =>
      catchPveError(process, function* () {
        const sid = resolveSid(process, text.sid ?? '');
        requireManaged(process, sid);
        requireNoErrorState(process, sid);
        return yield* queue(process, `stop ${sid} ${text.timeout ?? ''}`);
      }),
  },
  {
    words: ['crm-command', 'disarm-ha'],
    since: '9.2',
    implementedBy: 'PVE::CLI::ha_manager',
    arguments: [
      {
        name: 'resource-mode',
        type: 'string',
        valueText: '<freeze|ignore>',
        refuse: enumValidator(MODES),
        candidates: () => MODES,
        description:
          'While HA is disarmed, keep the resources as they are (freeze) or manage them by hand (ignore).',
      },
    ],
    options: [],
    description: 'Disarm HA in the whole cluster, so that no node is fenced during work on the network.',
    run: (process, { text }) =>
      catchPveError(process, () => queue(process, `disarm-ha ${text['resource-mode'] ?? ''}`)),
  },
  {
    words: ['crm-command', 'arm-ha'],
    since: '9.2',
    implementedBy: 'PVE::CLI::ha_manager',
    arguments: [],
    options: [],
    description: 'Turn fencing and recovery back on after disarm-ha.',
    run: (process) => catchPveError(process, () => queue(process, 'arm-ha')),
  },
];
