/** Renders the current question or flash card of a practice round, and saves the learner's answer. */
import type { JSX } from 'preact';
import { useEffect } from 'preact/hooks';
import { type PracticeRound, progressOf } from '#course/practice/practice-round.ts';
import { withNextItem, withoutItem, withPracticeAnswer, withRating } from '#course/practice/steps.ts';
import { matchesQuestionType } from '#course/quiz/grade.ts';
import { currentQuestionId } from '#course/quiz/round.ts';
import { Button } from '../../ui/controls/Button.tsx';
import { useLang } from '../../ui/frame/lang.ts';
import { progressStore } from '../../ui/progress/store.ts';
import { Card } from '../cards/Card.tsx';
import { QuestionForm } from '../quiz/QuestionForm.tsx';
import { QuestionScreen } from '../quiz/QuestionScreen.tsx';
import { quizTexts } from '../quiz/texts.ts';
import { preloadItems, useItem } from './load.ts';
import { practiceTexts } from './texts.ts';

interface Props {
  readonly practice: PracticeRound;
  readonly onClose: () => void;
}

export function LoadingScreen({ onClose }: Omit<Props, 'practice'>): JSX.Element {
  const lang = useLang();
  return (
    <QuestionScreen at={0} count={1} onClose={onClose}>
      <p role="status">{quizTexts(lang)('loading')}</p>
    </QuestionScreen>
  );
}

export function RoundScreen({ practice, onClose }: Props): JSX.Element {
  const lang = useLang();
  const text = practiceTexts(lang);
  const { round, puzzle } = practice;
  const key = currentQuestionId(round) ?? '';
  const settled = round.given[key];
  const item = useItem(key);
  const question = typeof item === 'object' && 'type' in item ? item : undefined;
  const isObsolete = item === 'unknown' || (question && settled && !matchesQuestionType(question, settled));
  useEffect(() => {
    if (isObsolete) progressStore.update((record) => withoutItem(record, key, Date.now()));
    else if (item) preloadItems(lang, round.queue.slice(round.at + 1));
  }, [item, key]);

  const isSecondTry = round.pass > 1;
  const { at, count } = progressOf(practice);
  const body = (): JSX.Element => {
    if (typeof item !== 'object' || isObsolete) return <p role="status">{quizTexts(lang)('loading')}</p>;
    if (!('type' in item))
      return (
        <Card
          key={at}
          card={item}
          isReversed={key !== item.id}
          onGrade={(grade) => progressStore.update((record) => withRating(record, key, grade, Date.now()))}
        />
      );
    return (
      <QuestionForm
        key={`${at} ${key}`}
        id={`practice-${at}`}
        question={item}
        seed={round.seed}
        label={isSecondTry ? text('secondTry') : key === puzzle ? text('puzzle.label') : undefined}
        settled={settled}
        onSettle={(answer) =>
          progressStore.update((record) => withPracticeAnswer(record, item, answer, Date.now()))
        }
      >
        <Button
          isPrimary
          onClick={() => progressStore.update((record) => withNextItem(record, key, Date.now()))}
        >
          {text(at === count - 1 ? 'finish' : 'next')}
        </Button>
      </QuestionForm>
    );
  };
  return (
    <QuestionScreen at={at} count={count} onClose={onClose}>
      {body()}
    </QuestionScreen>
  );
}
