/** `pveceph`: Ceph on the nodes of Proxmox VE. */
import { type CommandDeclaration, withAliases } from '../../pve-cli/declaration.ts';
import { catchPveError, fail } from '../../pve-cli/errors.ts';
import { toolProgram } from '../../pve-cli/tool.ts';
import type { Process, Program, ProgramRun } from '../../types.ts';
import { connect } from '../ceph/connect.ts';
import { statusText } from '../ceph/status.ts';
import { createMonitorCommand, createOsdCommand, initCommand } from './create.ts';
import { destroyManagerCommand, destroyMdsCommand, destroyMonitorCommand } from './daemon-destroy.ts';
import { createManagerCommand, createMdsCommand } from './daemons.ts';
import { createFileSystemCommand } from './file-system.ts';
import { destroyFileSystemCommand } from './file-system-destroy.ts';
import { installCommand } from './install.ts';
import { destroyOsdCommand } from './osd-destroy.ts';
import { osdDetailsCommand } from './osd-details.ts';
import { createPoolCommand } from './pool.ts';
import { destroyPoolCommand, setPoolCommand } from './pool-change.ts';
import { getPoolCommand } from './pool-get.ts';
import { listPoolsCommand } from './pool-list.ts';
import { requireCeph } from './preconditions.ts';
import { purgeCommand } from './purge.ts';
import { startCommand, stopCommand } from './services.ts';

/** Timeout that `pveceph status` applies to `ceph -s`. */
const STATUS_TIMEOUT_MS = 15_000;

function* status(process: Process): ProgramRun {
  requireCeph(process);
  const cluster = yield* connect(process, STATUS_TIMEOUT_MS);
  if (cluster === undefined) fail("command 'ceph -s' failed: got timeout");
  process.out(statusText(process.ctx.world, cluster));
  return 0;
}

const statusCommand: CommandDeclaration = {
  words: ['status'],
  implementedBy: 'PVE::CLI::pveceph',
  arguments: [],
  options: [],
  description: 'Show the state of Ceph, as ceph -s does.',
  run: (process) => catchPveError(process, () => status(process)),
};

/** Maps older command names to the current ones, such as `createmon` to `mon create`. */
const ALIASES = {
  ...Object.fromEntries(
    ['create', 'destroy'].flatMap((verb) =>
      ['mgr', 'mon', 'osd', 'pool'].map((what) => [`${verb}${what}`, `${what} ${verb}`]),
    ),
  ),
  lspools: 'pool ls',
};

export const pveceph: Program = toolProgram(
  {
    name: 'pveceph',
    commands: withAliases(
      [
        createFileSystemCommand,
        destroyFileSystemCommand,
        createMdsCommand,
        destroyMdsCommand,
        createManagerCommand,
        destroyManagerCommand,
        createMonitorCommand,
        destroyMonitorCommand,
        createOsdCommand,
        destroyOsdCommand,
        osdDetailsCommand,
        createPoolCommand,
        destroyPoolCommand,
        getPoolCommand,
        listPoolsCommand,
        setPoolCommand,
        initCommand,
        startCommand,
        stopCommand,
        installCommand,
        purgeCommand,
        statusCommand,
      ],
      ALIASES,
    ),
  },
  {
    availability: { role: 'pve' },
    summary: { de: 'Ceph auf den Nodes einrichten', en: 'Set up Ceph on the nodes' },
    manual: `NAME
       pveceph - Ceph on the nodes of Proxmox VE

SYNOPSIS
       pveceph install [--repository enterprise|no-subscription|test] [--version squid|tentacle]
       pveceph init [--network CIDR] [--size N] [--min_size N]
       pveceph mon create [--mon-address ADDRESS]
       pveceph osd create DISK
       pveceph osd destroy NUMBER [--cleanup]
       pveceph pool create NAME [--size N] [--min_size N] [--pg_num N] [--add_storages]
       pveceph pool set NAME [--size N] [--min_size N] [--pg_num N] [--pg_autoscale_mode on|warn|off]
       pveceph pool destroy NAME [--remove_storages]
       pveceph pool get NAME
       pveceph pool ls
       pveceph mgr create
       pveceph mds create
       pveceph mon | mgr | mds destroy NODE
       pveceph fs create [--name NAME] [--add-storage]
       pveceph fs destroy NAME [--remove-storages] [--remove-pools]
       pveceph start | stop --service osd.NUMBER
       pveceph status

DESCRIPTION
       install puts the packages on a node; run it on each one. The default repository needs a subscription, which these
       nodes do not have: use --repository no-subscription.

       init writes /etc/pve/ceph.conf once for the whole cluster. Then each node gets a monitor, and each of its disks
       becomes an OSD. Three monitors are the least that can do without one.

       osd destroy removes an OSD that is out and stopped: ceph osd out, then pveceph stop --service. Without --cleanup its
       disk cannot be used for something else.

       A pool keeps size copies of each object, each on another node. With fewer than min_size of them at hand, clients
       have to wait. With --add_storages it is a storage of type rbd at once: VMs have their disks there, and every node
       sees them.

       pool destroy refuses while disks of guests lie in the pool. --remove_storages takes its entry out of storage.cfg
       as well.

       fs create makes a CephFS. It needs a metadata server, better two of them.`,
  },
);
