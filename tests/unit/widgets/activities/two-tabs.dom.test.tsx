/** Labs, assigned tasks and shared drills each tell `Ownership` which work is theirs and where it is saved. */
import { afterEach, beforeEach, expect, it } from 'vitest';
import { type Assignment, assignmentId } from '#course/assignment/assignment.ts';
import { withAssignment, workKey } from '#course/assignment/saved.ts';
import { caseNumberOf } from '#course/drill/case-number.ts';
import { packFile } from '#course/files/packed.ts';
import { readSection } from '#course/progress/saved-progress.ts';
import { loadExercise } from '#site/exercises/index.ts';
import { ticketSummaries } from '#site/exercises/tickets.ts';
import SharedExercise from '#widgets/activities/shared-exercise/SharedExercise.tsx';
import Task from '#widgets/activities/task/Task.tsx';
import { localBackend } from '#widgets/ui/progress/backend.ts';
import { ProgressStore, progressStore } from '#widgets/ui/progress/store.ts';
import { SHARED_DRILL } from '../../course/exercise/shared-files.ts';
import { stubChannels } from '../../support/channels.ts';
import { closePage, newName, openPage } from '../workbench/page.tsx';
import { openLab } from './lab/lab-page.tsx';
import { changedRun, channelOfWork, expectHandOver, untilOutput, untilPrompt } from './saved-work.ts';

beforeEach(stubChannels);
afterEach(closePage);

const tickets = await ticketSummaries('en');
const lab = await loadExercise('LAB-02', 'en');

const ASSIGNMENT: Assignment = {
  title: 'Two tabs',
  note: '',
  createdAt: 1,
  tasks: [
    { id: 't1', title: 'Drill', kind: 'drill', case: caseNumberOf(tickets, 'space-2', 3) },
    { id: 't2', title: 'Lab', kind: 'lab', lab: lab.id, revision: lab.revision, start: lab.start },
  ],
};

const savedRuns = () => [...readSection(progressStore.record, 'runs')].filter(([, { run }]) => run);

function saveInOtherTab(): void {
  const [[key, fields]] = savedRuns();
  new ProgressStore(localBackend).set('runs', key, { ...fields, run: changedRun(fields.run) });
}

function openTask(task: string): void {
  openPage(<Task lang="en" tickets={tickets} lessons={{}} paperLabs={[]} />, {
    hash: `#?task=assignment:${assignmentId(ASSIGNMENT)},task:${task}`,
  });
}

const openShared = (file: string) =>
  openPage(<SharedExercise lang="en" lessons={{}} />, { hash: `#?exercise=file:${packFile(file)}` });

function expectNoSolutionCounted(): void {
  expect(JSON.stringify(progressStore.record)).not.toMatch(/solutions\W+[1-9]/);
}

it('"Build a cluster" is handed over to another tab', async () => {
  const name = newName();
  await openLab('first-hour', 'type', { name });
  expect(channelOfWork()).toContain(name);
  await expectHandOver(saveInOtherTab);
  expectNoSolutionCounted();
});

it.each(ASSIGNMENT.tasks)(
  'an assigned $kind is handed over, and opens with the other tab’s work',
  async ({ id }) => {
    const key = workKey(assignmentId(ASSIGNMENT), id);
    new ProgressStore(localBackend).update((record) => withAssignment(record, ASSIGNMENT, Date.now()));
    openTask(id);
    await expectHandOver(saveInOtherTab);
    expect(channelOfWork()).toContain(key);
    openTask(id);
    await untilOutput('other');
    expect(savedRuns().map(([saved]) => saved)).toEqual([key]);
    expectNoSolutionCounted();
  },
);

it('a shared drill is handed over, also to a copy with another title, but not to another drill with its ID', async () => {
  openShared(SHARED_DRILL);
  await expectHandOver(saveInOtherTab);
  const channel = channelOfWork();
  openShared(SHARED_DRILL.replace('Nothing can be changed', 'Another title'));
  await untilOutput('other');
  expect(channelOfWork()).toBe(channel);
  expectNoSolutionCounted();
  openShared(SHARED_DRILL.replace('advance 30s', 'advance 40s'));
  await untilPrompt();
  expect(channelOfWork()).not.toBe(channel);
});
