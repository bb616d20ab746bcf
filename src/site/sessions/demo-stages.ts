/** The stages of the live demo at which a lesson's transcript can begin. */
import type de from '#content/i18n/session.de.json';
import { DEMO_STAGES, demoStep } from './demo-file.ts';

type StageOf<Key> = Key extends `stage.${infer Name}` ? Name : never;

/** The stages that have a caption. */
export type DemoStage = StageOf<keyof typeof de>;

export function isDemoStage(name: string): name is DemoStage {
  return Object.hasOwn(DEMO_STAGES, name);
}

/** The demo names VM 100 as the talk does, and the lessons call it `shop`. */
const linesOf = (id: string) =>
  demoStep(id)
    .solution?.replace(/(?<=qm create 100 --name )\S+/, 'shop')
    .trimEnd()
    .split('\n') ?? [];

/** The script lines that play the demo up to and including `stage`. */
export function linesUntil(stage: DemoStage): readonly string[] {
  const all = Object.entries(DEMO_STAGES);
  return all
    .slice(0, all.findIndex(([name]) => name === stage) + 1)
    .flatMap(([, { steps, settles }]) => [...steps.flatMap(linesOf), `@ advance ${settles}`]);
}
