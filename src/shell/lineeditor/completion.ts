/** Tab completion of commands, arguments, files and variables. */
import { listDirectory, type PathContext, statFile } from '../files.ts';
import { registry } from '../programs/registry.ts';
import { builtins } from '../session/builtins/index.ts';
import { isInstalled } from '../session/lookup.ts';
import type { SessionState, ShellContext, ShellWorld } from '../types.ts';
import { wordsBefore } from './words-before.ts';

export { prefetchPrograms } from '../programs/registry.ts';

export interface Candidate {
  /** The replacement for the word, quoted as needed. */
  readonly text: string;
  /** The text shown in the candidate list; the base name for a file. */
  readonly label: string;
  /** Whether the word is complete, so that a space is inserted after it. */
  readonly isFinal: boolean;
}

export interface CompletionResult {
  /** Where the word to be replaced begins. */
  readonly start: number;
  /** The only candidate, or the common prefix of several. */
  readonly insertion: string;
  readonly candidates: readonly Candidate[];
}

/** A context that emits and schedules nothing, for queries from outside the simulation loop. */
function readOnlyContext(world: Readonly<ShellWorld>): ShellContext {
  return {
    world,
    nowMs: world.kernel.nowMs,
    emit: () => 0,
    because: (_, act) => act(),
    schedule: () => 0,
    cancel: () => undefined,
    randomInt: (_stream, min) => min,
  };
}

function quoted(name: string): string {
  return name.replace(/[\s"'\\$`&|;<>()*?[\]{}!#]/g, '\\$&');
}

/** Files whose path begins as typed; directories end with a slash. */
function fileCandidates(pathContext: PathContext, typed: string): Candidate[] {
  const at = typed.lastIndexOf('/') + 1;
  const directory = typed.slice(0, at);
  const prefix = typed.slice(at);
  const names = listDirectory(pathContext, directory.replace(/^~(?=\/)/, '/root') || '.');
  if (!names.ok) return [];
  return names.value
    .filter((name) => name.startsWith(prefix) && (prefix.startsWith('.') || !name.startsWith('.')))
    .map((name) => {
      const found = statFile(pathContext, (directory.replace(/^~(?=\/)/, '/root') || './') + name);
      const isDirectory = found.ok && found.value.kind === 'directory';
      const tail = isDirectory ? '/' : '';
      return { text: directory + quoted(name) + tail, label: name + tail, isFinal: !isDirectory };
    });
}

function plainCandidates(words: readonly string[], typed: string): Candidate[] {
  return [...new Set(words)]
    .filter((word) => word.startsWith(typed))
    .sort()
    .map((word) => ({ text: word, label: word, isFinal: true }));
}

function commandNames(ctx: ShellContext, session: SessionState, typed: string): string[] {
  const installed = registry
    .getAll(registry.names.filter((name) => name.startsWith(typed)))
    .filter((program) => isInstalled(ctx, session, program));
  return [
    ...installed.map((program) => program.name),
    ...[...builtins.keys()].filter((name) => /^[a-z]/.test(name)),
    ...Object.keys(session.aliases),
    ...Object.keys(session.functions),
  ];
}

function candidatesFor(
  ctx: ShellContext,
  session: SessionState,
  words: readonly string[],
  isFileWanted: boolean,
): Candidate[] {
  const typed = words.at(-1) ?? '';
  const { host, container, cwd } = session;
  const pathContext = { ctx, host, container, cwd };
  const variable = /^(.*\$\{?)(\w*)$/s.exec(typed);
  if (variable?.[1] !== undefined) {
    const names = Object.keys({ ...session.env, ...session.variables });
    return plainCandidates(
      names.map((name) => variable[1] + name),
      typed,
    );
  }
  if (isFileWanted) return fileCandidates(pathContext, typed);
  if (words.length === 1) {
    return typed.includes('/')
      ? fileCandidates(pathContext, typed)
      : plainCandidates(commandNames(ctx, session, typed), typed);
  }
  const program = registry.get(words[0] ?? '');
  if (!program?.complete || !isInstalled(ctx, session, program)) return fileCandidates(pathContext, typed);
  return program
    .complete({ ctx, host: session.host }, words)
    .filter((completion) => completion.text.startsWith(typed))
    .map((completion) => ({ ...completion, label: completion.text }));
}

function commonPrefix(texts: readonly string[]): string {
  const [first = '', ...rest] = texts;
  let length = first.length;
  for (const text of rest) {
    while (!text.startsWith(first.slice(0, length))) length--;
  }
  return first.slice(0, length);
}

/**
 * Completes the word at the cursor.
 * @throws NotLoaded if it needs a program that has not been downloaded.
 */
export function completeLine(
  world: Readonly<ShellWorld>,
  session: SessionState | undefined,
  text: string,
  cursor = text.length,
): CompletionResult {
  const { words, start, isFileWanted } = wordsBefore(text.slice(0, cursor));
  const typed = text.slice(start, cursor);
  if (session?.mode !== 'prompt') return { start, insertion: typed, candidates: [] };
  const candidates = candidatesFor(readOnlyContext(world), session, words, isFileWanted);
  const [only] = candidates;
  if (!only) return { start, insertion: typed, candidates };
  if (candidates.length === 1) return { start, insertion: only.text + (only.isFinal ? ' ' : ''), candidates };
  const common = commonPrefix(candidates.map((candidate) => candidate.text));
  return { start, insertion: common.length >= typed.length ? common : typed, candidates };
}
