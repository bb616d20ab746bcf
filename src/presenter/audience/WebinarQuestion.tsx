/** Renders a webinar slide's picture question, and reveals the answer and its explanation on the slide's next step. */
import type { JSX } from 'preact';
import { useRef } from 'preact/hooks';
import type { PictureQuestion } from '#course/quiz/local-question.ts';
import { type Choices, LetteredPicture } from '#widgets/study/pictures/LetteredPicture.tsx';
import { loadDrawing } from '#widgets/study/pictures/load-drawing.ts';
import { withErrorBoundary } from '#widgets/ui/frame/ErrorBoundary.tsx';
import { importWithRetry } from '#widgets/ui/frame/import-with-retry.ts';
import { useEventState } from './useEventState.ts';

interface Props extends Choices {
  readonly picture: PictureQuestion;
  readonly explanation: string;
}

function WebinarQuestion({ picture, explanation, ...choices }: Props): JSX.Element {
  const reason = useRef<HTMLParagraphElement>(null);
  const event = useEventState(reason);
  return (
    <LetteredPicture question={picture} choices={choices} event={event}>
      <p ref={reason} class="question-reason" role="status">
        {event !== 'waiting' && explanation}
      </p>
    </LetteredPicture>
  );
}

export default withErrorBoundary(WebinarQuestion, async ({ picture }) => {
  await importWithRetry(() => loadDrawing(picture.family));
  return {};
});
