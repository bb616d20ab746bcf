/**
 * Simulates the real corosync test cluster on which a recording was made, with a shell on every host to run the
 * recorded commands. "Lab" here means that test cluster, not a course lab.
 */

import * as z from 'zod/mini';
import { programs } from '#shell/programs/index.ts';
import { emptyShellState, shellSubsystem } from '#shell/session/subsystem.ts';
import type { OutputChunk, ShellWorld } from '#shell/types.ts';
import { clusterSubsystems } from '#simulator/cluster.ts';
import { createEngine } from '#simulator/kernel/engine.ts';
import type { Subsystem } from '#simulator/kernel/types.ts';
import { dropFile, placeFile } from '#simulator/os/files/local-space.ts';
import { AUTHKEY_PATH, CONFIG_PATH } from '#simulator/quorum/config-check.ts';
import { createWorld } from '#simulator/scenario.ts';
import { createQuorumLab, type QuorumLab } from './quorum-lab.ts';
import { recordedClusterSpec } from './quorum-lab-spec.ts';
import type { QuorumRecording } from './recording.ts';
import { recordingTools } from './recording-tools.ts';
import type { WorldDriver } from './world-driver.ts';

/** A command's output and exit status. */
export interface ReplayOutput {
  readonly stdout: string;
  readonly stderr: string;
  readonly exit: number;
}

/** The simulated test cluster. `type` runs a command on a host and returns its output. */
export interface ShellLab extends QuorumLab {
  readonly world: ShellWorld;
  type(host: string, command: string): ReplayOutput;
  /**
   * Changes a node's files as a note in the recording describes. Notes are free-text remarks, such as "missing
   * authkey", about changes for which no command was recorded.
   */
  applyNote(node: string, text: string): void;
}

/** A command that takes longer counts as hanging. */
const COMMAND_TIMEOUT_MS = 120_000;
const COLUMNS = 200;

function textOf(chunks: readonly OutputChunk[], session: string, stream: OutputChunk['stream']): string {
  return chunks
    .filter((chunk) => chunk.session === session && chunk.stream === stream)
    .map((chunk) => chunk.text)
    .join('');
}

/**
 * Adjusts the simulated hosts to match the recorded ones, which ran pmxcfs without the rest of Proxmox VE. In one
 * recording they also start without corosync.conf.
 */
function matchRecordedHosts(world: ShellWorld, recording: QuorumRecording): void {
  for (const os of Object.values(world.os)) {
    delete os.packages['pve-manager'];
    if (recording.title.includes('without corosync.conf')) dropFile(os.files, CONFIG_PATH);
  }
}

/**
 * Matches the note that marks the point at which corosync.conf was created. The pmxcfs database exists by then and
 * does not import the file.
 */
const CONFIG_CREATED_NOTE = /^the data base already exists/;

function supplyConfig(world: ShellWorld, recording: QuorumRecording): void {
  const fileDefaults = { kind: 'file', mode: 0o644, owner: 'root', group: 'root', modifiedAtMs: 0 } as const;
  for (const os of Object.values(world.os)) {
    if (!os.files[CONFIG_PATH])
      placeFile(os.files, CONFIG_PATH, { ...fileDefaults, content: recording.config['corosync.conf'] });
  }
}

/** Pipes `ls` through `cat` so that it prints one name per line, as it did in the recordings, which had no terminal. */
function withoutTerminal(command: string): string {
  return /^ls\b/.test(command) ? `{ ${command}; } | cat` : command;
}

/** Builds the hosts of a recording, with a login on each. */
export function createShellLab(recording: QuorumRecording, seed: number): ShellLab {
  const world: ShellWorld = Object.assign(
    createWorld(recordedClusterSpec(recording), seed),
    emptyShellState(),
  );
  matchRecordedHosts(world, recording);
  const authkeys = Object.fromEntries(
    Object.entries(world.os).map(([name, os]) => [name, os.files[AUTHKEY_PATH]]),
  );
  const queuedActions: Parameters<WorldDriver['act']>[0][] = [];
  const actionSubsystem: Subsystem<ShellWorld> = {
    name: 'lab',
    inputs: { 'lab.act': { schema: z.object({}), apply: (ctx) => queuedActions.shift()?.(ctx) } },
  };
  const subsystems = [
    ...clusterSubsystems.map((make) => make()),
    shellSubsystem([...programs, ...recordingTools]),
    actionSubsystem,
  ];
  const engine = createEngine<ShellWorld>(world, subsystems);
  const actor: WorldDriver = {
    world,
    act(act) {
      queuedActions.push(act);
      engine.apply({ kind: 'lab.act' });
    },
    runUntil: (atMs) => engine.runUntil(atMs),
  };

  function type(host: string, command: string): ReplayOutput {
    engine.apply({ kind: 'shell.open', session: host, host, columns: COLUMNS, rows: 50 });
    engine.apply({ kind: 'shell.line', session: host, text: 'set -o pipefail' });
    const from = world.output.length;
    for (const text of withoutTerminal(command).split('\n'))
      engine.apply({ kind: 'shell.line', session: host, text });
    const session = world.shell.sessions[host];
    const giveUpAtMs = world.kernel.nowMs + COMMAND_TIMEOUT_MS;
    while (session?.mode === 'busy' && engine.step(giveUpAtMs));
    const chunks = world.output.slice(from);
    const exit = session?.mode === 'prompt' ? session.lastExit : -1;
    return { stdout: textOf(chunks, host, 'stdout'), stderr: textOf(chunks, host, 'stderr'), exit };
  }

  function note(node: string, text: string): void {
    if (CONFIG_CREATED_NOTE.test(text)) supplyConfig(world, recording);
    const files = world.os[node]?.files;
    const key = authkeys[node];
    if (files === undefined || key === undefined) return;
    if (text === 'missing authkey') dropFile(files, AUTHKEY_PATH);
    else placeFile(files, AUTHKEY_PATH, key);
  }

  return { ...createQuorumLab(recording, seed), actor, world, type, applyNote: note };
}
