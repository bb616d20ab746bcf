/** A trainer's draft, the hand-ins on the results page and a learner's assignment are not discarded without a question. */
import { act, fireEvent } from '@testing-library/preact/pure';
import { describe, expect, it, vi } from 'vitest';
import { assignmentId, readAssignment, writeAssignment } from '#course/assignment/assignment.ts';
import { assignmentDraftFile } from '#course/assignment/draft.ts';
import { writeHandIn } from '#course/assignment/hand-in.ts';
import { withAssignment } from '#course/assignment/saved.ts';
import { savedAssignmentIds } from '#course/assignment/saved-ids.ts';
import CreateAssignment from '#widgets/activities/assignment/create/CreateAssignment.tsx';
import Assignments from '#widgets/activities/assignment/learner/Assignments.tsx';
import Results from '#widgets/activities/results/Results.tsx';
import { adoptParts } from '#widgets/ui/frame/address.ts';
import { progressStore } from '#widgets/ui/progress/store.ts';
import { chooseFiles } from '../../support/choose-files.ts';
import { press } from '../../support/dom.ts';
import { agree, decline, expectNoQuestion } from '../../support/question.ts';
import { button, leave, open, reload, shown } from '../explorables/widget-page.ts';
import { prepareProgress } from '../study/saved-progress.ts';

const job = vi.hoisted(() => ({ phase: 'running', parts: [], run() {}, cancel() {}, clear() {} }));
vi.mock('#widgets/ui/job/useJob.ts', () => ({ useJob: () => job }));

prepareProgress();

const LESSONS = [{ id: 'L1.1', title: 'Downtime', href: '/en/downtime/', minutes: 5 }];
const SYLLABUS = { parts: [], modules: [], lessons: LESSONS, labs: [], tickets: [] };
const TASKS = [{ id: 't1', kind: 'lesson', lesson: 'L1.1', title: 'Downtime' }];
const FILE = writeAssignment({ title: 'Monday', note: '', createdAt: 1, tasks: TASKS });
const ASSIGNMENT = readAssignment(FILE);
const ID = assignmentId(ASSIGNMENT);

const find = (selector: string) => document.querySelector<HTMLInputElement>(selector);

describe('Create an assignment', () => {
  const KEY = 'quorate.presenter.assignment-draft';
  const DRAFT = JSON.stringify({ title: 'Mine', note: 'Bring a laptop.', tasks: TASKS });
  const DRAFT_FILE = assignmentDraftFile.write({ title: 'Monday', note: '', tasks: TASKS });
  const PRESETS = { day: { title: 'One day', tasks: [] } };
  const openEditor = () => open(<CreateAssignment lang="en" syllabus={SYLLABUS} presets={PRESETS} />);

  it.each([
    ['a preset', () => act(() => adoptParts('#?composer=preset:day')), /One day/],
    ['an opened file', () => chooseFiles(find('[type=file]'), { 'monday.json': DRAFT_FILE }), /Monday/],
    ['removing a task', () => press('Remove: Downtime'), /Mine.*"tasks":\[\]/],
    ['discarding it', () => press('Discard the draft'), /^null$/],
  ])('asks before %s changes the draft', async (_, change, changed) => {
    localStorage.setItem(KEY, DRAFT);
    openEditor();
    change();
    await decline();
    expect(localStorage.getItem(KEY)).toBe(DRAFT);
    change();
    await agree();
    expect(String(localStorage.getItem(KEY))).toMatch(changed);
  });

  it('asks nothing over an empty draft, or when the draft is shared and can be used again', async () => {
    openEditor();
    chooseFiles(find('[type=file]'), { 'monday.json': DRAFT_FILE });
    await vi.waitFor(() => expect(localStorage.getItem(KEY)).toContain('Monday'));
    await expectNoQuestion();
    fireEvent.click(find('.composer-draft .button-primary'));
    expect(localStorage.getItem(KEY)).toBeNull();
    reload();
    expect(shown('.composer-shared')).toContain('Monday');
    press('Delete');
    await decline();
    expect(shown('.composer-shared')).toContain('Monday');
  });
});

describe('the results page', () => {
  const handInOf = (name: string) =>
    writeHandIn({ assignment: { id: ID, title: 'Monday' }, name, handedInAt: 2, work: {} });
  const rowCount = () => document.querySelectorAll('[aria-label^="Remove the hand-in"]').length;

  it.each([
    [/^Remove the hand-in of Ada/, 'Remove the hand-in?', 1],
    ['Remove all files', 'Remove 2 hand-ins?', 0],
  ])('asks after “%s”', async (name, question, left) => {
    vi.stubGlobal('reportError', expect.unreachable);
    open(<Results lang="en" tickets={[]} />);
    chooseFiles(find('[type=file]'), {
      'a.json': FILE,
      'b.json': handInOf('Ada'),
      'c.json': handInOf('Ben'),
    });
    await vi.waitFor(() => button(/^Remove the hand-in of Ada/));
    press(name);
    expect(await decline()).toContain(question);
    expect(rowCount()).toBe(2);
    press(name);
    await agree();
    expect(rowCount()).toBe(left);
  });
});

it('keeps a learner’s typed name, and asks before the assignment is removed', async () => {
  progressStore.update((record) => withAssignment(record, ASSIGNMENT, 1));
  open(<Assignments lang="en" syllabus={SYLLABUS} tickets={[]} />, `#?assignment=id:${ID}`);
  const name = () => find('[autocomplete=name]');
  act(() => name().focus());
  fireEvent.input(name(), { target: { value: 'Ada' } });
  leave();
  reload();
  expect(name().value).toBe('Ada');
  press('Remove this assignment');
  await decline();
  expect(savedAssignmentIds(progressStore.record)).toEqual([ID]);
  press('Remove this assignment');
  await agree();
  expect(savedAssignmentIds(progressStore.record)).toEqual([]);
});
