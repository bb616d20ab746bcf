/**
 * The interactive mode of `quorate shell`. Simulated time follows real time, and input goes to the current node's
 * session.
 */
import { createInterface } from 'node:readline';
import { PassThrough } from 'node:stream';
import { applyDirective, ensureSession, parseDirective } from '#course/script/directives.ts';
import { completeLine } from '#shell/lineeditor/completion.ts';
import type { ShellWorld } from '#shell/types.ts';
import type { Simulation } from '#simulator/kernel/simulation.ts';

const TICK_MS = 50;

const HELP = `:node NAME            go on at another node
:fault KIND [WORDS]   power-off PMX2 | power-on PMX2 | reset PMX2 | unplug PMX1 eno2 | plug PMX1 eno2
                      switch-off corosync0 | switch-on corosync0 | cut-path PMX1 PMX2 corosync0 | restore-path …
                      partition PMX1 PMX2,PMX3 | heal | latency corosync0 10 | kill-unit PMX1 corosync
:advance 10s          let time pass (ms, s, m, h)
:key ctrl-c           ctrl-c, ctrl-d, ctrl-z, ctrl-l
:time                 virtual time
:help, :quit
`;

/** Returns stdin for readline, without the input that `intercept` consumes by returning true. */
function filteredStdin(intercept: (data: string) => boolean): NodeJS.ReadableStream {
  const { stdin } = process;
  if (!stdin.isTTY) return stdin;
  const rest = new PassThrough();
  stdin.setRawMode(true);
  stdin.on('data', (data) => {
    if (!intercept(data.toString())) rest.write(data);
  });
  return rest;
}

/** Runs the terminal until `:quit` or the end of the input. */
export async function runInteractiveShell(
  simulation: Simulation<ShellWorld>,
  firstHost: string,
): Promise<void> {
  let session = firstHost;
  let shown = 0;
  const isFullScreen = () => simulation.world.shell.sessions[session]?.mode === 'keys';
  const reader = createInterface({
    input: filteredStdin((data) => {
      if (!isFullScreen()) return false;
      syncSize();
      simulation.apply({ kind: 'shell.type', session, data });
      refresh();
      return true;
    }),
    output: process.stdout,
    terminal: process.stdin.isTTY,
    completer: (line: string) => {
      const { world } = simulation;
      const found = completeLine(world, world.shell.sessions[session], line);
      return [found.candidates.map((candidate) => line.slice(0, found.start) + candidate.text), line];
    },
  });

  function flush(): void {
    const { output } = simulation.world;
    for (; shown < output.length; shown++) {
      const chunk = output[shown];
      const isOwnEcho = chunk?.stream === 'echo' && process.stdin.isTTY && !chunk.text.startsWith('^');
      if (chunk?.session === session && !isOwnEcho && chunk.stream !== 'prompt')
        process.stdout.write(chunk.text);
    }
    reader.setPrompt(simulation.world.shell.sessions[session]?.promptText ?? '');
  }

  /** Passes the terminal's current size to the session. */
  function syncSize(): void {
    const { columns, rows } = process.stdout;
    const state = simulation.world.shell.sessions[session];
    if (!process.stdout.isTTY || (state?.columns === columns && state.rows === rows)) return;
    simulation.apply({ kind: 'shell.resize', session, columns, rows });
  }

  /** Prints new output, followed by the prompt unless a full-screen program is running. */
  function refresh(keepsCursor = false): void {
    flush();
    if (!isFullScreen()) reader.prompt(keepsCursor);
  }

  function executeDirective(text: string): boolean {
    const [name, word] = text.split(/\s+/);
    if (name === 'quit') return false;
    if (name === 'help') process.stdout.write(HELP);
    else if (name === 'time') process.stdout.write(`${simulation.nowMs / 1000} s\n`);
    else if (name === 'node') {
      ensureSession(simulation, word ?? '');
      session = word ?? session;
    } else applyDirective(simulation, session, parseDirective(text));
    return true;
  }

  function handleLine(line: string): void {
    try {
      syncSize();
      if (!line.startsWith(':')) {
        // Reopen the session if needed, because a node that was off may have come back.
        ensureSession(simulation, session);
        simulation.apply({ kind: 'shell.line', session, text: line });
      } else if (!executeDirective(line.slice(1))) {
        flush();
        reader.close();
        return;
      }
    } catch (error) {
      process.stdout.write(`${error instanceof Error ? error.message : String(error)}\n`);
    }
    refresh();
  }

  ensureSession(simulation, session);
  process.stdout.write(':help lists what there is besides commands.\n');
  refresh();
  reader.on('line', handleLine);
  reader.on('SIGINT', () => {
    for (const name of ['e', 'u']) reader.write(null, { ctrl: true, name });
    simulation.apply({ kind: 'shell.key', session, key: 'ctrl-c' });
    refresh();
  });
  const clock = setInterval(() => {
    const before = simulation.world.output.length;
    simulation.apply({ kind: 'advance', ms: TICK_MS });
    if (simulation.world.output.length === before) return;
    refresh(true);
  }, TICK_MS);
  await new Promise<void>((resolve) => reader.on('close', resolve));
  clearInterval(clock);
  if (process.stdin.isTTY) process.stdin.setRawMode(false);
  process.stdin.pause();
}
