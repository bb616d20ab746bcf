/** The question bank in one language, as pages download it. Templates are already computed, so it needs no simulator. */
import { textSeed } from '#simulator/kernel/random.ts';
import type { LocalQuestion } from './local-question.ts';
import type { Level, Topic } from './tags.ts';

export type { Level, Topic };

export interface BankQuestion {
  /**
   * The question's id, such as `M4-Q2`. The `id` of a variant is its full key, including revision and variant number.
   */
  readonly id: string;
  /** The module's id, such as `M4`. */
  readonly module: string;
  readonly type: LocalQuestion['type'];
  readonly level: Level;
  readonly topics: readonly Topic[];
  /** Whether the question is also asked within a lesson. */
  readonly isInLesson: boolean;
  /** The question's variants. Only a question generated from a template has more than one. */
  readonly variants: readonly [LocalQuestion, ...LocalQuestion[]];
}

/** The variant that the seed selects. It has the same key in both languages. */
export function instantiate({ id, variants }: BankQuestion, seed: number): LocalQuestion {
  return variants[(textSeed(`variant ${id} ${seed}`) >>> 0) % variants.length] ?? variants[0];
}

/** Every variant by its key. */
export function byKey(questions: readonly BankQuestion[]): ReadonlyMap<string, LocalQuestion> {
  return new Map(questions.flatMap(({ variants }) => variants.map((variant) => [variant.id, variant])));
}
