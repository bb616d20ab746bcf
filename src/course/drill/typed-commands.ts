/** The command lines that were typed or clicked, each with the programs that it ran and with its own output. */
import { parse } from '#shell/language/parser.ts';
import { isRequestSession } from '#shell/requests.ts';
import { isEventOfType } from '#simulator/story/event-steps.ts';
import type { World } from '../exercise/exercise.ts';

export interface ProgramCall {
  readonly host: string;
  /** The program's name without its directory, and its arguments without their quotes. */
  readonly words: readonly string[];
}

export interface TypedCommand {
  readonly line: string;
  readonly calls: readonly ProgramCall[];
  readonly output: string;
}

/** Matches a shell prompt and captures its host name, which inside `ssh` is the remote host. */
const PROMPT = /root@([\w.-]+):[^\n]*# $/;
const WRAPPERS = ['sudo', 'watch', 'command'];
const SSH_OPTIONS_WITH_VALUE = ['-o', '-p', '-l', '-i'];

/** The host that a name or an address stands for. */
export function hostNamed({ hardware }: World, word: string): string | undefined {
  const name = word.replace(/^root@/, '');
  return Object.values(hardware.hosts).find(
    (host) => host.name === name || host.nics.some(({ address }) => address === name),
  )?.name;
}

function simpleCommands(line: string): string[][] {
  try {
    return parse(line)
      .flatMap(({ andOr }) => [andOr.first, ...andOr.rest.map(({ pipeline }) => pipeline)])
      .flatMap(({ commands }) => commands)
      .map((command) => (command.kind === 'simple' ? command.words : []))
      .map((words) => words.map((parts) => parts.map((part) => ('text' in part ? part.text : '')).join('')));
  } catch {
    // The line has a syntax error or continues on the next line.
    return [];
  }
}

function remoteCalls(world: World, args: readonly string[]): ProgramCall[] {
  const target = args.findIndex(
    (word, index) => !word.startsWith('-') && !SSH_OPTIONS_WITH_VALUE.includes(args[index - 1] ?? ''),
  );
  const host = hostNamed(world, args[target] ?? '');
  return host ? callsOf(world, host, args.slice(target + 1).join(' ')) : [];
}

/** Returns the programs that a command line runs, including those run on other hosts through `ssh`. */
export function callsOf(world: World, host: string, line: string): ProgramCall[] {
  return simpleCommands(line).flatMap((words) => {
    const first = words.findIndex((word) => !WRAPPERS.includes(word) && !/^[-\d]/.test(word));
    const [path, ...args] = first < 0 ? [] : words.slice(first);
    if (path === undefined) return [];
    const program = path.replace(/.*\//, '');
    return [{ host, words: [program, ...args] }, ...(program === 'ssh' ? remoteCalls(world, args) : [])];
  });
}

/**
 * Returns the host and command line of each web interface request, by session. They come from events, because a
 * request has no prompt that names its host.
 */
function clickedCommands({ events }: World): Map<string, { host: string; line: string }> {
  return new Map(
    events.flatMap((event) =>
      isEventOfType(event, 'shell.command') && isRequestSession(event.data.session)
        ? [[event.data.session, { host: event.host ?? '', line: event.data.line }] as const]
        : [],
    ),
  );
}

export function typedCommands(world: World): readonly TypedCommand[] {
  const commands: { host: string; line: string | undefined; output: string }[] = [];
  const current = new Map<string, (typeof commands)[number]>();
  const clicked = clickedCommands(world);
  for (const { session, stream, text } of world.output) {
    const click = current.has(session) ? undefined : clicked.get(session);
    if (click) {
      const command = { ...click, output: '' };
      commands.push(command);
      current.set(session, command);
    }
    const host = stream === 'prompt' ? PROMPT.exec(text)?.[1] : undefined;
    const command = host ? { host, line: undefined, output: '' } : current.get(session);
    if (!command) continue;
    if (host) {
      commands.push(command);
      current.set(session, command);
    } else if (stream === 'echo') command.line ??= text.trim();
    else if (stream !== 'prompt' && command.line) command.output += text;
  }
  return commands.flatMap(({ host, line, output }) =>
    line ? [{ line, output, calls: callsOf(world, host, line) }] : [],
  );
}
