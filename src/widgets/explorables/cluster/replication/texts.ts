/** The replication explorer's texts, and the summary sentence that describes the data lost in the crash. */
import de from '#content/i18n/replication.de.json' with { type: 'json' };
import en from '#content/i18n/replication.en.json' with { type: 'json' };
import { durationText, type Lang, textsFor } from '../../../authoring.ts';
import { clockText, type ReplicationHour } from './model.ts';

export const replicationTexts = (lang: Lang) => textsFor(lang, { de, en });
export type ReplicationTexts = ReturnType<typeof replicationTexts>;

export function describeLoss(lang: Lang, { lastSyncS, lostS, failCount, isMidRun }: ReplicationHour): string {
  const text = replicationTexts(lang);
  return [
    failCount > 0 && text.plural('say.failed', failCount),
    isMidRun && text('say.midRun'),
    text('say.loss', { clock: clockText(lastSyncS), time: durationText(lostS) }),
  ]
    .filter(Boolean)
    .join(' ');
}
