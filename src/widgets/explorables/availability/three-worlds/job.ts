/** The worker job that runs a fault timeline on one architecture after another. */
import { architectures } from '../../../../course/worlds/architectures.ts';
import { runTimeline } from '../../../../course/worlds/run.ts';
import type { ArenaPart, ArenaRequest } from './request.ts';
import { tellRun } from './result.ts';

export function* playArena({ timeline, lang }: ArenaRequest): Iterable<ArenaPart> {
  for (const architecture of architectures)
    yield { architecture, result: tellRun(runTimeline(architecture, timeline), lang) };
}
