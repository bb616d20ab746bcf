/** The steps of a migration (`PVE::AbstractMigrate`). */

import { findGuest, guestConfig } from '../guests/config.ts';
import { attachedDisks } from '../guests/disks.ts';
import { guestKindOf } from '../guests/kinds.ts';
import { runningGuest, shutDownGuest, startGuest } from '../guests/lifecycle.ts';
import { failedStartOutput } from '../guests/texts.ts';
import type { Vmid } from '../guests/types.ts';
import type { Context } from '../kernel/types.ts';
import { connectionState } from '../pmxcfs/connection.ts';
import { canReachNode } from '../pmxcfs/host-address.ts';
import { sshCommand, sshFailure } from '../pmxcfs/ssh-command.ts';
import { addressLookupFailure, connectVia, networkFailure, trafficOf } from '../replication/traffic.ts';
import { usableStorage } from '../storage/config.ts';
import { isShared } from '../storage/plugins.ts';
import { storageOf } from '../storage/volume-id.ts';
import { type MigrationRefusal, migrationBlocker, migrationRefusal } from './blockers.ts';
import { copyFailure, copyNextDisk, finishDiskCopy, logCopyProgress, replicate } from './disks.ts';
import {
  abort,
  endWithError,
  finish,
  handOverReplication,
  lockGuest,
  moveConfig,
  unlockGuest,
} from './finish.ts';
import { releaseVariantsOf } from './release-texts.ts';
import { scanVolumes } from './scan.ts';
import { foundLine, scanFailure } from './scan-texts.ts';
import { logMigration, logPlain, migrationOf, scheduleStep, updateMigration } from './state.ts';
import { copyMemory, switchOver } from './switchover.ts';
import { followMirror, mirror, openTunnel, recordFailedStart, startRemote } from './target.ts';
import { blockerText } from './texts.ts';
import type { Migration, MigrationRequest, MigrationStep, MigrationWorld } from './types.ts';

/** The duration of the first SSH call to the target, and the kernel's timeout if it is unreachable. */
const CALL_MS = 700;
const NO_ROUTE_MS = 3100;
/** The default shutdown timeout of a container, in seconds. */
const TIMEOUT_S = 180;
const POLL_MS = 500;
/** The duration of `pct start` on the target. */
const START_MS = 1500;

/** Starts a migration, or returns why it is refused. The caller holds the migration lock and the configuration's. */
export function startMigration<W extends MigrationWorld>(
  ctx: Context<W>,
  host: string,
  order: MigrationRequest,
): MigrationRefusal | undefined {
  const { vmid, target, mode } = order;
  const { world } = ctx;
  const kind = guestKindOf(findGuest(world, host, vmid)?.type ?? 'qemu');
  const refusal = migrationRefusal(world, host, kind, order);
  if (refusal) return refusal;
  const pid = runningGuest(world, host, vmid)?.pid;
  const connection = connectVia(world, target, trafficOf(world, { host, ...order }));
  const fresh = { lines: [], volumes: [], phase: 0, stepAtMs: ctx.nowMs, stepBytes: 0 } as const;
  const times = { startedAtMs: ctx.nowMs, saidAtMs: ctx.nowMs };
  const process = pid === undefined ? {} : { pid };
  const migration = updateMigration(
    ctx,
    { ...order, ...process, kind, host, ...connection, ...fresh, ...times },
    {},
  );
  ctx.emit('migration.started', { vmid, target, mode }, host);
  scheduleStep(ctx, migration, 'scan', canReachNode(world, host, target) ? CALL_MS : NO_ROUTE_MS);
  return undefined;
}

/** Waits for a container to shut down in a restart migration. */
function awaitShutdown<W extends MigrationWorld>(ctx: Context<W>, migration: Migration): void {
  const { host, vmid, startedAtMs, timeoutS = TIMEOUT_S } = migration;
  // Repeat the request, because a container that is still booting ignores it.
  shutDownGuest(ctx, host, vmid);
  if (runningGuest(ctx.world, host, vmid) === undefined) scheduleStep(ctx, migration, 'scan', 0);
  else if (ctx.nowMs - startedAtMs < timeoutS * 1000) scheduleStep(ctx, migration, 'shutdown', POLL_MS);
  else abort(ctx, migration, 'container did not stop');
}

/** The log lines for a container's volumes on shared storage. */
function sharedLines(world: MigrationWorld, { host, vmid, kind }: Migration): readonly string[] {
  if (kind.noun !== 'CT') return [];
  return attachedDisks(guestConfig(world, host, kind.type, vmid) ?? {}).flatMap(({ volume }) => {
    const storage = usableStorage(world, host, storageOf(volume));
    return storage.ok && isShared(storage.value)
      ? [`volume '${volume}' is on shared storage '${storage.value.id}'`]
      : [];
  });
}

/** Checks the connection to the target, locks the guest and scans its local volumes. */
function scan<W extends MigrationWorld>(ctx: Context<W>, started: Migration): void {
  const { host, vmid, target, kind, mode } = started;
  const traffic = trafficOf(ctx.world, started);
  const lookup = addressLookupFailure(ctx, started, traffic);
  if (lookup) {
    endWithError(ctx, logPlain(ctx, started, ...lookup.output), lookup.error);
    return;
  }
  const blocker = migrationBlocker(ctx.world, host, kind, started);
  if (blocker) {
    abort(ctx, started, blockerText(blocker));
    return;
  }
  const failure = sshFailure(ctx, host, target) ?? networkFailure(ctx.world, host, traffic);
  if (failure !== undefined) {
    const command = sshCommand(ctx.world, host, target, traffic.address);
    const before = logMigration(ctx, started, `# ${command} /bin/true`, ...failure.split('\n'));
    abort(ctx, before, "Can't connect to destination address using public key");
    return;
  }
  if (mode === 'restart' && runningGuest(ctx.world, host, vmid) !== undefined) {
    awaitShutdown(ctx, logMigration(ctx, started, `shutdown CT ${vmid}`));
    return;
  }
  const variants = releaseVariantsOf(ctx.world, started);

  const before = logMigration(
    ctx,
    updateMigration(ctx, started, { phase: 1 }),
    ...(mode === 'live' && !started.keepsConnections ? variants.warnings : []),
    ...(traffic.isDedicated
      ? [`use dedicated network address for sending migration traffic (${traffic.address})`]
      : []),
    `starting migration of ${kind.noun} ${vmid} to node '${target}' (${traffic.address})`,
  );
  lockGuest(ctx, before);
  const { volumes, problems } = scanVolumes(ctx.world, host, kind, before);
  const found = volumes.map((volume) => foundLine(variants, kind, volume));
  const migration = logMigration(ctx, before, ...sharedLines(ctx.world, before), ...found);
  if (problems.length === 0) {
    replicate(ctx, updateMigration(ctx, migration, { volumes }));
    return;
  }
  const { log, error } = scanFailure(kind, problems);
  abort(ctx, logMigration(ctx, migration, ...log), error);
}

/** Moves the configuration of a stopped guest to the target. */
function move<W extends MigrationWorld>(ctx: Context<W>, before: Migration): void {
  const { host, vmid, target, kind, mode } = before;
  if (!moveConfig(ctx, before)) {
    abort(ctx, before, `failed to move config to node '${target}' - Permission denied`);
    return;
  }
  ctx.emit('migration.moved', { vmid, source: host, pauseMs: 0 }, target);
  const handed = handOverReplication(ctx, updateMigration(ctx, before, { hasMoved: true }));
  const migration = kind.noun === 'CT' ? logMigration(ctx, handed, 'start final cleanup') : handed;
  scheduleStep(ctx, migration, mode === 'restart' ? 'start' : 'end', 0);
}

function startOnTarget<W extends MigrationWorld>(ctx: Context<W>, before: Migration): void {
  const { host, vmid, target, kind } = before;
  unlockGuest(ctx, before, target);
  const command = `${sshCommand(ctx.world, host, target, trafficOf(ctx.world, before).address)} pct start ${vmid}`;
  const migration = logMigration(ctx, before, 'start container on target node', `# ${command}`);
  const started = startGuest(ctx, target, vmid);
  if (!started.ok) {
    const output = failedStartOutput(target, kind, vmid, started);
    recordFailedStart(ctx, migration, output);
    const logged = logMigration(ctx, migration, output, `ERROR: command '${command}' failed: exit code 255`);
    updateMigration(ctx, logged, { hasProblems: true });
  }
  scheduleStep(ctx, migration, 'end', START_MS);
}

type Handler = <W extends MigrationWorld>(ctx: Context<W>, migration: Migration) => void;

const HANDLERS: Readonly<Record<MigrationStep, Handler>> = {
  shutdown: awaitShutdown,
  scan,
  copy: copyNextDisk,
  progress: logCopyProgress,
  arrive: finishDiskCopy,
  'start-remote': startRemote,
  tunnel: openTunnel,
  mirror,
  mirroring: followMirror,
  memory: copyMemory,
  switch: switchOver,
  move,
  start: startOnTarget,
  end: finish,
};

/** The steps that run without an open connection to the target. */
const LOCAL_STEPS: readonly MigrationStep[] = ['shutdown', 'scan', 'end'];

/** Runs a scheduled step. Does nothing if its migration has ended or been replaced. */
export function runMigrationStep<W extends MigrationWorld>(
  ctx: Context<W>,
  of: { host: string; vmid: string; startedAtMs: number; step: MigrationStep },
): void {
  const migration = migrationOf(ctx.world, of.host, of.vmid);
  if (migration?.startedAtMs !== of.startedAtMs || migration.result !== undefined) return;
  const connection = connectionState(ctx.world, of.host, migration, migration.saidAtMs);
  if (connection === 'open' || migration.hasMoved || LOCAL_STEPS.includes(of.step)) {
    HANDLERS[of.step](ctx, migration);
  } else if (connection === 'silent') scheduleStep(ctx, migration, of.step, POLL_MS);
  else onTargetLost(ctx, migration);
}

/** Aborts after the connection to the target was lost. A running VM continues on the source. */
function onTargetLost<W extends MigrationWorld>(ctx: Context<W>, migration: Migration): void {
  if (migration.phase === 2)
    abort(ctx, logMigration(ctx, migration, 'migration status error: failed'), 'aborting');
  else
    abort(
      ctx,
      logMigration(ctx, migration, 'client_loop: send disconnect: Broken pipe'),
      copyFailure(ctx, migration),
    );
}

/** Continues or aborts the migration that was waiting for the guest's replication run. */
export function continueAfterReplication<W extends MigrationWorld>(
  ctx: Context<W>,
  host: string,
  guest: string,
  error: string | undefined,
): void {
  const migration = migrationOf(ctx.world, host, guest);
  if (migration === undefined || migration.result !== undefined || migration.hasMoved) return;
  if (error === undefined) scheduleStep(ctx, migration, 'copy', 0);
  else abort(ctx, migration, error);
}

/** Cancels a running migration, unless the guest has already moved. */
export function cancelMigration<W extends MigrationWorld>(ctx: Context<W>, host: string, vmid: Vmid): void {
  const migration = migrationOf(ctx.world, host, vmid);
  if (migration === undefined || migration.result !== undefined || migration.hasMoved) return;
  abort(ctx, migration, 'received interrupt');
}
