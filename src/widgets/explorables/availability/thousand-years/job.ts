/** The worker job that simulates years of random failures, one architecture after another. */
import { architectures } from '#course/three-architectures/architectures.ts';
import { simulateYears } from '#course/three-architectures/years.ts';
import type { YearsPart } from './model.ts';
import type { YearsRequest } from './settings.ts';

export function* runYearsJob({ rates, years, seed }: YearsRequest): Iterable<YearsPart> {
  for (const architecture of architectures)
    for (const downtimes of simulateYears(architecture, rates, years, seed))
      yield { architecture, downtimes };
}
