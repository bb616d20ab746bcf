import { describe, expect, it } from 'vitest';
import de from '#content/i18n/checks.de.json' with { type: 'json' };
import en from '#content/i18n/checks.en.json' with { type: 'json' };
import { Attempt } from '#course/exercise/attempt.ts';
import { bindCheckedExercise, bindExercise } from '#course/exercise/bind.ts';
import { leavesOf, predicateOf, readCheck } from '#course/exercise/check.ts';
import { CHECKS } from '#course/exercise/checks/index.ts';
import { compileExercise } from '#course/exercise/compile.ts';
import { checksOf } from '#course/exercise/lint.ts';
import { NO_PROGRESS, readProgress, writeProgress } from '#course/exercise/progress.ts';
import { sentenceOf } from '#course/exercise/sentence.ts';
import { runAtOnce } from '#course/script/run.ts';
import { parseSolution } from '#course/script/script.ts';
import { simulationTarget } from '#course/script/target.ts';
import { simulationOf } from '#course/start/simulation.ts';
import { CATALOG, loadExercise } from '#site/exercises/index.ts';
import releasedSteps from '../../../released/lab-steps.json' with { type: 'json' };

const ZFS = 'zpool create t sda; pvesm add zfspool vmdata --pool t';
const TEMPLATE = 'local:vztmpl/debian-13-standard_13.1-2_amd64.tar.zst';

const play = (simulation, script) => expect(runAtOnce(parseSolution(script), simulation)).toBeUndefined();

describe('a check', () => {
  it.each(Object.entries(CHECKS))('%s names each argument in its sentences', (name, { parameters }) => {
    for (const sentence of [de, en].flatMap((table) => [table[name], table[`not.${name}`]]))
      expect(new Set(sentence.match(/(?<=\{)\w+/g))).toEqual(new Set(Object.keys(parameters)));
  });

  // The manual's list of checks shows arguments only through these sentences.
  it.each(Object.entries(CHECKS))('%s brackets exactly its optional arguments', (name, { parameters }) => {
    const names = Object.keys(parameters);
    const required = names.filter((parameter) => !parameters[parameter].endsWith('?'));
    expect(new Set(en[name].replace(/\[.*?\]/g, '').match(/(?<=\{)\w+/g))).toEqual(new Set(required));
    expect(required[0]).toBe(names[0]);
  });

  it.each([
    [{ 'guest-runs': 'vm:100' }, 'VM 100 responds', 'VM 100 antwortet'],
    [
      { not: { 'guest-runs': { guest: 100, node: 'pve1' } } },
      'Guest 100 does not respond on pve1',
      'Gast 100 antwortet auf pve1 nicht',
    ],
    [
      { not: { all: [{ quorate: 'a' }, { not: { quorate: 'b' } }] } },
      'a has no quorum or b has quorum',
      'a hat kein Quorum oder b hat Quorum',
    ],
  ])('%j is described in both languages', (written, english, german) => {
    const check = readCheck(written);
    expect([
      sentenceOf(check, { lang: 'en', sentences: en }),
      sentenceOf(check, { lang: 'de', sentences: de }),
    ]).toEqual([english, german]);
  });

  it.each([
    [{ quorate: 'PMX1' }, '@ fault power-off PMX1', true],
    [{ 'powered-off': 'PMX2' }, 'PMX2# poweroff', false],
    [{ 'qdevice-votes': 'PMX1' }, 'zeuge# systemctl stop corosync-qnetd', true],
    [{ 'service-runs': { host: 'zeuge', unit: 'corosync-qnetd.service' } }, '@ fault power-off zeuge', true],
    [
      { 'service-enabled': { host: 'zeuge', unit: 'corosync-qnetd' } },
      'zeuge# systemctl disable corosync-qnetd',
      true,
    ],
    [{ 'guest-runs': 100 }, 'PMX2# qm create 100; qm start 100', false],
    [{ 'pool-healthy': { node: 'PMX1', pool: 'tank' } }, 'PMX1# zpool create tank mirror sda sdb', false],
    [
      { 'file-contains': { host: 'PMX1', path: '/etc/hosts', text: 'PMX1' } },
      'PMX1# echo > /etc/hosts',
      true,
    ],
    [
      { 'file-contains': { host: 'PMX2', path: '/etc/pve/note', text: 42 } },
      'PMX1# echo 42 > /etc/pve/note',
      false,
    ],
    [
      { 'file-contains': { host: 'PMX1', path: '/t/a', text: 'b' } },
      'PMX1# zpool create t sda; echo b > /t/a',
      false,
    ],
    [
      { 'file-contains': { host: 'PMX1', path: '/etc/pve/qemu-server/100.conf', text: 'web' } },
      'PMX1# qm create 100 --name web',
      false,
    ],
    [{ 'file-contains': { host: 'PMX1', path: '/root/l', text: 'b' } }, 'PMX1# echo b > a; ln -s a l', false],
  ])('%j changes with %s', (written, script, before) => {
    const simulation = simulationOf({ cluster: 'pair-qdevice' });
    const holds = predicateOf(readCheck(written), {});
    expect(holds(simulation.world)).toBe(before);
    play(simulation, `${script}\n@ advance 2m`);
    expect(holds(simulation.world)).toBe(!before);
  });
});

it.each([
  ['without a disk', 'pair', 'qm create 100', false],
  ['on Ceph', 'trio-ceph', 'zpool create t sdf', false],
  ['in a container', 'pair', `${ZFS}; pct create 100 ${TEMPLATE} --rootfs vmdata:4`, false],
  [
    'whose disk was deleted',
    'pair',
    `${ZFS}; qm create 100 --scsi0 vmdata:4; qm disk unlink 100 --idlist scsi0 --force`,
    true,
  ],
])('detects whether a guest %s has lost data', (_, cluster, command, hasLost) => {
  const { world } = simulationOf({ cluster, setup: command.split('; ').map((part) => `PMX1# ${part}`) });
  expect(predicateOf(readCheck({ 'guest-lost-data': 100 }), {})(world)).toBe(hasLost);
});

describe('an attempt', () => {
  const file = {
    id: 'x',
    kind: 'lab',
    start: { cluster: 'trio' },
    steps: [
      {
        id: 'fail',
        goals: [
          { id: 'off', 'powered-off': 'PMX2' },
          { id: 'alone', members: { node: 'PMX1', count: 2 } },
        ],
        predict: { options: { keeps: { quorate: 'PMX1' }, loses: { not: { quorate: 'PMX1' } } } },
      },
    ],
    texts: { en: { title: 'English', intro: 'Only here' }, de: { title: 'Deutsch' } },
  };
  const exercise = bindExercise(compileExercise(file, 'de', { sentences: de }));

  it('binds a step on first use if the build has checked it, and otherwise at once', () => {
    const steps = [...file.steps, { id: 'broken', solution: '@ fault earthquake' }];
    const compiled = compileExercise({ ...file, steps }, 'de', { sentences: de });
    expect(() => bindExercise(compiled)).toThrow('earthquake');
    const [first, broken] = bindCheckedExercise(compiled).steps;
    expect(JSON.parse(JSON.stringify(first))).toEqual(JSON.parse(JSON.stringify(exercise.steps[0])));
    expect(first.goals).toBe(first.goals);
    expect(() => broken.solution).toThrow('earthquake');
  });

  function stateAfter(before, script) {
    const simulation = simulationOf(exercise.start);
    play(simulation, before);
    const attempt = new Attempt(exercise, simulationTarget(simulation));
    attempt.begin();
    play(simulation, `${script}\n@ advance 30s`);
    return attempt.evaluate();
  }

  it('takes a missing text from another language', () => {
    expect(exercise).toMatchObject({ title: 'Deutsch', intro: 'Only here' });
  });

  it('warns when the wrong node is powered off, unless it was off before', () => {
    expect(stateAfter('', '@ fault power-off PMX3').warnings).toEqual([
      { id: 'off', host: 'PMX2', other: 'PMX3' },
    ]);
    expect(stateAfter('@ fault power-off PMX3', '').warnings).toEqual([]);
  });

  it('judges a prediction by what happened, once the goals are reached', () => {
    expect(stateAfter('', '').outcome).toBeUndefined();
    expect(stateAfter('', '@ fault power-off PMX2').outcome.options.map(({ right }) => right)).toEqual([
      true,
      false,
    ]);
  });
});

describe('stored progress', () => {
  const order = { steps: ['new', 'b', 'a'].map((id) => ({ id })), releasedSteps: ['a', 'b'] };

  it('names steps by id', () => {
    const mark = { position: 4, atMs: 9000 };
    const progress = { ...NO_PROGRESS, step: 1, marks: [undefined, mark], predicted: { new: 'yes', b: '' } };
    const fields = writeProgress(progress, order);
    expect(fields).toEqual({ step: 'b', marks: 'b.4-9000', predicted: 'new.yes~b.' });
    expect(readProgress(fields, order)).toMatchObject({
      step: 1,
      predicted: progress.predicted,
      marks: [undefined, mark, undefined, undefined],
    });
  });

  it('maps released positions to ids', () => {
    expect(['0', '1', '2', '9', 'gone'].map((step) => readProgress({ step }, order).step)).toEqual([
      2, 1, 3, 3, 0,
    ]);
    expect(readProgress({ marks: '1-0~7-500' }, order).marks[1]).toMatchObject({ position: 7, atMs: 500 });
  });

  it.each(Object.entries(releasedSteps))('%s knows the released order of its steps', async (id, steps) => {
    expect((await loadExercise(id)).releasedSteps).toEqual(steps);
  });
});

it('no drill and at most a third of the cluster labs use a custom check', () => {
  const hasOwn = ({ source }) =>
    checksOf(source.file).some(({ check }) => leavesOf(readCheck(check)).some(({ kind }) => kind === 'own'));
  const labs = CATALOG.filter(({ kind, source }) => kind === 'lab' && source.file.start);
  expect(labs.filter(hasOwn).length).toBeLessThanOrEqual(labs.length / 3);
  expect(CATALOG.filter(({ kind }) => kind === 'drill').filter(hasOwn)).toEqual([]);
});
