/** The builder's form fields and icon buttons. */
import type { ComponentChildren } from 'preact';
import { useId, useLayoutEffect, useRef } from 'preact/hooks';
import { readDuration } from '#availability/notation/duration.ts';
import { hoursOf } from '#availability/notation/time-unit.ts';
import { clockText } from '#i18n/duration.ts';
import type { Lang } from '#i18n/language.ts';
import { announced } from '#widgets/ui/announce/announced.ts';
import { sharedTexts } from '#widgets/ui/controls/texts.ts';
import { useDraft } from '#widgets/ui/controls/useDraft.ts';
import { StatusIcon, type Tone } from '#widgets/ui/drawings/StatusIcon.tsx';
import { useLang } from '#widgets/ui/frame/lang.ts';
import { deckTexts } from '../custom/texts.ts';

interface TextProps {
  readonly label: string;
  readonly value: string;
  readonly maxLength: number;
  /** If set, renders a text area with this many rows. */
  readonly rows?: number | undefined;
  readonly hint?: string | undefined;
  readonly onChange: (value: string) => void;
}

export function TextInput({ label, value, maxLength, rows, hint, onChange }: TextProps) {
  const id = useId();
  const shared = {
    class: 'input',
    id,
    value,
    maxLength,
    'aria-describedby': hint ? `${id}-hint` : undefined,
    onInput: (event: { readonly currentTarget: { readonly value: string } }) =>
      onChange(event.currentTarget.value),
  };
  return (
    <div class="field">
      <label class="field-label" for={id}>
        {label}
      </label>
      {rows ? <textarea {...shared} rows={rows} /> : <input {...shared} type="text" />}
      {hint ? (
        <p class="field-hint" id={`${id}-hint`}>
          {hint}
        </p>
      ) : null}
    </div>
  );
}

/** Reads `1:30`, `90 s`, `1,5 min` or a bare number of minutes. */
export function readSeconds(typed: string, lang: Lang, maxSeconds: number): number | undefined {
  const [, hours = 0, minutes, rest] = /^(?:(\d+):)?(\d+):([0-5]\d)$/.exec(typed.trim()) ?? [];
  const read = readDuration(typed, lang, 'min', { minimum: 0 });
  const spelled = read.ok ? hoursOf(read.value) * 3600 : Number.NaN;
  const seconds =
    minutes === undefined ? spelled : Number(hours) * 3600 + Number(minutes) * 60 + Number(rest);
  return seconds <= maxSeconds ? Math.round(seconds) : undefined;
}

interface TimeProps {
  readonly label: string;
  readonly seconds: number;
  readonly maxSeconds: number;
  readonly onChange: (seconds: number) => void;
}

export function TimeInput({ label, seconds, maxSeconds, onChange }: TimeProps) {
  const lang = useLang();
  const id = useId();
  const format = (value: number): string => clockText(value * 1000);
  const draft = useDraft<number, 'invalid'>({
    value: seconds,
    format,
    read: (typed) => {
      const value = readSeconds(typed, lang, maxSeconds);
      return value === undefined ? { ok: false, issue: 'invalid' } : { ok: true, value };
    },
    onChange,
  });
  const isInvalid = draft.issue !== undefined;
  return (
    <div class="field builder-time">
      <label class="field-label" for={id}>
        {label}
      </label>
      <input
        class="input field-input"
        id={id}
        type="text"
        value={draft.text}
        aria-invalid={isInvalid}
        aria-describedby={`${id}-issue`}
        onInput={(event) => draft.type(event.currentTarget.value)}
        onBlur={draft.settle}
      />
      <p class="field-issue" id={`${id}-issue`} hidden={!isInvalid}>
        {deckTexts(lang)('timeInvalid', { max: format(maxSeconds) })}{' '}
        {sharedTexts(lang)('keeps', { value: format(seconds) })}
      </p>
    </div>
  );
}

interface IconProps {
  readonly label: string;
  readonly isDisabled?: boolean;
  readonly onClick: () => void;
  readonly children: ComponentChildren;
}

export function IconButton({ label, isDisabled = false, onClick, children }: IconProps) {
  return (
    <button
      type="button"
      class="builder-icon"
      aria-label={label}
      title={label}
      aria-disabled={isDisabled}
      onClick={() => !isDisabled && onClick()}
    >
      {children}
    </button>
  );
}

export interface FileResult {
  readonly tone: Tone;
  readonly message: string;
}

export interface FileMessage extends FileResult {
  readonly file: File;
}

/** Shows the result of an import or upload, one line per file. */
export function FileMessages({ messages }: { readonly messages: readonly FileMessage[] }) {
  const lastLine = useRef<HTMLParagraphElement>(null);
  useLayoutEffect(() => {
    lastLine.current?.scrollIntoView({ block: 'nearest' });
  }, [messages]);
  return (
    <div class="builder-messages" role="status" {...announced}>
      {messages.map(({ file, tone, message }, index) => (
        <p key={index} ref={index === messages.length - 1 ? lastLine : null}>
          <StatusIcon tone={tone} /> <bdi>{file.name}</bdi>: {message}
        </p>
      ))}
    </div>
  );
}
