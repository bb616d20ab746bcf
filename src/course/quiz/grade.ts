/** Grades an answer and explains the result for each option. */
import type { Lang } from '#i18n/language.ts';
import { gradeNumber } from './grade-number.ts';
import type { LocalOption, LocalQuestion } from './local-question.ts';

/** A learner's answer. Its indices refer to the question's original order, before shuffling. */
export type Answer =
  /** Options that were chosen. */
  | { readonly kind: 'choice'; readonly chosen: readonly number[] }
  | { readonly kind: 'number'; readonly typed: string }
  /** The items in the order that the learner chose. */
  | { readonly kind: 'order'; readonly order: readonly number[] }
  /** For each left-hand item, the index of the right-hand item chosen, or -1 if none was. */
  | { readonly kind: 'match'; readonly rights: readonly number[] };

export interface Note {
  /** The option, or the correct item at this position of an order or match question. */
  readonly text: string;
  /** The left side of a match. */
  readonly label?: string;
  /** The learner's item at this position of an order or match question; empty if none. */
  readonly chosen?: string;
  /** Whether this is a correct option or, in an order or match question, whether the learner's item is right. */
  readonly isRight: boolean;
  readonly why: string;
}

/** The grade of a complete, readable answer. */
export interface SettledGrade {
  readonly verdict: 'right' | 'wrong';
  /** The main explanation, shown first. */
  readonly why: string;
  /** Feedback on each option or item. */
  readonly notes: readonly Note[];
}

export type Grade =
  /** Cannot be graded yet: nothing was chosen, a part is missing, or the text is not a number or has the wrong unit. */
  | {
      readonly verdict: 'unclear';
      readonly reason: 'nothing' | 'incomplete' | 'not-a-number' | 'other-unit' | 'ambiguous-unit';
    }
  | SettledGrade;

type Of<Type extends LocalQuestion['type']> = Extract<LocalQuestion, { type: Type }>;

/**
 * Grades an answer.
 * @throws TypeError if the answer's kind does not match the question.
 */
export function grade(question: LocalQuestion, answer: Answer, lang: Lang): Grade {
  switch (question.type) {
    case 'single':
    case 'read-output':
    case 'multiple':
    case 'picture':
      if (answer.kind === 'choice') return gradeChoice(question.options, answer.chosen);
      break;
    case 'numeric':
      if (answer.kind === 'number') return gradeTyped(question, answer.typed, lang);
      break;
    case 'order':
      if (answer.kind === 'order') return gradeOrder(question, answer.order);
      break;
    case 'match':
      if (answer.kind === 'match') return gradeMatch(question, answer.rights);
      break;
  }
  throw new TypeError(`An answer of kind '${answer.kind}' does not fit ${question.id}.`);
}

/** Whether the answer earns the point. A missing, incomplete or unreadable answer does not. */
export function isRightAnswer(question: LocalQuestion, answer: Answer | undefined): boolean {
  // A number counts when one of its readings is right, so the result is the same in both languages.
  return (
    answer !== undefined &&
    matchesQuestionType(question, answer) &&
    grade(question, answer, 'en').verdict === 'right'
  );
}

/** Whether the learner gave no answer, or cleared it again. */
export function isSkipped(question: LocalQuestion, answer: Answer | undefined): boolean {
  if (!answer || !matchesQuestionType(question, answer)) return true;
  if (answer.kind === 'match') return answer.rights.every((right) => right < 0);
  const graded = grade(question, answer, 'en');
  return graded.verdict === 'unclear' && graded.reason === 'nothing';
}

/** Whether the answer is of the kind that the question asks for. */
export function matchesQuestionType({ type }: LocalQuestion, { kind }: Answer): boolean {
  if (type === 'numeric') return kind === 'number';
  return kind === (type === 'order' || type === 'match' ? type : 'choice');
}

function gradeChoice(options: readonly LocalOption[], chosen: readonly number[]): Grade {
  if (chosen.length === 0) return { verdict: 'unclear', reason: 'nothing' };
  const isRight = options.every(({ right }, at) => right === chosen.includes(at));
  const notes = options.map(({ text, right, why }) => ({ text, isRight: right, why }));
  const explanations = chosen.flatMap((at) => options[at]?.why ?? []);
  return {
    verdict: isRight ? 'right' : 'wrong',
    why: chosen.length === 1 ? (explanations[0] ?? '') : '',
    notes,
  };
}

function gradeTyped(question: Of<'numeric'>, typed: string, lang: Lang): Grade {
  if (typed.trim() === '') return { verdict: 'unclear', reason: 'nothing' };
  const verdict = gradeNumber(typed, question, lang);
  if (verdict !== 'right' && verdict !== 'wrong') return { verdict: 'unclear', reason: verdict };
  if (verdict === 'right') return { verdict, why: question.why, notes: [] };
  const mistake = question.typical.find(
    ({ value }) =>
      gradeNumber(typed, { ...question, value, tolerance: mistakeTolerance(value, question.value) }, lang) ===
      'right',
  );
  return { verdict, why: mistake?.why ?? '', notes: [] };
}

/**
 * The tolerance for recognising a typical mistake: 0.5%, because learners also round wrong values. It is capped at a
 * quarter of the distance to the right answer, for values that are close together, such as availabilities.
 */
function mistakeTolerance(value: number, right: number): number {
  return Math.min(Math.abs(value) * 0.005, Math.abs(value - right) / 4);
}

function gradeOrder(question: Of<'order'>, order: readonly number[]): Grade {
  const { items } = question;
  const isWhole = order.length === items.length && items.every((_, at) => order.includes(at));
  return isWhole ? gradeParts(question, order) : { verdict: 'unclear', reason: 'incomplete' };
}

function gradeMatch(question: Of<'match'>, rights: readonly number[]): Grade {
  const isWhole = question.pairs.every((_, at) => question.pairs[rights[at] ?? -1] !== undefined);
  return isWhole ? gradeParts(question, rights) : { verdict: 'unclear', reason: 'incomplete' };
}

function gradeParts(question: Of<'order' | 'match'>, given: readonly number[]): SettledGrade {
  const parts =
    question.type === 'order'
      ? question.items
      : question.pairs.map(({ left, right, why }) => ({ label: left, text: right, why }));
  const notes = parts.map((part, at) => ({
    ...part,
    chosen: parts[given[at] ?? -1]?.text ?? '',
    isRight: parts[given[at] ?? -1]?.text === part.text,
  }));
  return { verdict: notes.every(({ isRight }) => isRight) ? 'right' : 'wrong', why: question.why, notes };
}

/** The grade of an answer that can no longer be changed: whatever is missing or unreadable is wrong. */
export function finalGrade(question: LocalQuestion, answer: Answer | undefined, lang: Lang): SettledGrade {
  const graded = answer && matchesQuestionType(question, answer) ? grade(question, answer, lang) : undefined;
  if (graded && graded.verdict !== 'unclear') return graded;
  if (question.type === 'order' || question.type === 'match')
    return gradeParts(question, answer?.kind === 'match' ? answer.rights : []);
  return { verdict: 'wrong', why: '', notes: [] };
}
