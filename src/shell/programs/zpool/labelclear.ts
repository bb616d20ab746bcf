import { blockDevice } from '#simulator/os/disks/block-devices.ts';
import { clearLabelAt, type LabelUse, labelUse } from '#simulator/zfs/pool/labelclear.ts';
import { isOpenedByPool } from '#simulator/zfs/pool/labels.ts';
import { partitionPath } from '#simulator/zfs/vdev/names.ts';
import { rejectIfPresent } from '../../block-devices/operand.ts';
import { syncProgram } from '../../sync-program.ts';
import type { Subcommand } from '../openzfs/declaration.ts';
import type { Invocation } from '../openzfs/invocation.ts';

/** Resolves the path to open. A short name is looked up in /dev and, for a whole disk, means its first partition. */
function labelPath(call: Invocation, word: string): string {
  const path = word.startsWith('/') ? word : `/dev/${word}`;
  const device = blockDevice(call.ctx.world, call.host, path);
  if (!device) {
    rejectIfPresent(call.process, path);
    if (word.startsWith('/')) call.fail(`failed to open ${path}: No such file or directory`);
    call.fail(`failed to find device ${word}, try specifying absolute path instead`);
  }
  const part = partitionPath(path);
  const isWhole = device.kind === 'disk' && !word.startsWith('/');
  return isWhole && blockDevice(call.ctx.world, call.host, part) ? part : path;
}

const MEMBER: Readonly<Partial<Record<LabelUse['state'], string>>> = {
  active: 'ACTIVE',
  spare: 'SPARE',
  cache: 'L2CACHE',
};

/** Fails for a device that belongs to a pool. `-f` overrides this unless an imported pool has the device open. */
function failInUse(call: Invocation, path: string, { state, pool }: LabelUse, isForced: boolean): never {
  const member = MEMBER[state];
  if (member !== undefined) {
    const advice = isForced ? '. Offline the disk first to clear its label.' : '';
    call.fail(`${path} is a member (${member}) of pool "${pool}"${advice}`);
  }
  const kind = state === 'exported' ? 'exported' : 'potentially active';
  return call.fail(
    `use '-f' to override the following error:\n${path} is a member of ${kind} pool "${pool}"`,
  );
}

function clearLabel(call: Invocation): number {
  const given = call.options();
  const [device, ...more] = given.operands;
  if (device === undefined) call.usage('missing vdev name');
  if (more.length > 0) call.usage('too many arguments');
  const path = labelPath(call, device);
  const use = labelUse(call.ctx.world, call.host, path);
  if (use === undefined) call.fail(`failed to read label from ${path}`);
  const isOpen = MEMBER[use.state] !== undefined && isOpenedByPool(call.ctx.world, call.host, path);
  const isFree = use.state === 'destroyed' || (given.has('f') && !isOpen);
  if (!isFree) failInUse(call, path, use, given.has('f'));
  clearLabelAt(call.ctx, call.host, path);
  return 0;
}

export const labelclear: Subcommand = {
  name: 'labelclear',
  synopsis: ['labelclear [-f] <vdev>'],
  options: { short: 'f' },
  run: (call) => syncProgram(() => clearLabel(call)),
};
