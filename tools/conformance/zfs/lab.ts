/**
 * Simulates the real test machine on which the ZFS scenarios were recorded, with a shell that runs the recorded
 * steps. "Lab" here means that machine, not a course lab.
 */
import * as z from 'zod/mini';
import { programs } from '#shell/programs/index.ts';
import { emptyShellState, shellSubsystem } from '#shell/session/subsystem.ts';
import type { ShellContext, ShellWorld } from '#shell/types.ts';
import { clusterSubsystems } from '#simulator/cluster.ts';
import { createEngine } from '#simulator/kernel/engine.ts';
import type { Subsystem } from '#simulator/kernel/types.ts';
import { newSystemDisk } from '#simulator/os/disks/system-disk.ts';
import { type ClusterSpec, createWorld } from '#simulator/scenario.ts';
import { emptyZfsHost } from '#simulator/zfs/subsystem.ts';
import type { ZfsRecording } from '../recording.ts';
import type { ReplayOutput } from '../shell-lab.ts';
import { labDisks, worldWideName } from './lab-disks.ts';

export const HOST = 'pve1';
const HOST_ID = 'cab01e01';
const SESSION = 'recorder';
/** The recorded machine's RAM, from the recordings' meta.json. */
const MEMORY_BYTES = 2.5 * 2 ** 30;
/** Sunday, 22 November 2026, 07:00 UTC. */
const START_EPOCH_MS = 1_795_330_800_000;
/** A step that takes longer counts as hanging. */
const STEP_TIMEOUT_MS = 900_000;
const OUTPUT = '/run/recorder.out';
const ERRORS = '/run/recorder.err';

const SPEC: ClusterSpec = {
  name: 'zfs-lab',
  startEpochMs: START_EPOCH_MS,
  networks: [{ name: 'lan', label: 'LAN', prefixLength: 24, nic: 'eno1' }],
  hosts: [
    {
      name: HOST,
      role: 'witness',
      addresses: { lan: '192.0.2.11' },
      memoryBytes: MEMORY_BYTES,
      packages: { 'zfsutils-linux': '2.4.4-1' },
    },
  ],
};

export interface ZfsLab {
  readonly world: ShellWorld;
  /** Runs a step with `bash -c`, without a terminal or stdin, and captures stdout and stderr separately. */
  type(command: string): ReplayOutput;
  /** Calls a function on the simulation directly, for changes that no command can make. */
  act(act: (ctx: ShellContext) => void): void;
  /** Advances simulated time until the condition holds or the step timeout expires. */
  runUntil(isReached: () => boolean): void;
}

function shellQuote(text: string): string {
  return `'${text.replaceAll("'", "'\\''")}'`;
}

let cachedWorld: ShellWorld | undefined;

/** Returns a fresh copy of the booted World. The original is cached, so that it boots only once. */
function bootedWorld(): ShellWorld {
  cachedWorld ??= Object.assign(createWorld(SPEC, 1), emptyShellState());
  cachedWorld.zfs[HOST] ??= emptyZfsHost('2.4', HOST_ID);
  // The recorded machine had no man pages.
  delete cachedWorld.os[HOST]?.packages['man-db'];
  return structuredClone(cachedWorld);
}

export function createZfsLab(recording: ZfsRecording): ZfsLab {
  const world = bootedWorld();
  const machine = world.hardware.hosts[HOST];
  // The recorded machine's operating system was not on any of the lab disks.
  if (machine) machine.systemDisk = newSystemDisk({ name: HOST, role: 'pve', disks: [] }, '9.2');
  for (const { device, serial, sizeBytes, isRotational } of labDisks(recording)) {
    const byId = `wwn-0x${worldWideName(serial)}`;
    machine?.disks.push({
      device,
      byId,
      serial,
      sizeBytes,
      sectorBytes: 512,
      isRotational,
    });
  }
  const queuedActions: ((ctx: ShellContext) => void)[] = [];
  const actionSubsystem: Subsystem<ShellWorld> = {
    name: 'lab',
    inputs: { 'lab.act': { schema: z.object({}), apply: (ctx) => queuedActions.shift()?.(ctx) } },
  };
  const engine = createEngine<ShellWorld>(world, [
    ...clusterSubsystems.map((make) => make()),
    shellSubsystem(programs),
    actionSubsystem,
  ]);

  function fileText(path: string): string {
    const node = world.os[HOST]?.files[path];
    return node?.kind === 'file' ? node.content : '';
  }

  function runUntil(isReached: () => boolean): void {
    const giveUpAtMs = world.kernel.nowMs + STEP_TIMEOUT_MS;
    while (!isReached() && engine.step(giveUpAtMs));
  }

  function type(command: string): ReplayOutput {
    engine.apply({ kind: 'shell.open', session: SESSION, host: HOST });
    const line = `LC_ALL=C.UTF-8 bash -c ${shellQuote(command)} /bin/bash < /dev/null > ${OUTPUT} 2> ${ERRORS}`;
    engine.apply({ kind: 'shell.line', session: SESSION, text: line });
    const session = world.shell.sessions[SESSION];
    runUntil(() => session?.mode !== 'busy');
    const isHanging = session?.mode === 'busy';
    if (isHanging) engine.apply({ kind: 'shell.key', session: SESSION, key: 'ctrl-c' });
    const exit = isHanging ? -1 : (session?.lastExit ?? -1);
    world.output.length = 0;
    world.events.length = 0;
    return { stdout: fileText(OUTPUT), stderr: fileText(ERRORS), exit };
  }

  return {
    world,
    type,
    act(act) {
      queuedActions.push(act);
      engine.apply({ kind: 'lab.act' });
    },
    runUntil,
  };
}
