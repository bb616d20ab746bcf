/** Lists the goals and questions of an assignment that the most learners missed. */
import type { AssignedTask } from '#course/assignment/assignment.ts';
import { plainText } from '#course/assignment/plain-text.ts';
import { type Grades, missedItems } from '#course/assignment/table.ts';
import { useLang } from '../../ui/frame/lang.ts';
import { InlineMarkdown } from '../../ui/text/InlineMarkdown.tsx';
import { isQuestionTask, resultsTexts, taskTitle } from './texts.ts';

const SHOWN_MAX = 8;

interface Props {
  readonly tasks: readonly AssignedTask[];
  readonly grades: readonly Grades[];
}

export function MostMissed({ tasks, grades }: Props) {
  const text = resultsTexts(useLang());
  const missed = missedItems(tasks, grades);
  const lists = [
    { kind: 'goals', items: missed.filter(({ task }) => !isQuestionTask(task)) },
    { kind: 'questions', items: missed.filter(({ task }) => isQuestionTask(task)) },
  ] as const;
  if (missed.length === 0) return null;
  return (
    <div class="results-missed">
      {lists.map(({ kind, items }) =>
        items.length === 0 ? null : (
          <section key={kind} aria-labelledby={`results-missed-${kind}`}>
            <h3 id={`results-missed-${kind}`}>{text(`missed.${kind}`)}</h3>
            <ol>
              {items.slice(0, SHOWN_MAX).map((item) => (
                <li key={`${item.task.id} ${item.id}`}>
                  <InlineMarkdown text={plainText(item.text)} />
                  <div class="results-muted">
                    <b>{text('missed.count', { missed: item.missed, of: item.of })}</b> ·{' '}
                    {taskTitle(tasks, item.task)}
                  </div>
                </li>
              ))}
            </ol>
          </section>
        ),
      )}
    </div>
  );
}
