/** The task viewer: what a task has said so far, and how it is. */
import { Dialog } from '../../ui/frame/Dialog.tsx';
import { useScrollStop } from '../../ui/frame/useScrollStop.ts';
import './dialog.css';
import { MarkSign } from './MarkSign.tsx';
import type { TaskView } from './task-log.ts';
import type { ClusterViewTexts } from './texts.ts';

interface Props {
  readonly text: ClusterViewTexts;
  readonly task: TaskView;
  readonly onClose: () => void;
}

export function TaskDialog({ text, task: { title, status, lines }, onClose }: Props) {
  const { ref, tabIndex } = useScrollStop<HTMLPreElement>();
  return (
    <Dialog title={title} close={text('close')} onClose={onClose}>
      <p role="status">
        {status.mark ? <MarkSign text={text} mark={status.mark} word={status.text} /> : null}
        {status.text}
      </p>
      <pre class="cv-log" ref={ref} tabIndex={tabIndex}>
        {lines.join('\n')}
      </pre>
    </Dialog>
  );
}
