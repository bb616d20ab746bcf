/** Checks of one host: power, services, packages and files. */

import { readText } from '#simulator/ha/live/files.ts';
import type { Partition } from '#simulator/hardware/types.ts';
import { printableText } from '#simulator/os/files/content-text.ts';
import { normalise } from '#simulator/os/files/paths.ts';
import { unitName } from '#simulator/os/unit-table.ts';
import { unitState } from '#simulator/os/units.ts';
import { resolveLinks } from '#simulator/pmxcfs/paths.ts';
import { isEventOfType } from '#simulator/story/event-steps.ts';
import { mountAt } from '#simulator/zfs/dataset/mounts.ts';
import { poolByName, poolNameOf } from '#simulator/zfs/pool-state.ts';
import type { World } from '../exercise.ts';
import { hasPackage, isCutOff, isOff, isRunning, isUp } from '../facts/cluster.ts';
import { hasHappened } from '../facts/since-start.ts';
import { defineCheck } from './define.ts';

const CLUSTER_MOUNT = '/etc/pve/';
const LINKS_MAX = 8;

/** Returns a file's content, without the side effects of a normal read, such as ZFS repairing a block. */
export function fileContent(
  world: World,
  host: string,
  path: string,
  linksLeft = LINKS_MAX,
): string | undefined {
  if (path.startsWith(CLUSTER_MOUNT))
    return readText(world, host, resolveLinks(host, path.slice(CLUSTER_MOUNT.length), true));
  const mounted = mountAt(world, host, path);
  if (mounted) {
    const { dataset: name, snapshot } = mounted.mount;
    const dataset = poolByName(world, host, poolNameOf(name))?.content.datasets[name];
    const tree = snapshot ? dataset?.snapshots.find((one) => one.name === snapshot)?.tree : dataset?.head;
    return tree?.objects[mounted.below]?.content;
  }
  const file = world.os[host]?.files[path];
  if (file?.kind === 'symlink' && linksLeft > 0)
    return fileContent(world, host, normalise(file.content, `${path}/..`), linksLeft - 1);
  return file?.kind === 'file' ? file.content : undefined;
}

export const HOST_CHECKS = {
  'powered-off': defineCheck({
    parameters: { host: 'host' },
    holds: (world, { host }) => isOff(world, host),
    evidence: [],
    part: 'host',
    isLocal: true,
  }),
  'lost-power': defineCheck({
    parameters: { host: 'host' },
    holds: (world, { host }) =>
      world.events.some(
        (event) =>
          isEventOfType(event, 'hardware.power-off') &&
          event.host === host &&
          event.data.reason !== 'shutdown',
      ),
    evidence: [],
    isLocal: true,
  }),
  'host-up': defineCheck({
    parameters: { host: 'host' },
    holds: (world, { host }) => isUp(world, host),
    evidence: ['uptime'],
    part: 'host',
  }),
  rebooted: defineCheck({
    parameters: { host: 'host' },
    holds: (world, { host }) => isUp(world, host) && hasHappened(world, 'os.booted', host),
    evidence: [],
  }),
  isolated: defineCheck({
    parameters: { host: 'host' },
    holds: (world, { host }) => isCutOff(world, host),
    evidence: [],
    part: 'link',
    isLocal: true,
  }),
  'service-runs': defineCheck({
    parameters: { host: 'host', unit: 'text' },
    holds: (world, { host, unit }) => isRunning(world, host, unitName(unit)),
    evidence: ['systemctl status'],
    part: 'host',
    isLocal: true,
  }),
  'service-enabled': defineCheck({
    parameters: { host: 'host', unit: 'text' },
    holds: (world, { host, unit }) => unitState(world, host, unitName(unit))?.enabled === true,
    evidence: ['systemctl status'],
    part: 'host',
    isLocal: true,
  }),
  'package-installed': defineCheck({
    parameters: { host: 'host', name: 'text' },
    holds: (world, { host, name }) => hasPackage(world, host, name),
    evidence: ['dpkg -l'],
    part: 'host',
    isLocal: true,
  }),
  'file-exists': defineCheck({
    parameters: { host: 'host', path: 'text' },
    holds: (world, { host, path }) => fileContent(world, host, normalise(path, '/root')) !== undefined,
    evidence: ['ls'],
    isLocal: true,
  }),
  'partitions-copied': defineCheck({
    parameters: { host: 'host', disk: 'text', from: 'text' },
    holds: (world, { host, disk, from }) => {
      const [copy = [], original = []] = [disk, from].map(
        (name) => world.hardware.hosts[host]?.disks.find(({ device }) => device === name)?.table?.partitions,
      );
      const hasCopy = ({ number, sectors, guid }: Partition) =>
        copy.some((other) => other.number === number && other.sectors === sectors && other.guid !== guid);
      return original.length > 0 && original.every(hasCopy);
    },
    evidence: [],
  }),
  'file-contains': defineCheck({
    parameters: { host: 'host', path: 'text', text: 'text' },
    holds: (world, { host, path, text }) =>
      printableText(fileContent(world, host, normalise(path, '/root')) ?? '').includes(text),
    evidence: ['cat'],
    isLocal: true,
  }),
};
