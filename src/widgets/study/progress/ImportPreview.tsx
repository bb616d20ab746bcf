/** Shows what importing a record would change, and asks before anything is written. */
import { useMemo, useRef } from 'preact/hooks';
import { importChanges } from '#course/progress/import-changes.ts';
import type { SavedProgress } from '#course/progress/saved-progress.ts';
import { LOCALES } from '#i18n/language.ts';
import { Button } from '../../ui/controls/Button.tsx';
import { Dialog } from '../../ui/frame/Dialog.tsx';
import { useLang } from '../../ui/frame/lang.ts';
import { Table } from '../../ui/readouts/Table.tsx';
import type { PendingImport } from './backup-actions.ts';
import { importTexts } from './import-texts.ts';

const COLUMNS = ['kind', 'before', 'after', 'replaced'] as const;

interface Props {
  readonly pending: PendingImport;
  readonly record: SavedProgress;
  readonly onClose: (isConfirmed: boolean) => void;
}

export function ImportPreview({ pending, record, onClose }: Props) {
  const lang = useLang();
  const text = importTexts(lang);
  const { kinds, exam, hasUngradedAttempts } = useMemo(
    () => importChanges(record, pending.record, pending.context),
    [record, pending],
  );
  const isConfirmed = useRef(false);
  const answer = (isSure: boolean) => (event: { readonly currentTarget: HTMLElement }) => {
    isConfirmed.current = isSure;
    event.currentTarget.closest('dialog')?.close();
  };
  return (
    <Dialog title={text('title')} close={text('close')} onClose={() => onClose(isConfirmed.current)}>
      <div class="import-preview">
        <p>{text('intro')}</p>
        {exam ? (
          <p class="import-exam">
            {text(`exam.${exam.change}`, {
              date: new Date(exam.result.finishedAt).toLocaleDateString(LOCALES[lang], { dateStyle: 'long' }),
              percent: exam.result.percent.toLocaleString(lang),
            })}
          </p>
        ) : null}
        <Table label={text('changes')} headings={COLUMNS.map((column) => text(`column.${column}`))}>
          {kinds.map(({ kind, before, after, replaced }) => (
            <tr key={kind}>
              <th scope="row">{text(`kind.${kind}`)}</th>
              <td>{before}</td>
              <td>{after}</td>
              <td>{replaced > 0 ? <b>{replaced}</b> : 0}</td>
            </tr>
          ))}
        </Table>
        <p>{text(kinds.some(({ replaced }) => replaced > 0) ? 'replaces' : 'onlyAdds')}</p>
        {hasUngradedAttempts ? <p>{text('bothKept')}</p> : null}
        {pending.damagedEntries > 0 ? <p>{text('damaged', { count: pending.damagedEntries })}</p> : null}
        <p class="button-row">
          <Button isPrimary onClick={answer(true)}>
            {text('confirm')}
          </Button>
          <Button onClick={answer(false)}>{text('cancel')}</Button>
        </p>
      </div>
    </Dialog>
  );
}
