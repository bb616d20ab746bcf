/** Registry of the demo playbacks on this page, so that the presenter can control them. */
import { observableList } from '../../ui/frame/observable-list.ts';
import type { ClusterScene } from '../../workbench/scene/page-scenes.ts';
import type { DemoPlayback } from './demo-playback.ts';

/** Each playback with its scene and the scene's name. */
export const pageDemoPlaybacks = observableList<{
  readonly name: string;
  readonly scene: ClusterScene;
  readonly playback: DemoPlayback;
}>();
