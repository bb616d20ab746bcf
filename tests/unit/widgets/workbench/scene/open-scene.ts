// Re-exports `openScene` with the simulator already imported, so that compiling it does not count against the first
// test's timeout.
import '#shell/simulation.ts';
import '#widgets/workbench/scene/cluster-scene.ts';

export { type ClusterScene, openScene } from '#widgets/workbench/scene/page-scenes.ts';
