/** The downtime that the chosen availability allows. */
import { slideClassOf } from '#availability/classes.ts';
import { formatHours } from '#availability/notation/duration.ts';
import { formatAvailability } from '#availability/notation/percent.ts';
import { sharedTexts, useLang } from '../../../authoring.ts';
import type { RulerSettings, RulerView } from './model.ts';
import { rulerTexts } from './texts.ts';

interface Props {
  readonly settings: RulerSettings;
  readonly view: RulerView;
}

export function Headline({ settings, view }: Props) {
  const lang = useLang();
  const label = rulerTexts(lang)('headline', {
    period: sharedTexts(lang)(`period.${settings.period}`),
    availability: formatAvailability(view.unavailability, lang),
  });
  const reached = slideClassOf(view.unavailability);
  return (
    <p class="ruler-headline">
      <span>{label}</span> <strong>{formatHours(view.downtimeHours, lang)}</strong>{' '}
      <span>{reached ? sharedTexts(lang)(`class.${reached.id}`) : rulerTexts(lang)('noClass')}</span>
    </p>
  );
}
