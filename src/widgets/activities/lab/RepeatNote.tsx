/** Tells a learner who has done "Build a cluster" what this lab adds to it, and offers to go on instead. */
import { isRepeat } from '#course/exercise/credit.ts';
import type { Exercise } from '#course/exercise/exercise.ts';
import { useLang } from '../../ui/frame/lang.ts';
import { useProgress } from '../../ui/progress/useProgress.ts';
import { Paragraph } from '../../ui/text/InlineMarkdown.tsx';
import { ContinueButton } from './Credit.tsx';
import type { LessonLink } from './task-pane-props.ts';
import { labTexts } from './texts.ts';

interface Props {
  readonly lab: Exercise;
  readonly lesson: LessonLink;
}

export function RepeatNote({ lesson, lab: { id, firstHour } }: Props) {
  const lang = useLang();
  const { record } = useProgress();
  if (!firstHour || !isRepeat(record, id, firstHour.steps)) return null;
  return (
    <div class="guide-box lab-repeat">
      <Paragraph text={firstHour.text} />
      <p>
        {labTexts(lang)('skippable')} <ContinueButton lesson={lesson} isSkip />
      </p>
    </div>
  );
}
