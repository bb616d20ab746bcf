/** Plans a round of daily practice: up to eight picture questions, text questions and flash cards, however many are due. */
import { daysBetween } from '../cards/days.ts';
import { idOfKey } from '../quiz/key.ts';
import type { FamilyCases } from '../quiz/pictures/entry.ts';
import type { FamilyId } from '../quiz/pictures/family.ts';
import { startRound } from '../quiz/round.ts';
import { answerableDraws, candidatesOf, type Item, type Kind, type Request } from './candidates.ts';
import { isCardId } from './catalog.ts';
import { type PracticeRound, readRound } from './practice-round.ts';
import { type CaseDraw, keyOfDraw, puzzleOf, puzzleState } from './puzzle.ts';
import { readinessOf } from './readiness.ts';

const KINDS: readonly Kind[] = ['picture', 'text', 'picture', 'card', 'picture', 'text', 'picture', 'card'];
/** How many seeds are tried to find a case that the round does not contain yet. */
const REDRAWS = 20;

export interface Plan {
  readonly request: Request;
  readonly items: readonly Item[];
  /** The item that is today's puzzle. */
  readonly puzzle: Item | undefined;
}

/** Today's puzzle, if this is the day's first round and the learner can be expected to answer it. */
function fittingPuzzle(request: Request): Item | undefined {
  const { record, catalog, nowMs, block } = request;
  const draw = puzzleOf(catalog.pictures, nowMs);
  const isFirstRound = daysBetween(readRound(record)?.startedAt ?? 0, nowMs) !== 0;
  if (!draw || block || !isFirstRound || puzzleState(record, nowMs) !== 'open') return undefined;
  const fits = answerableDraws(request).some(
    ({ entry, level }) => entry === draw.entry && level === draw.level,
  );
  return fits ? { key: draw.entry.id, lesson: draw.entry.lesson, draw } : undefined;
}

const familyOf = (item: Item | undefined): FamilyId | undefined => item?.draw?.entry.family;

const isSameTopic = (item: Item, other: Item | undefined): boolean =>
  item.lesson === other?.lesson || (item.draw !== undefined && familyOf(item) === familyOf(other));

/** Replaces the item of the puzzle's family with the puzzle, early enough in the list to be asked. */
function withPuzzle(pictures: readonly Item[], puzzle: Item | undefined): readonly Item[] {
  if (!puzzle) return pictures;
  const others = pictures.filter((item) => familyOf(item) !== familyOf(puzzle));
  return others.toSpliced(familyOf(pictures[0]) === familyOf(puzzle) ? 0 : 1, 0, puzzle);
}

export function planRound(request: Request): Plan {
  const candidates = candidatesOf(request);
  const puzzle = fittingPuzzle(request);
  const items: Item[] = [];
  const unused = (kind: Kind): readonly Item[] =>
    kind === 'picture'
      ? withPuzzle(candidates.picture, puzzle).filter((item) => !items.includes(item))
      : candidates[kind].filter(({ key }) => !items.some((item) => idOfKey(item.key) === idOfKey(key)));
  const openKinds = [...KINDS];
  for (const _ of KINDS) {
    // A card that is due must not lose its place to a new one on another topic.
    const fits = (item: Item): boolean => isCardId(item.key) || !isSameTopic(item, items.at(-1));
    const kind = openKinds.find((one) => unused(one).some(fits));
    // When a kind runs out, another replaces it. The last resort is a new case of the least asked picture question.
    const countOf = (item: Item): number => items.filter(({ key }) => key === item.key).length;
    const repeats = candidates.picture.toSorted((a, b) => countOf(a) - countOf(b));
    const choices = kind
      ? unused(kind)
      : [...unused('picture'), ...unused('text'), ...unused('card'), ...repeats];
    const item = choices.find(fits) ?? choices[0];
    if (item) items.push(item);
    if (kind) openKinds.splice(openKinds.indexOf(kind), 1);
  }
  return { request, items, puzzle: items.find((item) => item === puzzle) };
}

function unusedCase(draw: CaseDraw, cases: FamilyCases, used: readonly (string | undefined)[]): string {
  const keys = Array.from({ length: REDRAWS }, (_, at) =>
    keyOfDraw({ ...draw, seed: draw.seed + at }, cases),
  );
  return keys.find((key) => !used.includes(key)) ?? draw.entry.example;
}

/** Samples a variant (case) for each picture question of the plan. The variants of all types (families) load in parallel. */
export async function roundOf(
  { request, items, puzzle }: Plan,
  loadCases: (family: FamilyId) => Promise<FamilyCases>,
): Promise<PracticeRound> {
  const { record, nowMs, seed, block } = request;
  const cases = await Promise.all(items.map(({ draw }) => draw && loadCases(draw.entry.family)));
  const puzzleCases = puzzle && cases[items.indexOf(puzzle)];
  const puzzleKey = puzzle?.draw && puzzleCases && keyOfDraw(puzzle.draw, puzzleCases);
  const keys: string[] = [];
  for (const [at, item] of items.entries()) {
    const own = cases[at];
    const taken = item === puzzle ? [] : [...keys, puzzleKey];
    keys.push(item.draw && own ? unusedCase(item.draw, own, taken) : item.key);
  }
  const asked = [...new Set(keys)];
  const before = readinessOf(record, nowMs);
  const round = startRound(asked, seed);
  return { round, asked, twins: [], startedAt: nowMs, before, block: block?.id, puzzle: puzzleKey };
}
