/** The content of the task viewer: the live log and the status. */
import { useState } from 'preact/hooks';
import type { Context } from '#course/web-interface/action.ts';
import { announced } from '../../../ui/announce/announced.ts';
import { notSimulatedAttributes } from '../controls.ts';
import { CellView } from '../parts/CellView.tsx';
import { Parts } from '../parts/Parts.tsx';
import type { TaskView } from '../task-log.ts';
import { Tabs } from './Tabs.tsx';

export function TaskViewer({ task, context }: { readonly task: TaskView; readonly context: Context }) {
  const { text } = context;
  const [open, setOpen] = useState(0);
  const aside = (
    <>
      <p role="status" {...announced}>
        {task.result ? <CellView cell={task.result} /> : null}
      </p>
      <button type="button" class="pve-button" {...notSimulatedAttributes(text)}>
        {text('stop')}
      </button>
    </>
  );
  return (
    <div class="pve-task">
      <Tabs
        label={task.title}
        tabs={[text('task.output'), text('status')]}
        open={open}
        onOpen={setOpen}
        aside={aside}
      >
        <Parts key={open} parts={[open === 0 ? task.output : task.status]} context={context} />
      </Tabs>
    </div>
  );
}
