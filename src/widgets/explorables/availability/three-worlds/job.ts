/** Plays timelines away from the page, one architecture after the other. */
import { architectures } from '../../../../course/worlds/architectures.ts';
import { runTimeline } from '../../../../course/worlds/run.ts';
import type { ArenaPart, ArenaRequest } from './request.ts';
import { tellRun } from './result.ts';

export function* playArena({ timeline, lang }: ArenaRequest): Iterable<ArenaPart> {
  for (const architecture of architectures)
    yield { architecture, result: tellRun(runTimeline(architecture, timeline), lang) };
}
