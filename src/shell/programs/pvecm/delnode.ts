import type { CommandDeclaration } from '../../pve-cli/declaration.ts';
import { catchPveError, fail } from '../../pve-cli/errors.ts';
import type { Process, ProgramRun } from '../../types.ts';
import { runCfgtool } from '../corosync-tools/cfgtool.ts';
import { nodesOf, withoutNode } from './cluster-config.ts';
import { logClusterNotice, requireClusterConf, requireQuorum, writeClusterConf } from './cluster-files.ts';
import { changeNodeList } from './conf-lock.ts';
import { validateClusterOrNodeName } from './link-options.ts';

function* removeFromConf(process: Process, name: string): ProgramRun {
  const { ctx, host } = process;
  const conf = requireClusterConf(ctx, host);
  const node = nodesOf(conf).find(
    (known) => known.name === name || Object.values(known.addresses).includes(name),
  );
  if (node === undefined) return fail(`Node/IP: ${name} is not a known host of the cluster.`);
  logClusterNotice(ctx, host, 'pvecm', `deleting node ${node.name} from cluster`);
  // Killing a powered-off node fails. As documented, the error is printed and the removal continues.
  runCfgtool(process, ['-k', String(node.nodeId)]);
  yield* writeClusterConf(ctx, host, withoutNode(conf, node.name));
  return 0;
}

function* deleteNode(process: Process, name: string): ProgramRun {
  if (name === process.host) fail('Cannot delete myself from cluster!');
  requireQuorum(process.ctx, process.host);
  return yield* changeNodeList(process, () => removeFromConf(process, name));
}

export const delnodeCommand: CommandDeclaration = {
  words: ['delnode'],
  implementedBy: 'PVE::API2::ClusterConfig',
  arguments: [
    {
      name: 'node',
      type: 'string',
      refuse: validateClusterOrNodeName,
      candidates: ({ ctx, host }) => Object.keys(ctx.world.os).filter((name) => name !== host),
      description: 'Name of the node to remove. Power it off first.',
    },
  ],
  options: [],
  description: 'Remove another node from the cluster.',
  run: (process, { text }) => catchPveError(process, () => deleteNode(process, text.node ?? '')),
};
