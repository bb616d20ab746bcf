/**
 * Ways to make Moodle send a value again. It marks a value as sent before the request, and afterwards sends only values
 * that have changed, so repeating a failed commit sends nothing.
 */

const RESPELL: Readonly<Record<string, (value: string) => string>> = {
  'cmi.suspend_data': (json) => json.replace('{', '{ '),
  'cmi.core.lesson_location': (path) => `./${path}`,
};

/** Returns a different text with the same meaning. A status or score has none. */
export function respell(element: string, value: string): string | undefined {
  return RESPELL[element]?.(value);
}

const INTERIM_STATUS: Readonly<Record<string, string>> = { passed: 'completed', incomplete: 'browsed' };
const SCORE_STEP = 0.001;

/**
 * Returns a status or score to commit just before the real one. It stays in the LMS if the connection drops between the
 * two, so it is close to the real one and claims nothing that the learner has not earned.
 */
export function interimValue(element: string, value: string): string {
  if (element === 'cmi.core.lesson_status') return INTERIM_STATUS[value] ?? 'incomplete';
  const score = Number(value);
  return (score < 100 ? score + SCORE_STEP : score - SCORE_STEP).toFixed(3);
}

/** Whether the LMS holds the interim value of a score, because the connection dropped before the real one. */
export function isInterimScore(held: number, score: number): boolean {
  return held === Number(interimValue('cmi.core.score.raw', String(score)));
}
