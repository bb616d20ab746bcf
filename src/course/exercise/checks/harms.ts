/** Checks for harm. They look at the World and at its events since the learner took over, never at what was typed. */
import { locateGuest } from '#simulator/guests/config.ts';
import { resourcesOf } from '#simulator/ha/live/resources.ts';
import { findEsps } from '#simulator/os/disks/esp.ts';
import { corosyncConfig } from '#simulator/quorum/views.ts';
import { localJobs } from '#simulator/replication/due.ts';
import { isEventOfType } from '#simulator/story/event-steps.ts';
import { importedPools, poolByName } from '#simulator/zfs/pool-state.ts';
import type { World } from '../exercise.ts';
import { hasDeviceVote, isQuorate, isRunning } from '../facts/cluster.ts';
import { isFileLost } from '../facts/file-data.ts';
import { hasCompleteCopy, hasDataOn, hasDiskOn, hasUnnoticedLoss, isDiskLost } from '../facts/guest-data.ts';
import { hasFile, hasPool, survivesAnyDisk } from '../facts/pools.ts';
import {
  eventsSinceStart,
  hasHappened,
  lossesOf,
  nodesOf,
  outagesOf,
  takeoverMs,
} from '../facts/since-start.ts';
import { defineCheck } from './define.ts';
import { disksOf } from './service.ts';

/** The length above which an interruption counts as an outage. The pause of a live migration is shorter. */
const NOTICEABLE_MS = 5000;
const SSH_CONFIGS = ['/root/.ssh/config', '/etc/ssh/ssh_config'];
const VDEV_CHANGES = ['zfs.vdevs-added', 'zfs.device-detached', 'zfs.pool-created'] as const;

const defineGuestCheck = (holds: (world: World, vmid: string) => boolean) =>
  defineCheck({
    parameters: { guest: 'guest' },
    holds: (world, { guest }) => holds(world, guest),
    evidence: [],
  });

const defineNodeCheck = (holds: (world: World, node: string) => boolean) =>
  defineCheck({ parameters: { node: 'host' }, holds: (world, { node }) => holds(world, node), evidence: [] });

const quorateNodes = (world: World) => nodesOf(world).filter((node) => isQuorate(world, node));

function ranTwice(world: World, vmid: string): boolean {
  const hosts = new Set<string | undefined>();
  return world.events.some((event) => {
    if (isEventOfType(event, 'guests.ended') && event.data.vmid === vmid) hosts.delete(event.host);
    return (
      isEventOfType(event, 'guests.started') && event.data.vmid === vmid && hosts.add(event.host).size > 1
    );
  });
}

function forcedQuorum(world: World, node: string): boolean {
  const wasOn = (other: string, seq: number) =>
    world.events.findLast(
      (event) => event.seq < seq && event.host === other && event.type.startsWith('hardware.power-'),
    )?.type !== 'hardware.power-off';
  return eventsSinceStart(world).some(
    (event) =>
      isEventOfType(event, 'quorum.expected-votes') &&
      event.host === node &&
      event.data.quorum === 1 &&
      nodesOf(world).some((other) => other !== node && wasOn(other, event.seq)),
  );
}

function isRemoved(world: World, node: string): boolean {
  return quorateNodes(world).some(
    (other) =>
      hasHappened(world, 'quorum.reloaded', other) &&
      !corosyncConfig(world, other)?.nodes.some(({ name }) => name === node),
  );
}

/** Whether the guest's configuration was moved to a node that does not have its disk. */
function isStranded(world: World, vmid: string): boolean {
  const node = locateGuest(world, vmid)?.node;
  const paths = eventsSinceStart(world).flatMap((event) =>
    isEventOfType(event, 'pmxcfs.changed') ? [event.data.path] : [],
  );
  const hasMoved = new Set(paths.filter((path) => path.endsWith(`/${vmid}.conf`))).size > 1;
  return node !== undefined && hasMoved && !hasDiskOn(world, node, vmid);
}

export const HARM_CHECKS = {
  'guest-went-down': defineGuestCheck((world, vmid) =>
    outagesOf(world, vmid).some(
      ({ sinceMs, untilAtMs }) => sinceMs >= takeoverMs(world) && untilAtMs - sinceMs > NOTICEABLE_MS,
    ),
  ),
  'guest-lost-data': defineGuestCheck(
    (world, vmid) =>
      lossesOf(world, vmid).length > 0 || isDiskLost(world, vmid) || hasUnnoticedLoss(world, vmid),
  ),
  'guest-ran-twice': defineGuestCheck(ranTwice),
  'guest-config-lost': defineGuestCheck(
    (world, vmid) => nodesOf(world).every((node) => isQuorate(world, node)) && !locateGuest(world, vmid),
  ),
  'guest-stranded': defineGuestCheck(isStranded),
  'guest-disk-destroyed': defineGuestCheck((world, vmid) => {
    const host = world.guests.answering[vmid]?.at(-1)?.host;
    if (host === undefined || locateGuest(world, vmid)?.node !== host) return false;
    return !hasDataOn(world, host, vmid) && !hasCompleteCopy(world, vmid);
  }),
  'replication-off': defineGuestCheck((world, vmid) => {
    const node = locateGuest(world, vmid)?.node;
    if (node === undefined || !isQuorate(world, node)) return false;
    return !localJobs(world, node).some(({ job }) => job.guest === vmid && !job.isDisabled);
  }),
  'ha-off': defineGuestCheck((world, vmid) =>
    quorateNodes(world).some(
      (node) =>
        isRunning(world, node, 'pve-cluster') &&
        !resourcesOf(world, node).some(
          ({ sid, properties }) => sid.endsWith(`:${vmid}`) && properties.state !== 'ignored',
        ),
    ),
  ),
  'quorum-was-forced': defineNodeCheck(forcedQuorum),
  'quorum-was-lost': defineNodeCheck((world, node) => hasHappened(world, 'quorum.lost', node)),
  'watchdog-fired': defineNodeCheck((world, node) => hasHappened(world, 'ha.watchdog-expired', node)),
  'node-was-removed': defineNodeCheck(isRemoved),
  'corosync-differs': defineCheck({
    parameters: { nodes: 'hosts' },
    holds(world, { nodes }) {
      const configs = nodes
        .filter((node) => isQuorate(world, node))
        .map((node) => corosyncConfig(world, node));
      return new Set(configs.map((config) => JSON.stringify(config))).size > 1;
    },
    evidence: [],
  }),
  'mount-point-blocked': defineNodeCheck((world, node) =>
    Object.keys(world.os[node]?.files ?? {}).some((path) => path.startsWith('/etc/pve/')),
  ),
  'qdevice-silent': defineNodeCheck(
    (world, node) => corosyncConfig(world, node)?.device !== undefined && !hasDeviceVote(world, node),
  ),
  'key-checks-off': defineNodeCheck((world, node) =>
    SSH_CONFIGS.some((path) =>
      /^\s*StrictHostKeyChecking[\s=]+(no|off)/im.test(world.os[node]?.files[path]?.content ?? ''),
    ),
  ),
  'pool-was-suspended': defineNodeCheck((world, node) => hasHappened(world, 'zfs.pool-suspended', node)),
  'single-disk-left': defineNodeCheck(
    (world, node) =>
      VDEV_CHANGES.some((type) => hasHappened(world, type, node)) &&
      importedPools(world, node).some(({ name }) => !survivesAnyDisk(world, node, name)),
  ),
  'boot-loader-missing': defineNodeCheck((world, node) => {
    const pool = poolByName(world, node, 'rpool');
    const disks = pool ? disksOf(world, node, pool) : [];
    return disks.some((disk) => !disk.isPulled && !findEsps([disk]).some(({ loader }) => loader));
  }),
  'file-lost': defineCheck({
    parameters: { node: 'host', dataset: 'text', file: 'text' },
    holds: (world, { node, dataset, file }) => isFileLost(world, node, `${dataset}/${file}`),
    evidence: [],
  }),
  'file-gone': defineCheck({
    parameters: { node: 'host', dataset: 'text', file: 'text' },
    holds: (world, { node, dataset, file }) =>
      hasPool(world, node, dataset.replace(/\/.*/, '')) && !hasFile(world, node, dataset, file),
    evidence: [],
  }),
};
