/** A dialog with the details of one cell of the results table, and a button that opens the attempt in the workbench. */
import { useMemo, useState } from 'preact/hooks';
import type { AssignedTask } from '#course/assignment/assignment.ts';
import { plainText } from '#course/assignment/plain-text.ts';
import { type ReceivedHandIn, unpackWork } from '#course/assignment/received.ts';
import type { TaskResult } from '#course/assignment/result.ts';
import type { Start } from '#course/start/start.ts';
import { Button } from '../../ui/controls/Button.tsx';
import { Dialog } from '../../ui/frame/Dialog.tsx';
import { useLang } from '../../ui/frame/lang.ts';
import { useModule } from '../../ui/frame/useModule.ts';
import { Findings } from './Findings.tsx';
import { resultsTexts, taskTitle, timeText } from './texts.ts';

export interface Attempt {
  readonly received: ReceivedHandIn;
  readonly task: AssignedTask;
  readonly result: TaskResult;
}

interface Props {
  readonly tasks: readonly AssignedTask[];
  readonly attempt: Attempt;
  /** The task's initial cluster state; undefined if the task has no cluster. */
  readonly start: Start | undefined;
  readonly onClose: () => void;
}

export function Details({ tasks, attempt: { received, task, result }, start, onClose }: Props) {
  const lang = useLang();
  const text = resultsTexts(lang);
  const journal = useMemo(() => unpackWork(received)[task.id]?.journal, [received, task]);
  const [isWorkbenchOpen, setWorkbenchOpen] = useState(false);
  const workbench = useModule(() => import('./AttemptWorkbench.tsx'), isWorkbenchOpen);
  const actions = result.actions?.flatMap((position) => journal?.entries[position] ?? []);
  const gradedActionCount = (actions?.length ?? 0) - (result.actionsAfterPass ?? 0);
  const list = useModule(() => import('../../workbench/ActionList.tsx'), actions !== undefined);
  const title = `${plainText(received.name)}: ${taskTitle(tasks, task)}`;
  return (
    <>
      <Dialog title={title} onClose={onClose} close={text('close')} isWide>
        <div class="results-details">
          <p class="results-muted">
            {text('details.file', { time: timeText(lang, received.handedInAt) })}{' '}
            <bdi>{plainText(received.fileName)}</bdi>
          </p>
          {start && journal ? (
            <p>
              <Button isPrimary onClick={() => setWorkbenchOpen(true)}>
                {text('bench.open')}
              </Button>
            </p>
          ) : null}
          <Findings text={text} task={task} result={result} />
          {list && actions ? (
            <>
              <h3>{text('actions')}</h3>
              {actions.length > 0 ? (
                <list.ActionList entries={actions.slice(0, gradedActionCount)} />
              ) : (
                <p>{text('actions.none')}</p>
              )}
              {gradedActionCount < actions.length ? (
                <>
                  <h3>{text('actions.afterPass')}</h3>
                  <list.ActionList entries={actions.slice(gradedActionCount)} />
                </>
              ) : null}
            </>
          ) : null}
        </div>
      </Dialog>
      {isWorkbenchOpen && workbench && start && journal ? (
        <workbench.AttemptWorkbench
          title={title}
          task={task}
          result={result}
          start={start}
          journal={journal}
          onClose={() => setWorkbenchOpen(false)}
        />
      ) : null}
    </>
  );
}
