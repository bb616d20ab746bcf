/** Runs during the build: records a power cut in each architecture, which the tool "Plan a cluster" links to. */
import { predict } from '#course/quiz/templates/play.ts';
import type { Architecture } from '#course/three-architectures/architectures.ts';
import { CLUSTERS } from '#course/three-architectures/clusters.ts';
import { architectureStart } from '#course/three-architectures/start.ts';

/** The scenario's name keeps the link short. The wait lets the guest boot and its replica age. */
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
