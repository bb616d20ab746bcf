/** The worker job that runs a fault timeline on one architecture after another. */
import { architectures } from '#course/three-architectures/architectures.ts';
import { runTimeline } from '#course/three-architectures/run.ts';
import type { ComparisonPart, ComparisonRequest } from './request.ts';
import { summariseRun } from './result.ts';

export function* runComparisonJob({ timeline, lang }: ComparisonRequest): Iterable<ComparisonPart> {
  for (const architecture of architectures)
    yield { architecture, result: summariseRun(runTimeline(architecture, timeline), lang) };
}
