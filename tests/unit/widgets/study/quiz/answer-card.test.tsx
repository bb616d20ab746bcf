import { describe, expect, it } from 'vitest';
import type { Answer } from '#course/quiz/grade.ts';
import { byKey } from '#course/quiz/local-bank.ts';
import { rightAnswer } from '#course/quiz/right-answer.ts';
import { retiredBank } from '#site/quizzes/bank.ts';
import { LessonAnswerCards } from '#site/quizzes/LessonAnswerCards.tsx';
import { QuestionReview } from '#widgets/study/quiz/AnswerReview.tsx';
import { Entry } from '#widgets/study/quiz/Entry.tsx';
import { QuestionFields } from '#widgets/study/quiz/QuestionFields.tsx';
import { htmlIn } from '../../../support/language.ts';

const questions = [...byKey(retiredBank('en')).values()];
const ofType = (type: string) => questions.find((question) => question.type === type);
const common = { id: 'q', seed: 1, label: '', onChange: () => undefined } as const;
const statesIn = (html: string) =>
  [...html.matchAll(/class="answer-card" data-state="(\w+)"/g)].map(([, state]) => state).sort();
const shownReasonsIn = (html: string) => html.split('<p class="answer-why">').length - 1;

describe.each(['single', 'multiple', 'numeric', 'order', 'match'])('a question of type %s', (type) => {
  const question = ofType(type);
  const answer = rightAnswer(question, 'en');

  it('gives the verdict before the cards', () => {
    const html = htmlIn('en', <QuestionReview {...common} question={question} answer={answer} />);
    expect(html).toMatch(/<strong>Correct\.<\/strong>.*answer-card/s);
    expect(new Set(statesIn(html))).toEqual(new Set(['right']));
  });

  it('shows only the solution if it was skipped', () => {
    const html = htmlIn('en', <QuestionReview {...common} question={question} answer={undefined} />);
    expect(html).toMatch(/Not answered\..*answer-card/s);
    expect(new Set(statesIn(html))).toEqual(new Set(['missed']));
  });

  it('reveals nothing before it is graded', () => {
    const html = htmlIn('en', <QuestionFields {...common} question={question} answer={answer} />);
    expect(html).not.toMatch(/data-state|answer-why|answer-solution/);
  });

  it('starts with its reasons hidden in a lesson', () => {
    const html = htmlIn('en', <LessonAnswerCards name="q" question={question} />);
    expect(html).toContain('answer-why');
    expect(shownReasonsIn(html)).toBe(0);
  });
});

describe('a wrong choice', () => {
  const question = ofType('single');
  const answer: Answer = { kind: 'choice', chosen: [question.options.findIndex(({ right }) => !right)] };

  it('explains itself and the right answer, and no other option', () => {
    const html = htmlIn('en', <QuestionReview {...common} question={question} answer={answer} />);
    expect(html).toMatch(/Not quite\..*Your choice, incorrect:/s);
    expect(statesIn(html)).toEqual(['missed', 'wrong']);
    expect(shownReasonsIn(html)).toBe(2);
  });

  it('does not give the right answer away while it may be retried', () => {
    const html = htmlIn(
      'en',
      <Entry {...common} question={question} answer={answer} graded={undefined} isRejected />,
    );
    expect(statesIn(html)).toEqual(['wrong']);
    expect(html).not.toContain('answer-why');
  });
});
