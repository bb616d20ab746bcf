/** Renders the cluster planner's collapsible form of assumptions, each with a hint on the source of its default. */
import type { JSX } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { ASSUMPTIONS, type Assumptions as Assumed } from '#course/models/cluster-planner/needs.ts';
import { Disclosure, Select, useLang } from '../../../authoring.ts';
import { AmountField, type PlannerProps } from './Fields.tsx';
import { ASSUMED, assumedIn, CIRCUMSTANCES, RULES_OF_THUMB } from './settings.ts';
import { plannerTexts, timeText, withSymbol } from './texts.ts';

export function Assumptions({ linked }: PlannerProps): JSX.Element {
  const lang = useLang();
  const text = plannerTexts(lang);
  const { settings } = linked;
  // The fields render only once the section is opened, because the browser would examine them on each key press.
  const [hasFields, setHasFields] = useState(false);
  // The reader may have expanded the section before hydration.
  useEffect(
    () => setHasFields(document.querySelector(`#${linked.id} .widget-fold[open]`) !== null),
    [linked.id],
  );
  const fieldOf = (key: keyof Assumed): JSX.Element => {
    const kind = ASSUMED[key];
    const field = { ...linked.field(key), label: text(`assumed.${key}`), hint: text(`source.${key}`) };
    if (!('values' in kind))
      return <AmountField key={key} {...field} amount={kind} example={ASSUMPTIONS[key]} />;
    const options = kind.values.map((value) => ({ value, label: withSymbol(lang, value, kind.symbol) }));
    return <Select key={key} {...field} options={options} />;
  };
  const note = text('assumptions.note', {
    growth: withSymbol(lang, settings.dataGrowthPercent, '%'),
    backup: timeText(lang, settings.backupHours * 60),
    replacement: timeText(lang, settings.replacementHours * 60),
  });
  return (
    <Disclosure title={text('assumptions')} note={note} onToggle={() => setHasFields(true)}>
      <div class="field-grid">{hasFields && assumedIn(CIRCUMSTANCES).map(fieldOf)}</div>
      <Disclosure title={text('rules')}>
        <div class="field-grid">{hasFields && assumedIn(RULES_OF_THUMB).map(fieldOf)}</div>
        <p class="widget-note">
          {text('rules.fixed')} {text('rules.sources')}
        </p>
      </Disclosure>
    </Disclosure>
  );
}
