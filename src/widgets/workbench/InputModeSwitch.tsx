/** The choice between working in the web interface and working in the terminal. */
import de from '#content/i18n/input-mode.de.json' with { type: 'json' };
import en from '#content/i18n/input-mode.en.json' with { type: 'json' };
import { textsFor } from '#i18n/texts.ts';
import { useLang } from '../ui/frame/lang.ts';
import { INPUT_MODES, type InputMode } from './input-mode.ts';
import './input-mode.css';

interface Props {
  readonly value: InputMode;
  readonly onChange: (mode: InputMode) => void;
}

export function InputModeSwitch({ value, onChange }: Props) {
  const text = textsFor(useLang(), { de, en });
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
