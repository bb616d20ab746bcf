import { ignoredCorosyncSettings } from '#simulator/quorum/config-keys.ts';
import { parseConfigText } from '#simulator/quorum/config-text.ts';
import { printIgnored } from '../../ignored-settings.ts';
import type { CommandDeclaration } from '../../pve-cli/declaration.ts';
import { catchPveError, fail, PveError } from '../../pve-cli/errors.ts';
import { syncProgram } from '../../sync-program.ts';
import type { Process } from '../../types.ts';
import { runQuorumtool } from '../corosync-tools/quorumtool.ts';
import { requireClusterConf } from './cluster-files.ts';
import { type ConfSection, findSection, parseConf } from './conf-tree.ts';

const LABEL_WIDTH = 18;

const CRASH =
  "Can't use an undefined value as a HASH reference at /usr/share/perl5/PVE/CLI/pvecm.pm line 550, <DATA> line 960.";

/** The settings of the `totem` section. pvecm only warns of a syntax error, but crashes without that section. */
function readTotem(process: Process, conf: string): Record<string, string> {
  let totem: ConfSection | undefined;
  try {
    totem = findSection(parseConf(conf), 'totem');
  } catch (error) {
    if (!(error instanceof PveError)) throw error;
    process.err(`${error.message}\n`);
  }
  return totem?.values ?? fail(CRASH);
}

function clusterHeader(totem: Record<string, string>): string {
  const lines = [
    ['Name:', totem.cluster_name ?? ''],
    ['Config Version:', totem.config_version ?? ''],
    ['Transport:', totem.transport ?? 'knet'],
    ['Secure auth:', totem.secauth ?? 'off'],
  ].map(([label = '', value]) => `${label.padEnd(LABEL_WIDTH)}${value}\n`);
  return `Cluster information\n-------------------\n${lines.join('')}\n`;
}

/** Runs corosync-quorumtool and returns its exit status. */
function delegateToQuorumtool(process: Process, args: readonly string[]): number {
  requireClusterConf(process.ctx, process.host);
  return runQuorumtool(process, args);
}

function showStatus(process: Process): number {
  const conf = requireClusterConf(process.ctx, process.host);
  const tree = parseConfigText(conf);
  if (tree.ok) printIgnored(process, ignoredCorosyncSettings(tree.root));
  process.out(clusterHeader(readTotem(process, conf)));
  return runQuorumtool(process, ['-siH']);
}

export const statusCommands: readonly CommandDeclaration[] = [
  {
    words: ['status'],
    implementedBy: 'PVE::CLI::pvecm',
    arguments: [],
    options: [],
    description: "Show the cluster's quorum, votes and members as this node sees them.",
    run: (process) => catchPveError(process, () => syncProgram(() => showStatus(process))),
  },
  {
    words: ['nodes'],
    implementedBy: 'PVE::CLI::pvecm',
    arguments: [],
    options: [],
    description: 'List the cluster members as this node sees them.',
    run: (process) => catchPveError(process, () => syncProgram(() => delegateToQuorumtool(process, ['-l']))),
  },
  {
    words: ['expected'],
    implementedBy: 'PVE::CLI::pvecm',
    arguments: [
      {
        name: 'expected',
        type: 'integer',
        minimum: 1,
        description: 'New total number of votes, from which the quorum is calculated.',
      },
    ],
    options: [],
    description:
      'Set the number of votes that Corosync expects. Lowering it can restore quorum in an emergency.',
    run: (process, { text }) =>
      catchPveError(process, () =>
        syncProgram(() => delegateToQuorumtool(process, ['-e', text.expected ?? ''])),
      ),
  },
];
