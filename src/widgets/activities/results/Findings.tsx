/** The full grading result of one attempt, for the details dialog and the workbench's task pane. */
import type { AssignedTask } from '#course/assignment/assignment.ts';
import { plainText } from '#course/assignment/plain-text.ts';
import type { GradedItem, TaskResult } from '#course/assignment/result.ts';
import { isAttempt } from '#course/assignment/table.ts';
import { PASS_PERCENT } from '#course/progress/progress.ts';
import { Status } from '../../ui/drawings/StatusIcon.tsx';
import { useLang } from '../../ui/frame/lang.ts';
import { InlineMarkdown } from '../../ui/text/InlineMarkdown.tsx';
import { costTexts } from '../drill/costs.ts';
import { writtenRule } from '../exam/topic-names.ts';
import { metText, StatusWord } from './Outcome.tsx';
import { helpText, isQuestionTask, noteTexts, type ResultsTexts } from './texts.ts';

interface Props {
  readonly text: ResultsTexts;
  readonly task: AssignedTask;
  readonly result: TaskResult;
}

function ItemState({ text, task, item }: Omit<Props, 'result'> & { readonly item: GradedItem }) {
  const kind = isQuestionTask(task) ? 'question' : 'goal';
  if (item.isUnreached) return <Status tone="unknown">{text('item.unreached')}</Status>;
  if (item.isUnchanged) return <Status tone="unknown">{text('item.unchanged')}</Status>;
  return (
    <Status tone={item.isMet ? 'healthy' : 'failed'}>
      {text(`item.${kind}.${item.isMet ? 'met' : 'missed'}`)}
    </Status>
  );
}

export function Findings({ text, task, result }: Props) {
  const lang = useLang();
  const { status, items, harms, help, costs, namedCause } = result;
  const met = metText(text, task, result);
  return (
    <div class="results-findings">
      <p>
        <StatusWord text={text} status={status} />
        {met ? `: ${met}` : null}
      </p>
      {task.kind === 'quiz' || task.kind === 'exam' ? (
        <p>{task.kind === 'exam' ? writtenRule(lang) : text('rule.quiz', { pass: PASS_PERCENT })}</p>
      ) : null}
      {status === 'reported' ? <p>{text('details.reported')}</p> : null}
      {noteTexts(text, result).map((note) => (
        <p key={note}>
          <InlineMarkdown text={note} />
        </p>
      ))}
      {isAttempt(result) ? (
        <>
          {namedCause ? (
            <p>
              {text('item.answer')} <InlineMarkdown text={plainText(namedCause)} />
            </p>
          ) : null}
          {costs ? <p>{text('costs', costTexts(costs, lang))}</p> : null}
          {harms?.length === 0 ? (
            <p>{text(result.actionsAfterPass ? 'harms.noneUntilPass' : 'harms.none')}</p>
          ) : null}
          {harms?.map((harm) => (
            <p key={harm.text}>
              <Status tone="degraded">{text('harm')}</Status>: <InlineMarkdown text={plainText(harm.text)} />
            </p>
          ))}
          {isQuestionTask(task) ? null : <p>{text('help.reported', { help: helpText(text, help) })}</p>}
          <ul class="plain-list">
            {items.map((item) => (
              <li key={item.id}>
                <ItemState text={text} task={task} item={item} />{' '}
                <span>
                  <InlineMarkdown text={plainText(item.text)} />
                  {item.wrongAnswer ? (
                    <span class="results-answer">
                      {text('item.answer')} <InlineMarkdown text={plainText(item.wrongAnswer)} />
                    </span>
                  ) : null}
                </span>
              </li>
            ))}
          </ul>
        </>
      ) : null}
    </div>
  );
}
