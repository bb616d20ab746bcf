/** Which steps of a demo a deck shows, and how it divides the slide for each. */

export const LAYOUTS = ['both', 'picture', 'terminal'] as const;

export type DemoLayout = (typeof LAYOUTS)[number];

export interface DemoPlan {
  /** Ids of the steps that are shown; the others are played unseen. Default: all. */
  readonly steps?: readonly string[] | undefined;
  /** By step id. Without an entry, the picture is large while the terminal is empty. */
  readonly layouts?: Readonly<Record<string, DemoLayout>> | undefined;
}

/** How the built-in decks show the course's live demo. */
const DECK_PLANS: Readonly<Record<string, DemoPlan>> = {
  short: {
    steps: [
      'arm',
      'plug',
      'recovery',
      'boot',
      'measure',
      'hold',
      'power-on',
      'rescue',
      'replicate-back',
      'home',
      'tidy',
    ],
  },
  webinar: {
    steps: [
      'two-of-two',
      'qdevice',
      'replicate',
      'migrate-live',
      'migrate-restart',
      'arm',
      'plug',
      'recovery',
      'boot',
      'measure',
    ],
  },
};

/** `deck` is the parameter of that name in the talk's address. */
export function planOfDeck(deck: string): DemoPlan {
  if (deck === 'workshop') return planOfDeck('webinar');
  return (Object.hasOwn(DECK_PLANS, deck) && DECK_PLANS[deck]) || {};
}

/** The indexes of the shown steps, in the demo's order. All of them if the choice names none that exists. */
export function chosenIndexes(
  steps: readonly { readonly id: string }[],
  ids: DemoPlan['steps'],
): readonly number[] {
  const chosen = steps.flatMap(({ id }, index) => (ids?.includes(id) ? index : []));
  return chosen.length > 0 ? chosen : [...steps.keys()];
}

/** The steps that have to be played: nothing depends on those after the last shown one. */
export function stepsToPlay<Step>(steps: readonly Step[], chosen: readonly number[]): readonly Step[] {
  return steps.slice(0, (chosen.at(-1) ?? -1) + 1);
}
