/** Registry of the demo playbacks on this page, so that the presenter can control them. */
import { observableList } from '../../ui/frame/announced.ts';
import type { ClusterScene } from '../../workbench/scene/page-scenes.ts';
import type { DemoPlayback } from './performer.ts';

/** Each playback with its scene and the scene's name. */
export const pageDemoPlaybacks = observableList<{
  readonly name: string;
  readonly scene: ClusterScene;
  readonly playback: DemoPlayback;
}>();
