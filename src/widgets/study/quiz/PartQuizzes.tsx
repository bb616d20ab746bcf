/** Lists the quizzes on the course's parts. A click or a URL opens one, and only then is the quiz's code loaded. */
import { ChevronRight } from 'lucide-preact';
import type { JSX } from 'preact';
import { useLayoutEffect, useRef } from 'preact/hooks';
import { readEntry } from '#course/progress/saved-progress.ts';
import { parseRound } from '#course/quiz/saved-round.ts';
import { linkCodec, whole } from '../../ui/controls/link-fields.ts';
import { anchorInAddress } from '../../ui/frame/address.ts';
import { withErrorBoundary } from '../../ui/frame/ErrorBoundary.tsx';
import { useLang } from '../../ui/frame/lang.ts';
import { useLinkedSettings } from '../../ui/frame/useLinkedSettings.ts';
import { useModule } from '../../ui/frame/useModule.ts';
import { useProgress } from '../../ui/progress/useProgress.ts';
import './part-quizzes.css';
import { quizTexts } from './texts.ts';
import type { QuizSpec } from './useRound.ts';

export interface ListedQuiz extends Omit<QuizSpec, 'lang'> {
  readonly title: string;
}

interface Props {
  /** The mixed quiz of earlier releases, and then those of the parts. Links name a quiz by its position. */
  readonly quizzes: readonly ListedQuiz[];
}

/** Where the former page `/quiz/` leads. */
export const QUIZ_ANCHOR = 'quiz';

const MIXED = 0;
const NONE_OPEN = -1;

function PartQuizzes({ quizzes }: Props): JSX.Element {
  const lang = useLang();
  const text = quizTexts(lang);
  const { record, isLoaded } = useProgress();
  const fields = { part: whole(0, quizzes.length - 1) };
  const linked = useLinkedSettings(linkCodec('quiz', { part: NONE_OPEN }, fields));
  const opened = quizzes[linked.settings.part];
  const module = useModule(() => import('./Quiz.tsx'), opened !== undefined);
  const pressed = useRef<string>();
  const closed = useRef<string>();
  const list = useRef<HTMLUListElement>(null);
  // After a quiz is closed, its row has the focus again.
  useLayoutEffect(() => {
    if (opened) closed.current = opened.quiz;
    else if (closed.current) {
      const buttons = [...(list.current?.querySelectorAll('button') ?? [])];
      (buttons.find(({ value }) => value === closed.current) ?? buttons[0])?.focus();
      pressed.current = undefined;
    }
  }, [opened]);
  const isBegun = quizzes.map(({ quiz }) => {
    const saved = parseRound(readEntry(record, 'quizzes', quiz));
    return saved.kind === 'found' && saved.round.at < saved.round.queue.length;
  });
  // Resumes a begun mixed quiz for visitors of the former page `/quiz/`, which showed that quiz by default.
  useLayoutEffect(() => {
    if (isBegun[MIXED] && !opened && anchorInAddress() === QUIZ_ANCHOR) linked.change({ part: MIXED });
  }, [isLoaded]);
  const rows = quizzes.map(({ quiz, title }, part) => {
    if (part === MIXED && !isBegun[part]) return null;
    const best = readEntry(record, 'scores', quiz);
    const result = best ? text('bestShort', { right: best.right, count: best.total }) : '';
    return (
      <li key={quiz}>
        <button
          type="button"
          value={quiz}
          disabled={!isLoaded}
          onClick={() => {
            pressed.current = quiz;
            linked.change({ part });
          }}
        >
          <strong>{title}</strong> <span>{isBegun[part] ? text('continue') : result}</span>
          <ChevronRight />
        </button>
      </li>
    );
  });
  return (
    <div class="part-quizzes not-content" data-pagefind-ignore>
      {opened && module ? (
        <module.default
          key={opened.quiz}
          {...opened}
          lang={lang}
          skipsOldResult={pressed.current === opened.quiz}
          onClose={linked.reset}
        />
      ) : (
        <ul class="plain-list" ref={list}>
          {rows}
        </ul>
      )}
    </div>
  );
}

export default withErrorBoundary(PartQuizzes);
