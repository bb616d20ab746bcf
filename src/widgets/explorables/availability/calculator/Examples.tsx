/**
 * The availability calculator's example settings, as buttons and as steps for a presenter's remote control (clicker).
 */
import type { JSX } from 'preact';
import type { CalculatorSettings } from '../../../../course/models/calculator.ts';
import type { Lang } from '../../../../i18n/language.ts';
import { ClickerSteps } from '../../../ui/controls/ClickerSteps.tsx';
import { Presets } from '../../../ui/controls/Presets.tsx';
import type { LinkedSettings } from '../../../ui/frame/useLinkedSettings.ts';
import { type CalculatorState, inputKey, OFFERS, toggleOffer, withBaseline } from './comparison.ts';
import { type CalculatorPreset, calculatorPresets } from './settings.ts';
import { calculatorTexts } from './texts.ts';

interface Props {
  readonly lang: Lang;
  readonly linked: LinkedSettings<CalculatorState>;
  readonly names: readonly CalculatorPreset[];
  readonly legend: string;
}

export function Examples({ lang, linked, names, legend }: Props): JSX.Element {
  const change = (example: CalculatorState): void => linked.change(withBaseline(linked.settings, example));
  return (
    <Presets
      lang={lang}
      linked={{ ...linked, change }}
      presets={calculatorPresets}
      names={names}
      label={(name) => calculatorTexts(lang)(`preset.${name}`)}
      legend={legend}
      isCurrent={(example) => inputKey(example) === inputKey(linked.settings)}
    />
  );
}

interface StepsProps extends Pick<Props, 'linked'> {
  readonly opening: CalculatorSettings;
}

/** Clicker steps for twice the MTBF, half the MTTR and the slow repair, each compared with the initial values. */
export function OfferSteps({ linked, opening }: StepsProps): JSX.Element {
  const slow = withBaseline(opening, calculatorPresets['slow-repair']);
  const steps = [
    opening,
    ...OFFERS.map((offer) => toggleOffer(opening, offer)),
    ...(slow.before ? [slow] : []),
  ];
  const current = steps.find((step) => inputKey(step) === inputKey(linked.settings));
  return <ClickerSteps values={steps} current={current} onChange={linked.change} />;
}
