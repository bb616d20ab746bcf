/** Turns the click path of a guide's example into one with the reader's placeholders. */
import { placeholdersIn } from '#course/how-to/fill-command.ts';
import { EVERY_NODE, EXAMPLE_NAME, isGuestWord } from '#course/how-to/names.ts';
import type { GuideValues } from '#course/how-to/schema.ts';
import { fillText } from '#course/how-to/template.ts';
import type { ClickLine } from '../../sessions/click-lines.ts';

interface Template {
  readonly host: string;
  readonly text: string;
}

const SAME_FOR_CONTAINERS = /^\{qm\} (start|stop|shutdown|status|list|listsnapshot|delsnapshot|migrate)\b/;

/** Whether the example's path, which is that of a VM, may be wrong for a container. */
export const isVmOnly = (command: string): boolean =>
  command.includes('{qm}') && !SAME_FOR_CONTAINERS.test(command);

/** Marks a text of the example for which the command has no single placeholder. */
const UNKNOWN = '\ufffd';

const namesIn = (template: string): readonly string[] =>
  placeholdersIn(template).filter((name) => !isGuestWord(name));

/** Undoes the filling of `template` in another text: whole words such as `vm:100` first, then single names. */
function withPlaceholders(text: string, template: string, example: GuideValues): string {
  const words = template.split(/[\s'"]+/).filter((word) => namesIn(word).length > 0);
  const parts = new Map<string, string>();
  for (const part of new Set([...words, ...namesIn(template).map((name) => `{${name}}`)])) {
    const value = fillText(part, example);
    for (const form of new Set([value, value.replaceAll(',', ', ')]))
      parts.set(form, parts.has(form) ? UNKNOWN : part);
  }
  const choices = [...parts.keys()]
    .sort((a, b) => b.length - a.length)
    .map((value) => value.replace(/\W/g, '\\$&'));
  const pattern = new RegExp(`(?<![\\w.-])(?:${choices.join('|')})(?![\\w-]|\\.\\d)`, 'g');
  const disks: string[] = template.match(/(?<=by-id\/)\{\w+\}/g) ?? [];
  // The web interface adds a guest's name to its id and a card's name to its address, splits a job's id,
  // and lists disks by their kernel names.
  return text
    .replace(/\b(\d{3,}|[\d.]{7,}) \([\w.-]+\)/g, '$1')
    .replace(/\w+ (\d{3,}), (\w+) (\d+)/, '$2 $1-$3')
    .replace(pattern, (value) => parts.get(value) ?? value)
    .replace(/\/dev\/(sd|nvme)\w+/g, () => disks.shift() ?? UNKNOWN);
}

/** Returns no path at all if one of the example's names would remain in it. `{all}` stays for the caller to word. */
export function clickTemplate(
  path: readonly ClickLine[],
  command: Template,
  values: GuideValues,
): readonly ClickLine[] {
  const whole = `${command.host} ${command.text}`;
  if (namesIn(whole).length === 0) return path;
  const node = /PMX\d/.exec(path[0]?.host ?? path[0]?.where ?? '')?.[0] ?? EVERY_NODE;
  const example = { ...values, all: node, any: node };
  const lines = path.map(({ host, where, rest }) => ({
    host: host && withPlaceholders(host, command.host, example),
    where: withPlaceholders(where, whole, example),
    rest: withPlaceholders(rest, command.text, example),
  }));
  const shown = lines.flatMap(Object.values).join(' ');
  return EXAMPLE_NAME.test(shown) || shown.includes(UNKNOWN) ? [] : lines;
}
