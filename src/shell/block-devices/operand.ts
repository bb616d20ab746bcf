/**
 * Resolves a command-line operand to a device. Disk programs get their devices here, so that none of them calls a path
 * missing that exists, or reports an empty device whose content the simulator cannot read.
 */
import type { Disk } from '#simulator/hardware/types.ts';
import { piecesOf } from '#simulator/os/files/content.ts';
import { normalise } from '#simulator/os/files/paths.ts';
import { volumeAt } from '#simulator/zfs/dataset/volume-device.ts';
import { statFile } from '../files.ts';
import { NotSimulated } from '../not-simulated.ts';
import type { Process } from '../types.ts';
import { type BlockNode, blockNode, fileNode } from './nodes.ts';

/**
 * Call this just before reporting that a path does not exist.
 * @throws NotSimulated if it exists, here or on a real host
 */
export function rejectIfPresent(process: Process, typed: string): void {
  const found = statFile(process, typed);
  if (found.ok || found.errno === 'ENOTSIM') throw new NotSimulated(typed);
}

/**
 * The block device at this path or behind this link; undefined for anything else.
 * @throws NotSimulated for a device that only a real host has
 */
export function nodeNamed(process: Process, typed: string): BlockNode | undefined {
  const { ctx, host, cwd } = process;
  const node = blockNode(ctx.world, host, normalise(typed, cwd));
  if (node) return node;
  const found = statFile(process, typed);
  if (!found.ok && found.errno === 'ENOTSIM') throw new NotSimulated(typed);
  return found.ok ? blockNode(ctx.world, host, found.value.path) : undefined;
}

/**
 * The whole disk at this path; undefined if the path does not exist.
 * @throws NotSimulated for anything else, because only disks have partition tables here
 */
export function diskNamed(process: Process, typed: string): Disk | undefined {
  const node = nodeNamed(process, typed);
  if (node?.type === 'disk' && node.disk) return node.disk;
  rejectIfPresent(process, typed);
  return undefined;
}

const isBlank = (content: string): boolean => piecesOf(content).every(({ kind }) => kind === 'zero');

/**
 * The device or image file whose signatures a program looks for; undefined if the path does not exist.
 * @throws NotSimulated for a file or ZFS volume that holds data without a known signature, such as a guest's disk
 */
export function probedNode(process: Process, typed: string): BlockNode | undefined {
  const { ctx, host } = process;
  const node = nodeNamed(process, typed);
  if (node) {
    if (isBlank(volumeAt(ctx.world, host, node.path)?.volume.content ?? '')) return node;
  } else {
    const found = statFile(process, typed);
    const file = found.ok && fileNode(ctx.world, host, found.value.path, typed);
    if (file && (file.contents || isBlank(found.value.content))) return file;
  }
  rejectIfPresent(process, typed);
  return undefined;
}
