/** Grades the tasks that have a cluster, by replaying their journals. */
import { debriefOf, isFixed } from '../../drill/debrief.ts';
import type { Incident, Ticket } from '../../drill/incident.ts';
import { bindGoals, filled, scopeOf } from '../../exercise/bind.ts';
import type { Exercise, Goal } from '../../exercise/exercise.ts';
import type { Start } from '../../start/start.ts';
import type { Journal, TaskWork } from '../hand-in.ts';
import type { GradingNote } from '../result.ts';
import { drillInputs, stepInputs } from './allowed-inputs.ts';
import type { Verdict } from './material.ts';
import { type Run, replayJournal } from './replay-journal.ts';
import { StepJudge } from './step-judge.ts';

/** One learner's work, and a fresh run of the task's Start to replay it on. */
export interface Trial {
  readonly start: Start;
  readonly run: Run;
  readonly journal: Journal;
  readonly work: TaskWork;
}

function statusOf(isPassed: boolean, note: GradingNote | undefined): Verdict['status'] {
  if (isPassed) return 'passed';
  return note?.reason === 'too-long' ? 'cannot-tell' : 'not-passed';
}

const listed = (goals: readonly Goal[]) => goals.map(({ id, text }) => ({ id, text }));

/** A finished step stays finished. What follows the last one is replayed only to look for `harms`. */
export function gradeSteps(exercise: Exercise, trial: Trial, harms?: readonly Goal[]): Verdict {
  const { start, run, journal, work } = trial;
  const judge = new StepJudge(exercise, run, work);
  const onMoment = () => {
    judge.observe();
    return judge.isFinished && !harms;
  };
  const note = replayJournal(run, { start, journal, isAllowed: stepInputs(exercise, start), onMoment });
  return {
    status: statusOf(judge.isFinished, note),
    items: judge.items,
    harms: harms && listed(harms.filter(({ isMet }) => isMet(run.world))),
    note,
  };
}

/** The ticket's goals, and one for each part of the cause that must be gone. */
export function ticketGoals({ compiled, code }: Ticket, incident: Incident): readonly Goal[] {
  const named = filled(compiled, incident.names);
  const { remains = [] } = named.variants?.find(({ id }) => id === incident.cause.id) ?? {};
  const scope = scopeOf(
    { ...named, sentences: compiled.sentences },
    typeof code === 'function' ? code(incident) : code,
  );
  const gone = remains.map((check, index) => ({ id: `remains.${index + 1}`, not: check }));
  return [...incident.step.goals, ...bindGoals(gone, {}, scope)];
}

/** A ticket is judged where its journal ends. `goals` are its `ticketGoals`. */
export function gradeTicket(incident: Incident, goals: readonly Goal[], trial: Trial): Verdict {
  const { start, run, journal, work } = trial;
  const note = replayJournal(run, { start, journal, isAllowed: drillInputs(incident) });
  const debrief = debriefOf(incident, run.world);
  return {
    // What was not replayed may have broken the cluster again.
    status: statusOf(isFixed(debrief) && note?.reason !== 'too-long', note),
    items: goals.map(({ id, text, isMet }) => ({
      id: `${incident.step.id}/${id}`,
      text,
      isMet: isMet(run.world),
    })),
    harms: listed(debrief.harms),
    isCauseRight: work.cause === undefined ? undefined : work.cause === incident.cause.id,
    note,
  };
}
