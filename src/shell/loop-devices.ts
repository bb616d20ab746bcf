/** Device names and usage of disk images that are mounted by a running container or by the user. */
import { mappedContent } from '#simulator/ceph/on-demand.ts';
import type { World } from '#simulator/cluster.ts';
import { guestConfig } from '#simulator/guests/config.ts';
import { attachedDisks } from '#simulator/guests/disks.ts';
import { ext4Space } from '#simulator/os/disks/disk-file-systems.ts';
import { treeOfImage } from '#simulator/os/disks/image-files.ts';
import { byteLength } from '#simulator/os/files/content.ts';
import { findVolume } from '#simulator/storage/volumes.ts';

interface MountedImage {
  /** `/dev/loop0`, or `/dev/rbd0` on Ceph, numbered in the order of opening. */
  readonly device: string;
  readonly usedBytes: number;
  readonly freeBytes: number;
}

/** Backing devices or files of the running containers' volumes, with each root file system first. */
function containerDevices(world: World, host: string): readonly string[] {
  const running = Object.values(world.guests.running[host] ?? {}).filter(({ type }) => type === 'lxc');
  return running.flatMap(({ vmid }) => {
    const disks = attachedDisks(guestConfig(world, host, 'lxc', vmid) ?? {});
    const rootFirst = disks.toSorted((a, b) => Number(b.key === 'rootfs') - Number(a.key === 'rootfs'));
    return rootFirst.flatMap(({ volume }) => {
      const found = findVolume(world, host, volume);
      return found.ok ? (found.value.device ?? found.value.path) : [];
    });
  });
}

/**
 * Returns the device name and space usage of the file system in an image file or on a Ceph block device. Returns
 * undefined if `path` holds no file system.
 */
export function mountedImage(world: World, host: string, path: string): MountedImage | undefined {
  const { files = {}, binds = [] } = world.os[host] ?? {};
  const onCeph = mappedContent(world, path);
  const contentAt = (imagePath: string) =>
    onCeph === undefined ? files[imagePath]?.content : mappedContent(world, imagePath);
  const content = contentAt(path) ?? '';
  const tree = treeOfImage(content);
  if (!tree) return undefined;
  const open = [...containerDevices(world, host), ...binds.map(({ source }) => source), path].filter(
    (image) => treeOfImage(contentAt(image) ?? ''),
  );
  const number = [...new Set(open)].indexOf(path);
  return {
    device: `/dev/${onCeph === undefined ? 'loop' : 'rbd'}${number}`,
    ...ext4Space(Object.values(tree.files), byteLength(content)),
  };
}
