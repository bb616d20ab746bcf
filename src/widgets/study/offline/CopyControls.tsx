/** Status, progress and buttons of one language's offline copy. */
import { useId } from 'preact/hooks';
import type { Lang } from '#i18n/language.ts';
import { Button } from '../../ui/controls/Button.tsx';
import { useLang } from '../../ui/frame/lang.ts';
import './offline.css';
import { megabytes, offlineTexts } from './texts.ts';
import type { CopyState } from './useOffline.ts';

interface Props {
  /** Language of the copy. */
  readonly of: Lang;
  readonly copy: CopyState;
  /** The page has another main action. */
  readonly isSecondary?: boolean;
}

export function CopyControls({ of, copy, isSecondary }: Props) {
  const lang = useLang();
  const text = offlineTexts(lang);
  const id = useId();
  const { status, bytes, received } = copy;
  const size = bytes === undefined ? '' : ` (${megabytes(lang, bytes)})`;
  const hasButton = ['absent', 'loading', 'saved', 'outdated'].includes(status);
  // Save and Remove share one button with a changing label, so that it keeps the focus.
  const action = status === 'saved' ? 'remove' : 'save';
  const button = (kind: 'save' | 'remove') => (
    <Button
      isPrimary={kind === 'save' && !isSecondary}
      data-action={kind}
      aria-disabled={copy.isBusy}
      aria-describedby={id}
      onClick={() => copy.isBusy || copy[kind]()}
    >
      {kind === 'remove' ? text('remove') : text(status === 'outdated' ? 'update' : 'save') + size}
    </Button>
  );
  return (
    <span class="offline-copy" data-copy={of} data-status={status}>
      <span role="status" id={id}>
        {text(`status.${status}`, { language: text(`language.${of}`) })}
      </span>
      {status === 'loading' ? (
        <span class="offline-progress">
          <progress aria-label={text('progress')} max={bytes} value={bytes && received} />
          {megabytes(lang, received)}
        </span>
      ) : null}
      {copy.error ? (
        <span class="offline-error" role="alert">
          {text(`error.${copy.error}`)}
        </span>
      ) : null}
      {hasButton ? (
        <span class="button-row">
          {button(action)}
          {status === 'outdated' ? button('remove') : null}
        </span>
      ) : null}
    </span>
  );
}
