/**
 * The answer cards of a lesson's question. They are rendered at build time with their reasons hidden, so that the
 * page's script only has to set their state.
 */
import type { LocalQuestion } from '#course/quiz/local-question.ts';
import { shownOrder } from '#course/quiz/shuffle.ts';
import { AnswerCard } from '#widgets/study/quiz/AnswerCard.tsx';
import { quizTexts } from '#widgets/study/quiz/texts.ts';
import { useLang } from '#widgets/ui/frame/lang.ts';
import { plain } from '#widgets/ui/text/backticks.ts';
import { InlineMarkdown } from '#widgets/ui/text/InlineMarkdown.tsx';

interface Props<Question = LocalQuestion> {
  /** The name of the fields, and the prefix of the verdict's id. */
  readonly name: string;
  readonly question: Question;
}

/** One drop-down list for each step of an order, or for each left side of a match. */
function Rows({ question }: Props<Extract<LocalQuestion, { type: 'order' | 'match' }>>) {
  const text = quizTexts(useLang());
  const rows =
    question.type === 'match'
      ? question.pairs
      : question.items.map((item, at) => ({
          left: text('step', { n: at + 1 }),
          right: item.text,
          why: item.why,
        }));
  return (
    <>
      {rows.map(({ left, right, why }) => (
        <AnswerCard key={left} part={left} text="" solution={right} why={why}>
          <select class="input" aria-label={plain(left)} autocomplete="off">
            <option value="-1">{text('matchNone')}</option>
            {shownOrder(question, 0).map((at) => (
              <option key={at} value={at}>
                {plain(rows[at]?.right ?? '')}
              </option>
            ))}
          </select>
        </AnswerCard>
      ))}
      <p class="answer-why" hidden>
        <InlineMarkdown text={question.why} />
      </p>
    </>
  );
}

function Cards({ name, question }: Props) {
  const lang = useLang();
  if (question.type === 'order' || question.type === 'match') return <Rows name={name} question={question} />;
  if (question.type === 'numeric') {
    const { unit, why } = question;
    const text = quizTexts(lang);
    return (
      <AnswerCard text={unit ? text('answerIn', { unit }) : text('answer')} why={why}>
        <input
          class="input"
          type="text"
          inputMode={unit ? 'decimal' : 'text'}
          autocomplete="off"
          name={name}
          aria-describedby={`${name}-verdict`}
        />
      </AnswerCard>
    );
  }
  return (
    <>
      {shownOrder(question, 0).map((at) => (
        <AnswerCard key={at} text={question.options[at]?.text ?? ''} why={question.options[at]?.why}>
          <input type={question.type === 'multiple' ? 'checkbox' : 'radio'} name={name} value={at} />
        </AnswerCard>
      ))}
    </>
  );
}

export function LessonAnswerCards(props: Props) {
  return (
    <div class="answer-cards">
      <Cards {...props} />
    </div>
  );
}
