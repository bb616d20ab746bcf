/** Finds the checks that changed between two Worlds, and chooses those that are worth offering as goals. */
import { predicateOf, readCheck, type WrittenCheck } from '../exercise/check.ts';
import type { World } from '../exercise/exercise.ts';
import { type Candidate, type Survey, surveyOf } from './candidate.ts';
import {
  guestCandidates,
  guestDiskCandidates,
  linkCandidates,
  lostVoteCandidates,
  managementCandidates,
  powerCandidates,
  quorumCandidates,
  serviceCandidates,
  voteCandidates,
} from './cluster-candidates.ts';
import { namedFileCandidates, settingCandidates } from './file-candidates.ts';
import {
  cephCandidates,
  datasetCandidates,
  poolCandidates,
  storageCandidates,
} from './storage-candidates.ts';

const OFFERS_MAX = 12;

/** A check that is false in the first World and true in the second. */
export interface ChangedCheck {
  readonly check: WrittenCheck;
  readonly subjects: Candidate['subjects'];
  readonly isMet: (world: World) => boolean;
}

export interface GoalOffer {
  readonly check: WrittenCheck;
  /**
   * `waiting`: the check also becomes true without the solution. `passing`: it is true only briefly after the
   * solution.
   */
  readonly caveat?: 'waiting' | 'passing' | undefined;
  /** Whether the goal is ticked until the trainer chooses. */
  readonly isSuggested?: boolean;
}

/**
 * Yields the candidates by priority: effects that users notice, then whatever the scripts touched, then side effects.
 */
function* candidatesOf(survey: Survey): Generator<Candidate> {
  yield* quorumCandidates(survey);
  yield* guestCandidates(survey);
  yield* voteCandidates(survey);
  yield* guestDiskCandidates(survey);
  yield* cephCandidates(survey);
  yield* poolCandidates(survey);
  yield* managementCandidates(survey);
  yield* linkCandidates(survey);
  yield* powerCandidates(survey);
  yield* serviceCandidates(survey, true);
  yield* lostVoteCandidates(survey);
  yield* datasetCandidates(survey);
  yield* storageCandidates(survey);
  yield* namedFileCandidates(survey);
  yield* settingCandidates(survey);
  yield* serviceCandidates(survey, false);
}

const predicateFor = (check: WrittenCheck) => predicateOf(readCheck(check), {});

/**
 * Returns the goal that a candidate is false. The end of a symptom requires its subject as well, and is no goal if the
 * solution has deleted that.
 */
function negationOf(
  { name, args, subjectExists }: Candidate,
  { before, after }: Survey,
): WrittenCheck | undefined {
  const negation = { not: { [name]: args } };
  if (!subjectExists) return negation;
  const exists = predicateFor(subjectExists);
  if (exists(after)) return { all: [subjectExists, negation] };
  return exists(before) ? undefined : negation;
}

/** Returns the checks that changed, the most relevant first. `script` holds the exercise's scripts. */
export function changesBetween(before: World, after: World, script: string): readonly ChangedCheck[] {
  const survey = surveyOf(before, after, script);
  return [...candidatesOf(survey)].flatMap((candidate) => {
    const { name, args, as, subjects } = candidate;
    const holds = predicateFor({ [name]: args });
    const result = holds(after);
    if (holds(before) === result || (as !== 'both' && as !== String(result))) return [];
    const check = result ? { [name]: args } : negationOf(candidate, survey);
    return check ? [{ check, subjects, isMet: predicateFor(check) }] : [];
  });
}

/** Chooses one goal per subject. Goals with a caveat come last, so they never displace one without. */
export function offersOf(
  changes: readonly ChangedCheck[],
  caveatOf: (change: ChangedCheck) => GoalOffer['caveat'],
): readonly GoalOffer[] {
  const taken = new Set<string | undefined>();
  const offers: GoalOffer[] = [];
  for (const change of changes.toSorted(
    (one, other) => Number(!!caveatOf(one)) - Number(!!caveatOf(other)),
  )) {
    if (change.subjects.some((subject) => taken.has(subject))) continue;
    taken.add(change.subjects[0]);
    offers.push({ check: change.check, caveat: caveatOf(change) });
  }
  return offers.slice(0, OFFERS_MAX);
}
