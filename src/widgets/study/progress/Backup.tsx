/** Export, import and deletion of the learner record. */
import { Download, Trash2, Upload } from 'lucide-preact';
import { useRef, useState } from 'preact/hooks';
import { FILE_MEGABYTES_MAX } from '../../../course/record/file.ts';
import { Dialog } from '../../ui/frame/Dialog.tsx';
import { guarded } from '../../ui/frame/ErrorBoundary.tsx';
import type { Lang } from '../../ui/frame/texts.ts';
import { useRecord } from '../../ui/record/useRecord.ts';
import './backup.css';
import { deleteAll, exportRecord, importRecord, type Outcome } from './backup-actions.ts';
import { progressTexts } from './texts.ts';

function Backup({ lang }: { readonly lang: Lang }) {
  const text = progressTexts(lang);
  const { isLoaded } = useRecord();
  const [outcome, setOutcome] = useState<Outcome>();
  const [isAsking, setAsking] = useState(false);
  const picker = useRef<HTMLInputElement>(null);
  const onPick = async ({ currentTarget: input }: { readonly currentTarget: HTMLInputElement }) => {
    const file = input.files?.[0];
    if (file) setOutcome(await importRecord(file));
    // Choosing the same file again must fire another event.
    input.value = '';
  };
  const answer = (isSure: boolean) => (event: { readonly currentTarget: HTMLElement }) => {
    if (isSure) setOutcome(deleteAll());
    event.currentTarget.closest('dialog')?.close();
  };
  return (
    <div class="backup not-content" data-pagefind-ignore>
      <fieldset class="button-row" disabled={!isLoaded} aria-label={text('backup')}>
        <button type="button" class="button" onClick={() => setOutcome(exportRecord())}>
          <Download /> {text('export')}
        </button>
        <button type="button" class="button" onClick={() => picker.current?.click()}>
          <Upload /> {text('import')}
        </button>
        <button type="button" class="button" onClick={() => setAsking(true)}>
          <Trash2 /> {text('delete')}
        </button>
      </fieldset>
      <input ref={picker} type="file" accept=".json,application/json,text/plain" hidden onChange={onPick} />
      <p role="status" data-error={outcome?.isError}>
        {outcome
          ? text(`said.${outcome.code}`, { limit: FILE_MEGABYTES_MAX, count: outcome.count ?? 0 })
          : ''}
      </p>
      {isAsking ? (
        <Dialog title={text('deleteTitle')} close={text('close')} onClose={() => setAsking(false)}>
          <div>
            <p>{text('deleteWarning')}</p>
          </div>
          <div>
            <p class="button-row">
              <button type="button" class="button button-primary" onClick={answer(true)}>
                {text('deleteConfirm')}
              </button>
              <button type="button" class="button" onClick={answer(false)}>
                {text('cancel')}
              </button>
            </p>
          </div>
        </Dialog>
      ) : null}
    </div>
  );
}

export default guarded(Backup);
