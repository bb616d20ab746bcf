// Loaded up front, so that compiling the simulator does not count against the first test's timeout.
import '../../../../../src/shell/simulation.ts';
import '../../../../../src/widgets/workbench/scene/cluster-scene.ts';

export { type ClusterScene, openScene } from '../../../../../src/widgets/workbench/scene/page-scenes.ts';
