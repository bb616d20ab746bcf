/** @deprecated Use `src/widgets/workbench/scene/page-scenes.ts`. */
export { type ClusterScene, openScene } from '../workbench/scene/page-scenes.ts';
