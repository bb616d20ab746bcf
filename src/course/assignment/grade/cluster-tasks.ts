/** Grades the tasks that have a cluster by replaying their journals and passing the result to `judge`. */

import type { Task } from '../../base/task.ts';
import { debriefOf, ticketBaseline } from '../../drill/debrief.ts';
import type { Incident, Ticket } from '../../drill/incident.ts';
import { bindGoals, fillStrings, scopeOf } from '../../exercise/bind.ts';
import type { Exercise, Goal } from '../../exercise/exercise.ts';
import { type Baseline, copyOf, type RunState, runFrom } from '../../judge/baseline.ts';
import { type Judgement, judge, type Work } from '../../judge/judge.ts';
import { actionsOf } from '../../make-exercise/marks.ts';
import { outcomeOf } from '../../run/outcome.ts';
import type { Start } from '../../start/start.ts';
import type { Journal, TaskWork } from '../hand-in.ts';
import type { GradingNote } from '../result.ts';
import { drillInputRule, stepInputRule } from './allowed-inputs.ts';
import type { TaskVerdict } from './material.ts';
import { type GradedSimulation, replayJournal } from './replay-journal.ts';
import { StepJudge } from './step-judge.ts';

export type PlayedWork = TaskWork & { readonly journal: Journal };

/**
 * After the last step, the learner may still repair harm. The cluster is checked for that before each of at most this
 * many further inputs, and at the end of the journal.
 */
const REPAIR_INPUTS_MAX = 20;

/**
 * Returns a note if the replay ended in a different state than the journal recorded. Call it only after a complete
 * replay.
 */
function outcomeMismatch({ outcome }: Journal, { world }: GradedSimulation): GradingNote | undefined {
  return outcome === undefined || outcome === outcomeOf(world) ? undefined : { reason: 'other-outcome' };
}

/**
 * Returns a note if the learner's page finished a step that the replay did not. Hand-ins from version 0.3.0 record
 * nothing else to compare the replay with.
 */
function stepMismatch(
  { steps }: Exercise,
  reached: number,
  { journal, marks }: PlayedWork,
): GradingNote | undefined {
  const end = reached < steps.length ? marks?.[steps[reached + 1]?.id ?? '_end'] : undefined;
  const isRecorded = end && end.position <= journal.entries.length && end.atMs <= journal.endMs;
  return isRecorded ? { reason: 'other-steps', step: reached + 1 } : undefined;
}

/** A replay that ends differently can still prove a pass, but not a failure, which may be the simulator's. */
const isUnproven = ({ isPassed }: Judgement, change: GradingNote | undefined): boolean =>
  change !== undefined && !isPassed;

function verdictOf(
  { isPassed, result, harms }: Judgement,
  note: GradingNote | undefined,
  isInDoubt: boolean,
): Omit<TaskVerdict, 'items'> {
  if (isInDoubt) return { status: 'cannot-tell', note };
  return { status: isPassed ? 'passed' : 'not-passed', result, harms, note };
}

const stateOf = ({ world, journal, position }: GradedSimulation): RunState => ({
  world,
  entries: journal.entries.slice(0, position),
});

function actionPositions({ journal, startMs, world }: GradedSimulation): number[] {
  return actionsOf({ ...journal, startMs }, world).map(({ mark }) => mark.position);
}

function isDifferent({ note }: TaskVerdict): boolean {
  return note?.reason === 'other-outcome' || note?.reason === 'other-steps';
}

function hasStream({ entries }: Journal): boolean {
  return /zfs +(?:send|rec)|pvesm +(?:ex|im)port/.test(JSON.stringify(entries));
}

/**
 * Grades an exercise with steps. The learner's page calls this too. Streams took no time up to version 0.4.0, so work
 * that ends differently today gets a second replay by that rule. A replay that ends as recorded decides.
 */
export function* gradeSteps(
  exercise: Exercise,
  start: Start,
  baseline: Baseline,
  work: PlayedWork,
): Task<TaskVerdict> {
  const verdict = yield* replaySteps(exercise, start, baseline, work);
  if (!isDifferent(verdict) || !hasStream(work.journal)) return verdict;
  const world = { ...baseline.start, shell: { ...baseline.start.shell, hasInstantStreams: true as const } };
  const earlier = yield* replaySteps(exercise, start, baseline, work, world);
  return !isDifferent(earlier) || earlier.status === 'passed' ? earlier : verdict;
}

/** Replays the work and judges its steps. A finished step stays finished. */
function* replaySteps(
  exercise: Exercise,
  start: Start,
  baseline: Baseline,
  work: PlayedWork,
  world = baseline.start,
): Task<TaskVerdict> {
  const { journal } = work;
  const run = runFrom(world);
  const steps = new StepJudge(exercise, run, work);
  let finished: RunState | undefined;
  const later = new Map<number, Work>();
  const copyState = (): RunState => ({ ...stateOf(run), world: copyOf(run.world) });
  const isStillMet = (): boolean =>
    exercise.steps.at(-1)?.goals.every(({ isMet }) => isMet(run.world)) ?? true;
  const onMoment = (): void => {
    if (finished) {
      const isBeforeInput = journal.entries[run.position]?.atMs === run.nowMs - run.startMs;
      if (isBeforeInput && later.size < REPAIR_INPUTS_MAX && isStillMet())
        later.set(run.position, { state: copyState(), areGoalsMet: true });
      return;
    }
    steps.observe();
    if (steps.isFinished) finished = copyState();
  };
  const stop = yield* replayJournal(run, {
    start,
    journal,
    isAllowed: stepInputRule(exercise, start),
    onMoment,
  });
  const change = stop
    ? undefined
    : (outcomeMismatch(journal, run) ?? stepMismatch(exercise, steps.stepIndex, work));
  if (finished && !stop) later.set(run.position, { state: stateOf(run), areGoalsMet: isStillMet() });
  const judgement = yield* judge(baseline, {
    state: finished ?? stateOf(run),
    later: [...later.values()],
    areGoalsMet: steps.isFinished,
  });
  const isInDoubt = isUnproven(judgement, change) || (stop?.reason === 'too-long' && !finished);
  const actions = actionPositions(run).filter((position) => !steps.isSetup(position));
  return {
    ...verdictOf(judgement, change ?? (judgement.isPassed ? undefined : stop), isInDoubt),
    items: steps.items,
    warnings: steps.warnings,
    actions,
    actionsAfterPass:
      judgement.isPassed && !isInDoubt
        ? actions.filter((position) => position >= judgement.judgedInputs).length
        : 0,
  };
}

/** Returns the ticket's goals, plus one for each remnant of the cause that the learner must remove. */
export function ticketGoals({ compiled, code }: Ticket, incident: Incident): readonly Goal[] {
  const named = fillStrings(compiled, incident.names);
  const { remains = [] } = named.variants?.find(({ id }) => id === incident.cause.id) ?? {};
  const scope = scopeOf({ ...named, sentences: compiled.sentences }, code);
  const gone = remains.map((check, index) => ({ id: `remains.${index + 1}`, not: check }));
  return [...incident.step.goals, ...bindGoals(gone, {}, scope)];
}

/**
 * Grades a troubleshooting ticket by the cluster's state at the end of the journal. `goals` is the result of
 * `ticketGoals`.
 */
export function* gradeTicket(
  incident: Incident,
  goals: readonly Goal[],
  { journal, cause }: PlayedWork,
): Task<TaskVerdict> {
  const { start } = ticketBaseline(incident);
  const run = runFrom(start);
  const stop = yield* replayJournal(run, {
    start: incident.start,
    journal,
    isAllowed: drillInputRule(incident),
  });
  const change = stop ? undefined : outcomeMismatch(journal, run);
  const debrief = debriefOf(incident, run.world, stateOf(run).entries);
  const { elapsedMs, downtimeMs, lost } = debrief;
  return {
    // Inputs that were not replayed may have broken the cluster again.
    ...verdictOf(debrief, change ?? stop, isUnproven(debrief, change) || stop?.reason === 'too-long'),
    items: goals.map(({ id, text, isMet }) => ({
      id: `${incident.step.id}/${id}`,
      text,
      isMet: isMet(run.world),
      ...(!debrief.isRestored && isMet(start) && isMet(run.world) && { isUnchanged: true }),
    })),
    costs: { elapsedMs, downtimeMs, lost },
    isCauseRight: cause ? cause === incident.cause.id : undefined,
    namedCause: cause && incident.choices.find(({ id }) => id === cause)?.text,
    actions: actionPositions(run),
  };
}
