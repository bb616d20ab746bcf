/** `pvecm create`: creates a cluster with this node as its first member. */
import { isUnitActive, restartUnit, startUnit, stopUnit } from '#simulator/os/units.ts';
import { isPveAtLeast } from '#simulator/os/version-order.ts';
import { hostAddress } from '#simulator/pmxcfs/host-address.ts';
import type { CommandDeclaration, Parameters } from '../../pve-cli/declaration.ts';
import { catchPveError, fail } from '../../pve-cli/errors.ts';
import { runAsTask } from '../../pve-cli/worker.ts';
import type { Process, ProgramRun } from '../../types.ts';
import { type Links, newClusterConf } from './cluster-config.ts';
import {
  AUTHKEY,
  CLUSTER_CONF,
  permitRootLogin,
  readClusterConf,
  writeAuthkey,
  writeClusterConf,
} from './cluster-files.ts';
import { LINK_OPTION, linksOf, NODE_ID_OPTION, numberOf, validateClusterOrNodeName } from './link-options.ts';

/** Simulated duration of each step on a typical server. */
const KEYGEN_MS = 350;
const RESTART_MS = 1800;
/**
 * The default `token_coefficient` of new clusters since Proxmox VE 9.1. Earlier releases use corosync's default of
 * 650.
 */
const TOKEN_COEFFICIENT_MS = 125;

/** Generates the corosync key unless one exists. The simulated key is only a label that identifies the cluster. */
function* generateKey(process: Process): ProgramRun {
  const { ctx, host } = process;
  if (ctx.world.os[host]?.files[AUTHKEY] !== undefined) return 0;
  process.out('Corosync Cluster Engine Authentication key generator.\n');
  process.out('Gathering 2048 bits for key from /dev/urandom.\n');
  yield { for: 'time', ms: KEYGEN_MS };
  process.out(`Writing corosync key to ${AUTHKEY}.\n`);
  writeAuthkey(ctx, host, AUTHKEY);
  return 0;
}

function linksOrDefault(process: Process, parameters: Parameters): Links {
  const links = linksOf(parameters);
  if (Object.keys(links).length > 0) return links;
  return { 0: { address: hostAddress(process.ctx.world, process.host) ?? process.host } };
}

/** Applies the new configuration, as `systemctl restart corosync pve-cluster` does. */
function* restartCluster(process: Process): ProgramRun {
  const { ctx, host } = process;
  if (isUnitActive(ctx.world, host, 'corosync')) stopUnit(ctx, host, 'corosync');
  startUnit(ctx, host, 'corosync');
  yield { for: 'time', ms: RESTART_MS };
  if (!restartUnit(ctx, host, 'pve-cluster').ok || !isUnitActive(ctx.world, host, 'corosync'))
    fail("command 'systemctl restart corosync pve-cluster' failed: exit code 1");
  return 0;
}

function* create(process: Process, parameters: Parameters): ProgramRun {
  if (readClusterConf(process.ctx, process.host) !== undefined) {
    fail(`cluster config '${CLUSTER_CONF}' already exists`);
  }
  permitRootLogin(process.ctx, process.host);
  const name = parameters.text.clustername ?? '';
  const task = { tool: 'pvecm', type: 'clustercreate', id: name };
  return yield* runAsTask(process, task, (worker) => writeCluster(worker, parameters));
}

function* writeCluster(process: Process, parameters: Parameters): ProgramRun {
  const { ctx, host } = process;
  yield* generateKey(process);
  const coefficient = numberOf(parameters, 'token-coefficient') ?? TOKEN_COEFFICIENT_MS;
  const node = {
    name: host,
    links: linksOrDefault(process, parameters),
    nodeId: numberOf(parameters, 'nodeid'),
    votes: numberOf(parameters, 'votes'),
  };
  const known = isPveAtLeast(ctx.world.os[host], '9.1') ? coefficient : undefined;
  process.out(`Writing corosync config to ${CLUSTER_CONF}\n`);
  yield* writeClusterConf(ctx, host, newClusterConf(parameters.text.clustername ?? '', node, known));
  process.out('Restart corosync and cluster filesystem\n');
  yield* restartCluster(process);
  return 0;
}

export const createCommand: CommandDeclaration = {
  words: ['create'],
  implementedBy: 'PVE::API2::ClusterConfig',
  arguments: [
    {
      name: 'clustername',
      type: 'string',
      maxLength: 15,
      refuse: validateClusterOrNodeName,
      description: 'Name of the new cluster. It cannot be changed later.',
    },
  ],
  options: [
    LINK_OPTION,
    NODE_ID_OPTION,
    {
      since: '9.1',
      name: 'token-coefficient',
      type: 'integer',
      minimum: 0,
      description: 'Milliseconds added to the token timeout for each node beyond two.',
    },
    {
      name: 'votes',
      type: 'integer',
      minimum: 1,
      description: 'Number of quorum votes for this node. The default is 1.',
    },
  ],
  description: 'Create a new cluster with this node as its first member.',
  run: (process, parameters) => catchPveError(process, () => create(process, parameters)),
};
