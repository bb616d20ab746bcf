/** The exam of an assignment: the written part without a time limit. Feedback is shown after submission. */

import { useLang } from '../../../../ui/frame/lang.ts';
import { Written } from '../../../exam/Written.tsx';
import { assignmentTexts } from '../../texts.ts';
import { Outcome } from './Outcome.tsx';
import { attemptOf, type QuestionSheet } from './sheet.ts';
import '../../../exam/parts.css';

export function AssignedExam(sheet: QuestionSheet) {
  const lang = useLang();
  const { questions, work, change } = sheet;
  if (work.isFinished) return <Outcome {...sheet} isExam />;
  return (
    <div class="exam assignment-stack">
      <Written
        questions={questions}
        attempt={attemptOf(sheet, work)}
        onChange={(edit) =>
          change((latest) => {
            if (latest.isFinished) return latest;
            const { answers, at, flagged } = edit(attemptOf(sheet, latest));
            return { ...latest, answers, at, flagged };
          })
        }
        onSubmit={() => change((latest) => ({ ...latest, isFinished: true }))}
      >
        <p class="assignment-facts">{assignmentTexts(lang)('examRule')}</p>
      </Written>
    </div>
  );
}
