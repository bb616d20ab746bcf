/** The exam's blueprint: time limits, the mix of questions in the written part, and its pass rules. */

import { PASS_PERCENT } from '../progress/progress.ts';
import type { Score } from '../progress/sections.ts';
import { moduleOfKey } from '../quiz/key.ts';
import type { Level, Topic } from '../quiz/local-bank.ts';

export const WRITTEN_MINUTES = 60;
/** The time limit for building the cluster in the practical part. Each incident is timed separately. */
export const PRACTICAL_MINUTES = 30;
export const INCIDENT_MINUTES = 20;
export const INCIDENTS_TO_PASS = 2;
/** The time that all parts allow together, without extensions. */
export const EXAM_MINUTES = WRITTEN_MINUTES + PRACTICAL_MINUTES + INCIDENTS_TO_PASS * INCIDENT_MINUTES;
/** The minimum score in each core block. */
export const SHORT_COURSE_PERCENT = 50;

export interface Block {
  readonly id: 'A' | 'B' | 'C' | 'D' | 'E' | 'F';
  readonly modules: readonly string[];
  readonly isCore: boolean;
  /** Number of questions at each level. */
  readonly mix: Readonly<Record<Level, number>>;
  /** Topics that each need one question. */
  readonly required: readonly (Topic | 'read-output')[];
}

const mix = (remember: number, understand: number, apply: number, analyse: number) => ({
  remember,
  understand,
  apply,
  analyse,
});

export const BLOCKS: readonly Block[] = [
  {
    id: 'A',
    modules: ['M1'],
    isCore: false,
    mix: mix(1, 2, 1, 1),
    required: ['quorum-partition', 'migration-duration'],
  },
  {
    id: 'B',
    modules: ['M2', 'M3'],
    isCore: true,
    mix: mix(1, 2, 3, 2),
    required: ['downtime-budget', 'series-parallel', 'rto-rpo'],
  },
  {
    id: 'C',
    modules: ['M4', 'M5'],
    isCore: false,
    mix: mix(1, 3, 2, 1),
    required: ['xor-rebuild', 'scrub-output'],
  },
  {
    id: 'D',
    modules: ['M6'],
    isCore: true,
    mix: mix(0, 1, 3, 2),
    required: ['padding', 'expansion-path', 'vdev-removal'],
  },
  {
    id: 'E',
    modules: ['M7', 'M8'],
    isCore: true,
    mix: mix(0, 2, 4, 4),
    required: ['failover-order', 'rpo-failed-runs', 'read-output', 'read-output'],
  },
  {
    id: 'F',
    modules: ['M9', 'M10', 'M11'],
    isCore: false,
    mix: mix(1, 1, 1, 1),
    required: ['changed-since-2022'],
  },
];

export const EXAM_MODULES = BLOCKS.flatMap(({ modules }) => modules);

export const sizeOf = (block: Block) => Object.values(block.mix).reduce((sum, count) => sum + count, 0);

export const EXAM_SIZE = BLOCKS.reduce((sum, block) => sum + sizeOf(block), 0);

export const isInBlock = (block: Block, key: string) => block.modules.includes(moduleOfKey(key));

export interface WrittenScore extends Score {
  readonly percent: number;
  readonly isPassed: boolean;
  readonly blocks: readonly (Score & { readonly block: Block; readonly isTooLow: boolean })[];
}

export function scoreWritten(questions: readonly string[], missed: readonly string[]): WrittenScore {
  const scoreOf = (keys: readonly string[]) => ({
    right: keys.filter((key) => !missed.includes(key)).length,
    total: keys.length,
  });
  const blocks = BLOCKS.map((block) => {
    const score = scoreOf(questions.filter((key) => isInBlock(block, key)));
    return {
      ...score,
      block,
      isTooLow: block.isCore && score.right * 100 < score.total * SHORT_COURSE_PERCENT,
    };
  });
  const { right, total } = scoreOf(questions);
  const percent = (right * 100) / Math.max(1, total);
  const isPassed = percent >= PASS_PERCENT && !blocks.some(({ isTooLow }) => isTooLow);
  return { right, total, percent, isPassed, blocks };
}
