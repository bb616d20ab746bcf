/** Lists and ranks the questions and flash cards that a practice round can ask. A family is a type of picture question. */
import { textSeed } from '#simulator/kernel/random.ts';
import { daysBetween } from '../cards/days.ts';
import { dueCards } from '../cards/due.ts';
import { BLOCKS, type Block, isInBlock } from '../exam/blueprint.ts';
import type { LoggedAnswer } from '../progress/answer-log.ts';
import { skippableLessons } from '../progress/progress.ts';
import { readEntry, type SavedProgress } from '../progress/saved-progress.ts';
import { idOfKey } from '../quiz/key.ts';
import { TOUR_FAMILIES } from '../quiz/pictures/family.ts';
import { shuffledIndexes } from '../quiz/shuffle.ts';
import { type Catalog, faceIdOf, type LessonItems } from './catalog.ts';
import type { CaseDraw } from './puzzle.ts';
import { gradedAnswers, shareRight } from './readiness.ts';
import { isSkillDue, levelOf } from './skills.ts';

export interface Request {
  readonly record: SavedProgress;
  readonly catalog: Catalog;
  readonly nowMs: number;
  readonly seed: number;
  /** Restricts the round to this block of the exam, whether or not its lessons were read. */
  readonly block?: Block | undefined;
}

export interface Item {
  /** A text question's key, a card's id, or the id of a picture question. */
  readonly key: string;
  readonly lesson: string;
  readonly draw?: CaseDraw;
  /** Marks a question that was missed before and is due again. */
  readonly isMissed?: boolean;
}

/** If the lessons read so far cover fewer families, those of the introductory tour are added. */
const FAMILIES_MIN = 4;
/** After so many days, a topic or question no longer counts as recently asked. */
const RECENT_DAYS = 7;

/** The lessons that new questions and cards come from. */
export function lessonsOf({ record, catalog, block }: Request): readonly LessonItems[] {
  if (block) return catalog.lessons.filter(({ module }) => block.modules.includes(module));
  const skipped = skippableLessons(record);
  return catalog.lessons.filter(({ id }) => readEntry(record, 'lessons', id) || skipped.includes(id));
}

/** The picture questions, at each level, whose lessons the learner has read or that belong to the chosen block. */
export function answerableDraws(request: Request): readonly CaseDraw[] {
  const { catalog, seed, block } = request;
  const lessons = lessonsOf(request).map(({ id }) => id);
  const all = catalog.pictures.flatMap((entry) => entry.levels.map((level) => ({ entry, level, seed })));
  const taught = all.filter(({ entry }) =>
    block ? isInBlock(block, entry.id) : lessons.includes(entry.lesson),
  );
  const families = new Set(taught.map(({ entry }) => entry.family));
  if (block || families.size >= FAMILIES_MIN) return taught;
  const ofTour = TOUR_FAMILIES.filter((family) => !families.has(family)).flatMap(
    (family) => all.find(({ entry, level }) => entry.family === family && level === 1) ?? [],
  );
  return [...ofTour, ...taught];
}

function shuffled<One>(items: readonly One[], name: string, seed: number): readonly One[] {
  return shuffledIndexes(items.length, textSeed(`${name} ${seed}`)).flatMap((at) => items.slice(at, at + 1));
}

/** Sorts by descending priority. A later position in the list lowers an item's priority by up to 1. */
function ranked<One>(items: readonly One[], priorityOf: (item: One) => number): readonly One[] {
  return items
    .map((item, at) => ({ item, priority: priorityOf(item) - at / items.length }))
    .toSorted((a, b) => b.priority - a.priority)
    .map(({ item }) => item);
}

/** The parts of an item's priority, from the learner's answers. */
function prioritiesOf({ record, nowMs }: Request) {
  const answers = gradedAnswers(record, nowMs);
  const answersTo = (ids: readonly string[]): readonly LoggedAnswer[] =>
    answers.filter(({ id }) => ids.includes(id));
  const counts = BLOCKS.map((block) => answers.filter(({ id }) => isInBlock(block, id)).length);
  return {
    isNewcomer: answers.length === 0,
    weakness: (ids: readonly string[]): number => 1 - shareRight(answersTo(ids), 0.75),
    /** From 0 if it was asked today, to 1. */
    staleness: (ids: readonly string[]): number =>
      Math.min(1, daysBetween(answersTo(ids).at(-1)?.atMs ?? 0, nowMs) / RECENT_DAYS),
    /** 1 for the exam block with the fewest answers and less for the others, so that every block gets practised. */
    neglect: (key: string): number =>
      (1 + Math.min(...counts)) /
      (1 + (counts[BLOCKS.findIndex((block) => isInBlock(block, key))] ?? Infinity)),
  };
}

type Priorities = ReturnType<typeof prioritiesOf>;

/** One case of each family, at the highest level that the learner has both read about and reached. */
function pictureItems(request: Request, priorities: Priorities): readonly Item[] {
  const { record, catalog, nowMs, seed } = request;
  const draws = shuffled(answerableDraws(request), 'entries', seed);
  const families = [...new Set(draws.map(({ entry }) => entry.family))];
  const chosen = shuffled(families, 'families', seed).flatMap((family) => {
    const reached = levelOf(record, family);
    const distance = ({ level }: CaseDraw): number => (level > reached ? level + reached : reached - level);
    const own = draws.filter(({ entry }) => entry.family === family);
    return own.toSorted((a, b) => distance(a) - distance(b)).slice(0, 1);
  });
  const inOrder =
    priorities.isNewcomer && lessonsOf(request).length === 0
      ? TOUR_FAMILIES.flatMap((family) => chosen.filter(({ entry }) => entry.family === family))
      : ranked(chosen, ({ entry: { id, family } }) => {
          const ids = catalog.pictures.flatMap((entry) => (entry.family === family ? entry.id : []));
          const { weakness, staleness, neglect } = priorities;
          return (
            Number(isSkillDue(record, family, nowMs)) + 2 * weakness(ids) + staleness(ids) + neglect(id) / 2
          );
        });
  return inOrder.map((draw) => ({ key: draw.entry.id, lesson: draw.entry.lesson, draw }));
}

/** One variant of each text question. */
function textItems(request: Request, { weakness, staleness, neglect }: Priorities): readonly Item[] {
  const { seed, block } = request;
  const variants = lessonsOf(request).flatMap(({ id: lesson, questions }) => {
    const need = weakness(questions.map(idOfKey));
    return questions.flatMap((key) => (block && !isInBlock(block, key) ? [] : { key, lesson, need }));
  });
  const byId = new Map(shuffled(variants, 'variants', seed).map((item) => [idOfKey(item.key), item]));
  return ranked(
    shuffled([...byId.values()], 'questions', seed),
    ({ key, need }) => 2 * staleness([idOfKey(key)]) + need + neglect(key) / 2,
  );
}

/** The due flash cards, the most overdue first. The card of a missed question stands for that question. */
function dueItems(request: Request): readonly Item[] {
  const { record, catalog, nowMs, block } = request;
  return dueCards(record, nowMs).flatMap(([id, { key }]): Item[] => {
    const lesson = catalog.lessons.find(({ questions, retired, cards }) =>
      key ? questions.includes(key) || retired.includes(key) : cards.includes(faceIdOf(id)),
    );
    if (!lesson || (block && !isInBlock(block, key ?? lesson.module))) return [];
    return [{ key: key ?? id, lesson: lesson.id, isMissed: key !== undefined }];
  });
}

export type Kind = 'picture' | 'text' | 'card';

export function candidatesOf(request: Request): Readonly<Record<Kind, readonly Item[]>> {
  const priorities = prioritiesOf(request);
  const due = dueItems(request);
  const missed = due.filter(({ isMissed }) => isMissed);
  const newCards = lessonsOf(request).flatMap(({ id: lesson, cards }) =>
    cards.flatMap((key) => (readEntry(request.record, 'cards', key) ? [] : { key, lesson })),
  );
  return {
    picture: pictureItems(request, priorities),
    text: [...missed, ...textItems(request, priorities)],
    card: [...due.filter(({ isMissed }) => !isMissed), ...missed, ...newCards],
  };
}
