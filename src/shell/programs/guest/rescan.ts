/** Logic shared by `qm disk rescan` and `pct rescan`. Each tool supplies its own messages. */

import type { GuestConfig } from '#simulator/guests/config.ts';
import { guestDisks } from '#simulator/guests/disks.ts';
import type { GuestKind } from '#simulator/guests/kinds.ts';
import { configLock } from '#simulator/guests/locks.ts';
import { withUnused } from '#simulator/guests/vm-changes.ts';
import { isForNode, storagesOf } from '#simulator/storage/config.ts';
import type { Volume } from '#simulator/storage/types.ts';
import { listVolumes } from '#simulator/storage/volumes.ts';
import { waitForDelivery } from '../../cluster-wait.ts';
import type { Parameters } from '../../pve-cli/declaration.ts';
import { awaitLock } from '../../pve-cli/file-lock.ts';
import { valueOrFail } from '../../pve-cli/storage-result.ts';
import type { Process, ProgramRun } from '../../types.ts';
import { localVmids, requireUnlocked, writeGuest } from './guest-helpers.ts';

export interface Rescan {
  readonly kind: GuestKind;
  /** The storage content type of this kind of guest's volumes. */
  readonly content: Volume['content'];
  /** Updates a guest's configuration to match its volumes. Returns the same object if nothing differs. */
  readonly update: (
    config: GuestConfig,
    volumes: readonly Volume[],
    log: (line: string) => void,
  ) => GuestConfig;
  /** The prefix of each output line about a guest. */
  readonly prefix: (vmid: string) => string;
}

/** Adds the volumes that the configuration does not reference as unused disks. */
export function withUnreferenced(
  config: GuestConfig,
  volumes: readonly Volume[],
  log: (volume: string, key: string) => void,
): GuestConfig {
  let next = config;
  const named = new Set(guestDisks(config).map(({ volume }) => volume));
  for (const { id } of volumes.filter((volume) => !named.has(volume.id))) {
    const unused = withUnused(next, id);
    log(id, unused.key);
    next = unused.config;
  }
  return next;
}

/** Brings the settings of one guest, or of all on this node, up to date with the storages. */
export function* rescanGuests(process: Process, { text }: Parameters, rescan: Rescan): ProgramRun {
  const { ctx, host, out } = process;
  const { kind, content, update, prefix } = rescan;
  const isDry = text.dryrun === '1';
  yield* waitForDelivery(ctx, host);
  if (isDry) out("NOTE: running in dry-run mode, won't write changes out!\n");
  out('rescan volumes...\n');
  const volumes = storagesOf(ctx.world, host)
    .filter((storage) => !storage.isDisabled && isForNode(storage, host))
    .flatMap((storage) => valueOrFail(listVolumes(ctx.world, host, storage)))
    .filter((volume) => volume.content === content);
  for (const vmid of text.vmid === undefined ? localVmids(process, kind) : [text.vmid]) {
    yield* awaitLock(process, configLock(kind, vmid));
    const config = requireUnlocked(process, kind, vmid);
    const own = volumes.filter((volume) => volume.vmid === vmid);
    const next = update(config, own, (line) => out(`${prefix(vmid)}${line}\n`));
    if (next !== config && !isDry) writeGuest(process, kind, vmid, next);
  }
  return 0;
}
