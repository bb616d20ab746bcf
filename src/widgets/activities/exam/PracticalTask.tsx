/**
 * Shows one task of the practical exam's cluster build and whether it is complete. `facts` is the exercise's
 * introduction, repeated below the task.
 */
import type { Step } from '../../../course/exercise/exercise.ts';
import type { Lang } from '../../../i18n/language.ts';
import { InlineMarkdown } from '../../ui/text/InlineMarkdown.tsx';
import { TaskList } from './TaskList.tsx';
import { examTexts } from './texts.ts';

/**
 * The tasks that explain how to measure a failover, instead of repeating the introduction. The candidate must know this
 * before cutting the power: a later task and the reported downtime and data loss depend on the same failover.
 */
const FAILOVER_TASKS = ['failover', 'master-failover'];

interface Props {
  readonly lang: Lang;
  readonly task: Step;
  readonly isMet: boolean;
  readonly facts: string;
}

export function PracticalTask({ lang, task, isMet, facts }: Props) {
  const text = examTexts(lang);
  return (
    <>
      <div class={isMet ? 'guide-result' : 'guide-task'}>
        <TaskList lang={lang} tasks={[task]} met={isMet ? [task.id] : []} />
      </div>
      <p class="guide-note">
        <InlineMarkdown
          text={FAILOVER_TASKS.includes(task.id) ? `**${text('readAhead')}** ${text('measure.cut')}` : facts}
        />
      </p>
    </>
  );
}
