/** Shows at the end of a lab whether it counts towards course progress, and the button to continue. */

import { labStatus } from '#course/exercise/credit.ts';
import { HELP_KINDS, type Help } from '#course/progress/help.ts';
import { readEntry } from '#course/progress/saved-progress.ts';
import { useLang } from '../../ui/frame/lang.ts';
import { useModule } from '../../ui/frame/useModule.ts';
import { useProgress } from '../../ui/progress/useProgress.ts';
import type { LessonLink } from './task-pane-props.ts';
import { labTexts } from './texts.ts';

interface Props {
  readonly id: string;
  readonly isHowTo: boolean | undefined;
}

export function Credit({ id, isHowTo }: Props) {
  const text = labTexts(useLang());
  const { record, isLoaded } = useProgress();
  if (!isLoaded) return null;
  const status = labStatus(record, id);
  if (status === 'new' || status === 'started') return <p class="guide-warning">{text('notCounted')}</p>;
  const help: Help = readEntry(record, 'labs', id) ?? {};
  const taken = HELP_KINDS.flatMap((kind) => (help[kind] ? text(`help.${kind}`, { count: help[kind] }) : []));
  return (
    <p class="guide-result">
      {text(`status.${status}`)}
      {taken.length > 0 ? ` (${taken.join(', ')})` : ''}. {isHowTo ? null : text('counted')}
    </p>
  );
}

export function ContinueButton({
  lesson,
  isSkip = false,
}: {
  readonly lesson?: LessonLink | undefined;
  readonly isSkip?: boolean;
}) {
  const next = useModule(() => import('../../study/progress/NextStepButton.tsx'), true);
  return next ? <next.NextStepButton from={lesson} isSkip={isSkip} /> : null;
}
