/**
 * Defines which steps of a demo a slide deck shows, and whether each shows the cluster picture, the terminal or both.
 */

export const LAYOUTS = ['both', 'picture', 'terminal'] as const;

export type DemoLayout = (typeof LAYOUTS)[number];

export interface DemoPlan {
  /** Ids of the steps that are shown; the others are played unseen. Default: all. */
  readonly steps?: readonly string[] | undefined;
  /**
   * Whether to begin with the first of `steps`, and after the end of the demo to continue with those before it. By
   * default, their order does not matter.
   */
  readonly wraps?: boolean | undefined;
  /** The layout of each step, by step id. By default, the cluster picture is large while the terminal is empty. */
  readonly layouts?: Readonly<Record<string, DemoLayout>> | undefined;
}

/** The lists of steps in the live demo's exercise file. */
export type DemoLists = Readonly<Partial<Record<string, readonly string[]>>>;

/** Returns the plan of a built-in deck, or the default plan. `deck` is the `deck` parameter of the talk's URL. */
export function planOfDeck(deck: string, lists: DemoLists): DemoPlan {
  if (deck === 'workshop' || deck === 'webinar') return { steps: lists.webinar };
  return deck === 'short' ? { steps: lists.short } : {};
}

/** Returns the indexes of the steps named in `ids`, in the demo's order, or of all steps if `ids` matches none. */
export function chosenIndexes(
  steps: readonly { readonly id: string }[],
  ids: DemoPlan['steps'],
): readonly number[] {
  const chosen = steps.flatMap(({ id }, index) => (ids?.includes(id) ? index : []));
  return chosen.length > 0 ? chosen : [...steps.keys()];
}

/** Returns the indexes of a plan's steps in the order in which they are played. */
export function playingOrder(steps: readonly { readonly id: string }[], plan: DemoPlan): readonly number[] {
  const chosen = chosenIndexes(steps, plan.steps);
  const first = plan.wraps ? chosen.findIndex((index) => steps[index]?.id === plan.steps?.[0]) : 0;
  return [...chosen.slice(first), ...chosen.slice(0, first)];
}

/** Returns the steps up to the last one shown. Later steps need not be played. */
export function stepsToPlay<Step>(steps: readonly Step[], chosen: readonly number[]): readonly Step[] {
  return steps.slice(0, (chosen.at(-1) ?? -1) + 1);
}
