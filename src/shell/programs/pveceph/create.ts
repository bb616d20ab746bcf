/** `pveceph init`, `mon create`, `osd create`. */
import { cephClusterOf, cephConfigText } from '#simulator/ceph/config.ts';
import { createOsd, initCeph } from '#simulator/ceph/create.ts';
import { createMonitor } from '#simulator/ceph/daemons.ts';
import { findDisk } from '#simulator/hardware/disks.ts';
import { isWritable, lockErrorText } from '#simulator/pmxcfs/cluster-status.ts';
import { isBusy } from '../../block-devices/busy.ts';
import { waitForDelivery } from '../../cluster-wait.ts';
import type { CommandDeclaration } from '../../pve-cli/declaration.ts';
import { catchPveError, fail } from '../../pve-cli/errors.ts';
import { runAsTask } from '../../pve-cli/worker.ts';
import { syncProgram } from '../../sync-program.ts';
import type { Process, ProgramRun } from '../../types.ts';
import { connect } from '../ceph/connect.ts';
import { networkAddress } from '../network/address.ts';
import {
  RADOS_TIMEOUT_MS,
  replicaOptions,
  requireCeph,
  requireCephInstalled,
  requireMonitors,
  type Values,
} from './preconditions.ts';

/** Maps each network of the host to its address in that network: `10.10.10.0/24` → `10.10.10.11`. */
function addressesByNetwork({ ctx, host }: Process): ReadonlyMap<string, string> {
  const { nics = [] } = ctx.world.hardware.hosts[host] ?? {};
  return new Map(nics.map((nic) => [`${networkAddress(nic)}/${nic.prefixLength}`, nic.address]));
}

function* init(process: Process, { network, size = '3', min_size: minSize = '2' }: Values): ProgramRun {
  requireCephInstalled(process);
  const { ctx, host } = process;
  yield* waitForDelivery(ctx, host);
  requireQuorum(process);
  if (cephClusterOf(ctx.world, host)) return 0;
  const [first = ''] = addressesByNetwork(process).keys();
  initCeph(ctx, host, { network: network ?? first, size: Number(size), minSize: Number(minSize) });
  return 0;
}

function requireQuorum({ ctx, host }: Process): void {
  if (!isWritable(ctx.world, host)) fail(lockErrorText(ctx.world, host, 'file-ceph_conf'));
}

function publicAddress(process: Process): string {
  const { ctx, host } = process;
  const [, network = ''] = /public_network = (\S+)/.exec(cephConfigText(ctx.world, host) ?? '') ?? [];
  return (
    addressesByNetwork(process).get(network) ??
    fail(`No active IP found for the requested ceph public network '${network}' on node '${host}'`)
  );
}

function* createLocalMonitor(process: Process, requestedAddress: string | undefined): ProgramRun {
  const cluster = requireCeph(process);
  const { ctx, host } = process;
  if (cluster.monitors.length > 0 && (yield* connect(process, RADOS_TIMEOUT_MS)) === undefined) {
    fail('Could not connect to ceph cluster despite configured monitors');
  }
  if (cluster.monitors.some((monitor) => monitor.host === host)) fail(`monitor '${host}' already exists`);
  requireQuorum(process);
  const address = requestedAddress ?? publicAddress(process);
  if (cluster.monitors.some((monitor) => monitor.address === address)) {
    fail(`monitor address '${address}' already in use`);
  }
  return yield* runAsTask(process, { tool: 'pveceph', type: 'cephcreatemon', id: `mon.${host}` }, ({ out }) =>
    syncProgram(() => {
      if (cluster.monitors.length === 0) {
        out('creating new monitor keyring\n');
        out(
          "created the first monitor, assume it's safe to disable insecure global ID reclaim for new setup\n",
        );
        out('Configuring keyring for ceph-crash.service\n');
      }
      createMonitor(ctx, cluster, { host, address });
      return 0;
    }),
  );
}

function* createLocalOsd(process: Process, path: string, deviceClass: string): ProgramRun {
  const cluster = requireCeph(process);
  const { ctx, host } = process;
  const disk = findDisk(ctx.world, host, path.replace(/^\/dev\//, ''));
  if (disk === undefined || disk.isPulled) fail(`unable to get device info for '${path}'`);
  const { device, sizeBytes } = disk;
  if (isBusy(ctx.world, host, path) || disk.table) {
    fail(`device '${path}' is already in use`);
  }
  yield* requireMonitors(process);
  return yield* runAsTask(process, { tool: 'pveceph', type: 'cephcreateosd', id: device }, ({ out }) =>
    syncProgram(() => {
      out(`create OSD on ${path} (bluestore)\nwiping block device ${path}\n`);
      out('200+0 records in\n200+0 records out\n');
      createOsd(ctx, cluster, { host, device, sizeBytes }, deviceClass);
      out(`--> ceph-volume lvm create successful for: ${path}\n`);
      return 0;
    }),
  );
}

export const initCommand: CommandDeclaration = {
  words: ['init'],
  implementedBy: 'PVE::API2::Ceph',
  arguments: [],
  options: [
    ...replicaOptions,
    {
      name: 'network',
      type: 'string',
      description: "Public network for Ceph's traffic, such as 10.10.30.0/24.",
    },
  ],
  description: 'Create the initial Ceph configuration, /etc/pve/ceph.conf, for the whole cluster.',
  run: (process, { text }) => catchPveError(process, () => init(process, text)),
};

export const createMonitorCommand: CommandDeclaration = {
  words: ['mon', 'create'],
  implementedBy: 'PVE::API2::Ceph::MON',
  arguments: [],
  options: [
    {
      name: 'mon-address',
      type: 'string',
      description: "IP address of the monitor. The default is this node's address in Ceph's public network.",
    },
  ],
  description: 'Create a Ceph monitor on this node.',
  run: (process, { text }) => catchPveError(process, () => createLocalMonitor(process, text['mon-address'])),
};

export const createOsdCommand: CommandDeclaration = {
  words: ['osd', 'create'],
  implementedBy: 'PVE::API2::Ceph::OSD',
  arguments: [{ name: 'dev', type: 'string', description: 'Unused disk for the OSD, such as /dev/sdb.' }],
  options: [
    {
      name: 'crush-device-class',
      type: 'string',
      description: 'Device class of the OSD in the CRUSH map, such as hdd, ssd or nvme.',
    },
  ],
  description: 'Create an OSD (object storage daemon) on a disk of this node.',
  run: (process, { text }) =>
    catchPveError(process, () =>
      createLocalOsd(process, text.dev ?? '', text['crush-device-class'] ?? 'ssd'),
    ),
};
