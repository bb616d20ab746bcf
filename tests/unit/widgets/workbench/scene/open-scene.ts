// Re-exports `openScene` with the simulator already imported, so that compiling it does not count against the first
// test's timeout.
import '../../../../../src/shell/simulation.ts';
import '../../../../../src/widgets/workbench/scene/cluster-scene.ts';

export { type ClusterScene, openScene } from '../../../../../src/widgets/workbench/scene/page-scenes.ts';
