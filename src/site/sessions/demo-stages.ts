/** How far the live demo has come: a session of a lesson can begin at each of its stages. */
import { demoStep } from './demo-file.ts';

/** Steps of the demo that lead from one stage to the next, and how long it takes until all is settled. */
const STAGES = {
  pools: { steps: ['pools'], settles: '0s' },
  storage: { steps: ['storage'], settles: '0s' },
  guests: { steps: ['vm', 'container'], settles: '1m' },
  replication: { steps: ['replicate'], settles: '2m' },
  ha: { steps: ['arm'], settles: '10s' },
  failover: { steps: ['plug'], settles: '4m' },
  rescue: { steps: ['hold', 'power-on'], settles: '3m' },
} as const;

export type DemoStage = keyof typeof STAGES;

export function isDemoStage(name: string): name is DemoStage {
  return Object.hasOwn(STAGES, name);
}

const linesOf = (id: string) => demoStep(id).solution?.trimEnd().split('\n') ?? [];

/** Everything that is typed until the demo stands there. */
export function linesUntil(stage: DemoStage): readonly string[] {
  const all = Object.entries(STAGES);
  return all
    .slice(0, all.findIndex(([name]) => name === stage) + 1)
    .flatMap(([, { steps, settles }]) => [...steps.flatMap(linesOf), `@ advance ${settles}`]);
}
