/** The allow list of hard-coded numbers in lessons that look like computed results, each with its reason. */

interface AllowedNumber {
  /** The lesson's slug. The entry applies to every language. */
  readonly slug: string;
  /** The number exactly as written in the lesson, including no-break spaces. */
  readonly number: string;
  readonly reason: string;
}

export const allowedHardCodedNumbers: readonly AllowedNumber[] = [
  {
    slug: 'availability/series-parallel',
    number: '=\u00a05\u202f%',
    reason: 'The β of the example is assumed, not computed.',
  },
];
