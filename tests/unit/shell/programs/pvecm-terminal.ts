/** Test helper for running commands, including interactive ones, on the hosts of a cluster. */
import { programs } from '#shell/programs/index.ts';
import { emptyShellState, shellSubsystem } from '#shell/session/subsystem.ts';
import type { ShellWorld } from '#shell/types.ts';
import { clusterSubsystems } from '#simulator/cluster.ts';
import type { Fault } from '#simulator/hardware/types.ts';
import { createEngine } from '#simulator/kernel/engine.ts';
import type { ClusterSpec } from '#simulator/scenario.ts';
import { type PresetName, presets } from '#simulator/scenarios/presets.ts';
import { bootedWorld } from '../../support/booted-world.ts';

export interface CommandResult {
  /** Standard output, standard error and prompts, without the echo of typed input. */
  readonly text: string;
  readonly stdout: string;
  readonly stderr: string;
  readonly exit: number;
  /** Duration in simulated milliseconds. */
  readonly tookMs: number;
}

const TIMEOUT_MS = 300_000;

/** Starts a scenario. `type` logs in to a host and runs the first line; further lines answer its prompts. */
export function terminalOf(scenario: PresetName | ClusterSpec) {
  const spec = typeof scenario === 'string' ? presets[scenario] : scenario;
  const world: ShellWorld = Object.assign(bootedWorld(spec, 1), emptyShellState());
  const engine = createEngine<ShellWorld>(world, [
    ...clusterSubsystems.map((make) => make()),
    shellSubsystem(programs),
  ]);

  function type(host: string, ...lines: readonly string[]): CommandResult {
    engine.apply({ kind: 'shell.open', session: host, host });
    const from = world.output.length;
    const startMs = world.kernel.nowMs;
    const session = world.shell.sessions[host];
    for (const text of lines) {
      engine.apply({ kind: 'shell.line', session: host, text });
      while (session?.mode === 'busy' && engine.step(startMs + TIMEOUT_MS));
    }
    const chunks = world.output.slice(from);
    const of = (...streams: readonly string[]) =>
      chunks
        .filter((chunk) => streams.includes(chunk.stream))
        .map((chunk) => chunk.text)
        .join('');
    return {
      text: of('stdout', 'stderr', 'prompt'),
      stdout: of('stdout'),
      stderr: of('stderr'),
      exit: session?.mode === 'prompt' ? session.lastExit : -1,
      tookMs: world.kernel.nowMs - startMs,
    };
  }

  return {
    world,
    type,
    wait: (ms: number) => engine.runUntil(world.kernel.nowMs + ms),
    fault: (fault: Fault) => engine.apply({ kind: 'hardware.fault', fault }),
  };
}
