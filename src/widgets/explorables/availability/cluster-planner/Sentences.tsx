/** Renders the cluster planner's five main inputs (VMs, memory, data, RTO and RPO) as the gaps of two sentences. */
import type { ComponentChild, JSX } from 'preact';
import { SelectInput, useLang, WholeNumberField } from '../../../authoring.ts';
import { AmountField, type PlannerProps } from './Fields.tsx';
import { EXAMPLES, LIMITS, VMS, WORKLOAD } from './settings.ts';
import { plannerTexts, timeText } from './texts.ts';

/** Puts the fields in the place of a sentence's placeholders. */
const withFields = (sentence: string, fields: Readonly<Record<string, JSX.Element>>): ComponentChild[] =>
  sentence.split(/\{(\w+)\}/).map((part, at) => (at % 2 === 0 ? part : fields[part]));

export function Sentences({ linked }: PlannerProps): JSX.Element {
  const lang = useLang();
  const text = plannerTexts(lang);
  const amount = (key: keyof typeof WORKLOAD): JSX.Element => (
    <AmountField
      {...linked.field(key)}
      label={text(key)}
      amount={WORKLOAD[key]}
      example={EXAMPLES.factory[key]}
    />
  );
  const limit = (key: keyof typeof LIMITS): JSX.Element => (
    <SelectInput<number>
      {...linked.field(key)}
      aria-label={text(key)}
      options={LIMITS[key].map((value) => ({ value, label: timeText(lang, value) }))}
    />
  );
  const fields = {
    vms: <WholeNumberField {...linked.field('vms')} {...VMS} label={text('vms')} />,
    memory: amount('memoryGb'),
    data: amount('dataTb'),
    rto: limit('rtoMinutes'),
    rpo: limit('rpoMinutes'),
  };
  return (
    <div class="plan-sentences">
      <div class="field-sentence">{withFields(text.plural('workload', linked.settings.vms), fields)}</div>
      <div class="field-sentence">{withFields(text('limits'), fields)}</div>
    </div>
  );
}
