/** The performers of this page, for whoever directs them from outside. */
import { announced } from '../../ui/frame/announced.ts';
import type { ClusterScene } from '../../workbench/scene/page-scenes.ts';
import type { Performer } from './performer.ts';

/** Each performer of this page with its scene and the scene's name. */
export const pagePerformers = announced<{
  readonly name: string;
  readonly scene: ClusterScene;
  readonly performer: Performer;
}>();
