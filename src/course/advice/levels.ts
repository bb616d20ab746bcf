/** Rates a learner's level in each module from their results (the evidence) in its lessons. */
import type { ModuleOutline } from '../progress/progress.ts';
import { readEntry, type SavedProgress } from '../progress/saved-progress.ts';
import type { Evidence } from './evidence.ts';

export type Level = 'unassessed' | 'weak' | 'fair' | 'good';

export interface ModuleLevel {
  readonly level: Level;
  /** Ids of the lessons in which the learner made mistakes. Empty if the level is good. */
  readonly gaps: readonly string[];
  readonly evidence: readonly Evidence[];
}

/** Minimum evidence for a level: three questions or one drill. */
const ENOUGH_WEIGHT = 3;
const FAIR_SCORE = 0.5;
const GOOD_SCORE = 0.8;
/** A result's weight is halved once later results of this total weight exist in the same module. */
const HALF_LIFE_WEIGHT = 6;

/** Rounds to six decimals, so that floating-point errors do not affect comparisons with the thresholds. */
const rounded = (value: number) => Math.round(value * 1e6) / 1e6;

const weightOf = (evidence: readonly Evidence[]) => evidence.reduce((sum, { weight }) => sum + weight, 0);

/** Results this close together are one sitting, such as a quiz. Their order makes no difference. */
const SITTING_MS = 10 * 60_000;

function isLater(one: Evidence, other: Evidence): boolean {
  return one.atMs > other.atMs + (one.source === other.source ? SITTING_MS : 0);
}

/** Reduces each weight according to the amount of later evidence. */
function withDecayedWeights(evidence: readonly Evidence[]): readonly Evidence[] {
  return evidence.map((one) => {
    const later = weightOf(evidence.filter((other) => isLater(other, one)));
    return { ...one, weight: one.weight * 0.5 ** (later / HALF_LIFE_WEIGHT) };
  });
}

function levelOf(evidence: readonly Evidence[], score: number): Level {
  if (rounded(weightOf(evidence)) < ENOUGH_WEIGHT) return 'unassessed';
  if (score < FAIR_SCORE) return 'weak';
  // A drill in which the learner caused harm caps the level until it is solved without harm.
  const hasHarm = evidence.some(({ source, flaws }) => source === 'drill' && flaws.includes('harm'));
  return score < GOOD_SCORE || hasHarm ? 'fair' : 'good';
}

/**
 * Whether a result shows a mistake in its lesson. Using help is not a mistake, and a quiz total cannot be attributed
 * to a lesson.
 */
function isMistake({ source, isDone, flaws }: Evidence): boolean {
  return source !== 'score' && (!isDone || flaws.includes('harm') || flaws.includes('wrongCause'));
}

/**
 * Rates the learner's level in one module.
 * @param all The learner's evidence for the whole course.
 */
export function moduleLevel({ lessons }: ModuleOutline, all: readonly Evidence[]): ModuleLevel {
  const evidence = all.filter(({ lesson }) => lessons.some(({ id }) => id === lesson));
  const weighted = withDecayedWeights(evidence);
  const points = weighted.reduce((sum, { weight, score }) => sum + weight * score, 0);
  const level = levelOf(evidence, rounded(points / (weightOf(weighted) || 1)));
  const mistakes = level === 'good' ? [] : evidence.filter(isMistake);
  return { level, evidence, gaps: [...new Set(mistakes.map(({ lesson }) => lesson))] };
}

/** The lessons to read again. Only one that is done can be repeated. The level itself is not shown, because it can fall. */
export function lessonsToRepeat(record: SavedProgress, { gaps }: ModuleLevel): readonly string[] {
  return gaps.filter((id) => readEntry(record, 'lessons', id));
}
