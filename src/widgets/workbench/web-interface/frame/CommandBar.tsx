/** Shows the command equivalent to the latest action, and its result. */
import { requestText } from '../../../../shell/requests.ts';
import type { RequestState } from '../../../../shell/types.ts';
import { useScrollStop } from '../../../ui/frame/useScrollStop.ts';
import { useControls } from '../controls.ts';
import { MarkIcon } from '../MarkIcon.tsx';

interface Props {
  readonly request: RequestState | undefined;
  readonly error: string | undefined;
}

export function CommandBar({ request, error }: Props) {
  const { text } = useControls();
  const { ref, tabIndex } = useScrollStop<HTMLDivElement>();
  const isRunning = request?.exitCode === undefined;
  return (
    <div class="pve-command" role="status" ref={ref} tabIndex={tabIndex}>
      {request ? (
        <>
          <p>
            {text('sameAs')} <code>{requestText(request)}</code>
          </p>
          <p>
            <MarkIcon mark={error === undefined ? (isRunning ? 'running' : 'available') : 'error'} />
            {error === undefined
              ? text(isRunning ? 'mark.running' : 'ok')
              : text('failed', { status: error.split('\n')[0] ?? '' })}
          </p>
        </>
      ) : (
        <p>{text('noCommand')}</p>
      )}
    </div>
  );
}
