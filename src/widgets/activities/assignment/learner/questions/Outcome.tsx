/** The score of a finished quiz or exam, and its questions with their explanations. */
import { useLayoutEffect, useRef } from 'preact/hooks';
import { scoreWritten } from '#course/exam/blueprint.ts';
import { isQuizPassed, PASS_PERCENT } from '#course/progress/progress.ts';
import { isRightAnswer } from '#course/quiz/grade.ts';
import { LinkButton } from '../../../../ui/controls/Button.tsx';
import { useLang } from '../../../../ui/frame/lang.ts';
import '../../../exam/exam.css';
import { AnswerReview } from '../../../../study/quiz/AnswerReview.tsx';
import { PassBadge, WrittenResult } from '../../../exam/WrittenResult.tsx';
import { assignmentTexts } from '../../texts.ts';
import type { QuestionSheet } from './sheet.ts';

export function Outcome(sheet: QuestionSheet & { readonly isExam: boolean }) {
  const { keys, questions, work, backHref, isExam } = sheet;
  const text = assignmentTexts(useLang());
  const missed = keys.filter((key) => {
    const question = questions.get(key);
    return !question || !isRightAnswer(question, work.answers[key]);
  });
  const right = keys.length - missed.length;
  const score = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => score.current?.focus(), []);
  return (
    <div class="exam exam-page learner-narrow">
      <div ref={score} tabIndex={-1}>
        {isExam ? (
          <WrittenResult score={scoreWritten(keys, missed)} />
        ) : (
          <p class="exam-size">
            {text('score', { right, count: keys.length })}{' '}
            <PassBadge isPassed={isQuizPassed({ right, total: keys.length })} />
          </p>
        )}
      </div>
      {isExam ? null : <p>{text('passMark', { pass: PASS_PERCENT })}</p>}
      <p>{text('answersKept')}</p>
      <p>
        <LinkButton isPrimary href={backHref}>
          {text('goOn')}
        </LinkButton>
      </p>
      <AnswerReview keys={keys} missed={missed} answers={work.answers} seed={sheet.seed} />
    </div>
  );
}
