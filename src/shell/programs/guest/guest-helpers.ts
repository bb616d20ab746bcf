/** Helpers shared by `qm` and `pct`: the VMID argument, precondition checks, HA lookups and configuration writes. */

import {
  clusterGuests,
  type GuestConfig,
  guestConfigFile,
  guestDigest,
  guestPath,
} from '#simulator/guests/config.ts';
import { formatGuestConfigFile, type GuestConfigFile } from '#simulator/guests/config-text.ts';
import type { GuestKind } from '#simulator/guests/kinds.ts';
import { configLock } from '#simulator/guests/locks.ts';
import { missingConfigText } from '#simulator/guests/texts.ts';
import { isManagedResource } from '#simulator/ha/live/node-guests.ts';
import { type Resource, resourcesOf } from '#simulator/ha/live/resources.ts';
import { lockTimeoutText } from '#simulator/os/locks.ts';
import { isPveAtLeast } from '#simulator/os/version-order.ts';
import { databaseErrorOf, hasQuorum, isWritable, writeErrorText } from '#simulator/pmxcfs/cluster-status.ts';
import { commitFile, commitRemoval } from '#simulator/pmxcfs/replicate.ts';
import { isOn } from '#simulator/settings/values.ts';
import { removeGuestAccess } from '../../access/remove-guest.ts';
import type { OptionDeclaration } from '../../pve-cli/declaration.ts';
import { fail } from '../../pve-cli/errors.ts';
import { awaitLock } from '../../pve-cli/file-lock.ts';
import type { Process, ProgramRun, Resume, Wait } from '../../types.ts';

const NEW_GUEST_TIMEOUT_S = 5;

type HostContext = Pick<Process, 'ctx' | 'host'>;

/** Returns the VMIDs of this node's guests of the given kind, in order. */
export function localVmids({ ctx, host }: HostContext, kind: GuestKind): string[] {
  return clusterGuests(ctx.world, host)
    .filter(({ node, type }) => node === host && type === kind.type)
    .map(({ vmid }) => vmid);
}

/** What help texts call a guest of this kind. Messages use `kind.noun`, which is `CT` for a container. */
export function guestWord({ type }: GuestKind): string {
  return type === 'qemu' ? 'VM' : 'container';
}

/** The argument that names a guest. */
export function vmidArgument(kind: GuestKind) {
  return {
    name: 'vmid',
    type: 'integer',
    minimum: 100,
    maximum: 999_999_999,
    candidates: (where: HostContext) => localVmids(where, kind),
    description: `ID of a ${guestWord(kind)} on this node.`,
  } as const;
}

/**
 * Returns the parsed configuration file of a guest.
 * @throws PveError if the guest is not on this node
 */
export function requireConfigFile(
  { ctx, host }: HostContext,
  kind: GuestKind,
  vmid: string,
): GuestConfigFile {
  return guestConfigFile(ctx.world, host, kind.type, vmid) ?? fail(missingConfigText(host, kind, vmid));
}

/**
 * Returns the settings of a guest.
 * @throws PveError if the guest is not on this node
 */
export function requireGuest(where: HostContext, kind: GuestKind, vmid: string): GuestConfig {
  return requireConfigFile(where, kind, vmid).config;
}

/**
 * Returns the settings of a guest.
 * @throws PveError if the guest is locked
 */
export function requireUnlocked(where: HostContext, kind: GuestKind, vmid: string): GuestConfig {
  const config = requireGuest(where, kind, vmid);
  return config.lock === undefined ? config : fail(`${kind.noun} is locked (${config.lock})`);
}

/** Throws a `PveError` that begins with `refusal` if the guest is protected. */
export function requireUnprotected({ protection }: GuestConfig, refusal: string): void {
  if (isOn(protection)) fail(`${refusal} - protection mode enabled`);
}

const DIGEST_MISMATCH_MESSAGES = {
  qemu: 'checksum mismatch (file change by other user?)',
  lxc: 'detected modified configuration - file changed by other user? Try again.',
  openvz: '',
} as const;

/**
 * Guards against concurrent changes to a guest's configuration.
 * @throws PveError if `digest` is given and the configuration file no longer matches it
 */
export function requireUnchanged(
  { ctx, host }: HostContext,
  { type }: GuestKind,
  vmid: string,
  digest: string | undefined,
): void {
  if (digest === undefined || digest === guestDigest(ctx.world, host, type, vmid)) return;
  fail(
    isPveAtLeast(ctx.world.os[host], '8.3')
      ? DIGEST_MISMATCH_MESSAGES[type]
      : DIGEST_MISMATCH_MESSAGES[type].replace('mismatch', 'missmatch'),
  );
}

export const digestOption: OptionDeclaration = {
  name: 'digest',
  type: 'string',
  maxLength: 40,
  description: 'Make the change only if the configuration file still has this SHA-1 checksum.',
};

/**
 * Checks that a new guest can take this VMID.
 * @throws PveError if the VMID is in use anywhere in the cluster
 */
export function requireFreeVmid({ ctx, host }: HostContext, kind: GuestKind, vmid: string): void {
  const taken = clusterGuests(ctx.world, host).find((guest) => guest.vmid === vmid);
  if (taken === undefined) return;
  const noun = taken.type === 'qemu' ? 'VM' : 'CT';
  fail(`unable to create ${kind.noun} ${vmid} - ${noun} ${vmid} already exists on node '${taken.node}'`);
}

function haResource({ ctx, host }: HostContext, kind: GuestKind, vmid: string): Resource | undefined {
  return resourcesOf(ctx.world, host).find(({ sid }) => sid === `${kind.service}:${vmid}`);
}

/** Whether the guest is an HA resource, even an ignored one. */
export function isHaConfigured(where: HostContext, kind: GuestKind, vmid: string): boolean {
  return haResource(where, kind, vmid) !== undefined;
}

/** Whether the guest is an HA resource that is not ignored. If so, `qm` and `pct` only forward requests to HA. */
export function isHaManaged(where: HostContext, kind: GuestKind, vmid: string): boolean {
  return isManagedResource(where.ctx.world, where.host, `${kind.service}:${vmid}`);
}

/** Whether the guest's requested HA state is `started`. */
export function isHaStarted(where: HostContext, kind: GuestKind, vmid: string): boolean {
  const { state = 'started' } = haResource(where, kind, vmid)?.properties ?? { state: 'ignored' };
  return state === 'started' || state === 'enabled';
}

/**
 * Checks that the node is quorate.
 * @throws PveError if it is not
 */
export function requireQuorum({ ctx, host }: HostContext): void {
  if (!hasQuorum(ctx.world, host)) fail('cluster not ready - no quorum?');
}

/**
 * Checks that the guest's configuration file can be written. Call it before any change that must then be saved there.
 * @throws PveError without quorum
 */
export function requireWritable({ ctx, host }: HostContext, kind: GuestKind, vmid: string): void {
  if (isWritable(ctx.world, host)) return;
  const pid = ctx.world.os[host]?.nextPid ?? 0;
  fail(
    `unable to open file '/etc/pve/${guestPath(host, kind.type, vmid)}.tmp.${pid}' - ${writeErrorText(ctx.world, host)}`,
  );
}

/**
 * Writes a guest's whole configuration file.
 * @throws PveError without quorum
 */
export function writeConfigFile(
  where: HostContext,
  kind: GuestKind,
  vmid: string,
  file: GuestConfigFile,
): void {
  const { ctx, host } = where;
  requireWritable(where, kind, vmid);
  const path = guestPath(host, kind.type, vmid);
  const text = formatGuestConfigFile(kind.type, file);
  commitFile(ctx, host, path, text, text);
}

/**
 * Writes the settings of a guest, keeping its snapshots.
 * @throws PveError without quorum
 */
export function writeGuest(where: HostContext, kind: GuestKind, vmid: string, config: GuestConfig): void {
  const before = guestConfigFile(where.ctx.world, where.host, kind.type, vmid) ?? { snapshots: {} };
  writeConfigFile(where, kind, vmid, { ...before, config });
}

/** Removes this `lock` from a guest's settings at the end of an operation. It stays if the node cannot write. */
export function removeLockSetting(where: HostContext, kind: GuestKind, vmid: string, reason: string): void {
  const { world } = where.ctx;
  if (!isWritable(world, where.host)) return;
  const { lock, ...config } = guestConfigFile(world, where.host, kind.type, vmid)?.config ?? {};
  if (lock === reason) writeGuest(where, kind, vmid, config);
}

/**
 * Waits for an operation that is creating or changing a guest with this VMID, before a new guest takes it.
 * @throws PveError after the timeout
 */
export function awaitVmid(
  process: Process,
  kind: GuestKind,
  vmid: string,
  verb: 'create' | 'restore',
): Generator<Wait, void, Resume> {
  const lock = configLock(kind, vmid, NEW_GUEST_TIMEOUT_S);
  return awaitLock(process, lock, {
    error: `unable to ${verb} ${kind.noun} ${vmid} - ${lockTimeoutText(lock)}`,
  });
}

/** Removes a guest's configuration file and its permissions. */
export function removeGuestConfig({ ctx, host }: HostContext, kind: GuestKind, vmid: string): void {
  if (databaseErrorOf(ctx.world, host)) requireWritable({ ctx, host }, kind, vmid);
  commitRemoval(ctx, host, guestPath(host, kind.type, vmid));
  removeGuestAccess(ctx, host, vmid);
}

/**
 * Runs `ha-manager` with these arguments, as the Proxmox VE daemons do.
 * @throws PveError if it fails
 */
export function* runHaManager(process: Process, args: string): ProgramRun {
  const command = `ha-manager ${args}`;
  const exit = yield* process.spawn(process.host, command);
  return exit === 0 ? 0 : fail(`command '${command}' failed: exit code ${exit}`);
}
