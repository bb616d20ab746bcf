/** The fields for the presenter's name, company, contact, logo, colour, footer and public address. */
import type { ComponentChildren } from 'preact';
import { useId, useRef, useState } from 'preact/hooks';
import { Button } from '#widgets/ui/controls/Button.tsx';
import { Confirm } from '#widgets/ui/controls/Confirm.tsx';
import { importWithRetry } from '#widgets/ui/frame/import-with-retry.ts';
import { useLang } from '#widgets/ui/frame/lang.ts';
import { parsePublicAddress } from '#widgets/ui/frame/public-address.ts';
import { presenterTexts } from '../texts.ts';
import { COURSE_ACCENT, parseColor, shadesOf } from './accent.ts';
import { type DeckLook, type Presenter, storePresenter } from './stored-details.ts';

/** Longer details still fit on the slides, but in letters that are hard to read. */
const LEGIBLE_LENGTH = 70;

interface FieldProps {
  readonly label: string;
  readonly value: string;
  readonly hint?: string | undefined;
  readonly isInvalid?: boolean;
  readonly isWide?: boolean;
  /** Without it, the field is read-only. */
  readonly change?: (value: string) => void;
  /** A control beside the text. */
  readonly children?: ComponentChildren;
}

function Field({ label, value, hint, isInvalid, isWide, change, children }: FieldProps) {
  const id = useId();
  return (
    <div class={isWide ? 'field prep-wide' : 'field'}>
      <label class="field-label" for={id}>
        {label}
      </label>
      <span class="prep-entry">
        <input
          class="input"
          id={id}
          type="text"
          value={value}
          aria-invalid={isInvalid}
          aria-describedby={hint && `${id}-hint`}
          readOnly={!change}
          onInput={(event) => change?.(event.currentTarget.value)}
        />
        {children}
      </span>
      {hint ? (
        <p class={isInvalid ? 'field-issue' : 'field-hint'} id={`${id}-hint`} aria-live="polite">
          {hint}
        </p>
      ) : null}
    </div>
  );
}

interface DetailProps {
  readonly value: string;
  readonly change: (value: string) => void;
}

function AccentField({ value, change }: DetailProps) {
  const text = presenterTexts(useLang());
  const color = parseColor(value);
  const isInvalid = !color && value.trim() !== '';
  const { light, cover } = shadesOf(color ?? COURSE_ACCENT);
  const remarks = [
    light === color ? '' : text('prep.accent.darker', { color: light }),
    cover === color ? '' : text('prep.accent.lighter'),
  ];
  const hint = color ? remarks.join(' ') : text(isInvalid ? 'prep.accent.invalid' : 'prep.accent.hint');
  return (
    <Field label={text('prep.accent')} value={value} hint={hint} isInvalid={isInvalid} change={change}>
      <input
        type="color"
        aria-label={text('prep.accent.pick')}
        value={color ?? COURSE_ACCENT}
        onInput={(event) => change(event.currentTarget.value)}
      />
    </Field>
  );
}

function LogoField({ value: logo, change }: DetailProps) {
  const lang = useLang();
  const text = presenterTexts(lang);
  const picker = useRef<HTMLInputElement>(null);
  const [problem, setProblem] = useState('');
  const [isRemoving, setRemoving] = useState(false);
  const upload = async (file: File) => {
    const { readLogo } = await importWithRetry(() => import('../builder/read-image.ts'));
    const read = await readLogo(file, lang);
    setProblem('problem' in read ? read.problem : '');
    if ('data' in read) change(read.data);
  };
  return (
    <div class="field">
      <span class="field-label">{text('prep.logo')}</span>
      <span class="prep-logo">
        {logo ? <img src={logo} alt={text('prep.logo')} /> : null}
        {/* One button with a changing label keeps the focus. */}
        <Button onClick={() => (logo ? setRemoving(true) : picker.current?.click())}>
          {text(logo ? 'prep.logo.remove' : 'prep.logo.choose')}
        </Button>
      </span>
      <input
        ref={picker}
        hidden
        type="file"
        accept="image/*"
        onChange={async ({ currentTarget: input }) => {
          const file = input.files?.[0];
          if (file) await upload(file);
          input.value = '';
        }}
      />
      {problem ? (
        <p class="field-issue" role="alert">
          {problem}
        </p>
      ) : null}
      {isRemoving ? (
        <Confirm
          text={text}
          title={text('prep.logo.removeTitle')}
          warning={text('prep.logo.removeWarning')}
          action={text('prep.logo.removeConfirm')}
          onAnswer={(isSure) => {
            setRemoving(false);
            if (isSure) change('');
          }}
        />
      ) : null}
    </div>
  );
}

function DeckLogo({ logo }: { readonly logo: string }) {
  const text = presenterTexts(useLang());
  return (
    <div class="field">
      <span class="field-label">{text('prep.deck.logo')}</span>
      <span class="prep-logo">
        <img src={logo} alt={text('prep.deck.logo')} />
      </span>
      <p class="field-hint">{text('prep.deck.hint')}</p>
    </div>
  );
}

interface Props {
  readonly presenter: Presenter;
  /** What the chosen deck has of its own. It stands in place of the presenter's fields, as it does on the slides. */
  readonly deckLook: DeckLook;
  readonly onChange: (changed: Partial<Presenter>) => void;
}

export function DetailFields({ presenter, deckLook, onChange }: Props) {
  const text = presenterTexts(useLang());
  const [unsaved, setUnsaved] = useState<readonly string[]>([]);
  const change = (part: keyof Presenter) => (value: string) => {
    onChange({ [part]: value });
    const refused = storePresenter(part, value) ? [] : [part];
    setUnsaved((parts) => [...parts.filter((other) => other !== part), ...refused]);
  };
  const isAddressInvalid = presenter.address.trim() !== '' && !parsePublicAddress(presenter.address);
  const ownField = (part: 'name' | 'company' | 'contact' | 'footer') => (
    <Field
      key={part}
      label={text(`prep.${part}`)}
      isWide={part === 'footer'}
      value={presenter[part]}
      hint={presenter[part].length > LEGIBLE_LENGTH ? text('prep.long') : undefined}
      change={change(part)}
    />
  );
  const deckField = (part: 'footer' | 'accent') => {
    const value = deckLook[part];
    return value === undefined ? undefined : (
      <Field
        label={text(`prep.deck.${part}`)}
        isWide={part === 'footer'}
        value={value}
        hint={text('prep.deck.hint')}
      />
    );
  };
  return (
    <>
      {(['name', 'company', 'contact'] as const).map(ownField)}
      {deckField('footer') ?? ownField('footer')}
      {deckLook.logo ? (
        <DeckLogo logo={deckLook.logo} />
      ) : (
        <LogoField value={presenter.logo} change={change('logo')} />
      )}
      <Field
        label={text('prep.address')}
        hint={text(isAddressInvalid ? 'prep.addressInvalid' : 'prep.addressHint')}
        isInvalid={isAddressInvalid}
        isWide
        value={presenter.address}
        change={change('address')}
      />
      {deckField('accent') ?? <AccentField value={presenter.accent} change={change('accent')} />}
      <p class="prep-kept" aria-live="polite">
        {text(unsaved.length > 0 ? 'prep.unsaved' : 'prep.kept')}
      </p>
    </>
  );
}
