/** Buttons that load ready-made settings. The one in use is marked. */

import { useLang } from '../frame/lang.ts';
import type { LinkedSettings } from '../frame/useLinkedSettings.ts';
import { Button } from './Button.tsx';
import { stepTexts } from './step-texts.ts';
import './fields.css';
import './steps.css';

interface Props<Settings, Name extends string> {
  readonly linked: Pick<LinkedSettings<Settings>, 'holds' | 'change'>;
  readonly presets: Readonly<Record<Name, NoInfer<Settings>>>;
  /** The presets to offer. Defaults to all. */
  readonly names?: readonly Name[];
  readonly label: (name: NoInfer<Name>) => string;
  /** A visible heading. */
  readonly legend?: string;
  /**
   * Decides whether a preset is marked as active. By default, a preset is active if it encodes to the same link as
   * the current settings.
   */
  readonly isCurrent?: (preset: Settings) => boolean;
}

export function Presets<Settings, Name extends string>(props: Props<Settings, Name>) {
  const lang = useLang();
  const { linked, presets, label, legend } = props;
  const { names = Object.keys(presets) as Name[], isCurrent = linked.holds } = props;
  return (
    <fieldset class="choice presets" aria-label={legend ? undefined : stepTexts(lang)('examples')}>
      {legend && <legend class="field-label">{legend}</legend>}
      <div class="button-row" data-steps="presets">
        {names.map((name) => (
          <Button
            key={name}
            data-preset={name}
            aria-current={isCurrent(presets[name])}
            onClick={() => linked.change(presets[name])}
          >
            {label(name)}
          </Button>
        ))}
      </div>
    </fieldset>
  );
}
