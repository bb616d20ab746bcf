/** Plays a guide on one variant of its exercise, and judges the result. */
import { runSync } from '../base/task.ts';
import type { World } from '../exercise/exercise.ts';
import { problemOf } from '../exercise/problem.ts';
import { harmsOfFinished } from '../judge/avoidable-harms.ts';
import { runFrom } from '../judge/baseline.ts';
import type { PossibleHarm } from '../judge/harm.ts';
import { stepBaseline } from '../judge/step-baseline.ts';
import { hideSetup } from '../start/hide-setup.ts';
import { openCluster } from './clusters.ts';
import type { Guide } from './guide.ts';
import type { Answers } from './questions.ts';
import { type Ending, type Journey, type Observer, Reader, type Situation } from './reader.ts';
import type { MatrixCluster, Variant } from './schema.ts';
import { mergeGoals, parseScript, play } from './stage.ts';
import { fillTemplate, valuesOf } from './template.ts';

/** The variant with the lab's own start. The page shows its output. */
export const EXAMPLE = 'example';

export interface RunContext extends Pick<Journey, 'wording' | 'loadGuide' | 'codeByGuide'>, Observer {
  readonly matrix: readonly MatrixCluster[];
  /** The World in which the reader opens the guide, instead of the one after the variant's setup. */
  readonly start?: World;
}

export interface Outcome {
  /** The condition of the probe that stopped the reader. Undefined if the reader reached the goal. */
  readonly stoppedBy?: string | undefined;
  /** The harms that occurred and that the guide declares unavoidable. */
  readonly costs?: readonly string[] | undefined;
  /** The condition at which the shared verification said that a failover would not work. */
  readonly finding?: string | undefined;
}

export interface VariantResult extends Outcome {
  /** The true answers to the guide's questions. */
  readonly answers?: Answers;
  /** The wrong answers, as `QUESTION=OPTION`, that would have led into another branch. */
  readonly decisive?: ReadonlySet<string>;
  readonly problems: readonly string[];
}

/** The example, every cluster of the matrix, and the guide's additional variants. */
export function variantsOf({ variants = [] }: Guide, matrix: readonly MatrixCluster[]): readonly Variant[] {
  const ids = new Set([EXAMPLE, ...[...matrix, ...variants].map(({ id }) => id)]);
  return [...ids].map((id) => variants.find((variant) => variant.id === id) ?? { id });
}

function clusterOf(guide: Guide, { id, cluster }: Variant, matrix: readonly MatrixCluster[]): MatrixCluster {
  const found = matrix.find((one) => one.id === (cluster ?? id));
  if (found) return found;
  if (cluster) throw new RangeError(`The matrix has no cluster '${cluster}'.`);
  const start = fillTemplate(guide.lab.start, valuesOf(guide));
  if (!start)
    throw new RangeError(`The exercise '${guide.lab.id}' has no cluster, so it cannot back a guide.`);
  return { id: EXAMPLE, start: { ...start, setup: '' } };
}

/** The latest variant's World after its setup. The runs with wrong answers begin with it again. */
let prepared: { readonly key: string; readonly start: World } | undefined;

function prepare(guide: Guide, variant: Variant, cluster: MatrixCluster, context: RunContext): World {
  const shared = cluster.id === EXAMPLE ? undefined : guide.guide;
  const written = { ...cluster.start, ...variant.start };
  const layout = { ...shared?.layout, ...variant.layout };
  const values = valuesOf(guide, { ...cluster.values, ...variant.values });
  const setup = variant.setup ?? shared?.setup ?? guide.lab.start?.setup;
  const key = JSON.stringify([guide.lab.id, written, layout, values, setup]);
  if (prepared?.key === key) return prepared.start;
  const simulation = openCluster(written, layout);
  const code = context.codeByGuide?.get(guide.lab.id);
  const stage = { simulation, guide, values, code, wording: context.wording };
  play(stage, parseScript(stage, setup));
  const start = simulation.snapshot();
  if (!start) throw new Error('The setup ends while a command is running that cannot be resumed.');
  hideSetup(start, { cluster: written.cluster });
  prepared = { key, start };
  return start;
}

/** Builds the variant's cluster and plays its setup. Harm counts from the returned `start` on. */
export function beginJourney(
  guide: Guide,
  variant: Variant & Situation,
  context: RunContext,
): Journey & { readonly start: World } {
  const cluster = clusterOf(guide, variant, context.matrix);
  const start = context.start ?? prepare(guide, variant, cluster, context);
  const links = [...(variant.follow ?? [])];
  // A reader who enters again has changed the cluster before.
  const changedBy = new Set(variant.done ? [guide] : []);
  return { ...context, start, cluster, links, simulation: runFrom(start), changedBy };
}

function playLater(reader: Reader, ending: Ending, { guide }: Guide, variant: Variant): void {
  if (ending === 'stopped') return;
  const usual = ending === 'done' ? guide.later : undefined;
  const givenUp = [...reader.verdicts].flatMap((id) => guide.verdicts?.[id]?.givesUp ?? []);
  const goals = mergeGoals(usual?.goals, variant.later?.goals)?.filter(({ id }) => !givenUp.includes(id));
  play(reader.stage, parseScript(reader.stage, variant.later?.script ?? usual?.script, goals), goals);
}

/** The harms that would not have occurred if the reader had done nothing. */
export function harmsSince(
  start: World,
  { simulation, wording }: Pick<Journey, 'simulation' | 'wording'>,
): readonly PossibleHarm[] {
  const baseline = stepBaseline({ steps: [], lang: wording.lang }, start, wording.sentences);
  return runSync(harmsOfFinished(baseline, { world: simulation.world, entries: simulation.journal.entries }));
}

/** Compares the harms of a run with those that its guides announce. */
function judgeHarms(
  journey: Journey & { readonly start: World },
  variant: Variant,
  tolerated: readonly string[] = [],
): Pick<VariantResult, 'costs' | 'problems'> {
  const harms = harmsSince(journey.start, journey);
  const parts = [variant, ...[...journey.changedBy].map((one) => one.guide)];
  const unavoidable = new Set(parts.flatMap((part) => part.unavoidable ?? []));
  const costs = [...unavoidable].filter((id) => harms.some((harm) => harm.id === id)).sort();
  const problems = harms
    .filter(({ id }) => !unavoidable.has(id) && !tolerated.includes(id))
    .map(({ id, text }) => `Harm '${id}': ${text}.`);
  return { costs: costs.length > 0 ? costs : undefined, problems };
}

/** @throws Error when the variant's setup fails. */
export function runVariant(guide: Guide, variant: Variant & Situation, context: RunContext): VariantResult {
  const journey = beginJourney(guide, variant, context);
  const reader = new Reader(journey, guide, variant);
  const problems: string[] = [];
  try {
    const ending = reader.read();
    if (ending === 'stopped' && variant.follow?.at(-1)?.next === 'restart')
      problems.push('The reader starts again, and a check stops them once more.');
    if (ending !== 'stopped' || journey.changedBy.size > 0) context.onFinished?.(reader.stage);
    playLater(reader, ending, guide, variant);
    problems.push(...journey.links.map((link) => `The reader found no link to '${link.guide}'.`));
  } catch (error) {
    problems.push(problemOf(error, []).message);
  }
  const { stoppedBy, answers, finding } = reader;
  const result = { stoppedBy, answers: answers.first, decisive: answers.wrong.decisive, problems };
  if (stoppedBy !== undefined && journey.changedBy.size === 0) return result;
  const harms = judgeHarms(journey, variant);
  return { ...result, finding, costs: harms.costs, problems: [...problems, ...harms.problems] };
}

/** The harms that only say that the guide has not been followed to its end. */
const UNFINISHED = ['unprotected', 'unreplicated'];

/**
 * Plays a variant with wrong answers, or a second time. The reader may get stuck at a command that fails or at a missed goal, because
 * both can be seen. Harm is a problem, and so is passing the probe that stops the right run, if the page still shows it.
 */
export function runMistaken(
  guide: Guide,
  variant: Variant & Situation,
  context: RunContext,
  stoppedBy?: string,
): readonly string[] {
  const journey = beginJourney(guide, variant, context);
  const reader = new Reader(journey, guide, variant);
  const problems: string[] = [];
  let ending: Ending | undefined;
  try {
    ending = reader.read();
    playLater(reader, ending, guide, variant);
  } catch (error) {
    if (ending) problems.push(problemOf(error, []).message);
  }
  if (journey.changedBy.size === 0) return [];
  if (stoppedBy && !reader.stoppedBy && !reader.answers.hides(stoppedBy))
    problems.push(`The reader gets past the check '${stoppedBy}'.`);
  return [...problems, ...judgeHarms(journey, variant, ending ? [] : UNFINISHED).problems];
}
