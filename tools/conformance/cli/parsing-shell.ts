/** A node's shell in which the Proxmox VE tools parse their arguments as usual, but then do nothing. */
import { programs } from '#shell/programs/index.ts';
import { type CommandDeclaration, type ToolDeclaration, toolForHost } from '#shell/pve-cli/declaration.ts';
import { type ToolProgram, toolProgram } from '#shell/pve-cli/tool.ts';
import { emptyShellState, shellSubsystem } from '#shell/session/subsystem.ts';
import { syncProgram } from '#shell/sync-program.ts';
import type { Program, ShellWorld } from '#shell/types.ts';
import { clusterSubsystems } from '#simulator/cluster.ts';
import { createEngine } from '#simulator/kernel/engine.ts';
import type { PveRelease } from '#simulator/os/pve-releases.ts';
import { createWorld } from '#simulator/scenario.ts';
import { presets } from '#simulator/scenarios/presets.ts';
import { DEFAULT_RELEASE } from '#simulator/scenarios/release-name.ts';
import { atRelease } from '#simulator/scenarios/releases.ts';

const HOST = 'PMX1';

export interface ParsingShell {
  /** The tools as this release has them. */
  readonly tools: readonly ToolDeclaration[];
  /** Runs a command line and returns its error output. */
  type(words: readonly string[]): string;
}

function isTool(program: Program): program is ToolProgram {
  return 'tool' in program;
}

/** A command that is not simulated keeps its answer. */
function withoutEffect(command: CommandDeclaration): CommandDeclaration {
  return command.unsimulatedUsage === undefined ? { ...command, run: () => syncProgram(() => 0) } : command;
}

function parsingOnly(program: ToolProgram): ToolProgram {
  const commands = program.tool.commands.filter(({ implementedBy }) => implementedBy !== 'help');
  return toolProgram({ name: program.name, commands: commands.map(withoutEffect) }, program);
}

export function parsingShell(release: PveRelease): ParsingShell {
  const spec = release === DEFAULT_RELEASE ? presets.pair : atRelease(presets.pair, release);
  const world: ShellWorld = Object.assign(createWorld(spec, 1), emptyShellState());
  const tools = programs.filter(isTool).map(parsingOnly);
  const engine = createEngine<ShellWorld>(world, [
    ...clusterSubsystems.map((make) => make()),
    shellSubsystem(tools),
  ]);
  engine.apply({ kind: 'shell.open', session: HOST, host: HOST });
  return {
    tools: tools.map(({ tool }) => toolForHost({ ctx: { world }, host: HOST }, tool)),
    type(words) {
      world.output.length = 0;
      engine.apply({ kind: 'shell.line', session: HOST, text: words.map((word) => `'${word}'`).join(' ') });
      while (world.shell.sessions[HOST]?.mode === 'busy' && engine.step(Number.POSITIVE_INFINITY));
      return world.output.flatMap(({ stream, text }) => (stream === 'stderr' ? text : [])).join('');
    },
  };
}
