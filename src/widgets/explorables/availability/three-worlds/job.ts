/** The worker job that runs a fault timeline on one architecture after another. */
import { architectures } from '#course/worlds/architectures.ts';
import { runTimeline } from '#course/worlds/run.ts';
import type { ComparisonPart, ComparisonRequest } from './request.ts';
import { summariseRun } from './result.ts';

export function* runComparisonJob({ timeline, lang }: ComparisonRequest): Iterable<ComparisonPart> {
  for (const architecture of architectures)
    yield { architecture, result: summariseRun(runTimeline(architecture, timeline), lang) };
}
