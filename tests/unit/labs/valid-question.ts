/** Assertions that every lab question must pass. */
import { expect } from 'vitest';
import { exact, formatNumber } from '#availability/notation/format-number.ts';
import { type Answer, grade } from '#course/quiz/grade.ts';
import type { LocalQuestion } from '#course/quiz/local-question.ts';
import { rightAnswer } from '#course/quiz/right-answer.ts';

/** Returns the wrong answers that the question anticipates, each with its feedback. */
function anticipatedMistakes(
  question: LocalQuestion,
  lang: 'de' | 'en',
): readonly { answer: Answer; why: string }[] {
  if (question.type === 'numeric')
    return question.typical.map(({ value, why }) => ({
      answer: { kind: 'number', typed: formatNumber(value, lang, exact) },
      why,
    }));
  if (!('options' in question)) return [];
  return question.options.flatMap(({ right, why }, at) =>
    right ? [] : [{ answer: { kind: 'choice', chosen: [at] }, why }],
  );
}

/** Asserts that the right answer is accepted and each anticipated mistake is rejected with its feedback. */
export function expectValidQuestion(question: LocalQuestion, lang: 'de' | 'en'): void {
  const answer = rightAnswer(question, lang);
  const where = `${question.id}: ${JSON.stringify(answer)}`;
  if (question.type === 'numeric') expect(Number.isFinite(question.value), where).toBe(true);
  if ('options' in question) {
    expect(
      question.options.some(({ right }) => right),
      where,
    ).toBe(true);
    expect(
      question.options.some(({ right }) => !right),
      where,
    ).toBe(true);
  }
  // Feedback on a wrong yes or no must be an instruction to check, because a statement could be read as agreement.
  if ('options' in question && /^(Ja,Nein|Yes,No)$/.test(question.options.map(({ text }) => text).join()))
    expect(anticipatedMistakes(question, lang)[0]?.why, where).toMatch(/^(Prüfen Sie, ob|Check whether) /);
  expect(grade(question, answer, lang), where).toMatchObject({ verdict: 'right' });
  for (const { answer: mistake, why } of anticipatedMistakes(question, lang))
    expect(grade(question, mistake, lang), `${where} ${why}`).toMatchObject({ verdict: 'wrong', why });
}
