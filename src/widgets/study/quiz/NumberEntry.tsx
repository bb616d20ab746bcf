/**
 * The input for a numeric question. After grading, it shows the correct value, its derivation and the likely mistake.
 */
import { answerNote } from '../../ui/controls/reading-note.ts';
import { InlineMarkdown } from '../../ui/text/InlineMarkdown.tsx';
import type { EntryProps } from './entry.ts';
import { valueText } from './model.ts';
import { quizTexts } from './texts.ts';

export function NumberEntry({
  lang,
  question,
  answer,
  id,
  graded,
  onChange,
}: EntryProps<'numeric', 'number'>) {
  const text = quizTexts(lang);
  const { value, unit } = question;
  const note = answerNote(answer.typed, lang, unit);
  const likelyMistake = graded?.verdict === 'wrong' ? graded.why : '';
  return (
    <>
      <div class="question-number">
        <label for={`${id}-number`}>{unit === '' ? text('answer') : text('answerIn', { unit })}</label>
        <input
          id={`${id}-number`}
          class="input"
          type="text"
          inputMode={unit === '' ? 'text' : 'decimal'}
          autocomplete="off"
          spellcheck={false}
          readOnly={graded !== undefined}
          value={answer.typed}
          aria-describedby={`${id}-reading ${id}-verdict`}
          onInput={(event) => onChange({ kind: 'number', typed: event.currentTarget.value })}
        />
      </div>
      <div id={`${id}-reading`} aria-live="polite">
        {note && <p class="question-hint">{note}</p>}
      </div>
      {likelyMistake !== '' ? (
        <p class="quiz-why">
          <InlineMarkdown text={likelyMistake} />
        </p>
      ) : null}
      {graded ? (
        <p class="quiz-why">
          {graded.verdict === 'right' ? null : (
            <strong>{text('solutionIs', { value: valueText(value, unit, lang) })} </strong>
          )}
          <InlineMarkdown text={question.why} />
        </p>
      ) : null}
    </>
  );
}
