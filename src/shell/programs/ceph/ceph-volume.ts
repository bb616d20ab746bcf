/** `ceph-volume lvm list`: shows the logical volume and disk of each OSD on this host (Ceph 19). */
import type { World } from '#simulator/cluster.ts';
import { findDisk } from '#simulator/hardware/disks.ts';
import { groupOn } from '#simulator/os/disks/logical-volumes.ts';
import { syncProgram } from '../../sync-program.ts';
import type { Process, Program } from '../../types.ts';

interface OsdVolume {
  readonly id: number;
  /** The disk's device path, e.g. `/dev/sdb`. */
  readonly device: string;
  /** The logical volume's path: `/dev/ceph-…/osd-block-…`. */
  readonly path: string;
  /** The volume's `ceph-volume` tags as name-value pairs. */
  readonly tags: readonly (readonly [string, string])[];
}

/** The host's OSDs whose disks are present, sorted by ID. */
function osdVolumes(world: World, host: string): readonly OsdVolume[] {
  const osds = Object.values(world.ceph).flatMap((cluster) =>
    cluster.osds.map((osd) => ({ ...osd, fsid: cluster.fsid })),
  );
  const own = osds.filter((osd) => osd.host === host).toSorted((a, b) => a.id - b.id);
  return own.flatMap(({ id, fsid, device }): OsdVolume[] => {
    const disk = findDisk(world, host, device);
    const group = disk && !disk.isPulled ? groupOn(disk) : undefined;
    const volume = group?.volumes[0];
    if (!group || !volume) return [];
    const path = `/dev/${group.name}/${volume.name}`;
    const tags = [
      ['block device', path],
      ['block uuid', volume.uuid],
      ['cephx lockbox secret', ''],
      ['cluster fsid', fsid],
      ['cluster name', 'ceph'],
      ['crush device class', ''],
      ['encrypted', '0'],
      ['osd fsid', volume.name.replace('osd-block-', '')],
      ['osd id', String(id)],
      ['osdspec affinity', ''],
      ['type', 'block'],
      ['vdo', '0'],
      ['devices', `/dev/${device}`],
    ] as const;
    return [{ id, device: `/dev/${device}`, path, tags }];
  });
}

const HEADING_WIDTH = 20;

/** Formats an OSD's heading: its name centred in a line of equals signs. */
function heading(id: number): string {
  const title = ` osd.${id} `;
  const left = Math.floor((HEADING_WIDTH - title.length) / 2);
  return `${'='.repeat(left)}${title}`.padEnd(HEADING_WIDTH, '=');
}

function osdText({ id, path, tags }: OsdVolume): string {
  const lines = tags.map(([name, value]) => `\n      ${name.padEnd(25)} ${value}`);
  return `\n\n${heading(id)}\n\n  ${'[block]'.padEnd(13)} ${path}\n${lines.join('')}`;
}

function list({ ctx, host, out, err }: Process, wanted: string | undefined): number {
  const volumes = osdVolumes(ctx.world, host).filter(
    ({ device, path }) => wanted === undefined || [device, path, path.replace('/dev/', '')].includes(wanted),
  );
  if (volumes.length === 0) {
    err('No valid Ceph lvm devices found\n');
    return 1;
  }
  out(`${volumes.map(osdText).join('')}\n`);
  return 0;
}

export const cephVolume: Program = {
  name: 'ceph-volume',
  directory: '/usr/sbin',
  availability: { role: 'pve' },
  summary: { de: 'Ceph-OSDs und ihre Disks auflisten', en: 'list Ceph OSDs and their disks' },
  run: (process) =>
    syncProgram(() => {
      const [first, second, wanted, ...more] = process.args;
      if (first === 'lvm' && second === 'list' && more.length === 0 && !wanted?.startsWith('-'))
        return list(process, wanted);
      process.err(`ceph-volume ${process.args.join(' ')}: not simulated yet\n`);
      return 1;
    }),
  complete: (_, words) => [{ text: words.length > 2 ? 'list' : 'lvm', isFinal: true }],
};
