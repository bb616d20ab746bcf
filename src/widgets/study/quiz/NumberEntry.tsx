/**
 * The input for a numeric question. After grading, it shows the likely mistake, the correct value and its derivation.
 */
import type { SettledGrade } from '#course/quiz/grade.ts';
import { announced } from '../../ui/announce/announced.ts';
import { answerNote } from '../../ui/controls/reading-note.ts';
import { useLang } from '../../ui/frame/lang.ts';
import { AnswerCard } from './AnswerCard.tsx';
import type { EntryProps } from './entry.ts';
import { typedText, valueText } from './model.ts';
import { quizTexts } from './texts.ts';

type Props = EntryProps<'numeric', 'number'>;

function NumberFeedback({ question, answer, graded }: Props & { readonly graded: SettledGrade }) {
  const lang = useLang();
  const { value, unit, why } = question;
  const typed = typedText(answer.typed, unit);
  return (
    <div class="answer-cards">
      {typed ? <AnswerCard state={graded.verdict} text={typed} why={graded.why} /> : null}
      {graded.verdict === 'wrong' ? (
        <AnswerCard state="missed" text={valueText(value, unit, lang)} why={why} />
      ) : null}
    </div>
  );
}

export function NumberEntry(props: Props) {
  const lang = useLang();
  const { question, answer, id, graded, onChange } = props;
  const text = quizTexts(lang);
  const { unit } = question;
  const note = answerNote(answer.typed, lang, unit);
  return (
    <>
      {graded ? (
        <NumberFeedback {...props} graded={graded} />
      ) : (
        <div class="question-number">
          <label for={`${id}-number`}>{unit === '' ? text('answer') : text('answerIn', { unit })}</label>
          <input
            id={`${id}-number`}
            class="input"
            type="text"
            inputMode={unit === '' ? 'text' : 'decimal'}
            autocomplete="off"
            spellcheck={false}
            value={answer.typed}
            aria-describedby={`${id}-reading ${id}-verdict`}
            onInput={(event) => onChange({ kind: 'number', typed: event.currentTarget.value })}
          />
        </div>
      )}
      <div id={`${id}-reading`} {...announced}>
        {note && <p class="question-hint">{note}</p>}
      </div>
    </>
  );
}
