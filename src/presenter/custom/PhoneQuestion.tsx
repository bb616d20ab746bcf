/** A quiz question of an own deck, as the audience answers it on a phone. The answer is neither sent nor saved. */
import { render } from 'preact';
import { useState } from 'preact/hooks';
import type { Answer } from '#course/quiz/grade.ts';
import type { Lang } from '#i18n/language.ts';
import { QuestionForm } from '#widgets/study/quiz/QuestionForm.tsx';
import { withErrorBoundary } from '#widgets/ui/frame/ErrorBoundary.tsx';
import { useLang } from '#widgets/ui/frame/lang.ts';
import type { LinkedQuestion } from '../audience/question-link.ts';
import { SLIDE_SEED } from './questions.ts';
import { deckTexts } from './texts.ts';
import { useQuestion } from './useQuestion.ts';

function PhoneQuestion({ linked }: { readonly linked: LinkedQuestion }) {
  const text = deckTexts(useLang());
  const question = useQuestion(linked.key);
  const [settled, setSettled] = useState<Answer>();
  if (question === 'loading') return <p role="status">{text('question.loading')}</p>;
  if (question === 'missing') return <p role="alert">{text('question.notFound')}</p>;
  return (
    <QuestionForm
      id="linked"
      question={question}
      seed={SLIDE_SEED}
      label={text('question.numbered', { number: linked.number })}
      settled={settled}
      onSettle={setSettled}
    />
  );
}

const Root = withErrorBoundary(PhoneQuestion);

export function renderQuestion(place: Element, lang: Lang, linked: LinkedQuestion | 'damaged'): void {
  render(
    linked === 'damaged' ? (
      <p role="alert">{deckTexts(lang)('question.notFound')}</p>
    ) : (
      <Root key={linked.key} lang={lang} linked={linked} />
    ),
    place,
  );
}
