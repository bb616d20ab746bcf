import { stopUnit } from '#simulator/os/units.ts';
import { quorumView } from '#simulator/quorum/views.ts';
import type { CommandDeclaration } from '../../pve-cli/declaration.ts';
import { catchPveError, fail } from '../../pve-cli/errors.ts';
import type { Process, ProgramRun } from '../../types.ts';
import { runCfgtool } from '../corosync-tools/cfgtool.ts';
import { hasDevice, nodesOf, withoutDevice } from './cluster-config.ts';
import { requireClusterConf, writeClusterConf } from './cluster-files.ts';
import { underConfLock } from './conf-lock.ts';
import { deleteStore } from './qdevice-certificates.ts';
import { enableClient } from './qdevice-unit.ts';
import { requireSsh } from './remote.ts';

/** Simulated time for one command on a node. */
const NODE_MS = 200;
const STATE_DIRECTORY = '/etc/corosync/qdevice';

function* remove(process: Process): ProgramRun {
  const { ctx, host } = process;
  const conf = requireClusterConf(ctx, host);
  const members = quorumView(ctx.world, host)?.members.map((member) => member.name) ?? [];
  const nodes = nodesOf(conf).map((node) => node.name);
  const absent = nodes.find((name) => !members.includes(name));
  if (absent !== undefined) fail(`All nodes must be online! Node ${absent} is offline, aborting.`);
  yield* underConfLock(process, () => {
    const current = requireClusterConf(ctx, host);
    if (!hasDevice(current)) fail('No QDevice configured!');
    return writeClusterConf(ctx, host, withoutDevice(current));
  });
  for (const node of nodes) {
    requireSsh(process, node, `rm -rf ${STATE_DIRECTORY}`);
    deleteStore(ctx, node, STATE_DIRECTORY);
    yield { for: 'time', ms: NODE_MS };
  }
  for (const node of nodes) {
    requireSsh(process, node, 'systemctl stop corosync-qdevice');
    enableClient(process, node, false);
    stopUnit(ctx, node, 'corosync-qdevice');
    yield { for: 'time', ms: NODE_MS };
  }
  runCfgtool(process, ['-R']);
  process.out('\nRemoved Qdevice.\n');
  return 0;
}

export const qdeviceRemoveCommand: CommandDeclaration = {
  words: ['qdevice', 'remove'],
  implementedBy: 'PVE::CLI::pvecm',
  arguments: [],
  options: [],
  description: 'Remove the QDevice and its vote from the cluster.',
  run: (process) => catchPveError(process, () => remove(process)),
};
