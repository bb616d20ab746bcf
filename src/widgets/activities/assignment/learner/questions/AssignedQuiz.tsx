/** The quiz of an assignment: one attempt per question, with immediate feedback. */
import { useLayoutEffect, useRef } from 'preact/hooks';
import { PASS_PERCENT } from '#course/progress/progress.ts';
import { matchesQuestionType } from '#course/quiz/grade.ts';
import { withFirstAnswer } from '#course/quiz/question-work.ts';
import { QuestionForm } from '../../../../study/quiz/QuestionForm.tsx';
import { QuestionScreen } from '../../../../study/quiz/QuestionScreen.tsx';
import { quizTexts } from '../../../../study/quiz/texts.ts';
import { Button } from '../../../../ui/controls/Button.tsx';
import { useLang } from '../../../../ui/frame/lang.ts';
import { assignmentTexts } from '../../texts.ts';
import { Outcome } from './Outcome.tsx';
import type { QuestionSheet } from './sheet.ts';

export function AssignedQuiz(sheet: QuestionSheet) {
  const lang = useLang();
  const { keys, questions, seed, work, change, backHref } = sheet;
  const text = quizTexts(lang);
  const firstUnanswered = keys.findIndex((key) => !(key in work.answers));
  const at = firstUnanswered < 0 ? work.at : Math.min(work.at, firstUnanswered);
  const question = questions.get(keys[at] ?? '');
  const frame = useRef<HTMLDivElement>(null);
  // The task's heading has the focus when the quiz opens.
  useLayoutEffect(() => frame.current?.querySelector('legend')?.focus({ preventScroll: true }), []);
  if (!question) return <Outcome {...sheet} isExam={false} />;
  const savedAnswer = work.answers[question.id];
  return (
    <div class="quiz" ref={frame}>
      <QuestionScreen at={at} count={keys.length} onClose={() => location.assign(backHref)}>
        <QuestionForm
          key={question.id}
          question={question}
          seed={seed}
          id={`quiz-${at}`}
          label={at === 0 ? assignmentTexts(lang)('quizRule', { pass: PASS_PERCENT }) : undefined}
          settled={savedAnswer && matchesQuestionType(question, savedAnswer) ? savedAnswer : undefined}
          onSettle={(answer) => change((latest) => withFirstAnswer(latest, keys, question, answer))}
        >
          <Button isPrimary onClick={() => change((latest) => ({ ...latest, at: at + 1 }))}>
            {text(at === keys.length - 1 ? 'finish' : 'next')}
          </Button>
        </QuestionForm>
      </QuestionScreen>
    </div>
  );
}
