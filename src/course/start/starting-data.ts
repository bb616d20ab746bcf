/** Notes the data that the cluster holds when the learner takes over, so that checks can look for it later. */
import type { ShellWorld, StartingData } from '#shell/types.ts';
import { lastHeartbeatMsIn } from '#simulator/os/disks/guest-image.ts';
import { treeOfImage } from '#simulator/os/disks/image-files.ts';
import { byteLength, overwriteContent, zeroContent } from '#simulator/os/files/content.ts';
import { HEARTBEAT_BYTES, HEARTBEAT_FILE } from '#simulator/os/guest-workload.ts';
import { isHeartbeatAreaIntact } from '#simulator/os/heartbeat-area.ts';
import { systemSeedsOf } from './disk-content.ts';
import { identityOf, type StoredFile, storedFiles } from './stored-files.ts';

/** Matches the path of a VM's disk, such as `tank/vm-100-disk-0` or `/images/100/vm-100-disk-0.raw`. */
const VM_DISK = /\/(?:vm|base)-(\d+)-disk-\d+(?:\.\w+)?$/;

/** Matches container and root datasets. Their files are ignored, because guests and the operating system change them. */
const MANAGED_DATASET = /\/(ROOT\/|(subvol|basevol)-\d+-)/;

/** The files in the pools, except those of guests and of the operating system. */
export function poolFilesOf(world: ShellWorld): StartingData['files'] {
  return Object.entries(world.zfs).flatMap(([node, { pools }]) =>
    Object.values(pools)
      .flatMap(({ state, content }) => (state === 'destroyed' ? [] : Object.entries(content.datasets)))
      .filter(([name]) => !MANAGED_DATASET.test(name))
      .flatMap(([name, { guid, head }]) =>
        Object.entries(head.objects)
          .filter(([path, { kind }]) => kind === 'file' && !VM_DISK.test(`/${path}`))
          .map(([path, object]) => ({
            node,
            path: `${name}/${path}`,
            identity: identityOf(guid, object),
            content: object.content,
          })),
      ),
  );
}

function earlierSizesOf(disk: string, stored: readonly StoredFile[]): number[] {
  const seeds = systemSeedsOf(disk);
  const sizes = stored
    .filter(({ form, content }) => form !== 'live' && byteLength(content) < byteLength(disk))
    .filter(({ content }) => systemSeedsOf(content).some((seed) => seeds.includes(seed)))
    .map(({ content }) => byteLength(content));
  return [...new Set(sizes)];
}

/** The copy of its disk that each VM is running from, or else the one that it wrote to last. */
function systemDisksOf(world: ShellWorld, stored: readonly StoredFile[]): StartingData['disks'] {
  const written = stored.flatMap(({ host, path, content, form }) => {
    const vmid = form === 'live' ? VM_DISK.exec(path)?.[1] : undefined;
    if (vmid === undefined || treeOfImage(content)) return [];
    // A guest's writes are applied lazily, so its disk may hold only the operating system so far.
    const isInstalled = vmid in world.guests.answering && systemSeedsOf(content).includes(Number(vmid));
    const writtenAtMs = lastHeartbeatMsIn(world, content) ?? (isInstalled ? 0 : undefined);
    if (writtenAtMs === undefined) return [];
    const disk = {
      writtenAtMs,
      isHeartbeatAreaIntact: isHeartbeatAreaIntact(content),
      content: overwriteContent(content, 0, zeroContent(HEARTBEAT_BYTES)),
      earlierSizesBytes: earlierSizesOf(content, stored),
    };
    // For the same reason, the replica that a VM has failed over to may look older than the disk that it left behind.
    const isInUse = host !== undefined && world.zfs[host]?.writers?.[path] !== undefined;
    return [{ vmid, disk, usedAtMs: isInUse ? world.kernel.nowMs : writtenAtMs }];
  });
  return Object.fromEntries(
    written.toSorted((one, other) => one.usedAtMs - other.usedAtMs).map(({ vmid, disk }) => [vmid, disk]),
  );
}

function containersOf(stored: readonly StoredFile[]): StartingData['containers'] {
  const containers: Record<string, string[]> = {};
  for (const { path, identity, form } of stored) {
    const vmid = form === 'live' && path.endsWith(HEARTBEAT_FILE) && /\/subvol-(\d+)-/.exec(path)?.[1];
    if (vmid && identity) containers[vmid] = [...(containers[vmid] ?? []), identity];
  }
  return containers;
}

export function startingDataOf(world: ShellWorld): StartingData {
  const stored = storedFiles(world);
  return { files: poolFilesOf(world), disks: systemDisksOf(world, stored), containers: containersOf(stored) };
}
