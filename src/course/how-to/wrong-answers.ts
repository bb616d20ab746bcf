/** Finds out, during a run with the right answers, which wrong ones would have changed it. Only those need a run of their own. */
import { type Facts, factsFrom, type Question } from './questions.ts';

export class WrongAnswers {
  /** The answers, as `QUESTION=OPTION`, with which the reader would have taken another branch. */
  readonly decisive = new Set<string>();
  /** The facts of each answer that the reader could still be holding. */
  readonly #possible = new Map<string, Facts>();

  add(question: Question): void {
    for (const { id } of question.options)
      this.#possible.set(`${question.id}=${id}`, factsFrom([question], { [question.id]: id }));
  }

  /** The page has shown the truth about a fact, so the reader corrects an answer that contradicts it. */
  correct(fact: string, isTrue: boolean): void {
    for (const [answer, facts] of this.#possible)
      if (facts.get(fact) === !isTrue) this.#possible.delete(answer);
  }

  tryBranch(trueFacts: Facts, applies: (facts: Facts) => boolean): void {
    const expected = applies(trueFacts);
    for (const [answer, facts] of this.#possible) {
      try {
        if (applies(new Map([...trueFacts, ...facts])) === expected) continue;
      } catch {
        // With this answer, the branch depends on an output that the page has not shown.
      }
      this.decisive.add(answer);
    }
  }
}
