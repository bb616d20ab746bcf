/** System log lines of the OpenZFS kernel module and its event daemon (zed). */
import type { SimEvent } from '../kernel/types.ts';
import { ioErrorLine } from '../os/disks/disk-log.ts';
import { isDuringBoot } from '../os/kernel-log.ts';
import { kernelLine, type LogLine, type LogTable, PRIORITY } from '../os/log-line.ts';
import { isVersionAtLeast } from '../os/version-order.ts';
import './events.ts';
import type { EventRequest } from './kernel-event-types.ts';
import type { ZfsWorld } from './types.ts';
import { requestCodes } from './views/event-pairs.ts';

type PostedEvent = SimEvent<'zfs.kernel-event'>;

/** The read of the first label with which ZFS probes a device. */
const PROBE = { type: 1, offsetBytes: 270_336, sizeBytes: 8192, flags: 0xb02c1 } as const;

function failedRequestLines({ host = '', data }: PostedEvent, world: ZfsWorld): LogLine[] {
  const { device, request } = data.log ?? {};
  const zio = ({ type, offsetBytes, sizeBytes, flags }: Record<keyof typeof PROBE, number>) => {
    const radix = isVersionAtLeast(world.zfs[host]?.version ?? '', '2.2') ? 10 : 16;
    return kernelLine(
      `zio pool=${data.pool} vdev=${device?.path} error=5 type=${type} offset=${offsetBytes} size=${sizeBytes} flags=${flags.toString(radix)}`,
      PRIORITY.warning,
    );
  };
  if (device && data.class === 'resource.fs.zfs.removed') return [zio(PROBE)];
  if (!device?.disk || request?.error !== 'io' || !request.place) return [];
  const offsetBytes = device.disk.startBytes + request.place.offsetBytes;
  return [
    ioErrorLine(world.os[host], { disk: device.disk.name, type: request.type, offsetBytes }),
    zio({ ...requestCodes(request), ...request.place }),
  ];
}

function requestFields(request: EventRequest): string[] {
  const { priority, error, flags } = requestCodes(request);
  const { objectSet, object, level, block } = request.block;
  return [
    ...(request.place ? [`size=${request.place.sizeBytes} offset=${request.place.offsetBytes}`] : []),
    `priority=${priority} err=${error} flags=0x${flags.toString(16)}`,
    `bookmark=${objectSet}:${object}:${level}:${block}`,
  ];
}

/** The line of zed's `all-syslog.sh`, which runs as a new process for each event. */
function daemonLines({ data: { id, class: eventClass, pool, log } }: PostedEvent): LogLine[] {
  if (log?.daemonPid === undefined) return [];
  const { device, request, poolState, daemonPid } = log;
  const fields = [
    `eid=${id} class=${eventClass.replace(/.*\./, '')} pool='${pool}'`,
    ...(device ? [`vdev=${device.path.replace(/.*\//, '')}`] : []),
    ...(poolState === 'active' ? [] : [`pool_state=${poolState.toUpperCase()}`]),
    ...(device && !eventClass.startsWith('ereport') ? [`vdev_state=${device.state.toUpperCase()}`] : []),
    ...(request ? requestFields(request) : []),
  ];
  const text = fields.join(' ');
  return [{ identifier: 'zed', pid: daemonPid + id, unit: 'zfs-zed', priority: PRIORITY.notice, text }];
}

export const zfsLog: LogTable<ZfsWorld> = {
  'os.unit-started': (event, world) => {
    const { host = '' } = event;
    const running = world.zfs[host]?.version;
    if (event.data.unit !== 'systemd-udevd' || !running || !isDuringBoot(world, event)) return [];
    const installed = world.os[host]?.packages['zfsutils-linux'];
    const version = installed?.startsWith(running) ? installed : running;
    const text = `ZFS: Loaded module v${version}, ZFS pool version 5000, ZFS filesystem version 5`;
    return [kernelLine(text, PRIORITY.notice)];
  },
  'zfs.kernel-event': (event, world) => [...failedRequestLines(event, world), ...daemonLines(event)],
  'zfs.limit-ignored': ({ data: { parameter, usedBytes } }) => [
    kernelLine(`WARNING: ignoring tunable ${parameter} (using ${usedBytes} instead)`, PRIORITY.warning),
  ],
  'zfs.pool-suspended': ({ data: { pool } }) => [
    kernelLine(
      `WARNING: Pool '${pool}' has encountered an uncorrectable I/O failure and has been suspended.`,
      PRIORITY.warning,
    ),
  ],
};
