/** The questions that a guide asks once, and the conditions that their answers decide. */

export interface Question {
  readonly id: string;
  /** Whether the answer carries over to the other guides. */
  readonly isShared?: boolean | undefined;
  /** An option makes its `facts` true, and those that only the other options have false. */
  readonly options: readonly { readonly id: string; readonly facts?: readonly string[] | undefined }[];
}

/** The chosen option, by the id of its question. */
export type Answers = Readonly<Record<string, string>>;

export type Facts = ReadonlyMap<string, boolean>;

export const factsDecidedBy = ({ options }: Question): readonly string[] =>
  options.flatMap(({ facts = [] }) => facts);

/** A missing or unknown answer decides nothing. */
export function factsFrom(questions: readonly Question[], answers: Answers): Facts {
  return new Map(
    questions.flatMap((question) => {
      const chosen = question.options.find(({ id }) => id === answers[question.id]);
      if (!chosen) return [];
      return factsDecidedBy(question).map((fact) => [fact, chosen.facts?.includes(fact) ?? false] as const);
    }),
  );
}

type Term = readonly [name: string, isTrue: boolean];

/** Not `memoize`, because a guide's page must not load a chunk of the simulator for it. */
const alternatives = new Map<string, readonly (readonly Term[])[]>();

const termsIn = (part: string): readonly Term[] =>
  (part.match(/\S+/g) ?? []).map((term) => [term.replace(/^!/, ''), !term.startsWith('!')]);

/** Splits a condition such as `qdevice !quorate | forced` into its alternatives, whose terms must all hold. */
export function alternativesOf(condition: string): readonly (readonly Term[])[] {
  const split = alternatives.get(condition) ?? condition.split('|').map(termsIn);
  alternatives.set(condition, split);
  return split;
}

export const termsOf = (condition: string): readonly Term[] => alternativesOf(condition).flat();

export const contradicts = (terms: readonly Term[], facts: Facts): boolean =>
  terms.some(([name, isTrue]) => facts.get(name) === !isTrue);

export const isRuledOut = (condition: string, facts: Facts): boolean =>
  alternativesOf(condition).every((terms) => contradicts(terms, facts));

export const isConfirmed = (condition: string, facts: Facts): boolean =>
  alternativesOf(condition).some((terms) => terms.every(([name, isTrue]) => facts.get(name) === isTrue));

/**
 * Whether the condition holds as far as it is about the facts that questions decide, which are those `asked`.
 * Answers cannot settle an alternative that has no such fact.
 */
export const isSettled = (condition: string, facts: Facts, asked: readonly string[]): boolean =>
  alternativesOf(condition).some((terms) => {
    const decided = terms.filter(([name]) => asked.includes(name));
    return decided.length > 0 && decided.every(([name, isTrue]) => facts.get(name) === isTrue);
  });
