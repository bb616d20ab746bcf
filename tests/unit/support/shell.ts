/** The driver of the simulated shell. Tests type their commands through it, and read what the terminal shows. */
import { expect } from 'vitest';
import { parseScriptLine, playLine } from '#course/script/play.ts';
import type { ControlKey } from '#shell/session/inputs.ts';
import { emptyShellState } from '#shell/session/subsystem.ts';
import { definitionOf, shellSubsystems, specOf } from '#shell/simulation.ts';
import type { ShellWorld } from '#shell/types.ts';
import type { Fault } from '#simulator/hardware/types.ts';
import { memoize } from '#simulator/kernel/memoize.ts';
import { cloneWorld, type JournalEntry, Simulation } from '#simulator/kernel/simulation.ts';
import type { ClusterSpec } from '#simulator/scenario.ts';
import { bootedWorld } from './booted-world.ts';

/** How long a command may take, in simulated time. */
const LIMIT_MS = 600_000;
const PASTE_LIMIT_MS = 3_600_000;

type Start = string | ClusterSpec | ShellWorld | Simulation<ShellWorld>;
type Lines = string | readonly string[];

/** What a terminal showed during one call of the driver, and its state afterwards. */
export interface ShellResult {
  /** Standard output and standard error, in the order in which they appeared. */
  readonly text: string;
  readonly stdout: string;
  readonly stderr: string;
  /** Like `text`, with the questions of programs and the prompts of the shell. */
  readonly textWithPrompts: string;
  /** Undefined unless the shell is back at its prompt. */
  readonly exitCode: number | undefined;
  /** The prompt or question at which the terminal is waiting. */
  readonly prompt: string;
  readonly mode: string;
  /** In simulated time. */
  readonly tookMs: number;
}

/** The terminal that a script shows, and its last line with the output. */
interface ScriptView {
  session: string;
  line: string;
  output: string;
}

interface Setup {
  readonly world: ShellWorld;
  readonly entries: readonly JournalEntry[];
  readonly view: ScriptView;
}

const setups = memoize((): { saved?: Setup } => ({}), 32);

function simulationOf(start: Start, seed: number): Simulation<ShellWorld> {
  if (typeof start === 'object' && 'apply' in start) return start;
  if (typeof start === 'object' && 'kernel' in start)
    return new Simulation(definitionOf(start), { keepsCheckpoints: false });
  const spec = specOf(start);
  const definition = {
    start: (): ShellWorld => Object.assign(bootedWorld(spec, seed), emptyShellState()),
    subsystems: shellSubsystems,
    clone: (world: ShellWorld) => cloneWorld(world, ['events', 'output']),
  };
  return new Simulation(definition, { keepsCheckpoints: false });
}

function playScript(simulation: Simulation<ShellWorld>, view: ScriptView, script: string): void {
  for (const line of script.split('\n').map((text) => text.trim())) {
    if (line.startsWith('=> ')) expect(view.output, view.line).toContain(line.slice(3));
    else if (line.startsWith('!> ')) expect(view.output, view.line).not.toContain(line.slice(3));
    else {
      const parsed = parseScriptLine(line);
      if (parsed) Object.assign(view, { line, output: playLine(simulation, parsed, view) });
    }
  }
}

/** Plays scripts on a new run, or resumes a copy of their result. There is no copy while a command is running. */
function playSetup(simulation: Simulation<ShellWorld>, view: ScriptView, start: string, scripts: string[]) {
  const last = scripts.at(-1);
  if (last === undefined) return;
  const setup = setups(JSON.stringify([start, scripts]));
  if (setup.saved) {
    simulation.resume(setup.saved.entries, setup.saved.world, () => undefined);
    Object.assign(view, setup.saved.view);
    return;
  }
  playSetup(simulation, view, start, scripts.slice(0, -1));
  playScript(simulation, view, last);
  const world = simulation.world.shell.coroutines.length === 0 && simulation.snapshot();
  if (world) setup.saved = { world, entries: [...simulation.journal.entries], view: { ...view } };
}

export type Shell = ReturnType<typeof openShell>;

/**
 * Boots a scenario, continues from a copy of a World, or attaches to a simulation or scene that is running. Each host
 * has one terminal, which logs in when a line is typed into it. The functions of the result may be destructured.
 */
export function openShell(start: Start = 'empty-pair', seed = 1) {
  const simulation = simulationOf(start, seed);
  const nowMs = () => simulation.world.kernel.nowMs;
  const modeOf = (host: string) => simulation.world.shell.sessions[host]?.mode ?? 'closed';
  const advance = (ms: number): void => void simulation.apply({ kind: 'advance', ms });

  function session(host: string) {
    const state = simulation.world.shell.sessions[host];
    if (!state) throw new Error(`No terminal was opened on ${host}.`);
    return state;
  }

  function open(host: string): void {
    // So many rows keep the pagers away.
    if (modeOf(host) === 'closed')
      simulation.apply({ kind: 'shell.open', session: host, host, columns: 80, rows: 500 });
  }

  function read(host: string, from: number, ...streams: string[]): string {
    const { id } = session(host);
    return simulation.world.output
      .slice(from)
      .filter((chunk) => chunk.session === id && (streams.length === 0 || streams.includes(chunk.stream)))
      .map((chunk) => chunk.text)
      .join('');
  }

  function waitForInput(host: string, limitMs: number): void {
    for (const untilMs = nowMs() + limitMs; modeOf(host) === 'busy' && nowMs() < untilMs;) {
      const nextMs = simulation.world.kernel.timers[0]?.atMs ?? untilMs;
      advance(Math.max(1, Math.min(nextMs, untilMs) - nowMs()));
    }
  }

  function resultOf(host: string, act: () => void): ShellResult {
    const from = simulation.world.output.length;
    const startMs = nowMs();
    act();
    const { mode, lastExit, promptText } = session(host);
    return {
      text: read(host, from, 'stdout', 'stderr'),
      stdout: read(host, from, 'stdout'),
      stderr: read(host, from, 'stderr'),
      textWithPrompts: read(host, from, 'stdout', 'stderr', 'prompt'),
      exitCode: mode === 'prompt' ? lastExit : undefined,
      prompt: promptText,
      mode,
      tookMs: nowMs() - startMs,
    };
  }

  /** Types each line as soon as the terminal takes input, so later lines can answer questions. */
  function run(host: string, lines: Lines, limitMs = LIMIT_MS): ShellResult {
    open(host);
    return resultOf(host, () => {
      for (const text of [lines].flat()) {
        simulation.apply({ kind: 'shell.line', session: host, text });
        waitForInput(host, limitMs);
      }
    });
  }

  function typeAhead(host: string, lines: Lines, wait: () => void): ShellResult {
    open(host);
    return resultOf(host, () => {
      for (const text of [lines].flat()) simulation.apply({ kind: 'shell.line', session: host, text });
      wait();
    });
  }

  const shell = {
    simulation,
    get world(): Readonly<ShellWorld> {
      return simulation.world;
    },
    session,
    open,
    advance,
    fault: (fault: Fault): void => void simulation.apply({ kind: 'hardware.fault', fault }),
    run,

    /** Types all lines at once and lets exactly `ms` pass, whether or not the commands have ended. */
    type: (host: string, lines: Lines, ms = 0) => typeAhead(host, lines, () => ms > 0 && advance(ms)),

    /** Types all lines at once and waits until the last command has ended. */
    paste: (host: string, lines: Lines) =>
      typeAhead(host, lines, () => {
        waitForInput(host, PASTE_LIMIT_MS);
        if (modeOf(host) === 'busy')
          throw new Error(`These commands do not end: ${[lines].flat().join('\n')}`);
      }),

    pressKey: (host: string, key: ControlKey, limitMs = LIMIT_MS) =>
      resultOf(host, () => {
        simulation.apply({ kind: 'shell.key', session: host, key });
        waitForInput(host, limitMs);
      }),

    /** Lets time pass without typing. */
    watch: (host: string, ms: number) => resultOf(host, () => advance(ms)),

    /** Standard output and standard error of a terminal, from the chunk `from` of `world.output` onwards. */
    shown: (host: string, from = 0) => read(host, from, 'stdout', 'stderr'),

    /** Like `shown`, with the prompts and the echo of what was typed. */
    screen: (host: string, from = 0) => read(host, from),

    /**
     * Plays scripts in the format of `npm run shell`, and fails if a program crashes. A line `=> text` expects the text
     * in the output of the line before, and `!> text` expects it not to be there. Pass a setup that several tests
     * share as a script of its own, so that it runs only once.
     */
    play(...scripts: string[]) {
      const view = { session: 'PMX1', line: '', output: '' };
      const isUnused =
        typeof start === 'string' && simulation.position === 0 && nowMs() === simulation.startMs;
      if (isUnused) playSetup(simulation, view, `${seed} ${start}`, scripts.slice(0, -1));
      for (const script of isUnused ? scripts.slice(-1) : scripts) playScript(simulation, view, script);
      expect(simulation.world.events.filter(({ type }) => type === 'shell.program-failed')).toEqual([]);
      return shell;
    },
  };
  return shell;
}
