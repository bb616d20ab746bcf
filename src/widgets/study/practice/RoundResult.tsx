/** The end of a round: the score, the weakest topic, the bars that moved, and one next step. */
import type { ComponentChildren, JSX } from 'preact';
import { useLayoutEffect, useRef } from 'preact/hooks';
import type { Catalog } from '../../../course/practice/catalog.ts';
import type { PracticeRound } from '../../../course/practice/practice-round.ts';
import { idOfKey } from '../../../course/quiz/key.ts';
import { weakestTopic } from '../../../course/quiz/weakest-topic.ts';
import type { Lang } from '../../../i18n/language.ts';
import { pictureTexts } from '../pictures/texts.ts';
import { NextStepButton } from '../progress/NextStepButton.tsx';
import { QuestionLinks } from '../quiz/QuestionLinks.tsx';
import { writeView } from './link.ts';
import { useItem } from './load.ts';
import { Readiness } from './Readiness.tsx';
import { practiceTexts } from './texts.ts';

interface Props {
  readonly lang: Lang;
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

function WeakestTopic({
  lang,
  questionKey,
}: {
  readonly lang: Lang;
  readonly questionKey: string;
}): JSX.Element | null {
  const item = useItem(lang, questionKey);
  if (typeof item !== 'object' || !('type' in item)) return null;
  const [lesson] = item.place?.name.split(' › ') ?? [];
  const topic = item.type === 'picture' ? pictureTexts(lang)(`topic.${item.family}`) : lesson;
  return (
    <div>
      <p>
        {practiceTexts(lang)('weakest')} <strong>{topic}</strong>
      </p>
      <QuestionLinks lang={lang} question={item} />
    </div>
  );
}

export function RoundResult(props: Props): JSX.Element {
  const { lang, catalog, practice, blockNames, onMore, onClose, children } = props;
  const text = practiceTexts(lang);
  const heading = useRef<HTMLHeadingElement>(null);
  useLayoutEffect(() => {
    // A reload must not start another round.
    writeView({ kind: 'home' });
    scrollTo(0, 0);
    heading.current?.focus({ preventScroll: true });
  }, []);
  const { size, missed } = practice.round;
  const weakest = weakestKey(catalog, practice);
  return (
    <div class="practice-result">
      <h2 ref={heading} tabIndex={-1}>
        {text('score', { right: Math.max(0, size - missed.length), count: size })}
      </h2>
      <p>{text(missed.length > 0 ? 'enough' : 'allRight')}</p>
      {weakest ? <WeakestTopic lang={lang} questionKey={weakest} /> : null}
      <Readiness lang={lang} blockNames={blockNames} before={practice.before} />
      {children}
      <p class="practice-links">
        <button type="button" class="button-link" onClick={onMore}>
          {text('more')}
        </button>
        <button type="button" class="button-link" onClick={onClose}>
          {text('overview')}
        </button>
      </p>
      <NextStepButton lang={lang} />
    </div>
  );
}
