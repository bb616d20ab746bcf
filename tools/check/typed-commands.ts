/** Is there a program for every command that labs, screenplay and lessons have people type? */

import { readFileSync } from 'node:fs';
import { CATALOG } from '../../labs/index.ts';
import { programs } from '../../src/shell/programs/index.ts';
import { builtins } from '../../src/shell/session/builtins/index.ts';
import { commandNames } from './command-names.ts';
import { filesBelow } from './files.ts';
import {
  allowedOpenSessions,
  complaintsAbout,
  countOpenSessions,
  sessionsOfLesson,
} from './open-sessions.ts';
import type { CheckResult } from './sizes.ts';

/** One line somebody is asked to type. */
export interface TypedLine {
  readonly file: string;
  readonly line: string;
}

const ENTITIES: Readonly<Record<string, string>> = {
  '&quot;': '"',
  '&amp;': '&',
  '&lt;': '<',
  '&gt;': '>',
  '&#39;': "'",
};

function withoutEntities(text: string): string {
  return text.replace(/&(?:quot|amp|lt|gt|#39);/g, (entity) => ENTITIES[entity] ?? entity);
}

/** The lines of `<Command on="…" line="…" />` and of `<Session lines={[…]} />` in a lesson. */
export function linesOfLesson(file: string, text: string): readonly TypedLine[] {
  const commands = [...text.matchAll(/<Command\b[^>]*?\bline=(?:"([^"]*)"|'([^']*)'|\{`([^`]*)`\})/g)].map(
    (match) => withoutEntities(match[1] ?? match[2] ?? match[3] ?? ''),
  );
  const typed = sessionsOfLesson(text)
    .flatMap(({ lines }) => lines)
    .flatMap((line) => /^\w[\w.-]*#\s?(.*)$/s.exec(line)?.[1] ?? []);
  return [...commands, ...typed].map((line) => ({ file, line }));
}

/** The commands in every script of an exercise file. */
export function linesOfLab(file: string, data: unknown): readonly TypedLine[] {
  if (typeof data === 'string')
    return [...data.matchAll(/^\?? *[\w{][\w.}-]*# (.*)$/gm)].map(([, line = '']) => ({ file, line }));
  return typeof data === 'object' && data !== null
    ? Object.values(data).flatMap((value) => linesOfLab(file, value))
    : [];
}

/** Every lesson and guide with its text. */
function lessonTexts(): readonly { file: string; text: string }[] {
  return filesBelow(['content/docs'], /\.mdx$/).map((file) => ({
    file,
    text: readFileSync(file, 'utf8'),
  }));
}

function allLines(): readonly TypedLine[] {
  const lessons = lessonTexts().flatMap(({ file, text }) => linesOfLesson(file, text));
  const labs = CATALOG.flatMap(({ folder, source }) => linesOfLab(`labs/${folder}`, source?.file));
  return [...lessons, ...labs];
}

/** What is known of the commands in a set of lines. */
export interface CommandCensus {
  readonly present: readonly string[];
  /** Name → files that have it typed. */
  readonly open: ReadonlyMap<string, readonly string[]>;
  readonly unreadable: readonly TypedLine[];
}

/** Sorts the commands of all lines into present, open, and lines that are no command lines. */
export function takeCensus(lines: readonly TypedLine[], known: ReadonlySet<string>): CommandCensus {
  const present = new Set<string>();
  const open = new Map<string, readonly string[]>();
  const unreadable: TypedLine[] = [];
  for (const typed of lines) {
    try {
      for (const name of commandNames(typed.line)) {
        if (known.has(name)) present.add(name);
        else open.set(name, [...new Set([...(open.get(name) ?? []), typed.file])]);
      }
    } catch {
      unreadable.push(typed);
    }
  }
  return { present: [...present].sort(), open, unreadable };
}

/**
 * Lists each command as present or open. Fails on a line that the shell could not read; open commands are a plan, not
 * a mistake.
 */
export async function checkTypedCommands(): Promise<CheckResult> {
  const lines = allLines();
  const known = new Set([...programs.map((program) => program.name), ...builtins.keys()]);
  const { present, open, unreadable } = takeCensus(lines, known);
  const waiting = countOpenSessions(lessonTexts().map(({ text }) => text));
  const grown = complaintsAbout(waiting, allowedOpenSessions());
  return {
    ok: unreadable.length === 0 && grown.length === 0,
    lines: [
      `${lines.length} typed lines, ${present.length + open.size} commands: ${present.length} present, ${open.size} open`,
      ...(present.length > 0 ? [`present: ${present.join(' ')}`] : []),
      ...[...open].map(([name, files]) => `open: ${name} (${files.join(', ')})`),
      `${[...waiting.values()].reduce((sum, count) => sum + count, 0)} sessions in lessons without output yet`,
      ...[...waiting].map(([reason, count]) => `without output: ${count} × ${reason}`),
      ...grown,
      ...unreadable.map(({ file, line }) => `${file}: the shell cannot read '${line}'`),
    ],
  };
}
