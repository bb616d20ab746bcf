/** Resolves the device names on a zpool command line (zpool_vdev.c). */

import { blockDevice } from '#simulator/os/disks/block-devices.ts';
import { normalise } from '#simulator/os/files/paths.ts';
import { isAtLeast } from '#simulator/zfs/features.ts';
import { resolveVdevSpecs } from '#simulator/zfs/vdev/parse-vdev-spec.ts';
import type { DeviceSpec, VdevSpec } from '#simulator/zfs/vdev/spec.ts';
import { rejectIfPresent } from '../../block-devices/operand.ts';
import { statFile } from '../../files.ts';
import type { Invocation } from '../openzfs/invocation.ts';
import { specErrorText } from './spec-text.ts';

/** Directories below /dev that a short name is looked up in, in this order. */
const SEARCHED = [
  ...['by-vdev', '../mapper', 'by-partlabel', 'by-partuuid', 'by-label', 'by-uuid', 'by-id', 'by-path'].map(
    (name) => normalise(`/dev/disk/${name}`),
  ),
  '/dev',
];

/** Matches the name of a dRAID distributed spare, which has no device of its own. */
const DRAID_SPARE = /^draid\d-\d+-\d+$/;

function isThere(call: Invocation, path: string): boolean {
  return blockDevice(call.ctx.world, call.host, path) !== undefined;
}

/** Resolves an argument to a path. Returns undefined for a short name that matches no device. */
function resolveDevicePath(call: Invocation, word: string): string | undefined {
  if (word.startsWith('/')) return normalise(word);
  if (word.startsWith('./') || word.startsWith('../')) return normalise(word, call.process.cwd);
  return SEARCHED.map((directory) => normalise(`${directory}/${word}`)).find((path) => isThere(call, path));
}

/** Resolves an argument to a device. Ends the command if there is none. */
function findDevice(call: Invocation, word: string): DeviceSpec {
  if (DRAID_SPARE.test(word)) return { path: word, isWholeDisk: false };
  const path = resolveDevicePath(call, word);
  if (path === undefined) {
    if (/^(?:loop|rbd|zd|zvol\/)/.test(word)) rejectIfPresent(call.process, `/dev/${word}`);
    call.err(`cannot open '${word}': no such device in /dev`);
    return call.fail('must be a full path or shorthand device name');
  }
  const device = blockDevice(call.ctx.world, call.host, path);
  if (device) return { path, isWholeDisk: device.kind === 'disk' };
  const found = statFile({ ctx: call.ctx, host: call.host, cwd: '/' }, path);
  const isUsable = !found.ok || (found.value.kind === 'file' && found.value.device?.kind !== 'character');
  if (isUsable) rejectIfPresent(call.process, path);
  if (!found.ok) return call.fail(`cannot resolve path '${word}'`);
  return call.fail(`cannot use '${word}': must be a block device or regular file`);
}

/** Parses a vdev specification. Ends the command if it is invalid. */
export function readVdevSpecs(call: Invocation, words: readonly string[]): readonly VdevSpec[] {
  const version = call.ctx.world.zfs[call.host]?.version ?? '2.4';
  const read = resolveVdevSpecs(words, (word) => findDevice(call, word), isAtLeast(version, '2.4'));
  return read.ok ? read.groups : call.fail(specErrorText(read.refusal));
}
