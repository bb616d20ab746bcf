/** Renders the result of a practice round: the score, the weakest topic, the change in exam readiness and a next step. */
import type { ComponentChildren, JSX } from 'preact';
import { useLayoutEffect, useRef } from 'preact/hooks';
import type { Catalog } from '#course/practice/catalog.ts';
import type { PracticeRound } from '#course/practice/practice-round.ts';
import { idOfKey } from '#course/quiz/key.ts';
import { weakestTopic } from '#course/quiz/weakest-topic.ts';
import { Button } from '../../ui/controls/Button.tsx';
import { useLang } from '../../ui/frame/lang.ts';
import { NextStepButton } from '../progress/NextStepButton.tsx';
import { ResultScreen, topicOf } from '../quiz/ResultScreen.tsx';
import { quizTexts } from '../quiz/texts.ts';
import { writeView } from './link.ts';
import { useItem } from './load.ts';
import { Readiness } from './Readiness.tsx';
import { practiceTexts } from './texts.ts';

interface Props {
  readonly catalog: Catalog;
  readonly practice: PracticeRound;
  readonly blockNames: readonly string[];
  readonly onMore: () => void;
  readonly onClose: () => void;
  /** Today's puzzle. */
  readonly children: ComponentChildren;
}

/** The key of a missed question on the weakest topic. Cards do not count, because the learner rates them. */
function weakestKey({ pictures, lessons }: Catalog, { asked, round }: PracticeRound): string | undefined {
  const questions = asked.flatMap((id) => {
    const entry = pictures.find((one) => one.id === idOfKey(id));
    const lesson = lessons.find(({ questions, retired }) => [...questions, ...retired].includes(id))?.id;
    return entry ? [{ ...entry, id }] : lesson ? [{ id, lesson }] : [];
  });
  return weakestTopic(questions, round.missed)?.id;
}

export function RoundResult(props: Props): JSX.Element {
  const lang = useLang();
  const { catalog, practice, blockNames, onMore, onClose, children } = props;
  const text = practiceTexts(lang);
  const screen = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    // A reload must not start another round.
    writeView({ kind: 'home' });
    screen.current?.firstElementChild?.scrollIntoView({ behavior: 'instant' });
    screen.current?.querySelector('h2')?.focus({ preventScroll: true });
  }, []);
  const { size, missed } = practice.round;
  const weakest = useItem(weakestKey(catalog, practice));
  return (
    <div class="quiz practice-result" ref={screen}>
      <ResultScreen
        score={quizTexts(lang)('score', { right: Math.max(0, size - missed.length), count: size })}
        outcome={text(missed.length > 0 ? 'enough' : 'allRight')}
        weakest={typeof weakest === 'object' && 'type' in weakest ? topicOf(weakest, lang) : undefined}
        nextStep={<NextStepButton />}
      >
        <Readiness blockNames={blockNames} after={practice} />
        {children}
        <div class="button-row">
          <Button onClick={onMore}>{text('more')}</Button>
          <Button onClick={onClose}>{text('overview')}</Button>
        </div>
      </ResultScreen>
    </div>
  );
}
