/** The hand-ins of 0.3.0 get the right verdicts, also after the course has changed. */
import { readFileSync } from 'node:fs';
import Papa from 'papaparse';
import { expect, it } from 'vitest';
import sentences from '#content/i18n/checks.en.json' with { type: 'json' };
import { readAssignment } from '#course/assignment/assignment.ts';
import { collectMaterial } from '#course/assignment/grade/collect.ts';
import { readHandIn } from '#course/assignment/hand-in.ts';
import { metCount, missedItems } from '#course/assignment/table.ts';
import { pickRevision } from '#course/exercise/revision.ts';
import { compileSource } from '#site/exercises/files.ts';
import { CATALOG } from '#site/exercises/index.ts';
import { readReleased, revisionsOf } from '#site/exercises/revisions.ts';
import { gradeHandIns } from '#widgets/activities/results/grade-job.ts';
import { resultsCsv } from '#widgets/activities/results/results-csv.ts';
import { noteTexts, resultsTexts } from '#widgets/activities/results/texts.ts';
import { grade, gradeClass, tickets } from '../course/assignment/grading.ts';

const read = (name) => readFileSync(`tests/released/trainer-17908dc5/${name}`, 'utf8');
const assignment = readAssignment(read('assignment.json'));
const { tasks } = assignment;
const NAMES = ['destructive', 'no-quiz', 'partial', 'right'];
const handIns = NAMES.map((name) => ({
  ...readHandIn(read(`hand-in-${name}.json`)),
  fileName: `hand-in-${name}.json`,
}));
const parts = await gradeClass(
  tasks,
  handIns.map(({ work }) => work),
);
const results = NAMES.map((_, index) =>
  parts.filter(({ handIn }) => handIn === index).map(({ result }) => result),
);
const grades = results.map((row) => new Map(row.map((result) => [result.task, result])));
const [destructive] = results;
const right = handIns[3];

it.each([
  ['right', 'passed 2/2, passed 3/3, passed 12/12, passed 3/3, passed 7/10'],
  ['partial', 'not-passed 1/2, not-passed 2/3, not-passed 2/12, not-passed 0/3, not-passed 3/10'],
  ['destructive', 'not-passed 2/2, not-passed 3/3, not-passed 8/12, not-passed 1/3, not-passed 6/10'],
  ['no-quiz', 'passed 2/2, not-passed 3/3, not-passed 8/12, not-passed 1/3, not-begun 0/10'],
])('grades the hand-in %s', (name, expected) => {
  const cells = results[NAMES.indexOf(name)].map(
    (one) => `${one.status} ${metCount(one)}/${one.items.length}`,
  );
  expect(cells.join(', ')).toBe(expected);
});

it('gives the trainer the reasons that the learner saw', () => {
  const [drill, ownLab, lab, ticket] = destructive;
  const notes = (result) => noteTexts(resultsTexts('en'), result);
  expect(drill.harms.map(({ id }) => id)).toEqual(['single-disk']);
  expect(ownLab.harms.map(({ id }) => id)).toEqual(['outage', 'data-loss', 'data-loss', 'fewer-votes']);
  expect(notes(lab)).toEqual([expect.stringContaining('The whole host is off')]);
  expect(missedItems(tasks, grades).filter(({ id }) => id.startsWith('without/'))).toEqual([]);
  expect(ticket.harms.map(({ text }) => text)).toContain('The whole disk of VM 343 is lost');
  expect(notes(ticket)).toEqual(['No cause was named.']);
});

it('lists commands and faults as actions, but no password', () => {
  const actions = (index) =>
    destructive[index].actions.map(
      (position) => handIns[0].work[tasks[index].id].journal.entries[position].input,
    );
  expect(actions(1)).toMatchObject([
    { text: "pvesr update 100-0 --schedule '*/2'" },
    { fault: { kind: 'power-off' } },
  ]);
  expect(actions(2).slice(-2)).toMatchObject([
    { text: 'pvecm qdevice setup 192.0.2.20' },
    { text: 'poweroff' },
  ]);
});

it('writes the released CSV file, apart from the corrected results', () => {
  const parse = (text) => Papa.parse(text, { header: true, skipEmptyLines: true }).data;
  const rows = handIns.map((received) => ({ received }));
  const now = parse(resultsCsv('en', tasks, rows, (received) => grades[handIns.indexOf(received)]));
  const corrected = [
    /^[1-4]\..*(status|met|notes)$|passed$/,
    /^[2-4]\..*(status|met|notes)$|passed$/,
    /^4\..*met$/,
    /^$/,
  ];
  // Labs had no count of harm, and the time is local.
  const kept = (row, index) =>
    Object.entries(row).filter(
      ([column]) => !corrected[index].test(column) && !/^[23]\..*harm done$|^Handed in$/.test(column),
    );
  expect(now.map(kept)).toEqual(parse(read('results-en.csv')).map(kept));
  expect(now.map((row) => row['Tasks passed'])).toEqual(['0', '1', '0', '5']);
});

it('grades by the assigned revision after a fault was changed and two options were swapped', async () => {
  const edits = {
    'LAB-08': ({ steps }) => {
      steps[2].questions[0].options = { 'no-vote': true, vote: false, 'not-alive': false };
    },
    replication: ({ variants }) => {
      const quota = variants.find(({ id }) => id === 'quota');
      quota.setup = variants.find((other) => other !== quota).setup;
    },
  };
  const statusesBy = async (pick) => {
    const exercise = async (id, revision) => {
      const { source } = CATALOG.find((entry) => entry.id === id);
      const file = structuredClone(source.file);
      edits[id](file);
      return {
        compiled: compileSource(
          pick(revisionsOf({ ...source, file }, readReleased()), revision).source,
          'en',
        ),
        code: {},
      };
    };
    const material = await collectMaterial(
      { tasks: tasks.slice(2, 4) },
      { lang: 'en', sentences, tickets, exercise },
    );
    return (await Array.fromAsync(gradeHandIns({ material, handIns: [right] }))).map(
      ({ result }) => result.status,
    );
  };
  expect(await statusesBy(pickRevision)).toEqual(['passed', 'passed']);
  expect(await statusesBy(([edited]) => edited)).not.toContain('passed');
});

const endingDifferently = (work) => ({ ...work, journal: { ...work.journal, outcome: 'other' } });

it.each([0, 1, 2, 3])(
  'passes task %i if its replay ends differently, but solved and without harm',
  async (index) => {
    const { id, ...task } = tasks[index];
    const works = [right, handIns[0], handIns[2]].map(({ work }) => endingDifferently(work[id]));
    expect(await grade(task, ...works)).toMatchObject(
      ['passed', 'cannot-tell', 'cannot-tell'].map((status) => ({
        status,
        note: { reason: 'other-outcome' },
      })),
    );
  },
);

it.each([2, 3])('cannot grade task %i in another revision', async (index) => {
  const { id, ...task } = tasks[index];
  const work = right.work[id];
  const graded = [
    ...(await grade(task, { ...work, revision: 99 })),
    ...(await grade({ ...task, revision: 99 }, work)),
  ];
  expect(graded).toMatchObject(
    ['other-revision', 'unknown-task'].map((reason) => ({
      status: 'cannot-tell',
      note: { reason },
    })),
  );
});

it('cannot grade a lab whose replay misses a step that the page finished', async () => {
  const { id, ...task } = tasks[2];
  const work = JSON.parse(JSON.stringify(right.work[id]).replace('systemctl stop', 'systemctl status'));
  expect(await grade(task, work)).toMatchObject([
    { status: 'cannot-tell', note: { reason: 'other-steps', step: 3 } },
  ]);
});
