/** The choice between working in the web interface and working in the terminal. */
import de from '../../../content/i18n/input-mode.de.json' with { type: 'json' };
import en from '../../../content/i18n/input-mode.en.json' with { type: 'json' };
import type { Lang } from '../../i18n/language.ts';
import { textsFor } from '../../i18n/texts.ts';
import { INPUT_MODES, type InputMode } from './input-mode.ts';
import './input-mode.css';

interface Props {
  readonly lang: Lang;
  readonly value: InputMode;
  readonly onChange: (mode: InputMode) => void;
}

export function InputModeSwitch({ lang, value, onChange }: Props) {
  const text = textsFor(lang, { de, en });
  return (
    <fieldset class="input-mode" aria-label={text('label')}>
      {INPUT_MODES.map((mode) => (
        <button
          key={mode}
          type="button"
          aria-pressed={mode === value}
          title={text(`${mode}.title`)}
          onClick={() => onChange(mode)}
        >
          {text(mode)}
        </button>
      ))}
    </fieldset>
  );
}
