/** A window that asks before something is typed: its fields, what stands in the way, and the line it will be. */
import { useId, useState } from 'preact/hooks';
import { Dialog } from '../../ui/frame/Dialog.tsx';
import './dialog.css';
import { FieldView } from './FieldView.tsx';
import { MarkSign } from './MarkSign.tsx';
import type { Form, FormValues } from './panel.ts';
import type { ClusterViewTexts } from './texts.ts';

interface Props {
  readonly text: ClusterViewTexts;
  readonly form: Form;
  readonly host: string;
  readonly busy: readonly string[];
  readonly onClose: () => void;
  readonly onRun: (host: string, lines: readonly [string, ...string[]]) => void;
}

export function FormDialog({ text, form, host: usual, busy, onClose, onRun }: Props) {
  const { title, question, fields, submit, notesFor, linesFor, hostFor } = form;
  const id = useId();
  const [values, setValues] = useState<FormValues>(() =>
    Object.fromEntries(fields.filter(({ kind }) => kind !== 'fact').map(({ name, value }) => [name, value])),
  );
  const notes = notesFor?.(values) ?? [];
  const host = hostFor?.(values) ?? usual;
  const isBusy = linesFor !== undefined && busy.includes(host);
  const isOff = isBusy || notes.some(({ mark }) => mark === 'error');
  const onSubmit = (event: Event) => {
    event.preventDefault();
    if (isOff || !linesFor) return;
    onRun(host, linesFor(values));
    onClose();
  };
  return (
    <Dialog title={title} close={text('close')} onClose={onClose}>
      <form class="cv-form" onSubmit={onSubmit}>
        {question ? <p>{question}</p> : null}
        {fields.map((field) => (
          <FieldView
            key={field.name}
            id={`${id}-${field.name}`}
            field={field}
            value={values[field.name] ?? field.value}
            onChange={(value) => setValues((before) => ({ ...before, [field.name]: value }))}
          />
        ))}
        <div role="status" class="cv-notes">
          {notes.map((note) => (
            <p key={note.text}>
              <MarkSign text={text} mark={note.mark} />
              {note.text}
            </p>
          ))}
          {isBusy ? <p>{text('busy', { host })}</p> : null}
        </div>
        {linesFor ? <p class="cv-note">{text('typed', { host, line: linesFor(values)[0] })}</p> : null}
        {submit ? (
          <div class="cv-buttons">
            <button type="submit" class="button button-primary" aria-disabled={isOff}>
              {submit}
            </button>
            <button type="button" class="button" onClick={onClose}>
              {text('cancel')}
            </button>
          </div>
        ) : null}
      </form>
    </Dialog>
  );
}
