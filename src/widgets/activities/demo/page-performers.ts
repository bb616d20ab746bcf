/** Registry of the demo playbacks on this page, so that the presenter can control them. */
import { announced } from '../../ui/frame/announced.ts';
import type { ClusterScene } from '../../workbench/scene/page-scenes.ts';
import type { Performer } from './performer.ts';

/** Each playback with its scene and the scene's name. */
export const pagePerformers = announced<{
  readonly name: string;
  readonly scene: ClusterScene;
  readonly performer: Performer;
}>();
