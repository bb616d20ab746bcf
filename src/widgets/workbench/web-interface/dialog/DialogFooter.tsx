/** A dialog's buttons, and the shell command that is equivalent to submitting it. */
import { useState } from 'preact/hooks';
import type { OpenDialog } from '#course/web-interface/browser.ts';
import type { Form } from '#course/web-interface/form.ts';
import { requestText } from '#shell/requests.ts';
import type { Request } from '#shell/types.ts';
import { copyText } from '../../../ui/frame/copy-text.ts';
import { useControls } from '../controls.ts';
import { deferClick } from '../pending-clicks.ts';

interface Props {
  readonly formId: string;
  readonly form: Form;
  readonly dialog: OpenDialog;
  /** The request that submitting would send; undefined while the input is invalid. */
  readonly request: Request | undefined;
  readonly isSending: boolean;
}

export function DialogFooter({ formId, form, dialog, request, isSending }: Props) {
  const { text, onGesture } = useControls();
  const { fields, isWizard, tabs = [], copies, notes = [] } = form;
  const [copyResult, setCopyResult] = useState('');
  const hasNextStep = isWizard && dialog.tab < tabs.length - 1;
  const copy = (content: string) =>
    copyText(content).then(
      () => setCopyResult(text('dialog.copied')),
      () => setCopyResult(text('dialog.copyRefused')),
    );
  return (
    <>
      {request && !hasNextStep ? (
        <p class="pve-dialog-command">
          {text('sameAs')} <code>{requestText(request)}</code>
        </p>
      ) : null}
      <span role="status">{isSending ? text('dialog.sending') : copyResult}</span>
      {fields.some(({ isAdvanced }) => isAdvanced) ? (
        <label class="pve-advanced">
          {text('advanced')}
          <input
            type="checkbox"
            data-control="advanced"
            checked={dialog.isAdvanced}
            onChange={() => onGesture({ kind: 'advanced' })}
          />
        </label>
      ) : null}
      {isWizard ? (
        <button
          type="button"
          class="pve-button is-primary"
          aria-disabled={dialog.tab === 0}
          onClick={() => onGesture({ kind: 'dialog-tab', tab: Math.max(0, dialog.tab - 1) })}
        >
          {text('back')}
        </button>
      ) : null}
      <button
        type="submit"
        form={formId}
        class="pve-button is-primary"
        data-control="submit"
        aria-disabled={isSending || (!hasNextStep && notes.some(({ mark }) => mark === 'error'))}
        onClick={(click) => {
          if (copies !== undefined) return void copy(copies);
          const owner = click.currentTarget.form;
          click.preventDefault();
          deferClick(click, () => owner?.requestSubmit());
        }}
      >
        {hasNextStep ? text('next') : form.submit}
      </button>
      {form.submit === text('yes') ? (
        <button type="button" class="pve-button is-primary" onClick={() => onGesture({ kind: 'close' })}>
          {text('no')}
        </button>
      ) : null}
    </>
  );
}
