/** The outage timeline's live summary sentence: availability, MTTF and MTTR. */
import { formatDuration } from '#availability/notation/duration.ts';
import { significant } from '#availability/notation/format-number.ts';
import { formatAvailability } from '#availability/notation/percent.ts';
import type { TimelineSettings, TimelineView } from '#course/models/outage-timeline/model.ts';
import type { Lang } from '../../../authoring.ts';
import { timelineTexts } from './texts.ts';

/**
 * Formats a duration in hours with at least four significant digits. The unit never changes, so that values such as
 * 100 h and 110 h are easy to compare.
 */
export function hoursText(hours: number, lang: Lang): string {
  return formatDuration({ value: hours, unit: 'h' }, lang, significant(hours >= 1_000 ? 7 : 4));
}

export function summaryText(lang: Lang, { record }: TimelineSettings, { observed }: TimelineView): string {
  const text = timelineTexts(lang);
  const recordText = formatDuration(record, lang);
  const { failures, mttfHours, mttrHours } = observed;
  if (mttfHours === undefined || mttrHours === undefined) return text('happenedNone', { record: recordText });
  return text('happened', {
    record: recordText,
    count: text.plural('outages', failures),
    availability: formatAvailability(observed.unavailability, lang),
    mttf: hoursText(mttfHours, lang),
    mttr: hoursText(mttrHours, lang),
  });
}
