/** Lists the downtime and data loss that a fault caused for each guest. */

import type { Lang } from '#i18n/language.ts';
import type { Texts } from '#i18n/texts.ts';
import { useLang } from '../../ui/frame/lang.ts';
import type { ShownOutage, StoryView } from './story-view.ts';
import type { TimelineText } from './texts.ts';

interface Props {
  readonly text: Texts<TimelineText>;
  readonly story: StoryView;
}

function outageText(text: Texts<TimelineText>, lang: Lang, outage: ShownOutage): string {
  const { label, span, records, lost, untilAtMs } = outage;
  const count = records.toLocaleString(lang);
  const downtimeText = text(untilAtMs === undefined ? 'stillAway' : 'wasAway', {
    guest: outage.isPlanned ? `${label} (${text('planned')})` : label,
    span,
    records: count,
  });
  return lost === undefined ? downtimeText : `${downtimeText} ${text('lost', { span: lost })}`;
}

export function Outages({ text, story: { outages } }: Props) {
  const lang = useLang();
  if (outages.length === 0) return <p>{text('noOutage')}</p>;
  return (
    <ul class="timeline-outages">
      {outages.map((outage) => (
        <li key={`${outage.vmid} ${outage.sinceMs}`}>{outageText(text, lang, outage)}</li>
      ))}
    </ul>
  );
}
