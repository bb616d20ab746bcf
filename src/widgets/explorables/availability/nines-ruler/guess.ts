/**
 * Computes the answer to the question that the reader guesses first: how much annual downtime does 99.99 %
 * availability allow?
 */
import { type RulerSettings, rulerViewOf } from './model.ts';

/** The downtime that each answer option stands for, in hours. */
const HOURS = { decimal: 0.53, minutes: 53 / 60, hours: 5.3 } as const;
export const ANSWERS = ['decimal', 'minutes', 'hours'] as const;

/**
 * Returns the answer option that matches the computed downtime to the minute. Undefined until the ruler shows a year
 * at 99.99 %.
 */
export function allowedDowntimeAnswer(settings: RulerSettings) {
  if (settings.availability !== 0.9999 || settings.period !== 'year') return undefined;
  const { downtimeHours } = rulerViewOf(settings);
  return ANSWERS.find((answer) => Math.abs(HOURS[answer] - downtimeHours) < 1 / 60);
}
