/**
 * Defines the interface of the generators for picture questions, which are answered by tapping a diagram. A family is
 * one generator, such as "who keeps quorum?". A case is one of its questions, and `facts` are that case's parameters.
 */
import type * as z from 'zod/mini';
import type { Lang } from '#i18n/language.ts';

export const FAMILY_IDS = [
  'quorum',
  'failover',
  'weak-point',
  'data-loss',
  'maintenance',
  'spare-room',
  'availability',
  'pool',
  'expansion',
  'snapshots',
  'ceph',
  'output',
] as const;
export type FamilyId = (typeof FAMILY_IDS)[number];

/** The families that the introductory tour covers, in the order in which a newcomer practises them. */
export const TOUR_FAMILIES: readonly FamilyId[] = ['failover', 'quorum', 'data-loss', 'pool', 'weak-point'];

/** A higher level has more faults or needs more steps of reasoning. */
export const CASE_LEVELS = [1, 2, 3] as const;
export type CaseLevel = (typeof CASE_LEVELS)[number];

/** The id of the option "none of them". It stands below the picture, and excludes all other options. */
export const NONE = 'none';

export interface Target {
  /** Names the box that the drawing gives this option, such as `PMX2`. */
  readonly id: string;
  /** The accessible name. It does not hint at the answer. */
  readonly text: string;
  readonly right: boolean;
  /** Why the option is right or wrong in this case. It makes sense alone. */
  readonly why: string;
}

/** A case in one language. */
export interface AskedCase {
  readonly question: string;
  /** Every fact of the picture that the answer depends on, and not the answer. */
  readonly description: string;
  /** The label of the button that causes the event, such as "Pull the plug". */
  readonly action: string;
  /** Whether the learner selects all right targets. It must not depend on how many are right. */
  readonly isMultiple: boolean;
  /** In the picture's reading order, with `NONE` last. Answers are stored as positions in this list. */
  readonly options: readonly Target[];
  /** What happened, in a few words. */
  readonly result: string;
  /** One or two sentences on what caused it. */
  readonly cause: string;
  /** The id of another entry, if its lesson explains this cause better than that of the case's own entry. */
  readonly explainedWith?: string | undefined;
}

export interface Twin<Facts> {
  readonly facts: Facts;
  /** Names the changed fact, as in "Play it with the QDevice on". */
  readonly label: string;
}

export interface Family<Facts = unknown> {
  /** Accepts only the cases that the family can ask and display, because facts also come from URLs. */
  readonly schema: z.ZodMiniType<Facts>;
  ask(facts: Facts, lang: Lang): AskedCase;
  /** Builds the follow-up question: the same case with one fact changed, so that the answer differs. */
  twin(facts: Facts, lang: Lang): Twin<Facts> | undefined;
}

export interface Random {
  /** A whole number from `min` to `max`, both included. */
  readonly int: (min: number, max: number) => number;
  readonly pick: <const Item>(items: readonly [Item, ...Item[]]) => Item;
  readonly shuffle: <Item>(items: readonly Item[]) => Item[];
}

/** Proposes cases to the build, which keeps those that `selectCases` accepts. Pages do not load it. */
export interface CaseSource<Facts = unknown> {
  readonly family: Family<Facts>;
  /** Samples a random case of this level. Returns undefined if the sample is unsuitable. */
  draw(level: CaseLevel, random: Random): Facts | undefined;
  /** A key for finding duplicates: it is equal for cases that differ only in names or in the order of equal parts. */
  shape(facts: Facts): string;
  /** How many parts the picture shows as broken. The build checks that this count does not give the answer away. */
  brokenParts(facts: Facts): number;
}

/** The ids of the right options as one text, for comparing answers. */
export const answerOf = ({ options }: Pick<AskedCase, 'options'>): string =>
  options.flatMap(({ id, right }) => (right ? id : [])).join(' ');
