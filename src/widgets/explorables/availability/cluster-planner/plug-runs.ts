/** Simulates a power cut in each architecture at build time, for the cluster planner's "pull the plug" links. */
import { predict } from '#course/quiz/templates/play.ts';
import type { Architecture } from '#course/three-architectures/architectures.ts';
import { CLUSTERS } from '#course/three-architectures/clusters.ts';
import { architectureStart } from '#course/three-architectures/start.ts';

/** Returns the URL fragment that replays the run. Naming a scenario keeps it short, and the wait lets the guest boot. */
function plugRun(architecture: Architecture, scenario: string): string {
  const start = { ...architectureStart(architecture, CLUSTERS[architecture]), cluster: scenario };
  return predict(start, ['@ advance 8m', '@ fault power-off PMX1'], '1s').watch;
}

export const plugRuns = (): { readonly plugRuns: Record<Architecture, string> } => ({
  plugRuns: {
    'single-node': plugRun('single-node', '1-nodes-apart'),
    'dual-node': plugRun('dual-node', 'pair-qdevice'),
    ceph: plugRun('ceph', 'trio-ceph'),
  },
});
