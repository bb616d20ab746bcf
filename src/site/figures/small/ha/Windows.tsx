/** Still pictures of the simulated web interface: a dialog, an empty table and a shell. Nothing in them can be operated. */
import { Check } from 'lucide-preact';
import { Fragment } from 'preact';
import type { Lang } from '../../../../i18n/language.ts';
import type { ShownDialog, ShownField } from './dialogs.ts';
import { haTexts } from './texts.ts';

function Field({ field, lang }: { readonly field: ShownField; readonly lang: Lang }) {
  if (field.kind === 'grid')
    return (
      <div class="ha-grid">
        <span>{field.label}</span> <span>{field.numberLabel}</span>
        {field.rows.map(({ name, number }) => (
          <Fragment key={name}>
            {' '}
            <span class="ha-grid-name">
              <Tick isOn lang={lang} /> {name}
            </span>{' '}
            <span class="ha-value">{number}</span>
          </Fragment>
        ))}
      </div>
    );
  return (
    <div class="ha-field">
      <span>{field.label}:</span>{' '}
      {field.kind === 'switch' ? (
        <Tick isOn={field.isOn} lang={lang} />
      ) : (
        <span class="ha-value">{field.value}</span>
      )}
    </div>
  );
}

function Tick({ isOn, lang }: { readonly isOn: boolean; readonly lang: Lang }) {
  return (
    <span class="ha-tick" role="img" aria-label={haTexts(lang)(isOn ? 'ticked' : 'unticked')}>
      {isOn && <Check aria-hidden="true" />}
    </span>
  );
}

interface DialogProps {
  readonly lang: Lang;
  readonly dialog: ShownDialog;
  /** Shows the empty table in place of the dialog, at the same size. */
  readonly isClosed?: boolean;
}

export function Dialog({ lang, dialog, isClosed = false }: DialogProps) {
  return (
    <div class="ha-page" data-closed={isClosed}>
      <p class="ha-path">{dialog.path.join(' › ')}</p>
      <div class="ha-window ha-dialog">
        <p class="ha-title">{dialog.title}</p>
        <div class="ha-fields">
          {dialog.fields.map((field) => (
            <Field key={field.label} field={field} lang={lang} />
          ))}
          <span class="ha-submit" aria-hidden="true">
            {dialog.submit}
          </span>
        </div>
      </div>
      {isClosed && (
        <div class="ha-window">
          <p class="ha-title">{dialog.table}</p>
          <p class="ha-empty">{haTexts(lang)('empty')}</p>
        </div>
      )}
    </div>
  );
}

interface ShellProps {
  readonly path: readonly string[];
  readonly prompt: string;
  readonly command: string;
  /** The longest command of any state. The window keeps space for it. */
  readonly longest: string;
}

export function Shell({ path, prompt, command, longest }: ShellProps) {
  const line = (text: string) => (
    <>
      <span class="ha-prompt">{prompt}</span>
      {text.split(' ').map((word) => (
        <Fragment key={word}>
          {' '}
          <span>{word}</span>
        </Fragment>
      ))}
    </>
  );
  return (
    <div class="ha-page">
      <p class="ha-path">{path.join(' › ')}</p>
      <div class="ha-window ha-shell" lang="en">
        <samp>{line(command)}</samp>
        <samp aria-hidden="true">{line(longest)}</samp>
      </div>
    </div>
  );
}
