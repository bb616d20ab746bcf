import { describe, expect, it } from 'vitest';
import { readYaml } from '#course/exercise/read.ts';
import { readStandaloneExercise } from '#course/make-exercise/standalone-exercise.ts';
import {
  formTextsOf,
  rewriteId,
  rewriteTexts,
  type StepFormTexts,
} from '#course/make-exercise/write-file.ts';
import { CATALOG } from '#site/exercises/index.ts';
import { docExample } from '../../support/doc-examples.ts';

const EXAMPLE = docExample('docs/authoring/exercises.md', 'keep-running.exercise.yaml');
const TASK = 'task: Start VM 100 on PMX1.';
const DONE = 'done: Two of three votes are still a majority.';
const SETUP = 'setup: |';
const lineOf = (part: string) => EXAMPLE.slice(0, EXAMPLE.indexOf(part)).split('\n').length;

function fileOf(source: string) {
  const read = readStandaloneExercise(source);
  if ('problem' in read) throw new Error(JSON.stringify(read));
  return read.file;
}

it.each([
  ['task: At the # prompt, start VM 100.', TASK, 'comment'],
  ['task: Start VM 100, then report in #ops.', TASK, 'comment'],
  ['task: Report in\n          #ops.', TASK, 'comment'],
  ['hints: [If it fails, look at the quorum.]', DONE, 'comma'],
  ['hints: [Use a tool, e.g., pvecm.]', DONE, 'comma'],
  ['setup: PMX1# echo ready', SETUP, 'folded'],
  ['setup: >\n    PMX1# echo ready', SETUP, 'folded'],
  ['task: 007', TASK, 'changed'],
  ['task: 9.0', TASK, 'changed'],
  ['task: ! Start it.', TASK, 'changed'],
  ['task: &nbsp; Start it.', TASK, 'changed'],
  ['task: "Open D:\\new."', TASK, 'changed'],
  ['task: "Run `printf a\\n`."', TASK, 'changed'],
])('opens %j with a warning', (typed, original, cause) => {
  const source = EXAMPLE.replace(original, typed);
  expect(fileOf(source).id).toBe('keep-running');
  expect(readYaml(source).warnings()).toEqual([{ cause, line: lineOf(original) }]);
});

it.each([
  ["task: 'Report in #ops.' # remark", TASK],
  [`${TASK}\n        # remark`, TASK],
  ['task: "Run `a`.\\nThen `b`."', TASK],
  ['hints: [Look first., Then start it.]', DONE],
  ['kind: lab # or drill', 'kind: lab'],
  ['setup: | # remark\n    PMX1# echo ready\n', SETUP],
  ['setup:', SETUP],
])('gives no warning for %j', (typed, original) => {
  expect(readYaml(EXAMPLE.replace(original, typed)).warnings()).toEqual([]);
});

it('gives no warning for any built-in exercise', () => {
  expect(CATALOG.flatMap(({ source }) => source.warnings())).toEqual([]);
});

it.each([
  '**Start** it.',
  '**Start**',
  '[Docs](https://example.org) help.',
  '"web" is down.',
  "'web' is down.",
  '{node} is down.',
  '!important task',
  '> Start it.',
])('advises quotes for the task %s', (task) => {
  expect(readStandaloneExercise(EXAMPLE.replace(TASK, `task: ${task}`))).toMatchObject({
    line: lineOf(TASK),
    message: expect.stringContaining('Put a text in quotes'),
  });
});

describe('editing the texts', () => {
  const HINTS =
    'hints:\n          # easy\n          - One # first\n          - |\n            Two\n            lines';
  const commented = `# For day 1\n${EXAMPLE}`
    .replace('kind: lab', 'kind: lab # or drill')
    .replace(TASK, 'task: Report in #ops.')
    .replace(DONE, HINTS);

  function edit(source: string, step: number, changes: Partial<StepFormTexts>) {
    const file = fileOf(source);
    const { title, steps } = formTextsOf(file, 'en');
    const words = { title, steps: steps.map((one, at) => (at === step ? { ...one, ...changes } : one)) };
    const edited = rewriteTexts(source, file, 'en', words);
    expect(formTextsOf(fileOf(edited), 'en')).toEqual(words);
    return edited;
  }

  it('changes only the edited line', () => {
    expect(edit(commented, 1, { title: 'New' })).toBe(commented.replace('Start the VM', 'New'));
    expect(rewriteId(commented, 'copy')).toBe(commented.replace('keep-running', 'copy'));
  });

  it.each([
    { task: 'a: b # c\n\nd' },
    { task: '1.5' },
    { hints: '' },
    { hints: 'Two' },
    { hints: 'a\nb\nOne' },
  ])('keeps all comments with %j', (changes) => {
    const edited = edit(commented, 1, changes);
    for (const comment of ['# For day 1', '# or drill', '#ops.', '# easy', '# first'])
      expect(edited).toContain(comment);
  });

  it('keeps the old text of a YAML alias when its anchor is edited', () => {
    const source = EXAMPLE.replace('task: Stop', 'task: &same Stop').replace(TASK, 'task: *same');
    expect(edit(source, 0, { task: 'New' })).toContain('task: Stop `corosync-qnetd`');
  });

  it('works on JSON', () => {
    expect(edit(JSON.stringify(readYaml(EXAMPLE).data), 0, { task: 'New' })).toContain(' task: New\n');
  });
});
