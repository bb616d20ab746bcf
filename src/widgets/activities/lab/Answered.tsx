/** A question with its right answer and the explanation. */
import { exact, formatNumber } from '#availability/notation/format-number.ts';
import type { LocalQuestion } from '#course/quiz/local-question.ts';
import type { Lang } from '#i18n/language.ts';
import { AnswerCard } from '../../study/quiz/AnswerCard.tsx';
import { quizTexts } from '../../study/quiz/texts.ts';
import { useLang } from '../../ui/frame/lang.ts';
import { Paragraph } from '../../ui/text/InlineMarkdown.tsx';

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

interface Props {
  readonly question: LocalQuestion;
  /** Set if the learner asked to see the answer and has not given it yet. */
  readonly isRevealed?: boolean;
}

export function Answered({ question, isRevealed }: Props) {
  const lang = useLang();
  const state = isRevealed ? 'missed' : 'right';
  const mark = quizTexts(lang)(isRevealed ? 'mark.missed' : 'right');
  return (
    <div class="lab-answered answer-cards">
      <Paragraph text={question.question} />
      {answerParts(question, lang).map(({ text, why }, at) => (
        <AnswerCard key={text} state={state} text={text} why={why} mark={at === 0 ? mark : ''} />
      ))}
    </div>
  );
}
