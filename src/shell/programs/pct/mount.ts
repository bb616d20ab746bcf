/** `pct mount` and `unmount`: mount a container's file systems on its host. */

import type { GuestConfig } from '#simulator/guests/config.ts';
import { attachedDisks } from '#simulator/guests/disks.ts';
import { CT } from '#simulator/guests/kinds.ts';
import { configLock } from '#simulator/guests/locks.ts';
import { bind, unbind } from '#simulator/os/files/binds.ts';
import type { BindMount } from '#simulator/os/types.ts';
import { optionProperties } from '#simulator/settings/guest-options.ts';
import { waitForDelivery } from '../../cluster-wait.ts';
import type { CommandDeclaration } from '../../pve-cli/declaration.ts';
import { catchPveError, fail } from '../../pve-cli/errors.ts';
import { awaitLock } from '../../pve-cli/file-lock.ts';
import type { Process, ProgramRun } from '../../types.ts';
import { requireGuest, requireUnlocked, vmidArgument, writeGuest } from '../guest/guest-helpers.ts';
import { openContainer, requireVolumes } from './mounts.ts';

const LOCK = 'mounted';

/**
 * The bind mounts to create on the host, root directory first.
 * @throws PveError if the root disk is missing
 */
function bindMountsOf(process: Process, vmid: string, config: GuestConfig): readonly BindMount[] {
  const { root, mounts } =
    openContainer(process, vmid, config) ??
    fail(`no such volume '${optionProperties('rootfs', config.rootfs).volume}'`);
  const at = `/var/lib/lxc/${vmid}/rootfs`;
  return [{ at, source: root }, ...mounts.map((mount) => ({ ...mount, at: at + mount.at }))];
}

function* mount(process: Process, vmid: string): ProgramRun {
  const { ctx, host } = process;
  yield* awaitLock(process, configLock(CT, vmid));
  yield* waitForDelivery(ctx, host);
  const config = requireUnlocked(process, CT, vmid);
  requireVolumes(process, attachedDisks(config));
  const bindMounts = bindMountsOf(process, vmid, config);
  writeGuest(process, CT, vmid, { ...config, lock: LOCK });
  for (const bindMount of bindMounts) bind(ctx, host, bindMount);
  process.out(`mounted CT ${vmid} in '/var/lib/lxc/${vmid}/rootfs'\n`);
  return 0;
}

function* unmount(process: Process, vmid: string): ProgramRun {
  const { ctx, host } = process;
  yield* awaitLock(process, configLock(CT, vmid));
  yield* waitForDelivery(ctx, host);
  const { lock, ...config } = requireGuest(process, CT, vmid);
  for (const { at } of bindMountsOf(process, vmid, config).toReversed()) unbind(ctx, host, at);
  if (lock === undefined) fail(`no lock found trying to remove '${LOCK}'  lock`);
  if (lock !== LOCK) fail(`found lock '${lock}' trying to remove '${LOCK}' lock`);
  writeGuest(process, CT, vmid, config);
  return 0;
}

function command(
  word: string,
  description: string,
  run: (process: Process, vmid: string) => ProgramRun,
): CommandDeclaration {
  return {
    words: [word],
    implementedBy: 'PVE::CLI::pct',
    arguments: [vmidArgument(CT)],
    options: [],
    description,
    run: (process, { text: { vmid = '' } }) => catchPveError(process, () => run(process, vmid)),
  };
}

export const mountCommands: readonly CommandDeclaration[] = [
  command(
    'mount',
    "Mount a container's file system on this node. The container stays locked until pct unmount.",
    mount,
  ),
  command('unmount', "Unmount a container's file system after pct mount, and remove the lock.", unmount),
];
