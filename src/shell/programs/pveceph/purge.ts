/**
 * `pveceph purge`: lists the steps required before Ceph can be purged from this node. The purge itself is not
 * simulated.
 */
import type { CephCluster } from '#simulator/ceph/types.ts';
import type { CommandDeclaration } from '../../pve-cli/declaration.ts';
import { catchPveError, fail } from '../../pve-cli/errors.ts';
import type { Process, ProgramRun } from '../../types.ts';
import { requireCeph, requireMonitors } from './preconditions.ts';

function stepsBefore(
  { pools, osds, metadataServers, monitors }: CephCluster,
  host: string,
): readonly string[] {
  const isLast = monitors.every((monitor) => monitor.host === host);
  return [
    ...(pools.length > 0 ? ['remove pools, this will !!DESTROY DATA!!'] : []),
    ...(osds.some((osd) => osd.host === host) ? [`remove active OSD on ${host}`] : []),
    ...(metadataServers.includes(host) ? [`remove active MDS on ${host}`] : []),
    ...(isLast ? [] : [`remove other MONs, ${host} is not the last MON`]),
  ];
}

function* purge(process: Process): ProgramRun {
  const cluster = requireCeph(process);
  yield* requireMonitors(process);
  const steps = stepsBefore(cluster, process.host);
  if (steps.length === 0) fail('pveceph purge: of the last monitor: not simulated yet');
  return fail(`Unable to purge Ceph!\n\nTo continue:\n${steps.map((step) => `- ${step}`).join('\n')}`);
}

export const purgeCommand: CommandDeclaration = {
  words: ['purge'],
  implementedBy: 'PVE::CLI::pveceph',
  arguments: [],
  options: [
    { name: 'crash', type: 'boolean', description: "Also delete Ceph's crash reports." },
    { name: 'logs', type: 'boolean', description: "Also delete Ceph's log files." },
  ],
  description:
    "Delete Ceph's data and configuration from this node. The simulator runs only the initial checks.",
  run: (process) => catchPveError(process, () => purge(process)),
};
