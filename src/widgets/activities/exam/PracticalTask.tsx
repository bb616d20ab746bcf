/**
 * Shows one task of the practical exam's cluster build and whether it is complete. `facts` is the exercise's
 * introduction, repeated below the task.
 */
import type { Step } from '../../../course/exercise/exercise.ts';
import { useLang } from '../../ui/frame/lang.ts';
import { InlineMarkdown } from '../../ui/text/InlineMarkdown.tsx';
import { TaskList } from './TaskList.tsx';
import { examTexts } from './texts.ts';

/**
 * The tasks that explain how to measure a failover, instead of repeating the introduction. The candidate must know this
 * before cutting the power: a later task and the reported downtime and data loss depend on the same failover.
 */
const FAILOVER_TASKS = ['failover', 'master-failover'];

interface Props {
  readonly task: Step;
  readonly isMet: boolean;
  readonly facts: string;
}

export function PracticalTask({ task, isMet, facts }: Props) {
  const text = examTexts(useLang());
  return (
    <>
      <div class={isMet ? 'guide-result' : 'guide-task'}>
        <TaskList tasks={[task]} met={isMet ? [task.id] : []} />
      </div>
      <p class="guide-note">
        <InlineMarkdown
          text={FAILOVER_TASKS.includes(task.id) ? `**${text('readAhead')}** ${text('measure.cut')}` : facts}
        />
      </p>
    </>
  );
}
