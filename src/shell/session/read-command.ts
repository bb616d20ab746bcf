/** Assembles typed lines into a command: joins continuation lines, maintains the history and prints syntax errors. */
import { SyntaxFault, UnfinishedInput } from '../language/faults.ts';
import { parse } from '../language/parser.ts';
import type { List } from '../language/syntax.ts';
import { printError, type Shell } from './shell.ts';

/** The maximum number of history entries (`HISTSIZE`). */
const HISTORY_MAX = 500;

function addToHistory(shell: Shell, source: string): void {
  const { history } = shell.session;
  if (source.trim() === '') return;
  history.push(source);
  if (history.length > HISTORY_MAX) history.splice(0, history.length - HISTORY_MAX);
}

/** Replaces `!!`, `!5`, `!-2` and `!word` outside single quotes; undefined when an event is not found. */
function expandHistory(shell: Shell, line: string): string | undefined {
  const { history } = shell.session;
  let missing: string | undefined;
  const pattern = /'[^']*'|\\.|!(!|-?\d+|\$|[A-Za-z/][^\s;|&'"()]*)/gs;
  const expanded = line.replace(pattern, (whole: string, event: string | undefined) => {
    if (event === undefined) return whole;
    const index = Number(event);
    const last = history.at(-1);
    const found =
      event === '!'
        ? last
        : event === '$'
          ? last?.split(/\s+/).at(-1)
          : Number.isNaN(index)
            ? history.findLast((entry) => entry.startsWith(event))
            : index < 0
              ? history.at(index)
              : history[index - 1];
    if (found === undefined) missing ??= whole;
    return found ?? '';
  });
  if (missing !== undefined) {
    printError(shell, `${missing}: event not found`);
    return undefined;
  }
  if (expanded !== line) shell.streams.stdout.write(`${expanded}\n`);
  return expanded;
}

/**
 * Processes one typed line and returns the parsed command once it is complete. Returns undefined if there is nothing
 * to run, or if more lines are needed; `pendingInput` then holds the text so far.
 */
export function readCommand(shell: Shell, line: string): List | undefined {
  const { session } = shell;
  const expanded = session.pendingInput === '' ? expandHistory(shell, line) : line;
  if (expanded === undefined) return undefined;
  const source = session.pendingInput === '' ? expanded : `${session.pendingInput}\n${expanded}`;
  try {
    const list = parse(source, session.aliases);
    session.pendingInput = '';
    addToHistory(shell, source);
    return list;
  } catch (error) {
    if (error instanceof UnfinishedInput) {
      session.pendingInput = source;
      return undefined;
    }
    session.pendingInput = '';
    if (!(error instanceof SyntaxFault)) throw error;
    addToHistory(shell, source);
    printError(shell, error.message);
    session.lastExit = 2;
    return undefined;
  }
}
