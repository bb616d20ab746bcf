/** The failover explorer's texts, and the summary sentence that describes a failover. */
import de from '#content/i18n/failover.de.json' with { type: 'json' };
import en from '#content/i18n/failover.en.json' with { type: 'json' };
import { type Lang, textsFor } from '../../../authoring.ts';
import type { FailoverTimeline } from './model.ts';
import type { Topic } from './settings.ts';

export const failoverTexts = (lang: Lang) => textsFor(lang, { de, en });
export type FailoverTexts = ReturnType<typeof failoverTexts>;

export function describeFailover(lang: Lang, topic: Topic, timeline: FailoverTimeline): string {
  const text = failoverTexts(lang);
  const { resetS: reset, startedS: start, answeredS: total, marginS, lockAgeS: age } = timeline;
  if (topic === 'mttr') return text('say.downtime', { start, total, boot: total - start });
  return text(marginS < 0 ? 'say.overlap' : 'say.safe', { reset, start, age, seconds: Math.abs(marginS) });
}
