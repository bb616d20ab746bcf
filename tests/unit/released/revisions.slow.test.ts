/** A released exercise changes only with a new revision, and its earlier revisions stay playable. */
import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { assignmentId, readAssignment, writeAssignment } from '#course/assignment/assignment.ts';
import { pickRevision, revisionIn, revisionOfPart } from '#course/exercise/revision.ts';
import { validateExercise } from '#course/exercise/validate.ts';
import { CATALOG } from '#site/exercises/index.ts';
import { RELEASED_FOLDER, readReleased, revisionOf } from '#site/exercises/revisions.ts';
import { gradedExerciseSources, revisionProblem } from '#tools/exercise/release.ts';
import { loadExercise } from '#widgets/workbench/exercises.ts';
import { releasedEntries } from '../../released/samples.ts';
import { grade, labTask, recorder } from '../course/assignment/grading.ts';
import { openLab } from '../labs/learner.ts';

const released = readReleased();
const sources = gradedExerciseSources();
const sourceOf = (id) => sources.find(({ file }) => file.id === id);

it.each([...new Set(released.map(({ file }) => file.id))])(
  '%s has not changed without a revision',
  async (id) => {
    expect(sourceOf(id), 'A released exercise must stay in the course.').toBeDefined();
    expect(await revisionProblem(sourceOf(id), released)).toBeUndefined();
  },
);

it('keeps each copy that a release contained, unchanged', () => {
  const hashOf = (name: string) =>
    createHash('sha256')
      .update(readFileSync(join(RELEASED_FOLDER, name), 'utf8').trim())
      .digest('hex')
      .slice(0, 16);
  const copies = releasedEntries<string>('revisions');
  expect(copies.map(([name]) => [name, hashOf(name)])).toEqual(copies);
});

it('reads every released copy by the current schema, with the same case numbers', () => {
  for (const { file } of released) {
    expect(validateExercise(file)).toEqual({ file });
    const { position, variants = [] } = sourceOf(file.id).file;
    expect(position).toBe(file.position);
    expect(variants.length).toBeGreaterThanOrEqual(file.variants?.length ?? 0);
  }
});

it('passes the sample solution of each earlier revision of a lab', async () => {
  const earlier = CATALOG.flatMap(({ id, kind, revisions }) =>
    revisions
      .slice(1)
      .flatMap(({ revision, source }) => (kind === 'lab' && source.file.start ? { id, revision } : [])),
  );
  // 0.3.0 has this lab in revision 2, and its assignments name none.
  for (const { id, revision } of [...earlier, { id: 'LAB-10', revision: undefined }]) {
    const lab = await loadExercise(id, 'en', {}, revision ?? 1);
    expect(lab.revision).toBe(revision ?? 2);
    const learner = await openLab(lab);
    const { answer, work } = recorder(learner);
    for (const [index] of lab.steps.entries()) {
      if (learner.view().stepIndex > index) continue;
      learner.solve();
      answer();
    }
    expect(await grade({ ...labTask(lab), revision }, work()), id).toMatchObject([{ status: 'passed' }]);
  }
});

describe('an edit', () => {
  function problemAfter(id, edit) {
    const file = structuredClone(sourceOf(id).file);
    edit(file);
    return revisionProblem({ ...sourceOf(id), file }, released);
  }
  const reversed = (options) => Object.fromEntries(Object.entries(options).reverse());

  it.each([
    [
      'the order of options',
      'LAB-08',
      ({
        steps: [
          ,
          ,
          {
            questions: [one],
          },
        ],
      }) => Object.assign(one, { options: reversed(one.options) }),
    ],
    ['a goal', 'LAB-08', ({ steps }) => steps[1].goals.pop()],
    ['a sample solution', 'LAB-08', ({ steps }) => Object.assign(steps[0], { solution: 'PMX1# reboot' })],
    ['a fault', 'space', ({ variants }) => Object.assign(variants[0], { setup: '' })],
    ['the exam', 'exam', ({ steps }) => steps[0].goals.pop()],
  ])('of %s needs a revision', async (_, id, edit) => {
    expect(await problemAfter(id, edit)).toContain(`Set 'revision: ${revisionOf(sourceOf(id).file) + 1}'`);
  });

  it('of a text or an estimate needs none', async () => {
    expect(
      await problemAfter('LAB-08', (file) => Object.assign(file, { texts: {}, minutes: 99 })),
    ).toBeUndefined();
  });

  it('of a computed answer needs one', async () => {
    const { file } = released.find((copy) => !copy.file.start && Object.keys(copy.answers).length > 0);
    const other = released.map((copy) => ({ ...copy, answers: {} }));
    expect(await revisionProblem(sourceOf(file.id), other)).toContain('right answers');
  });

  it('with a new revision needs its copy', async () => {
    expect(await problemAfter('space', (file) => Object.assign(file, { revision: 99 }))).toContain('no copy');
  });
});

it('uses the oldest revision for saved work that names none, and the newest for new work', () => {
  const pick = (wanted) => pickRevision([{ revision: 3 }, { revision: 2 }], wanted)?.revision;
  expect([{}, { revision: '3' }, { revision: '4' }].map(revisionIn).map(pick)).toEqual([2, 3, undefined]);
  expect([{}, { run: '{}' }, { run: '{}', revision: 3 }].map(revisionOfPart).map(pick)).toEqual([3, 2, 3]);
});

it.each([{}, { revision: 1 }])('keeps the id of an assigned drill with %o in its file', (more) => {
  const assignment = {
    title: 'A',
    note: '',
    createdAt: 0,
    tasks: [{ id: 't1', title: 'B', kind: 'drill', case: 596864, ...more }],
  };
  const file = writeAssignment(assignment);
  expect(assignmentId(readAssignment(file))).toBe(assignmentId(assignment));
});
