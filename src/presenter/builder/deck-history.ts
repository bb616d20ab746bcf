/** The earlier and the undone states of the decks. They are kept in this tab's storage, and so survive a reload. */
import * as z from 'zod/mini';
import { parseJson } from '#course/base/json.ts';
import { readSessionStorage, writeSessionStorage } from '#widgets/ui/browser/web-storage.ts';
import { type CustomDeck, isWithinLimits } from '../custom/deck.ts';

const KEY = 'quorate-deck-history';
/** For all decks together. Typing in one field is one step. */
const STEPS_MAX = 200;

export type Direction = 'undo' | 'redo';

interface Step {
  readonly id: string;
  readonly direction: Direction;
  readonly deck: CustomDeck;
}

/** A step names its slides, images and logo by their position in `parts`, so that each is stored only once. */
const stored = z.object({
  parts: z.array(z.unknown()),
  steps: z.array(
    z.object({
      id: z.string(),
      direction: z.enum(['undo', 'redo']),
      deck: z.looseObject({
        slides: z.array(z.int()),
        images: z.optional(z.array(z.int())),
        logo: z.optional(z.int()),
      }),
    }),
  ),
});

function pack(steps: readonly Step[]): string {
  const byText = new Map<string, number>();
  const byIdentity = new Map<object | string, number>();
  const positionOf = (part: object | string): number => {
    const known = byIdentity.get(part);
    if (known !== undefined) return known;
    const text = JSON.stringify(part);
    const position = byText.get(text) ?? byText.size;
    byText.set(text, position);
    byIdentity.set(part, position);
    return position;
  };
  const packed = steps.map(({ deck, ...step }) => ({
    ...step,
    deck: {
      ...deck,
      slides: deck.slides.map(positionOf),
      images: deck.images?.map(positionOf),
      logo: deck.logo === undefined ? undefined : positionOf(deck.logo),
    },
  }));
  return `{"parts":[${[...byText.keys()].join()}],"steps":${JSON.stringify(packed)}}`;
}

/** The decks are checked only when they are restored, because checking all of them would take seconds. */
function unpack(text: string): readonly Step[] {
  const { parts = [], steps = [] } = stored.safeParse(parseJson(text)).data ?? {};
  const partAt = (position: number) => parts[position] ?? {};
  return steps.map(({ deck: { slides, images, logo, ...rest }, ...step }) => {
    const deck = {
      ...rest,
      slides: slides.map(partAt),
      ...(images && { images: images.map(partAt) }),
      ...(logo !== undefined && { logo: partAt(logo) }),
    };
    return { ...step, deck: deck as CustomDeck };
  });
}

export class DeckHistory {
  /** Oldest first. */
  #steps = unpack(readSessionStorage(KEY) ?? '');

  has(id: string, direction: Direction): boolean {
    return this.#last(id, direction) !== undefined;
  }

  /** Notes the state of a deck before an edit. */
  add(id: string, deck: CustomDeck): void {
    const kept = this.#steps.filter((step) => step.id !== id || step.direction === 'undo');
    this.#save([...kept, { id, direction: 'undo', deck }]);
  }

  /** Returns the state that an undo or a redo leads to, and keeps `current` as the way back. */
  move(id: string, direction: Direction, current: CustomDeck): CustomDeck | undefined {
    const step = this.#last(id, direction);
    if (!step) return undefined;
    const others = this.#steps.filter((other) => other !== step);
    const isValid = isWithinLimits(step.deck);
    const back = { id, direction: direction === 'undo' ? 'redo' : 'undo', deck: current } as const;
    this.#save(isValid ? [...others, back] : others);
    return isValid ? step.deck : undefined;
  }

  forget(id: string): void {
    this.#save(this.#steps.filter((step) => step.id !== id));
  }

  #last(id: string, direction: Direction): Step | undefined {
    return this.#steps.findLast((step) => step.id === id && step.direction === direction);
  }

  /** If the storage is too small for all steps, it gets the latest ones. */
  #save(steps: readonly Step[]): void {
    this.#steps = steps.slice(-STEPS_MAX);
    for (let count = this.#steps.length; count > 0; count = Math.floor(count / 2))
      if (writeSessionStorage(KEY, pack(this.#steps.slice(-count)))) return;
    writeSessionStorage(KEY, undefined);
  }
}
