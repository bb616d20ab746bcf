import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterAll, describe, expect, it, vi } from 'vitest';
import { checkExercise } from '#cli/exercise/check.ts';
import { main } from '#cli/main.ts';
import { generatedFiles } from '#tools/exercise/generated.ts';
import { createLab } from '#tools/exercise/new.ts';
import { docExample } from '../support/doc-examples.ts';

const root = mkdtempSync(join(tmpdir(), 'exercise-'));
afterAll(() => rmSync(root, { recursive: true }));

const EXAMPLE = docExample('docs/authoring/exercises.md', 'keep-running.exercise.yaml');

function write(name, content) {
  const path = join(root, name);
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, content);
  return path;
}

const check = async (content) =>
  (await checkExercise(write('x.yaml', content))).map((line) => line.slice(root.length + 1));

const lineOf = (text, part) => text.slice(0, text.indexOf(part)).split('\n').length;

describe('a valid exercise passes', () => {
  it.each([
    ['as the manual has it', EXAMPLE],
    ['with a BOM and CRLF', `\ufeff${EXAMPLE.replaceAll('\n', '\r\n')}`],
    ['in UTF-16', Buffer.from(`\ufeff${EXAMPLE}`, 'utf16le')],
    [
      'pasted from a chat',
      `\`\`\`yaml\n${EXAMPLE.replace(/^ +/gm, (indent) => '\u00a0'.repeat(indent.length))}\`\`\`\n`,
    ],
    [
      'with numbers where texts are expected',
      EXAMPLE.replace('start:', 'start:\n  release: 8.4').replace('Start the VM', '100'),
    ],
    ['as a drill', EXAMPLE.replace('kind: lab', 'kind: drill')],
    ['in German only', EXAMPLE.replace('  en:', '  de:')],
  ])('%s', async (_, content) => {
    expect(await check(content)).toEqual([]);
  });

  it('as the folder in the manual', async () => {
    for (const name of ['exercise', 'de', 'en'].map((file) => `labs/lose-a-vote/${file}.yaml`))
      write(name, docExample('docs/authoring/labs.md', name));
    expect(await checkExercise(join(root, 'labs/lose-a-vote'))).toEqual([]);
  });

  it('as scaffolded by the `new` command', async () => {
    expect(createLab(root, 'first', 'L1.3')).toContain('<Lab id="first" />');
    expect(await checkExercise(join(root, 'first'))).toEqual([]);
    expect(() => createLab(root, 'first', 'L1.3')).toThrow('exists already');
    expect(() => createLab(root, '../up', 'L1.3')).toThrow("cannot be a lab's name");
    expect(() => createLab(root, 'second', 'L99.1')).toThrow("no lesson 'L99.1'");
  });
});

it('says to save an exercise in another encoding as UTF-8', async () => {
  const problems = await check(Buffer.from(EXAMPLE.replace('Keep', 'Kää'), 'latin1'));
  expect(problems).toEqual([expect.stringContaining('save it as UTF-8')]);
});

describe('a mistake is reported with its file, line, step and cause', () => {
  it.each([
    [
      'service-runs:',
      'service-run:',
      'service-run:',
      "step 'stop': Unknown check 'service-run'. Did you mean 'service-runs'?",
    ],
    [
      '    solution: |\n      zeuge',
      '    soluton: |\n      zeuge',
      'soluton',
      "step 'stop': Unknown field 'soluton'. Did you mean 'solution'?",
    ],
    ['node: PMX1 }', 'nod: PMX1 }', 'nod:', "step 'start': Unknown argument 'nod'. Did you mean 'node'?"],
    [
      '    PMX1# qm create',
      '    PMX1# rm -i /etc/hosts\n    PMX1# qm create',
      'rm -i',
      'is still waiting for input',
    ],
    ['qm start 100\n', 'qm strat 100\n', '    solution: |\n      PMX1# qm strat', 'Its first error was:'],
    ['unit: corosync-qnetd', 'unit: corosnyc', '      - id: stopped', "no service 'corosnyc'"],
    [
      '      - id: runs',
      '      - { id: gone, not: { pool-exists: { node: PMX1, pool: tnak } } }\n      - id: runs',
      'tnak',
      "no pool 'tnak'",
    ],
    ['  - id: start', '  - id: start\n    show: 7', 'show', 'expected array'],
    ['Start VM 100 on', 'Start VM #100 on', '#100', "drops everything from ' #' on"],
    ['Start VM 100 on', 'Start {vm} on', '- id: start', 'The placeholder {vm} has no value.'],
    ['Start VM 100 on', 'Do this: start VM 100 on', 'Do this', 'Put a text in quotes'],
    ['node: PMX1 }', 'node: {a} }', '{a}', "Put a value that begins with '{' in quotes."],
    [
      '  setup:',
      '  workload:\n    pools: [{ name: tank, vdevs: sdz }]\n  setup:',
      'workload',
      'The setup fails:',
    ],
    ['version: 1', 'version: 2', 'version', 'needs a newer Quorate'],
    ['id: start', 'id: stop # again', '# again', "The id 'stop' is used twice"],
    ['node: PMX1 }', 'node: PMX9 }', 'PMX9', "step 'start': There is no host 'PMX9'"],
    ['PMX1# qm start', 'PMX9# qm start', 'PMX9', "step 'start': There is no host 'PMX9'"],
    ['PMX1# qm create', 'PMX9# qm create', 'PMX9', "There is no host 'PMX9'"],
    ['@ advance 30s', '@ fault power-off PMX9', 'PMX9', "step 'stop': There is no host 'PMX9'"],
    ['guest: vm:100', 'guest: 101', 'guest: 101', "step 'start': There is no guest 101"],
    ['guest: vm:100', 'guest: ct:100', 'ct:100', "step 'start': There is no guest ct:100"],
    [
      '        title: Start the VM\n',
      '',
      '- id: start',
      "step 'start': The text 'steps.start.title' does not exist.",
    ],
    [
      '      start:\n',
      '      extra: { title: More }\n      start:\n',
      'extra',
      "There is no step 'extra' for this text",
    ],
    ['qm create 100', 'qm create 1', 'qm create', "The setup fails: 'PMX1# qm create 1"],
    ['cluster: pair-qdevice', 'cluster: pairs', 'pairs', 'The setup fails:'],
    ['@ advance 30s', '@ advance soon', 'soon', "step 'stop': 'soon' is no span of time"],
    [
      '  - id: start\n',
      '  - id: start\n    inShell: [qm list]\n',
      'qm list',
      "step 'start': The solution has no command 'qm list'.",
    ],
    ['@ advance 30s', '@ until later', 'later', "step 'stop': There is no goal or condition 'later'."],
    [
      'guest-runs: { guest: vm:100, node: PMX1 }',
      'quorate: PMX1',
      '- id: start',
      "step 'start': All goals hold before",
    ],
    [
      'qm start 100\n',
      'qm list\n',
      '    solution: |\n      PMX1# qm list',
      "step 'start': The solution does not reach its goals. Not met: VM 100 responds on PMX1.",
    ],
    [
      'guest-runs: { guest: vm:100, node: PMX1 }',
      'own: mine',
      '- id: runs',
      "step 'start': Only an exercise in the labs folder",
    ],
    ['    title: Keep', '\ttitle: Keep', '\ttitle', 'This is not valid YAML'],
  ])('%j becomes %j', async (before, after, place, cause) => {
    expect(EXAMPLE).toContain(before);
    const text = EXAMPLE.replace(before, after);
    const found = (await check(text)).filter((line) => line.includes(cause));
    expect(found.map((line) => line.split(': ')[0])).toEqual([`x.yaml:${lineOf(text, place)}`]);
  });

  it('for goals that come true by waiting, unless that is the task', async () => {
    const text = EXAMPLE.replace('@ advance 30s', '@ advance 30s\n      PMX1# qm start 100');
    expect(await check(text)).toEqual([
      expect.stringMatching(/step 'start': All goals hold after \d+ s of waiting alone/),
    ]);
    expect(await check(text.replace('- id: start', '- id: start\n    waiting: true'))).toEqual([]);
  });

  it('in the language file of a folder', async () => {
    createLab(root, 'texts', 'L1.3');
    const path = join(root, 'texts/de.yaml');
    const text = readFileSync(path, 'utf8').replace('    done:', '    don:');
    writeFileSync(path, text);
    expect(await checkExercise(dirname(path))).toEqual([
      `${path}:${lineOf(text, 'don:')}: step 'start': Unknown field 'don'. Did you mean 'done'?`,
    ]);
  });
});

describe('a file is refused before it is built', () => {
  const bomb = Array.from(
    { length: 12 },
    (_, level) => `a${level + 1}: &a${level + 1} [${`*a${level},`.repeat(9)}]`,
  );
  it.each([
    ['larger than 1 MB', `${EXAMPLE}#${'x'.repeat(1_100_000)}`],
    ['levels deep', '['.repeat(500_000)],
    ['levels deep', '- '.repeat(100_000)],
    ['levels deep', 'a: &a [*a]'],
    ['aliases', `a0: &a0 x\n${bomb.join('\n')}`],
    ['too many entries', Array.from({ length: 80_000 }, (_, key) => `k${key}: 1`).join('\n')],
    ['not an exercise', ''],
    ['more than one document', `${EXAMPLE}---\n${EXAMPLE}`],
  ])('%s', async (cause, content) => {
    expect(await check(content)).toEqual([expect.stringContaining(cause)]);
  });
});

it('warns of lost text, and still passes', async () => {
  const [log, error] = ['log', 'error'].map((name) => vi.spyOn(console, name).mockImplementation(() => {}));
  const path = write('cut.yaml', EXAMPLE.replace('100 on PMX1.', '100 at the # prompt.'));
  const printed = [await main(['exercise', 'check', path]), ...log.mock.calls, ...error.mock.calls].flat();
  vi.restoreAllMocks();
  const warning = `${path}:${lineOf(EXAMPLE, '100 on PMX1.')}: warning: YAML drops`;
  expect(printed).toEqual([0, `${path}: OK`, expect.stringContaining(warning)]);
});

it('exits with 1 only if there is a problem', async () => {
  const spies = ['log', 'error'].map((name) => vi.spyOn(console, name).mockImplementation(() => {}));
  write('set/good.exercise.yaml', EXAMPLE);
  const codes = [await main(['exercise', 'check', join(root, 'set')])];
  write('set/bad.exercise.yaml', 'format: other');
  for (const path of ['set', 'absent.yaml']) codes.push(await main(['exercise', 'check', join(root, path)]));
  for (const spy of spies) spy.mockRestore();
  expect(codes).toEqual([0, 1, 1]);
});

it.each(Object.entries(generatedFiles()))(
  '%s is current; `npm run exercise -- schema` writes it',
  (path, text) => {
    expect(readFileSync(path, 'utf8') === text).toBe(true);
  },
);

it('the manual quotes a real checks.ts', () => {
  const path = 'labs/lose-quorum/checks.ts';
  expect(readFileSync(path, 'utf8')).toContain(docExample('docs/authoring/exercises.md', path));
});
