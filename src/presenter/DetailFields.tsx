/** The fields for the presenter's name, company, contact, logo and public address. */
import { useId, useRef, useState } from 'preact/hooks';
import type { Lang } from '../i18n/language.ts';
import { Button } from '../widgets/ui/controls/Button.tsx';
import { importWithRetry } from '../widgets/ui/frame/import-with-retry.ts';
import { parsePublicAddress } from '../widgets/ui/frame/public-address.ts';
import { type Presenter, storePresenter } from './presenter.ts';
import { presenterTexts } from './texts.ts';

/** Longer details still fit on the slides, but in letters that are hard to read. */
const LEGIBLE_LENGTH = 70;

interface FieldProps {
  readonly label: string;
  readonly value: string;
  readonly hint?: string | undefined;
  readonly isInvalid?: boolean;
  readonly isWide?: boolean;
  readonly change: (value: string) => void;
}

function Field({ label, value, hint, isInvalid, isWide, change }: FieldProps) {
  const id = useId();
  return (
    <div class={isWide ? 'field prep-wide' : 'field'}>
      <label class="field-label" for={id}>
        {label}
      </label>
      <input
        class="input"
        id={id}
        type="text"
        value={value}
        aria-invalid={isInvalid}
        aria-describedby={hint && `${id}-hint`}
        onInput={(event) => change(event.currentTarget.value)}
      />
      {hint ? (
        <p class={isInvalid ? 'field-issue' : 'field-hint'} id={`${id}-hint`}>
          {hint}
        </p>
      ) : null}
    </div>
  );
}

interface LogoProps {
  readonly lang: Lang;
  readonly logo: string;
  readonly change: (logo: string) => void;
}

function LogoField({ lang, logo, change }: LogoProps) {
  const text = presenterTexts(lang);
  const picker = useRef<HTMLInputElement>(null);
  const [problem, setProblem] = useState('');
  const upload = async (file: File) => {
    const { readLogo } = await importWithRetry(() => import('./builder/read-image.ts'));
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
        <Button onClick={() => (logo ? change('') : picker.current?.click())}>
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
    </div>
  );
}

interface Props {
  readonly lang: Lang;
  readonly presenter: Presenter;
  readonly onChange: (changed: Partial<Presenter>) => void;
}

export function DetailFields({ lang, presenter, onChange }: Props) {
  const text = presenterTexts(lang);
  const [unsaved, setUnsaved] = useState<readonly string[]>([]);
  const change = (part: keyof Presenter) => (value: string) => {
    onChange({ [part]: value });
    const refused = storePresenter(part, value) ? [] : [part];
    setUnsaved((parts) => [...parts.filter((other) => other !== part), ...refused]);
  };
  const isAddressInvalid = presenter.address.trim() !== '' && !parsePublicAddress(presenter.address);
  return (
    <>
      {(['name', 'company', 'contact'] as const).map((part) => (
        <Field
          key={part}
          label={text(`prep.${part}`)}
          value={presenter[part]}
          hint={presenter[part].length > LEGIBLE_LENGTH ? text('prep.long') : undefined}
          change={change(part)}
        />
      ))}
      <LogoField lang={lang} logo={presenter.logo} change={change('logo')} />
      <Field
        label={text('prep.address')}
        hint={text(isAddressInvalid ? 'prep.addressInvalid' : 'prep.addressHint')}
        isInvalid={isAddressInvalid}
        isWide
        value={presenter.address}
        change={change('address')}
      />
      <p class="prep-kept" aria-live="polite">
        {text(unsaved.length > 0 ? 'prep.unsaved' : 'prep.kept')}
      </p>
    </>
  );
}
