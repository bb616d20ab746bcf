/**
 * Generates the grading benchmark's input: an assignment of five exercises, and a different hand-in for each learner.
 */
import { type AssignedTask, assignmentId } from '#course/assignment/assignment.ts';
import { collectMaterial } from '#course/assignment/grade/collect.ts';
import type { TaskMaterial } from '#course/assignment/grade/material.ts';
import type { HandIn, TaskWork } from '#course/assignment/hand-in.ts';
import { journalOf } from '#course/assignment/journal.ts';
import { caseNumberOf } from '#course/drill/case-number.ts';
import { incidentOf } from '#course/drill/incident.ts';
import type { Exercise } from '#course/exercise/exercise.ts';
import { nodesOf } from '#course/exercise/facts/since-start.ts';
import { playSetup, playStep } from '#course/exercise/play.ts';
import { bindStandalone } from '#course/make-exercise/standalone-exercise.ts';
import { rightAnswer } from '#course/quiz/right-answer.ts';
import { answerSchema } from '#course/quiz/saved-round.ts';
import { runAtOnce } from '#course/script/run.ts';
import { parseSolution } from '#course/script/script.ts';
import { loadSimulation } from '#course/start/simulation.ts';
import { drawInt } from '#simulator/kernel/random.ts';
import { codeOf, compileSource } from '#site/exercises/files.ts';
import { CATALOG, loadExercise, loadSetup } from '#site/exercises/index.ts';
import { loadTickets } from '#site/exercises/tickets.ts';
import { checkSentences } from '#widgets/ui/text/check-sentences.ts';

const LABS = ['LAB-08', 'LAB-11'];
const DRILLS = ['replication-1', 'red-node-1'];
const STATUS_COMMANDS = [
  'pvecm status',
  'zpool status',
  'qm list',
  'ha-manager status',
  'journalctl -n 20',
  'df -h',
];
/** Every nth learner skips an exercise's last step. */
const GIVES_UP_EVERY = 5;

const CUSTOM_DRILL = JSON.stringify({
  format: 'quorate-exercise',
  version: 1,
  id: 'stopped-corosync',
  kind: 'drill',
  start: {
    cluster: 'pair',
    setup: 'PMX1# qm create 100 --name web\nPMX2# systemctl stop corosync\n@ advance 30s',
  },
  steps: [
    {
      id: 'repair',
      solution: 'PMX2# systemctl start corosync\n@ advance 30s\nPMX1# qm start 100',
      goals: [{ id: 'runs', 'guest-runs': { guest: 100 } }],
    },
  ],
  texts: {
    en: { title: 'VM 100 does not start', steps: { repair: { title: 'Repair', task: 'Start VM 100.' } } },
  },
});

async function loadBuiltInExercise(id: string) {
  const { source } = CATALOG.find((entry) => entry.id === id) ?? {};
  return source && { compiled: compileSource(source, 'en'), code: await codeOf(source) };
}

async function buildAssignment() {
  const tickets = (await loadTickets('en')).map(({ summary }) => summary);
  const labs = await Promise.all(LABS.map((id) => loadExercise(id)));
  const tasks = [
    ...labs.map(({ id, start }) => ({ kind: 'lab', lab: id, start }) as const),
    ...DRILLS.map((id) => ({ kind: 'drill', case: caseNumberOf(tickets, id, 0) }) as const),
    { kind: 'exercise', file: CUSTOM_DRILL } as const,
  ].map((task, index): AssignedTask => ({ ...task, id: `t${index + 1}`, title: task.kind }));
  const assignment = { title: 'Class', note: '', createdAt: 0, tasks };
  const material = await collectMaterial(assignment, {
    lang: 'en',
    sentences: checkSentences('en'),
    tickets,
    exercise: loadBuiltInExercise,
    paperLab: async () => undefined,
    questions: async () => new Map(),
  });
  return { assignment, material };
}

async function exerciseOf(task: TaskMaterial): Promise<Exercise> {
  if (task.kind === 'lab') return loadExercise(task.compiled.id);
  if (task.kind === 'exercise') return bindStandalone(task.file, 'en', checkSentences('en'));
  const ticket = task.kind === 'drill' && (await loadBuiltInExercise(task.compiled.id));
  if (!ticket) throw new RangeError(`The benchmark cannot play a task of kind '${task.kind}'.`);
  return incidentOf(ticket, task.cause, task.seed).exercise;
}

/**
 * Simulates one learner's work on an exercise. Before each step, the learner runs status commands with pauses between
 * them: a few in a lab, many in a troubleshooting drill.
 */
async function workOn({ id, kind, start, steps }: Exercise, learner: number): Promise<TaskWork> {
  if (!start) throw new RangeError(`'${id}' has no cluster.`);
  const run = await loadSimulation(start, loadSetup);
  const random = { seed: learner + 1, streams: {} };
  const draw = (min: number, max: number) => drawInt(random, id, min, max);
  const answers: NonNullable<TaskWork['answers']> = {};
  for (const host of Object.keys(run.world.hardware.hosts))
    run.apply({ kind: 'shell.open', session: host, host });
  for (const step of steps) {
    playSetup(step, run);
    const nodes = nodesOf(run.world).filter((node) => run.world.shell.sessions[node]?.mode === 'prompt');
    for (let left = kind === 'drill' ? draw(10, 30) : draw(2, 6); left > 0; left--) {
      const line = `${nodes[draw(0, nodes.length - 1)]}# ${STATUS_COMMANDS[draw(0, STATUS_COMMANDS.length - 1)]}`;
      runAtOnce(
        parseSolution(line, () => undefined),
        run,
      );
      run.apply({ kind: 'advance', ms: draw(5000, 60_000) });
    }
    if (step === steps.at(-1) && learner % GIVES_UP_EVERY === 0) break;
    playStep({ ...step, setup: [] }, run);
    const at = { position: run.position, atMs: run.nowMs - run.startMs };
    for (const question of step.questions)
      answers[`${step.id}/${question.id}`] = {
        answer: answerSchema.parse(rightAnswer(question.ask(run.world), 'en')),
        at,
      };
  }
  return { journal: journalOf({ scenario: start, seed: 0, startMs: run.startMs, ...run.journal }), answers };
}

export async function generateClassWork(learners: number) {
  const { assignment, material } = await buildAssignment();
  const assignmentRef = { id: assignmentId(assignment), title: assignment.title };
  const tasks = await Promise.all(material.map(async (task) => [task.id, await exerciseOf(task)] as const));
  const handIns: HandIn[] = [];
  for (let learner = 0; learner < learners; learner++) {
    const work: HandIn['work'] = {};
    for (const [id, exercise] of tasks) work[id] = await workOn(exercise, learner);
    handIns.push({ assignment: assignmentRef, name: String(learner + 1), handedInAt: 0, work });
  }
  return { assignment, handIns };
}
