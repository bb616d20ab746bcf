/** One question of the placement test. The learner answers it or chooses "I don't know", and gets no feedback. */
import { useState } from 'preact/hooks';
import { DONT_KNOW } from '#course/advice/placement.ts';
import { type Answer, grade } from '#course/quiz/grade.ts';
import { announced } from '../../ui/announce/announced.ts';
import { Button } from '../../ui/controls/Button.tsx';
import { useLang } from '../../ui/frame/lang.ts';
import type { QuestionProps } from '../quiz/entry.ts';
import { QuestionFields } from '../quiz/QuestionFields.tsx';
import { placementTexts } from './texts.ts';

interface Props extends QuestionProps {
  readonly label: string;
  readonly onAnswer: (answer: Answer) => void;
}

export function PlacementQuestion({ onAnswer, ...props }: Props) {
  const lang = useLang();
  const text = placementTexts(lang);
  const [draft, setDraft] = useState<Answer>();
  const [isMissing, setMissing] = useState(false);
  const isAnswered = draft !== undefined && grade(props.question, draft, lang).verdict !== 'unclear';
  return (
    <form
      class="question"
      noValidate
      onKeyDown={({ key, ctrlKey, altKey, metaKey, repeat, target }) => {
        if (target instanceof HTMLInputElement && target.type === 'text') return;
        if (key === '0' && !ctrlKey && !altKey && !metaKey && !repeat) onAnswer(DONT_KNOW);
      }}
      onSubmit={(event) => {
        event.preventDefault();
        if (isAnswered) onAnswer(draft);
        else setMissing(true);
      }}
    >
      <QuestionFields {...props} answer={draft} onChange={setDraft} />
      <p class="question-verdict" role="status" {...announced}>
        {isMissing && !isAnswered
          ? text(props.question.type === 'numeric' ? 'missingNumber' : 'missing')
          : ''}
      </p>
      <div class="quiz-actions">
        <Button onClick={() => onAnswer(DONT_KNOW)}>{text('dontKnow')}</Button>
        <Button type="submit" isPrimary>
          {text('next')}
        </Button>
      </div>
    </form>
  );
}
