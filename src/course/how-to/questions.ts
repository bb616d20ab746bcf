/** The questions that a guide asks once, and the branches that the answers rule out. The page and the matrix share this. */

export interface Question {
  readonly id: string;
  /** Whether the answer carries over to the other guides in the tab. */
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

/** Splits a condition such as `qdevice !quorate` into its names and the values that they must have. */
export const termsOf = (condition: string): readonly (readonly [name: string, isTrue: boolean])[] =>
  condition.split(/\s+/).map((term) => [term.replace(/^!/, ''), !term.startsWith('!')]);

export const isRuledOut = (condition: string, facts: Facts): boolean =>
  termsOf(condition).some(([name, isTrue]) => facts.get(name) === !isTrue);

export const isConfirmed = (condition: string, facts: Facts): boolean =>
  termsOf(condition).every(([name, isTrue]) => facts.get(name) === isTrue);
