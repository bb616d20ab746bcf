/** Decides at which command of a guide the reader enters each name. */
import { placeholdersIn } from './fill-command.ts';
import { actionsOf, type Guide } from './guide.ts';
import { fieldNameOf } from './names.ts';
import { allInstructions, type Instruction } from './outline.ts';

/** The names whose fields stand at a command, by `placeOf`. */
export type FieldPlaces = ReadonlyMap<string, readonly string[]>;

export const placeOf = (line: number, actionKey: string): string => `${line} ${actionKey}`;

/**
 * A field stands at the first command that needs its name. If that is in a probe, branch or loop, which the reader may not see, the
 * field returns at the next such command outside it. A loop asks for its own name again, and all return after `<NextGuest />`. A command's host needs no
 * field, and neither do the names that are entered `elsewhere`.
 */
export function fieldPlaces(
  guide: Guide,
  instructions: readonly Instruction[],
  elsewhere: readonly string[] = [],
): FieldPlaces {
  const places = new Map<string, readonly string[]>();
  const resumedSteps = allInstructions(instructions).map((one) => one.kind === 'stop' && one.resumesAt);
  let hasGuestNearby = false;
  const visit = (block: readonly Instruction[], entered: Set<string>): void => {
    for (const one of block) {
      if (one.kind === 'step' || one.kind === 'ask') hasGuestNearby = false;
      // A reader who resumes here has skipped the type's field, and would see a VM's commands for a container.
      if (one.kind === 'step' && resumedSteps.includes(one.key)) entered.delete('type');
      if ('body' in one) {
        const own = one.kind === 'step' ? entered : new Set(entered);
        if (one.kind === 'each') own.delete(one.name);
        visit(one.body, own);
      }
      if (one.kind === 'repeat')
        for (const name of entered) if (!elsewhere.includes(name)) entered.delete(name);
      if (one.kind !== 'play') continue;
      for (const { key, command } of actionsOf(guide, one.step, one.prefixes)) {
        const needed = new Set(placeholdersIn(command?.text ?? '').map(fieldNameOf));
        const names = [...needed].filter(
          (name) => (name === 'type' || name in guide.guide.names) && !entered.has(name),
        );
        // A job or disk is refused unless it matches the guest, so the reader must see which guest that is.
        const isOfGuest = names.some((name) => guide.guide.names[name]?.ofGuest);
        hasGuestNearby ||= names.includes('guest');
        if (isOfGuest && !hasGuestNearby && 'guest' in guide.guide.names) names.unshift('guest');
        hasGuestNearby ||= isOfGuest;
        for (const name of names) entered.add(name);
        places.set(placeOf(one.line, key), names);
      }
    }
  };
  visit(instructions, new Set(elsewhere));
  return places;
}
