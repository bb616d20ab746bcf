/** The migration explorer's texts, and the summary sentence that describes a migration. */
import de from '#content/i18n/migration.de.json' with { type: 'json' };
import en from '#content/i18n/migration.en.json' with { type: 'json' };
import type { MigrationPlan } from '#course/models/cluster/migration-plan.ts';
import { durationText, type Lang, textsFor } from '../../../authoring.ts';

export const migrationTexts = (lang: Lang) => textsFor(lang, { de, en });

export function describeMigration(lang: Lang, { rounds, copyS, pauseS }: MigrationPlan): string {
  const text = migrationTexts(lang);
  if (pauseS === undefined) return text('say.never');
  const values = { time: durationText(copyS), pause: Math.round(pauseS * 1000) };
  const percent = Math.round((rounds.at(-1)?.throttle ?? 0) * 100);
  const result = text.plural('say', rounds.length, values);
  return percent > 0 ? `${result} ${text('say.throttled', { percent })}` : result;
}
