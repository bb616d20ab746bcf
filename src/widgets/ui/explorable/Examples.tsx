/** A row of presets that marks the one in use. */
import type { Lang } from '../frame/texts.ts';
import './explorable.css';
import { explorableTexts } from './texts.ts';

interface Props<Name extends string> {
  readonly lang: Lang;
  readonly names: readonly Name[];
  readonly label: (name: Name) => string;
  readonly isCurrent: (name: Name) => boolean;
  readonly load: (name: Name) => void;
}

export function Examples<Name extends string>({ lang, names, label, isCurrent, load }: Props<Name>) {
  return (
    <fieldset class="button-row examples" aria-label={explorableTexts(lang)('examples')}>
      {names.map((name) => (
        <button
          key={name}
          type="button"
          class="button"
          aria-current={isCurrent(name)}
          onClick={() => load(name)}
        >
          {label(name)}
        </button>
      ))}
    </fieldset>
  );
}
