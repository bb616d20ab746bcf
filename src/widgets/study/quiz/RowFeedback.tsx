/**
 * The feedback on an ordering or matching question: for each row, the learner's choice, the correct entry and the
 * reason.
 */
import type { SettledGrade } from '../../../course/quiz/grade.ts';
import type { Lang } from '../../../i18n/language.ts';
import { InlineMarkdown } from '../../ui/text/InlineMarkdown.tsx';
import { quizTexts } from './texts.ts';

interface Props {
  readonly lang: Lang;
  readonly graded: SettledGrade;
}

export function RowFeedback({ lang, graded }: Props) {
  const text = quizTexts(lang);
  return (
    <>
      <ol class="quiz-solution">
        {graded.notes.map((note, at) => (
          <li key={note.text}>
            <p class="quiz-part">
              <InlineMarkdown text={note.label ?? text('step', { n: at + 1 })} />
            </p>
            <div>
              <p data-state={note.isRight ? 'right' : 'wrong'}>
                <strong>{text(note.isRight ? 'yourRightChoice' : 'yourChoice')}:</strong>{' '}
                <InlineMarkdown text={note.chosen || text('noChoice')} />
              </p>
              {note.isRight ? null : (
                <p data-state="right">
                  <strong>{text('correct')}:</strong> <InlineMarkdown text={note.text} />
                </p>
              )}
              <p class="quiz-why">
                <InlineMarkdown text={note.why} />
              </p>
            </div>
          </li>
        ))}
      </ol>
      <p class="quiz-why">
        <InlineMarkdown text={graded.why} />
      </p>
    </>
  );
}
