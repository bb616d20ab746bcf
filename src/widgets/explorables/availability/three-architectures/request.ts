/** The request and response types of the architecture comparison's worker job. */
import type { Architecture } from '#course/three-architectures/architectures.ts';
import type { Timeline } from '#course/three-architectures/timeline.ts';
import type { Lang } from '../../../authoring.ts';
import type { ArchitectureResult } from './result.ts';

export interface ComparisonRequest {
  readonly timeline: Timeline;
  readonly lang: Lang;
}

export interface ComparisonPart {
  readonly architecture: Architecture;
  readonly result: ArchitectureResult | null;
}
