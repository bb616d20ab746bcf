/** Renders the dialog of a web interface action from its form definition. */
import { CircleAlert, Info, TriangleAlert } from 'lucide-preact';
import { useId, useLayoutEffect, useRef } from 'preact/hooks';
import type { FilledForm } from '#course/web-interface/action.ts';
import { controlOf, type OpenDialog } from '#course/web-interface/browser.ts';
import { type Field, type Form, isEditable, type Note } from '#course/web-interface/form.ts';
import type { ShownDialog } from '#course/web-interface/press.ts';
import { useControls } from '../controls.ts';
import { Icon } from '../Icon.tsx';
import { DialogFooter } from './DialogFooter.tsx';
import './dialog.css';
import { announced } from '../../../ui/announce/announced.ts';
import { FieldView } from './FieldView.tsx';
import { focusWindow, Window } from './Window.tsx';

interface Props {
  readonly dialog: OpenDialog;
  readonly shown: ShownDialog & { readonly filled: FilledForm };
  readonly isSending: boolean;
}

const NOTE_ICONS = { info: Info, warning: TriangleAlert, error: CircleAlert } as const;

const isWide = ({ column, kind }: Field): boolean => column === 'wide' || kind === 'grid';

/**
 * Groups fields into layout blocks. A wide field gets its own block; consecutive other fields share a two-column
 * block.
 */
function blocksOf(fields: readonly Field[]): Field[][] {
  const blocks: Field[][] = [];
  for (const field of fields) {
    const last = blocks.at(-1);
    if (last?.[0] && !isWide(last[0]) && !isWide(field)) last.push(field);
    else blocks.push([field]);
  }
  return blocks;
}

function sizeOf({ fields, tabs, hasLongLabels }: Form): 'narrow' | 'medium' | 'wide' {
  if (tabs || fields.some(({ kind }) => kind === 'grid')) return 'wide';
  return hasLongLabels || fields.some(({ column }) => column !== undefined) ? 'medium' : 'narrow';
}

function Fields({ dialog, shown, fields }: Props & { readonly fields: readonly Field[] }) {
  const { form, values, problems } = shown.filled;
  const hasTwoColumns = form.fields.some(({ column }) => column === 'right');
  const renderField = (field: Field) => {
    const { name } = field;
    const isTextInput = isEditable(field) && !('options' in field);
    const showsProblem = dialog.isChecked || name in dialog.entered || values[name] !== '';
    return (
      <FieldView
        key={name}
        field={field}
        value={(isTextInput ? dialog.entered[name] : undefined) ?? values[name] ?? ''}
        problem={(showsProblem ? problems[name] : undefined) ?? dialog.refusals?.[name]}
      />
    );
  };
  return (
    <>
      {blocksOf(fields).map((block) =>
        hasTwoColumns && !block.some(isWide) ? (
          <div key={block[0]?.name} class="pve-columns">
            <div>{block.filter(({ column }) => column !== 'right').map(renderField)}</div>
            <div>{block.filter(({ column }) => column === 'right').map(renderField)}</div>
          </div>
        ) : (
          block.map(renderField)
        ),
      )}
    </>
  );
}

function Tabs({ dialog, shown }: Props) {
  const { onGesture } = useControls();
  const { tabs = [], isWizard, fields } = shown.filled.form;
  const invalidTabs = fields.filter(({ name }) => name in shown.filled.problems).map(({ tab = 0 }) => tab);
  const lastEnabledTab = isWizard
    ? Math.max(dialog.tab, Math.min(dialog.tab + 1, ...invalidTabs))
    : tabs.length;
  return (
    <div class="pve-dialog-tabs">
      {tabs.map((label, tab) => (
        <button
          key={label}
          type="button"
          data-control={controlOf({ kind: 'dialog-tab', tab })}
          aria-current={tab === dialog.tab ? 'step' : undefined}
          disabled={tab > lastEnabledTab}
          onClick={(click) => onGesture({ kind: 'dialog-tab', tab }, click)}
        >
          {label}
        </button>
      ))}
    </div>
  );
}

function Summary({ rows }: { readonly rows: NonNullable<Form['summary']> }) {
  const { text } = useControls();
  return (
    <div class="pve-pick">
      <table>
        <thead>
          <tr>
            <th scope="col">{text('dialog.key')}</th>
            <th scope="col">{text('dialog.value')}</th>
          </tr>
        </thead>
        <tbody>
          {rows.map(([key, value]) => (
            <tr key={key}>
              <td>{key}</td>
              <td>{value}</td>
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  );
}

function Notes({ notes }: { readonly notes: readonly Note[] }) {
  return (
    <div role="status" {...announced} class="pve-notes">
      {notes.map(({ mark, text }) => (
        <p key={text} data-mark={mark}>
          <Icon shape={NOTE_ICONS[mark]} />
          <span>{text}</span>
        </p>
      ))}
    </div>
  );
}

export function DialogView(props: Props) {
  const { dialog, shown, isSending } = props;
  const { takesFocus, onGesture } = useControls();
  const { action, context, filled } = shown;
  const { form } = filled;
  const id = useId();
  const element = useRef<HTMLFormElement>(null);
  const currentTabFields = form.fields.filter(({ tab = 0 }) => tab === dialog.tab);
  const advanced = currentTabFields.filter(({ isAdvanced }) => isAdvanced && dialog.isAdvanced);
  const isLastTab = dialog.tab >= (form.tabs?.length ?? 1) - 1;
  const refusal = dialog.refusals?.[''];
  const notes: Note[] = [
    ...(form.notes ?? []).filter(({ tab }) =>
      tab === undefined ? !form.isWizard || isLastTab : tab === dialog.tab,
    ),
    ...(refusal ? [{ mark: 'error' as const, text: refusal }] : []),
  ];
  const focusProblem = () => {
    const invalid = element.current?.querySelector<HTMLElement>(
      '[aria-invalid="true"], button[data-invalid="true"], [data-invalid="true"] input',
    );
    invalid?.focus();
    return Boolean(invalid);
  };
  useLayoutEffect(() => {
    if (takesFocus && !focusProblem() && document.activeElement === document.body)
      focusWindow(element.current?.closest('[role="dialog"]') ?? null);
  }, [dialog.tab, dialog.isChecked, refusal]);
  const onSubmit = (event: Event) => {
    event.preventDefault();
    focusProblem();
    onGesture({ kind: 'submit' });
  };
  const request = filled.isValid ? action.request?.(context, filled.values) : undefined;
  return (
    <Window
      title={form.title}
      size={sizeOf(form)}
      header={form.tabs && <Tabs {...props} />}
      footer={
        <DialogFooter form={form} dialog={dialog} request={request} isSending={isSending} formId={id} />
      }
    >
      <form
        id={id}
        ref={element}
        class="pve-form"
        data-has-tabs={form.tabs !== undefined}
        data-long-labels={form.hasLongLabels}
        noValidate
        onSubmit={onSubmit}
      >
        {form.question ? <p>{form.question}</p> : null}
        {form.summary && isLastTab ? <Summary rows={form.summary} /> : null}
        <Fields {...props} fields={currentTabFields.filter(({ isAdvanced }) => !isAdvanced)} />
        {advanced.length > 0 ? <hr /> : null}
        <Fields {...props} fields={advanced} />
        <Notes notes={notes} />
      </form>
    </Window>
  );
}
