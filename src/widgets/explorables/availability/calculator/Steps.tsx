/** The cases that a presenter's clicker steps through: the initial values, a slow repair, and four nines. */
import type { JSX } from 'preact';
import type { CalculatorSettings } from '../../../../course/models/calculator.ts';
import { ClickerSteps } from '../../../ui/controls/ClickerSteps.tsx';
import { inputKey, withBaseline } from './comparison.ts';
import { applyEntry } from './entry.ts';
import type { PartProps } from './props.ts';
import { calculatorPresets } from './settings.ts';

interface Props extends Pick<PartProps, 'linked'> {
  readonly opening: CalculatorSettings;
}

export function Steps({ linked, opening }: Props): JSX.Element {
  const slow = withBaseline(opening, calculatorPresets['slow-repair']);
  const fourNines = applyEntry(opening, { of: 'availability', value: 0.9999 });
  const steps = [opening, ...(slow.before ? [slow] : []), fourNines];
  const current = steps.find((step) => inputKey(step) === inputKey(linked.settings));
  return <ClickerSteps values={steps} current={current} onChange={linked.change} />;
}
