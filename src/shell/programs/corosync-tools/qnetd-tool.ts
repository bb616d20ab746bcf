/** `corosync-qnetd-tool`: shows the clusters and nodes that are connected to a QDevice server. */
import { type QnetdView, qnetdView } from '#simulator/quorum/views.ts';
import { syncProgram } from '../../sync-program.ts';
import type { Process, Program } from '../../types.ts';
import { ALGORITHM_NAMES, tieBreakerText } from './qdevice-tool.ts';
import { parseShortOptions } from './short-options.ts';

const OPTIONS = { list: 'l', status: 's', help: 'h', cluster: 'c:', socket: 'p:' };

const USAGE = 'usage: corosync-qnetd-tool [-Hhlsv] [-c cluster_name] [-p qnetd_ipc_socket_path]\n';
const EXIT_NO_DAEMON = 3;

type Cluster = QnetdView['clusters'][number];
type Client = Cluster['clients'][number];

const BALLOTS = { ack: 'ACK', nack: 'NACK', wait: 'Wait for reply' } as const;

/**
 * Formats the last vote message, followed by the last ACK or NACK in brackets. With the `lms` algorithm, qnetd
 * includes its vote in every reply. With `ffsplit`, it sends the vote only after a new decision, and does so
 * unprompted when another node connects.
 */
function voteText({ vote, isVotePushed }: Client, algorithm: Cluster['algorithm']): string {
  const ballot = vote === undefined ? 'Undefined' : BALLOTS[vote];
  return `${algorithm === 'lms' || isVotePushed ? ballot : 'No change'} (${ballot})`;
}

function renderClient(client: Client, algorithm: Cluster['algorithm']): string {
  return (
    `    Node ID ${client.nodeId}:\n` +
    `        Client address:\t\t::ffff:${client.address}:${client.port}\n` +
    `        Configuration version:\t${client.configVersion}\n` +
    `        Configured node list:\t${client.configuredNodeIds.join(', ')}\n` +
    `        Membership node list:\t${client.ring.members.join(', ')}\n` +
    `        Vote:\t\t\t${voteText(client, algorithm)}\n`
  );
}

function renderCluster({ name, algorithm, clients, tieBreaker, keepsActivePartition }: Cluster): string {
  const keeps = algorithm === 'ffsplit' && keepsActivePartition ? ' (KAP Tie-breaker)' : '';
  return (
    `Cluster "${name}":\n    Algorithm:\t\t${ALGORITHM_NAMES[algorithm]}${keeps}\n` +
    `    Tie-breaker:\t${tieBreakerText(tieBreaker)}\n` +
    clients
      .toSorted((a, b) => a.nodeId - b.nodeId)
      .map((client) => renderClient(client, algorithm))
      .join('')
  );
}

function renderStatus({ port, clusters }: QnetdView): string {
  const connected = clusters.filter((cluster) => cluster.clients.length > 0);
  const clients = connected.reduce((sum, cluster) => sum + cluster.clients.length, 0);
  return (
    `QNetd address:\t\t\t*:${port}\nTLS:\t\t\t\tSupported (client certificate required)\n` +
    `Connected clients:\t\t${clients}\nConnected clusters:\t\t${connected.length}\n`
  );
}

function run(process: Process): number {
  const parsed = parseShortOptions('corosync-qnetd-tool', OPTIONS, process.args);
  if (!parsed.ok) {
    process.err(`${parsed.message}\n${USAGE}`);
    return 1;
  }
  const isList = parsed.given.has('list');
  if (!isList && !parsed.given.has('status')) {
    process.err(USAGE);
    return parsed.given.has('help') ? 0 : 1;
  }
  const view = qnetdView(process.ctx.world, process.host);
  if (view === undefined) {
    process.err(
      "corosync-qnetd-tool: Can't connect to qnetd socket (is QNetd running?): No such file or directory\n",
    );
    return EXIT_NO_DAEMON;
  }
  process.out(
    isList
      ? view.clusters
          .filter((c) => c.clients.length > 0)
          .map(renderCluster)
          .join('')
      : renderStatus(view),
  );
  return 0;
}

export const corosyncQnetdTool: Program = {
  name: 'corosync-qnetd-tool',
  availability: { packageName: 'corosync-qnetd' },
  summary: {
    de: 'Cluster zeigen, die diesen QDevice-Server nutzen',
    en: 'show the clusters that use this QDevice server',
  },
  run: (process) => syncProgram(() => run(process)),
};
