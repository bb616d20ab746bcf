/** A quiz question on a slide. Its answer is the slide's one reveal step. */
import type { JSX } from 'preact';
import { useRef } from 'preact/hooks';
import type { LocalQuestion, PictureQuestion } from '#course/quiz/local-question.ts';
import { shownOrder } from '#course/quiz/shuffle.ts';
import type { Lang } from '#i18n/language.ts';
import { optionLetter } from '#widgets/study/pictures/LetteredAnswers.tsx';
import { LetteredPicture } from '#widgets/study/pictures/LetteredPicture.tsx';
import { valueText } from '#widgets/study/quiz/model.ts';
import { useLang } from '#widgets/ui/frame/lang.ts';
import { InlineMarkdown } from '#widgets/ui/text/InlineMarkdown.tsx';
import { useEventState } from '../audience/useEventState.ts';
import { SLIDE_SEED } from './questions.ts';
import { deckTexts } from './texts.ts';

/** The lettered choices in the order shown, the answer in terms of those letters, and its reason. */
function partsOf(question: LocalQuestion, lang: Lang) {
  const order = shownOrder(question, SLIDE_SEED);
  const letterOf = (index: number) => optionLetter(order.indexOf(index));
  const shown = (texts: readonly string[]) => order.map((index) => texts[index] ?? '');
  switch (question.type) {
    case 'numeric':
      return { choices: [], answer: valueText(question.value, question.unit, lang), why: question.why };
    case 'order': {
      const answer = question.items.map((_, index) => letterOf(index)).join(' → ');
      return { choices: shown(question.items.map(({ text }) => text)), answer, why: question.why };
    }
    case 'match': {
      const answer = question.pairs.map((_, index) => `${index + 1}–${letterOf(index)}`).join(', ');
      return { choices: shown(question.pairs.map(({ right }) => right)), answer, why: question.why };
    }
    case 'picture': {
      const answer = question.options.flatMap(({ right }, at) => (right ? optionLetter(at) : [])).join(', ');
      return { choices: [], answer, why: `${question.result} ${question.cause}` };
    }
    default: {
      const right = order.filter((index) => question.options[index]?.right);
      const why = right.map((index) => question.options[index]?.why).join(' ');
      return {
        choices: shown(question.options.map(({ text }) => text)),
        answer: right.map(letterOf).join(', '),
        why,
      };
    }
  }
}

function List({ items, type }: { readonly items: readonly string[]; readonly type: '1' | 'A' }) {
  return items.length === 0 ? null : (
    <ol type={type}>
      {items.map((item) => (
        <li key={item}>
          <InlineMarkdown text={item} />
        </li>
      ))}
    </ol>
  );
}

interface Props {
  readonly question: LocalQuestion;
}

export function Answer({ question }: Props) {
  const lang = useLang();
  const { answer, why } = partsOf(question, lang);
  return (
    <p>
      <b>{deckTexts(lang)('answer', { answer })}</b> <InlineMarkdown text={why} />
    </p>
  );
}

function PictureBody({ question }: Props & { readonly question: PictureQuestion }): JSX.Element {
  const answer = useRef<HTMLDivElement>(null);
  return (
    <LetteredPicture question={question} event={useEventState(answer)}>
      <div class="own-answer" ref={answer}>
        <Answer question={question} />
      </div>
    </LetteredPicture>
  );
}

export function QuestionBody({ question }: Props) {
  const lang = useLang();
  if (question.type === 'picture') return <PictureBody question={question} />;
  return (
    <>
      <p class="own-question">
        <InlineMarkdown text={question.question} />
      </p>
      {question.type === 'read-output' ? <pre>{question.output}</pre> : null}
      <div class="own-choices">
        {question.type === 'match' ? <List type="1" items={question.pairs.map(({ left }) => left)} /> : null}
        <List type="A" items={partsOf(question, lang).choices} />
      </div>
      <div class="own-answer">
        <Answer question={question} />
      </div>
    </>
  );
}
