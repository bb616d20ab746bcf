/** Lab work that 1.0.0 stored continues, from a record or from its copy in an LMS, and is graded as before. */
import { IDBFactory } from 'fake-indexeddb';
import { createStore, setMany } from 'idb-keyval';
import { expect, onTestFinished, test, vi } from 'vitest';
import { assignmentId, readAssignment } from '../../../src/course/assignment/assignment.ts';
import { readHandIn } from '../../../src/course/assignment/hand-in.ts';
import { parseRecord } from '../../../src/course/record/format.ts';
import { readSection } from '../../../src/course/record/record.ts';
import { CATALOG, labName } from '../../../src/site/exercises/index.ts';
import { openDatabase } from '../../../src/site/lms/database.ts';
import { DurableStorage } from '../../../src/site/lms/durable-storage.ts';
import { learnerScope, scopedStorage } from '../../../src/site/lms/learner-storage.ts';
import { loadExercise } from '../../../src/widgets/workbench/exercises.ts';
import { type Sample, SEVENTH_RELEASE } from '../../released/samples.ts';
import { gradeClass } from '../course/assignment/grading.ts';
import { openLab } from '../labs/learner.ts';
import { fakeStorage } from '../site/lms/fake-storage.ts';

/** Reads the record as a launch does after a login, when only the database is left. */
async function restoreRecord({ name, store, entries, learner, packageId }: Sample['database']) {
  vi.stubGlobal('indexedDB', new IDBFactory());
  onTestFinished(() => void vi.unstubAllGlobals());
  await setMany(Object.entries(entries), createStore(name, store));
  const scope = learnerScope(learner, packageId, '/upload/2/');
  const durable = new DurableStorage(fakeStorage(), openDatabase(scope.prefix.trim()), scope.prefix);
  await durable.ready;
  return scopedStorage(durable, scope).getItem('quorate.record /upload/2/');
}

test.each(SEVENTH_RELEASE.filter(({ page, asks }) => page && asks))(
  '$name continues at its step, with the same cluster',
  async ({ page, local, database, asks, expected }) => {
    const text = database ? await restoreRecord(database) : local['quorate.record /'];
    const { id } = CATALOG.find((entry) => page.endsWith(`/labs/${labName(entry.id)}/`));
    const fields = readSection(parseRecord(text).record, 'runs').get(
      `page:labs/${labName(id)} ${labName(id)}`,
    );
    const lab = await loadExercise(id, 'en', {}, Number(fields.revision));
    const { view, scene } = await openLab(lab, fields, undefined, undefined, false);
    expect(scene.notice.value).toBeUndefined();
    expect(lab.steps[view().stepIndex].id).toBe(fields.step);
    const from = scene.world.output.length;
    for (const [host, line] of Object.entries(asks)) {
      scene.apply({ kind: 'shell.open', session: 'check', host });
      scene.apply({ kind: 'shell.line', session: 'check', text: line });
    }
    const shown = scene.world.output.slice(from).map((output) => output.text);
    for (const line of expected.kept.says) expect(shown.join('')).toContain(line);
  },
);

test('the hand-in fits its assignment, and passes the one task that it has worked on', async () => {
  const [assignmentFile, handInFile] = SEVENTH_RELEASE.find(({ drops }) => drops).drops;
  const [assignment, handIn] = [readAssignment(assignmentFile.text), readHandIn(handInFile.text)];
  expect(assignmentId(assignment)).toBe(handIn.assignment.id);
  const parts = await gradeClass(assignment.tasks, [handIn.work]);
  expect(parts.map(({ result }) => result.status === 'passed')).toEqual([true, false, false, false]);
});
