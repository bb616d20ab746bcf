/** Renders the picture question at the end of a lesson. It restores the saved answer, and offers another try. */
import type { JSX } from 'preact';
import { useLayoutEffect, useMemo, useRef, useState } from 'preact/hooks';
import { isObject } from '#course/base/json.ts';
import { type Answer, isRightAnswer } from '#course/quiz/grade.ts';
import { type PictureEntry, pictureQuestion } from '#course/quiz/pictures/entry.ts';
import { Button } from '../../ui/controls/Button.tsx';
import { withErrorBoundary } from '../../ui/frame/ErrorBoundary.tsx';
import { importWithRetry } from '../../ui/frame/import-with-retry.ts';
import { useLang } from '../../ui/frame/lang.ts';
import { progressStore } from '../../ui/progress/store.ts';
import { loadDrawing, loadedDrawing } from '../pictures/load-drawing.ts';
import { pictureTexts } from '../pictures/texts.ts';
import { saveLessonAnswer } from './lesson-answer.ts';
import { QuestionForm } from './QuestionForm.tsx';

type Entry = Omit<PictureEntry, 'levels' | 'only'>;

/** The stored answer, unless it was given to an example that the lesson no longer shows. */
function storedAnswer({ id, example }: Entry): Answer | undefined {
  const stored: unknown = progressStore.get('answers', id);
  const chosen =
    isObject(stored) && stored.key === example && isObject(stored.answer) && stored.answer.chosen;
  return Array.isArray(chosen) && chosen.length > 0 ? { kind: 'choice', chosen } : undefined;
}

function LessonPicture({ entry }: { readonly entry: Entry }): JSX.Element {
  const lang = useLang();
  const question = useMemo(
    () => pictureQuestion(entry.example, entry, loadedDrawing(entry.family).family, lang),
    [entry, lang],
  );
  if (!question) throw new Error(`The example of ${entry.id} is no case of its family.`);
  // Each attempt remounts the form. A form that mounts with an answer shows the result without the animation.
  const [{ attempt, answer }, setState] = useState<{ attempt: number; answer?: Answer }>({ attempt: 0 });
  const box = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    const stored = attempt === 0 && storedAnswer(entry);
    if (stored) setState({ attempt: 1, answer: stored });
    else if (attempt > 0 && !answer) box.current?.querySelector('legend')?.focus();
  }, [attempt]);
  const settle = (given: Answer): void => {
    saveLessonAnswer(question.id, given, isRightAnswer(question, given));
    setState({ attempt, answer: given });
  };
  return (
    <div ref={box}>
      <QuestionForm
        key={attempt}
        id={`check-${entry.id}`}
        question={question}
        seed={0}
        isPrimary={false}
        settled={answer}
        onSettle={settle}
      >
        <Button key="again" onClick={() => setState({ attempt: attempt + 1 })}>
          {pictureTexts(lang)('again')}
        </Button>
      </QuestionForm>
    </div>
  );
}

export default withErrorBoundary(LessonPicture, async ({ entry }) => {
  await importWithRetry(() => loadDrawing(entry.family));
  return {};
});
