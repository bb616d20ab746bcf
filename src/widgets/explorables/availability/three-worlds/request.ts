/** The request and response types of the architecture comparison's worker job. */
import type { Architecture } from '../../../../course/worlds/architectures.ts';
import type { Timeline } from '../../../../course/worlds/timeline.ts';
import type { Lang } from '../../../../i18n/texts.ts';
import type { WorldResult } from './result.ts';

export interface ArenaRequest {
  readonly timeline: Timeline;
  readonly lang: Lang;
}

export interface ArenaPart {
  readonly architecture: Architecture;
  readonly result: WorldResult | null;
}
