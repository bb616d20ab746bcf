/** The stages of the live demo at which a lesson's transcript can begin. */
import { demoStep } from './demo-file.ts';

/** For each stage, the demo steps that lead to it from the previous one, and the time the cluster needs to settle. */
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

/** The demo names VM 100 as the talk does, and the lessons call it `shop`. */
const linesOf = (id: string) =>
  demoStep(id)
    .solution?.replace(/(?<=qm create 100 --name )\S+/, 'shop')
    .trimEnd()
    .split('\n') ?? [];

/** The script lines that play the demo up to and including `stage`. */
export function linesUntil(stage: DemoStage): readonly string[] {
  const all = Object.entries(STAGES);
  return all
    .slice(0, all.findIndex(([name]) => name === stage) + 1)
    .flatMap(([, { steps, settles }]) => [...steps.flatMap(linesOf), `@ advance ${settles}`]);
}
