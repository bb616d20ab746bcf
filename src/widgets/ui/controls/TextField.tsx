/** A labelled text input with its validation error, note and hint, linked by `aria-describedby`. */
import type { ComponentChildren } from 'preact';
import type { Issue } from '#availability/issue.ts';
import { useLang } from '../frame/lang.ts';
import './fields.css';
import { announced } from '../announce/announced.ts';
import { type FieldNotation, issueText } from './issue-text.ts';
import { useRefusalReport } from './refused-entries.ts';
import { sharedTexts } from './texts.ts';
import type { Draft } from './useDraft.ts';

interface Props {
  readonly id: string;
  readonly label: string;
  readonly draft: Pick<Draft<unknown>, 'text' | 'issue' | 'note' | 'type' | 'settle'>;
  readonly notation: FieldNotation;
  /** The last valid value, mentioned in the error message; undefined if there is none. */
  readonly lastValidText?: string | undefined;
  /** A validation error from outside the field, such as a conflict between two fields. */
  readonly issue?: Issue | undefined;
  readonly hint?: string | undefined;
  readonly inputMode?: 'text' | 'decimal' | 'numeric';
  /** A unit that is shown after the input, and spoken after its value. */
  readonly suffix?: string;
  /** Content shown beside the input, such as a select. */
  readonly children?: ComponentChildren;
}

export function TextField(props: Props) {
  const lang = useLang();
  const { id, label, draft, notation, lastValidText, hint, suffix } = props;
  const text = sharedTexts(lang);
  const issue = draft.issue ?? props.issue;
  useRefusalReport({ id, label }, issue !== undefined);
  const describedBy = [
    suffix ? `${id}-suffix` : '',
    issue ? `${id}-issue` : '',
    draft.note ? `${id}-note` : '',
    hint ? `${id}-hint` : '',
  ]
    .filter(Boolean)
    .join(' ');
  return (
    <div class="field">
      <label class="field-label" for={id}>
        {label}
      </label>
      <div class="field-row">
        <input
          class="input field-input"
          id={id}
          type="text"
          inputMode={props.inputMode ?? 'text'}
          autocomplete="off"
          spellcheck={false}
          value={draft.text}
          aria-invalid={issue ? 'true' : 'false'}
          aria-describedby={describedBy === '' ? undefined : describedBy}
          onInput={(event) => draft.type(event.currentTarget.value)}
          // Typing replaces the value, as in a spreadsheet.
          onFocus={(event) => event.currentTarget.select()}
          onBlur={draft.settle}
          onKeyDown={({ key }) => key === 'Enter' && draft.settle()}
        />
        {suffix ? (
          <span class="field-suffix" id={`${id}-suffix`}>
            {suffix}
          </span>
        ) : null}
        {props.children}
      </div>
      {issue ? (
        <p class="field-issue" id={`${id}-issue`}>
          <span aria-hidden="true">✕ </span>
          {issueText(issue, lang, notation)}{' '}
          {draft.issue && lastValidText !== undefined ? text('keeps', { value: lastValidText }) : null}
        </p>
      ) : null}
      <div id={`${id}-note`} {...announced}>
        {draft.note && <p class="field-hint field-note">{draft.note}</p>}
      </div>
      {hint ? (
        <p class="field-hint" id={`${id}-hint`}>
          {hint}
        </p>
      ) : null}
    </div>
  );
}
