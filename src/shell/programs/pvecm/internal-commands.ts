/** Commands of pvecm that other tools call, and the key generator. */

import { normalise } from '#simulator/os/files/paths.ts';
import { hostAddress } from '#simulator/pmxcfs/host-address.ts';
import { isBelowMountPoint } from '#simulator/pmxcfs/paths.ts';
import { addressIn, missingAddressText } from '#simulator/replication/traffic.ts';
import { NotSimulated } from '../../not-simulated.ts';
import type { CommandDeclaration } from '../../pve-cli/declaration.ts';
import { catchPveError, fail } from '../../pve-cli/errors.ts';
import { syncProgram } from '../../sync-program.ts';
import { addNodeToCluster } from './add-node.ts';
import { writeAuthkey } from './cluster-files.ts';
import { LINK_OPTION, linksOf, NODE_ID_OPTION, numberOf, validateClusterOrNodeName } from './link-options.ts';

/** Version of the join interface of pve-cluster 9. */
const JOIN_API_VERSION = 1;

const apiver: CommandDeclaration = {
  words: ['apiver'],
  implementedBy: 'PVE::API2::ClusterConfig',
  arguments: [],
  options: [],
  description: "Print the version of this node's cluster join API.",
  run: (process) => {
    process.out(`${JOIN_API_VERSION}\n`);
    return syncProgram(() => 0);
  },
};

const addnode: CommandDeclaration = {
  words: ['addnode'],
  implementedBy: 'PVE::API2::ClusterConfig',
  arguments: [
    {
      name: 'node',
      type: 'string',
      refuse: validateClusterOrNodeName,
      description: 'Name of the joining node.',
    },
  ],
  options: [
    {
      name: 'apiversion',
      type: 'integer',
      description: 'Version of the cluster join API on the joining node.',
    },
    {
      name: 'force',
      type: 'boolean',
      description: 'Add the node even if it is already in the cluster configuration.',
    },
    LINK_OPTION,
    {
      name: 'new_node_ip',
      type: 'string',
      description: 'IP address of the joining node, used if no link is given.',
    },
    NODE_ID_OPTION,
    {
      name: 'votes',
      type: 'integer',
      minimum: 0,
      description: 'Number of quorum votes for the joining node.',
    },
  ],
  description: 'Add a joining node to corosync.conf. This is an internal command that pvecm add uses.',
  run: (process, parameters) =>
    catchPveError(process, function* () {
      const name = parameters.text.node ?? '';
      const request = {
        name,
        links: linksOf(parameters),
        fallbackAddress: parameters.text.new_node_ip ?? hostAddress(process.ctx.world, name) ?? name,
        nodeId: numberOf(parameters, 'nodeid'),
        votes: numberOf(parameters, 'votes'),
        isForced: parameters.text.force === '1',
      };
      yield* addNodeToCluster(process.ctx, process.host, request, (text) => process.out(text));
      return 0;
    }),
};

const keygen: CommandDeclaration = {
  words: ['keygen'],
  implementedBy: 'PVE::CLI::pvecm',
  arguments: [{ name: 'filename', type: 'string', description: 'File to write the key to.' }],
  options: [],
  description: 'Generate an authentication key for Corosync.',
  run: (process, { text }) =>
    catchPveError(process, () => {
      const path = normalise(text.filename ?? '', process.cwd);
      if (process.ctx.world.os[process.host]?.files[path] !== undefined)
        fail(`key file '${path}' already exists`);
      if (isBelowMountPoint(path)) throw new NotSimulated('keygen in /etc/pve');
      process.out('Corosync Cluster Engine Authentication key generator.\n');
      process.out('Gathering 2048 bits for key from /dev/urandom.\n');
      writeAuthkey(process.ctx, process.host, path);
      process.out(`Writing corosync key to ${path}.\n`);
      return syncProgram(() => 0);
    }),
};

const mtunnel: CommandDeclaration = {
  words: ['mtunnel'],
  implementedBy: 'PVE::CLI::pvecm',
  arguments: [
    {
      name: 'extra-args',
      type: 'string',
      isOptional: true,
      isRest: true,
      description: 'Command to run with --run-command, with its arguments.',
    },
  ],
  options: [
    {
      name: 'get_migration_ip',
      type: 'boolean',
      description: "Print this node's IP address for migrations and exit.",
    },
    {
      name: 'migration_network',
      type: 'string',
      valueText: '<CIDR>',
      description: 'With --get_migration_ip, print the address that this node has in the given network.',
    },
    {
      name: 'run-command',
      type: 'boolean',
      description: 'Run a command that reads its input from a TCP socket. Not simulated yet.',
    },
  ],
  description: 'Open a tunnel for a migration. This is an internal command that nodes call on each other.',
  run: (process, { text }) => {
    if (text['run-command'] === '1') throw new NotSimulated('mtunnel --run-command');
    if (text.get_migration_ip === '1') {
      const { ctx, host } = process;
      const network = text.migration_network;
      const address = network ? addressIn(ctx.world, host, network) : hostAddress(ctx.world, host);
      if (network && !address) return catchPveError(process, () => fail(missingAddressText(network)));
      process.out(`ip: '${address ?? ''}'\n`);
      return syncProgram(() => 0);
    }
    process.out('tunnel online\n');
    return syncProgram(() => 0);
  },
};

export const internalCommands: readonly CommandDeclaration[] = [addnode, apiver, keygen, mtunnel];
