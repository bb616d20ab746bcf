/** Stored work continues, from a record or from its copy in an LMS, and is graded as before. */

import { basename } from 'node:path';
import { IDBFactory } from 'fake-indexeddb';
import { createStore, setMany } from 'idb-keyval';
import { expect, onTestFinished, test, vi } from 'vitest';
import { assignmentId, readAssignment } from '#course/assignment/assignment.ts';
import { readHandIn } from '#course/assignment/hand-in.ts';
import { parseProgress } from '#course/progress/format.ts';
import { readEntry } from '#course/progress/saved-progress.ts';
import { openDatabase } from '#site/lms/database.ts';
import { DurableStorage } from '#site/lms/durable-storage.ts';
import { learnerScope, scopedStorage } from '#site/lms/learner-storage.ts';
import { pathOf, type Sample } from '../../released/samples.ts';
import { gradeClass } from '../course/assignment/grading.ts';
import { openRun } from '../course/run/open-run.ts';
import { fakeStorage } from '../site/lms/fake-storage.ts';
import { OPENED } from './opened.ts';
import { continueLab } from './saved-lab.ts';
import { expectCluster, expectTexts } from './support.ts';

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

test.each(OPENED.savedRuns)('$name continues at its step, with the same cluster', async (sample) => {
  const { local, database } = sample;
  const text = database ? await restoreRecord(database) : local['quorate.record /'];
  const slug = pathOf(sample).slice(1, -1);
  const name = basename(slug);
  const fields = readEntry(parseProgress(text).record, 'runs', `page:${slug} ${name}`);
  const isFree = name === 'sandbox' || name === 'terminal';
  expectCluster(isFree ? (await openRun(fields.run)).scene : await continueLab(name, fields, sample), sample);
});

test.each(OPENED.handIns)('$name', async (sample) => {
  const [assignmentFile, handInFile] = sample.drops;
  const [assignment, handIn] = [readAssignment(assignmentFile.text), readHandIn(handInFile.text)];
  expect(assignmentId(assignment)).toBe(handIn.assignment.id);
  const statuses = (await gradeClass(assignment.tasks, [handIn.work])).map(({ result }) => result.status);
  const passed = statuses.filter((status) => status === 'passed');
  // The row of the results page.
  const row = `${handIn.name} ${passed.length} of ${statuses.length} ${statuses.join(' ').replaceAll('-', ' ')}`;
  expectTexts(`${assignment.title}\n${row}`, sample);
  expect(statuses[0]).toBe('passed');
});
