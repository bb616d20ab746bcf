/** The import on the progress page, and the page of a shared exercise after it, with the real grader. */
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { assignmentId } from '#course/assignment/assignment.ts';
import { gradeAll } from '#course/assignment/grade/grade.ts';
import { withAssignment, workKey } from '#course/assignment/saved.ts';
import { fingerprintOf } from '#course/base/fingerprint.ts';
import { packFile } from '#course/files/packed.ts';
import { readStandaloneExercise } from '#course/make-exercise/standalone-exercise.ts';
import { formatProgress } from '#course/progress/format.ts';
import { EMPTY_PROGRESS, readSection, withEntry } from '#course/progress/saved-progress.ts';
import { LinkedExercise } from '#widgets/activities/shared-exercise/open.tsx';
import Backup from '#widgets/study/progress/Backup.tsx';
import { withErrorBoundary } from '#widgets/ui/frame/ErrorBoundary.tsx';
import { progressStore } from '#widgets/ui/progress/store.ts';
import { SHARED_PAPER_LAB } from '../../../course/exercise/shared-files.ts';
import { chooseFiles } from '../../../support/choose-files.ts';
import { closePage, find, openPage, until, untilText, waitAndPress } from '../../workbench/page.tsx';

/** happy-dom has no workers, so this one grades in the page. */
class PageWorker extends EventTarget {
  async postMessage({ request }) {
    const send = (data) => this.dispatchEvent(new MessageEvent('message', { data }));
    for await (const part of gradeAll(request, () => ({}))) send({ isDone: false, part });
    send({ isDone: true });
  }

  terminate() {}
}

beforeEach(() => void vi.stubGlobal('Worker', PageWorker));
afterEach(closePage);

const task = { id: 't1', title: 'Votes', kind: 'exercise', file: SHARED_PAPER_LAB };
const assignment = { title: 'Day 1', note: '', createdAt: 1, tasks: [task] };
const TASK = workKey(assignmentId(assignment), task.id);

const answered = (typed) => ({
  step: '_end',
  answers: JSON.stringify({ 'count/majority': { answer: { kind: 'number', typed } } }),
});
const [RIGHT, WRONG] = [answered('3'), answered('2')];

function openWith(id, fields) {
  progressStore.set('runs', id, fields);
  openPage(<Backup lang="en" tickets={[]} modules={[]} />);
}

function choose(record, id, fields, at) {
  chooseFiles(find('[type=file]'), {
    'progress.json': formatProgress(withEntry(record, 'runs', id, fields, at)),
  });
}

it('keeps the pass at an assignment that only the file has, and then finds nothing better', async () => {
  const assigned = withAssignment(EMPTY_PROGRESS, assignment, 1);
  openWith(TASK, WRONG);
  choose(assigned, TASK, RIGHT, 1);
  await waitAndPress('Merge with my progress');
  await untilText('[role=status]', 'has been imported');
  expect(progressStore.get('runs', TASK)).toEqual(RIGHT);
  choose(assigned, TASK, WRONG, Date.now() + 1000);
  await untilText('[role=status]', 'Nothing would change');
  expect(progressStore.get('runs', TASK)).toEqual(RIGHT);
});

it('changes nothing if the grader cannot run', async () => {
  vi.stubGlobal('Worker', undefined);
  openWith(TASK, RIGHT);
  const before = progressStore.record;
  choose(withAssignment(EMPTY_PROGRESS, assignment, 1), TASK, WRONG, Date.now() + 1000);
  await untilText('[role=status]', 'could not be graded');
  expect(progressStore.record).toBe(before);
});

it('keeps both attempts at a shared exercise, whose page then keeps the better one', async () => {
  const { texts: _, ...logic } = readStandaloneExercise(SHARED_PAPER_LAB).file;
  const id = `exercise:${fingerprintOf(logic)}`;
  openWith(id, WRONG);
  choose(EMPTY_PROGRESS, id, RIGHT, 1);
  await untilText('.import-preview', 'Both attempts are kept');
  await waitAndPress('Merge with my progress');
  await untilText('[role=status]', 'has been imported');
  closePage();
  const Page = withErrorBoundary(LinkedExercise);
  openPage(<Page lang="en" lessons={{}} field={packFile(SHARED_PAPER_LAB)} refuse={String} />);
  await until(() => expect([...readSection(progressStore.record, 'runs').keys()]).toEqual([id]));
  expect(progressStore.get('runs', id).answers).toBe(RIGHT.answers);
  await untilText('body', 'Count votes');
});
