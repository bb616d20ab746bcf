/** `corosync-qdevice-tool`: shows the state of a node's QDevice and its connection to qnetd. */
import { type QdeviceView, qdeviceView } from '#simulator/quorum/views.ts';
import { syncProgram } from '../../sync-program.ts';
import type { Process, Program } from '../../types.ts';
import { parseShortOptions } from './short-options.ts';

const OPTIONS = { status: 's', shutdown: 'H', help: 'h', socket: 'p:' };

const USAGE = 'usage: corosync-qdevice-tool [-Hhsv] [-p qdevice_ipc_socket_path]\n';
/** Exit status when the daemon does not answer. */
const EXIT_NO_DAEMON = 3;

export const ALGORITHM_NAMES = { ffsplit: 'Fifty-Fifty split', lms: 'LMS' } as const;

export function tieBreakerText(tieBreaker = 'lowest'): string {
  return /^\d/.test(tieBreaker) ? `Node with node ID ${tieBreaker}` : `Node with ${tieBreaker} node ID`;
}

function renderDevice(view: QdeviceView): string {
  const configured = view.configuredNodeIds.map((nodeId, index) => `    ${index}\tNode ID = ${nodeId}\n`);
  return (
    'Qdevice information\n-------------------\nModel:\t\t\tNet\n' +
    `Node ID:\t\t${view.nodeId}\nConfiguration version:\t${view.configVersion}\n` +
    `Configured node list:\n${configured.join('')}` +
    `Membership node list:\t${view.membershipNodeIds.join(', ')}\n\n` +
    `Qdevice-net information\n----------------------\nCluster name:\t\t${view.clusterName}\n` +
    `QNetd host:\t\t${view.qnetdHost}:${view.port}\nAlgorithm:\t\t${ALGORITHM_NAMES[view.algorithm]}\n` +
    `Tie-breaker:\t\t${tieBreakerText(view.tieBreaker)}\nState:\t\t\t${view.state}\n`
  );
}

function run(process: Process): number {
  const parsed = parseShortOptions('corosync-qdevice-tool', OPTIONS, process.args);
  if (!parsed.ok) {
    process.err(`${parsed.message}\n${USAGE}`);
    return 1;
  }
  if (!parsed.given.has('status')) {
    process.err(USAGE);
    return parsed.given.has('help') ? 0 : 1;
  }
  const view = qdeviceView(process.ctx.world, process.host);
  if (view === undefined) {
    process.err(
      "corosync-qdevice-tool: Can't connect to QDevice socket (is QDevice running?): No such file or directory\n",
    );
    return EXIT_NO_DAEMON;
  }
  process.out(renderDevice(view));
  return 0;
}

export const corosyncQdeviceTool: Program = {
  name: 'corosync-qdevice-tool',
  directory: '/usr/sbin',
  availability: { packageName: 'corosync-qdevice' },
  summary: {
    de: 'Verbindung dieses Nodes zum QDevice-Server zeigen',
    en: "show this node's connection to the QDevice server",
  },
  run: (process) => syncProgram(() => run(process)),
};
