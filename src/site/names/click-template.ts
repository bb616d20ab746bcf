/** Turns the click path of a guide's example into one with the reader's placeholders. */
import { PLACEHOLDER, placeholdersIn } from '../../course/how-to/fill-command.ts';
import { EVERY_NODE, EXAMPLE_NAME, isGuestWord } from '../../course/how-to/names.ts';
import type { GuideValues } from '../../course/how-to/schema.ts';
import { fillText } from '../../course/how-to/template.ts';
import type { ClickLine } from '../sessions/click-lines.ts';

interface Template {
  readonly host: string;
  readonly text: string;
}

const SAME_FOR_CONTAINERS = /^\{qm\} (start|stop|shutdown|status|listsnapshot|delsnapshot|migrate) /;

/** Whether the example's path, which is that of a VM, may be wrong for a container. */
export const isVmOnly = (command: string): boolean =>
  command.includes('{qm}') && !SAME_FOR_CONTAINERS.test(command);

/** Maps each text of the example to its template, or to undefined if two of the command's names share it. */
function templatesByExample(
  { host, text }: Template,
  example: GuideValues,
): ReadonlyMap<string, string | undefined> {
  const namesIn = (part: string): string[] => placeholdersIn(part).filter((name) => !isGuestWord(name));
  const words = text.split(/[\s'"]+/).filter((word) => namesIn(word).length > 0);
  const found = new Map<string, string | undefined>();
  for (const part of new Set([...words, ...namesIn(`${host} ${text}`).map((name) => `{${name}}`)])) {
    const value = fillText(part, example);
    for (const form of new Set([value, value.replaceAll(',', ', ')]))
      found.set(form, found.has(form) ? undefined : part);
  }
  return found;
}

/** Returns no path at all if one of the example's names would remain in it. `{all}` stays for the caller to word. */
export function clickTemplate(
  path: readonly ClickLine[],
  command: Template,
  values: GuideValues,
): readonly ClickLine[] {
  const all = /PMX\d/.exec(path[0]?.host ?? path[0]?.where ?? '')?.[0] ?? EVERY_NODE;
  const templates = templatesByExample(command, { ...values, all });
  const choices = [...templates.keys()]
    .sort((a, b) => b.length - a.length)
    .map((value) => value.replace(/\W/g, '\\$&'));
  if (choices.length === 0) return path;
  const example = new RegExp(`(?<![\\w.-])(?:${choices.join('|')})(?![\\w-]|\\.\\d)`, 'g');
  const open = (text: string): string =>
    text
      // The tree adds a guest's name to its id, and the replication grid splits a job's id.
      .replace(/\b(\d{3,}) \([\w.-]+\)/g, '$1')
      .replace(/\w+ (\d{3,}), (\w+) (\d+)/, '$2 $1-$3')
      .replace(example, (value) => templates.get(value) ?? value);
  const lines = path.map(({ host, where, rest }) => ({
    host: host && (host === fillText(command.host, values) ? command.host : open(host)),
    where: open(where),
    rest: open(rest),
  }));
  const remaining = lines.flatMap(Object.values).join(' ').replace(PLACEHOLDER, '');
  return EXAMPLE_NAME.test(remaining) || example.test(remaining) ? [] : lines;
}
