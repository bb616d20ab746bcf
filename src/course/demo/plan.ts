/**
 * Defines which steps of a demo a slide deck shows, and whether each shows the cluster picture, the terminal or both.
 */

export const LAYOUTS = ['both', 'picture', 'terminal'] as const;

export type DemoLayout = (typeof LAYOUTS)[number];

export interface DemoPlan {
  /** Ids of the steps that are shown; the others are played unseen. Default: all. */
  readonly steps?: readonly string[] | undefined;
  /** The layout of each step, by step id. By default, the cluster picture is large while the terminal is empty. */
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

/** Returns the plan of a built-in deck, or the default plan. `deck` is the `deck` parameter of the talk's URL. */
export function planOfDeck(deck: string): DemoPlan {
  if (deck === 'workshop') return planOfDeck('webinar');
  return (Object.hasOwn(DECK_PLANS, deck) && DECK_PLANS[deck]) || {};
}

/** Returns the indexes of the steps named in `ids`, in the demo's order, or of all steps if `ids` matches none. */
export function chosenIndexes(
  steps: readonly { readonly id: string }[],
  ids: DemoPlan['steps'],
): readonly number[] {
  const chosen = steps.flatMap(({ id }, index) => (ids?.includes(id) ? index : []));
  return chosen.length > 0 ? chosen : [...steps.keys()];
}

/** Returns the steps up to the last one shown. Later steps need not be played. */
export function stepsToPlay<Step>(steps: readonly Step[], chosen: readonly number[]): readonly Step[] {
  return steps.slice(0, (chosen.at(-1) ?? -1) + 1);
}
