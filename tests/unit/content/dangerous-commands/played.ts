/** Decides whether a dangerous command or instruction is played, and whether the list has it. */
import { existsSync, readFileSync } from 'node:fs';
import { isAction, playsAction } from '#tools/content/dangerous-actions.ts';
import { kindOf } from '#tools/content/dangerous-commands.ts';
import { CASES } from './cases.ts';
import { LIST } from './places.ts';
import { guideAt, playedByMatrix } from './sections.ts';

/** A case may use other names than the page, but needs the same program, subcommand and options. */
function isPlayedByCase({ place, command }) {
  const words = [kindOf(command), ...(command.match(/ -\S+/g) ?? [])];
  const lines = CASES.filter(({ places }) => places.includes(place)).flatMap(({ lines }) => lines);
  return lines.some((line) =>
    isAction(command) ? playsAction(line, command) : words.every((word) => line.includes(word)),
  );
}

function isPlayed({ place, command, script = '' }) {
  if (isPlayedByCase({ place, command })) return true;
  const exercise = `${place}/exercise.yaml`;
  const scripts = existsSync(exercise) ? readFileSync(exercise, 'utf8').replaceAll('{qm}', 'qm') : '';
  if (isAction(command)) return playsAction(script + scripts, command);
  const guide = guideAt(place);
  return guide ? playedByMatrix(guide).includes(command) : scripts.includes(` ${kindOf(command)}`);
}

export const nameOf = ({ place, command }) => `${place}: ${command}`;
export const listed = Object.values(LIST).flatMap((places) =>
  Object.entries(places).flatMap(([place, entry]) =>
    (entry.commands ?? entry).map((command) => ({ place, command })),
  ),
);
export const covers = (entry, { place, command }) =>
  entry.command === command &&
  (entry.place.endsWith('*') ? place.startsWith(entry.place.slice(0, -1)) : place === entry.place);
export const unplayed = (found) => found.filter((one) => !isPlayed(one));
export const unlisted = (found) =>
  unplayed(found).filter((one) => !listed.some((entry) => covers(entry, one)));
