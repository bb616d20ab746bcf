/** Shows the command equivalent to the latest action, and its result. */
import { useLayoutEffect } from 'preact/hooks';
import { requestText } from '#shell/requests.ts';
import type { RequestState } from '#shell/types.ts';
import { announceChanges } from '../../../ui/announce/announced.ts';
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
  useLayoutEffect(() => announceChanges(ref.current), []);
  const isRunning = request?.exitCode === undefined;
  return (
    <div class="pve-command" role="status" aria-live="off" ref={ref} tabIndex={tabIndex}>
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
        <p data-unannounced>{text('noCommand')}</p>
      )}
    </div>
  );
}
