/** `pveceph osd details`. */
import { cephConfigText } from '#simulator/ceph/config.ts';
import { osdUnit } from '#simulator/ceph/osd-units.ts';
import type { CephCluster, Osd } from '#simulator/ceph/types.ts';
import { findDisk } from '#simulator/hardware/disks.ts';
import { groupOn } from '#simulator/os/disks/logical-volumes.ts';
import { charactersFrom } from '#simulator/os/stable-ids.ts';
import { unitState } from '#simulator/os/units.ts';
import { clockText, dateText, offsetText, wallTime } from '#simulator/os/wall-clock.ts';
import { addressIn } from '#simulator/replication/traffic.ts';
import type { ApiObject } from '../../api/schema.ts';
import type { CommandDeclaration, Parameters } from '../../pve-cli/declaration.ts';
import { catchPveError, fail } from '../../pve-cli/errors.ts';
import { printResult } from '../../pve-cli/print-result.ts';
import type { Process, ProgramRun } from '../../types.ts';
import { unitUsage } from '../systemd/unit-usage.ts';
import { requireCeph, requireMonitors } from './preconditions.ts';

/** Ceph release names by major version. */
const RELEASES: Readonly<Record<string, string>> = {
  16: 'pacific',
  17: 'quincy',
  18: 'reef',
  19: 'squid',
  20: 'tentacle',
};
const FIRST_PORT = 6800;
/** The field names of the four addresses on which an OSD listens, each with both protocol versions (v1 and v2). */
const ADDRESSES = ['back_addr', 'front_addr', 'hb_back_addr', 'hb_front_addr'] as const;

function addressesOf({ ctx, host }: Process, cluster: CephCluster, osd: Osd): ApiObject {
  const [, network = ''] = /public_network = (\S+)/.exec(cephConfigText(ctx.world, host) ?? '') ?? [];
  const address = addressIn(ctx.world, host, network) ?? '';
  const before = cluster.osds.filter((other) => other.host === host && other.id < osd.id).length;
  const nonce = Number(charactersFrom(`${cluster.fsid} ${osd.id}`, 9, '123456789'));
  return Object.fromEntries(
    ADDRESSES.map((name, at) => {
      const port = FIRST_PORT + 2 * (ADDRESSES.length * before + at);
      const ends = [`v2:${address}:${port}/${nonce}`, `v1:${address}:${port + 1}/${nonce}`];
      return [name, `[${ends.join(',')}]`];
    }),
  );
}

function processOf({ ctx, host }: Process, { id }: Osd): ApiObject {
  const state = unitState(ctx.world, host, osdUnit(id));
  const isRunning = state?.active === 'active' && state.pid !== undefined;
  return {
    mem_usage: isRunning ? unitUsage(ctx.world, host, state).memoryBytes : 0,
    pid: isRunning ? state.pid : 0,
  };
}

/** Describes the logical volume that holds the OSD's data. */
function deviceOf({ ctx, host }: Process, { id, device, madeAtMs = 0 }: Osd) {
  const disk = findDisk(ctx.world, host, device);
  const group = disk && !disk.isPulled ? groupOn(disk) : undefined;
  const volume = group?.volumes[0];
  if (!volume) {
    return fail(
      `OSD '${id}' not found in 'ceph-volume lvm list' on node '${host}'.\nMaybe it was created before LVM became the default?`,
    );
  }
  const made = wallTime(ctx.world, host, madeAtMs);
  return {
    dev_node: '/dev/dm-0',
    device: 'block',
    'lv-info': {
      creation_time: `${dateText(made)} ${clockText(made)} ${offsetText(made.offsetMinutes)}`,
      lv_name: volume.name,
      lv_path: `/dev/${group?.name}/${volume.name}`,
      lv_size: volume.sizeBytes,
      lv_uuid: volume.uuid,
      vg_name: group?.name,
    },
    physical_device: device,
    size: volume.sizeBytes,
    support_discard: disk?.isRotational ? 0 : 1,
    type: disk?.isRotational ? 'hdd' : 'ssd',
  };
}

function* details(process: Process, parameters: Parameters): ProgramRun {
  const { osdid, verbose } = parameters.text;
  const cluster = requireCeph(process);
  const { ctx, host } = process;
  yield* requireMonitors(process);
  const osd = cluster.osds.find(({ id }) => id === Number(osdid));
  if (!osd) return fail(`mon_command failed - osd.${osdid} does not exist`);
  if (osd.host !== host) return fail(`OSD '${osd.id}' does not exists on host '${host}'`);
  const [version = ''] = ctx.world.os[host]?.packages['ceph-osd']?.split('-') ?? [];
  const facts: ApiObject = {
    hostname: host,
    id: osd.id,
    osd_data: `/var/lib/ceph/osd/ceph-${osd.id}`,
    osd_objectstore: 'bluestore',
    version: `${version} (${RELEASES[version.split('.')[0] ?? ''] ?? 'unknown'})`,
    ...processOf(process, osd),
    ...addressesOf(process, cluster, osd),
  };
  const device = deviceOf(process, osd);
  const returns = { kind: 'object', properties: {} } as const;
  const format = parameters.text['output-format'] ?? 'text';
  if (verbose === '1' || format !== 'text') {
    const text = { ...parameters.text, 'output-format': verbose === '1' ? 'json-pretty' : format };
    return printResult(process, { ...parameters, text }, returns, { devices: [device], osd: facts });
  }
  const { lv_size: size, creation_time: made } = device['lv-info'];
  const block = `Disk: ${device.physical_device}, Type: ${device.type}, LV Size: ${size}, LV Creation Time: ${made}`;
  return printResult(process, parameters, returns, { ...facts, block });
}

export const osdDetailsCommand: CommandDeclaration = {
  words: ['osd', 'details'],
  since: '8',
  implementedBy: 'PVE::CLI::pveceph',
  arguments: [{ name: 'osdid', type: 'string', description: 'ID of the OSD, such as 0 for osd.0.' }],
  options: [{ name: 'verbose', type: 'boolean', description: 'Print all details as JSON.' }],
  hasFormatOptions: true,
  description: "Show details of an OSD's daemon and disk.",
  run: (process, parameters) => catchPveError(process, () => details(process, parameters)),
};
