/** One task of the practical build, with the facts that it needs and whether it is complete now. */
import type { Step } from '../../../course/exercise/exercise.ts';
import type { Lang } from '../../../i18n/language.ts';
import { InlineMarkdown } from '../../ui/text/InlineMarkdown.tsx';
import { TaskList } from './TaskList.tsx';
import { examTexts } from './texts.ts';

/**
 * The tasks that show the measuring instructions in advance, because the candidate's next actions also affect the
 * rescue task and the measurements.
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
