import type { ComponentChildren } from 'preact';
import type { DeckTexts } from './texts.ts';
import type { DemoTask } from './useDemoTask.ts';

interface Props {
  readonly text: DeckTexts;
  readonly task: DemoTask;
  /** The result of the last task. */
  readonly children: ComponentChildren;
}

/** Progress with a cancel button while the task runs, then its result or error. */
export function TaskStatus({ text, task: { isRunning, error, progress, cancel }, children }: Props) {
  const result = error === undefined ? children : text('demo.error', { error });
  return (
    <span>
      <span role="status">{isRunning ? text('demo.working') : result}</span>{' '}
      {isRunning ? (
        <>
          <progress value={progress} aria-label={text('demo.working')} />{' '}
          <button type="button" class="button" onClick={cancel}>
            {text('cancel')}
          </button>
        </>
      ) : null}
    </span>
  );
}
