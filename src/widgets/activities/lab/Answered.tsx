/** A question with its right answer and the explanation. */
import { exact, formatNumber } from '../../../availability/notation/format-number.ts';
import type { LocalQuestion } from '../../../course/quiz/local-question.ts';
import type { Lang } from '../../../i18n/language.ts';
import { InlineMarkdown } from '../../ui/text/InlineMarkdown.tsx';

function answerParts(question: LocalQuestion, lang: Lang): readonly { text: string; why: string }[] {
  switch (question.type) {
    case 'numeric':
      return [
        {
          text: `${formatNumber(question.value, lang, exact)}\u00a0${question.unit ?? ''}`.trim(),
          why: question.why,
        },
      ];
    case 'order':
      return [{ text: question.items.map(({ text }) => text).join(' → '), why: question.why }];
    case 'match':
      return question.pairs.map(({ left, right, why }) => ({ text: `${left} → ${right}`, why }));
    default:
      return question.options.filter(({ right }) => right);
  }
}

export function Answered({ lang, question }: { readonly lang: Lang; readonly question: LocalQuestion }) {
  return (
    <dl class="lab-answered">
      <dt>
        <InlineMarkdown text={question.question} />
      </dt>
      {answerParts(question, lang).map(({ text, why }) => (
        <dd key={text}>
          <strong>
            <InlineMarkdown text={text} />
          </strong>
          <InlineMarkdown text={why && ` – ${why}`} />
        </dd>
      ))}
    </dl>
  );
}
