/** In the real guides, no safeguard or tick counts for another guest, node, pool or disk than it was given for. */
import * as fc from 'fast-check';
import { beforeEach, describe, expect, it, vi } from 'vitest';
import { passingAnswers, probesOf } from '#course/how-to/outline.ts';
import { guideState } from '#course/how-to/state.ts';
import { NameForm } from '#site/how-to/entries/form.ts';
import { loadGuide } from '#site/how-to/files.ts';
import { setupOfGuide } from '#site/how-to/setup.ts';
import { TEST_SEED } from '../../../seed.ts';
import { HARMFUL_STEPS } from './harmful-steps.ts';

const HOUR = 3_600_000;
const setups = new Map();

function open(id: string): NameForm {
  if (!setups.has(id)) setups.set(id, setupOfGuide(id, loadGuide(id), 'en'));
  return new NameForm(setups.get(id), `/how-to/${id}/`);
}

function type(form: NameForm, name: string, text: string): void {
  for (const length of [1, text.length - 1, text.length]) form.enter(name, text.slice(0, length));
  form.answer();
}

function answerAll(form: NameForm, choice = 0): string[] {
  const answers = probesOf(form.setup).map((probe) => {
    const options = passingAnswers(form.setup, probe);
    return [probe.key, options[choice % options.length]];
  });
  form.answer(Object.fromEntries(answers));
  return answers.map(([key]) => key);
}

function startAfresh(): void {
  localStorage.clear();
  sessionStorage.clear();
  vi.setSystemTime('2027-03-01T08:00:00Z');
}

const wait = (hours: number) => vi.setSystemTime(Date.now() + hours * HOUR);
const stateOf = (form: NameForm, key: string) => guideState(form.setup, form.view.values).parts.get(key);

beforeEach(startAfresh);

/** Two valid values for a field. The first is how the second begins, where the format allows it. */
function valuesFor(id: string, name: string): string[] {
  const { kind, example } = loadGuide(id).guide.names[name];
  if (kind === 'guest') return ['300', '3001'];
  if (kind === 'job') return ['300-1', '300-12'];
  if (kind === 'address') return [`10.9.${name.length}.1`, `10.9.${name.length}.12`];
  if (kind === 'vdev') return ['ata-A', 'ata-B'].map((disk) => disk + (/-part3$/.exec(example)?.[0] ?? ''));
  return kind === 'disk' ? [`ata-${name}`, `ata-${name}2`] : [`${name}-a`, `${name}-a2`];
}

/** Notes what the commands named when each answer or tick was given. It knows nothing of how the page stores that. */
class Notebook {
  readonly #notes = new Map();

  note(form: NameForm, keys: string[]): void {
    const names = Object.keys(form.setup.rules).map((name) => [name, form.view.values[name]]);
    for (const key of keys)
      this.#notes.set(`${form.setup.id}/${key}`, { at: Date.now(), names: Object.fromEntries(names) });
  }

  /** The reader says in the same guide what the answers that it shows were for. */
  nameFirst(form: NameForm, name: string, value: string): void {
    for (const key of Object.keys(form.view.values)) {
      const note = this.#notes.get(`${form.setup.id}/${key}`);
      if (note) note.names[name] ??= value;
    }
  }

  check(form: NameForm): void {
    const { id } = form.setup;
    const { parts, isPending } = guideState(form.setup, form.view.values);
    for (const [step, { safeguards, recent }] of Object.entries(HARMFUL_STEPS[id])) {
      const tick = [`step:${step}`, Object.values(safeguards).flat()];
      for (const [key, names] of [...Object.entries(safeguards), tick]) {
        if (!form.view.values[key]) continue;
        const note = this.#notes.get(`${id}/${key}`);
        expect(note, `${id}/${key} counts, but was never answered`).toBeDefined();
        for (const name of names)
          expect(form.view.values[name], `${id}/${key} counts for another ${name}`).toBe(note.names[name]);
        const isReached = !isPending && parts.get(key) === 'done' && parts.get(`step:${step}`) === 'open';
        if (key !== recent || !isReached) continue;
        const age = Date.now() - note.at;
        expect(age >= 0 && age <= HOUR, `${id}/${key} counts at an age of ${age / HOUR} hours`).toBe(true);
      }
    }
  }
}

const subjectsOf = (id: string) => [
  ...new Set(Object.values(HARMFUL_STEPS[id]).flatMap(({ safeguards }) => Object.values(safeguards).flat())),
];

const pick = (list, at: number) => list[at % list.length];

const ACTIONS = {
  answer: (form, notebook, at) => notebook.note(form, answerAll(form, at)),
  tick(form, notebook, at) {
    const key = `step:${pick(Object.keys(HARMFUL_STEPS[form.setup.id]), at)}`;
    form.answer({ [key]: 'done' });
    notebook.note(form, [key]);
  },
  rename(form, notebook, at, other) {
    const name = pick(subjectsOf(form.setup.id), at);
    const value = pick(valuesFor(form.setup.id, name), other);
    if (!form.view.values[name]) notebook.nameFirst(form, name, value);
    type(form, name, value);
  },
  next: (form, _notebook, at) => form.repeatFor(pick(subjectsOf(form.setup.id), at)),
  continue: (form) => form.continueEarlier(),
  clock: (_form, _notebook, at) => wait(pick([0.5, 2, 20, 72, -0.5, -20, -72], at)),
};

const actions = fc.record({
  kind: fc.constantFrom(...Object.keys(ACTIONS), 'answer', 'rename', 'rename'),
  guide: fc.nat(1),
  isNewTab: fc.boolean(),
  at: fc.nat(41),
  other: fc.nat(1),
});

it.each(Object.keys(HARMFUL_STEPS))(
  'no harmful step of %s is open on a safeguard for another subject or time',
  async (id) => {
    const others = fc.constantFrom(...Object.keys(HARMFUL_STEPS));
    const property = fc.property(
      others,
      fc.array(actions, { minLength: 4, maxLength: 14 }),
      (second, list) => {
        startAfresh();
        const tabs = [id, second].map(open);
        const notebook = new Notebook();
        for (const { kind, guide, isNewTab, at, other } of list) {
          if (isNewTab) tabs[guide] = open(tabs[guide].setup.id);
          ACTIONS[kind](tabs[guide], notebook, at, other);
          for (const tab of tabs) {
            tab.reload(true);
            notebook.check(tab);
          }
        }
      },
    );
    await fc.assert(property, { seed: TEST_SEED, numRuns: 20 });
  },
);

describe.each(Object.keys(HARMFUL_STEPS))('in %s', (id) => {
  it.each(subjectsOf(id))('a first %s keeps the answers, and another one reopens its safeguards', (name) => {
    const form = open(id);
    const [first, second] = valuesFor(id, name);
    const safeguards = Object.values(HARMFUL_STEPS[id])
      .flatMap((step) => Object.entries(step.safeguards))
      .flatMap(([key, names]) => (names.includes(name) ? key : []));
    const keys = answerAll(form);
    type(form, name, first);
    expect(keys.filter((key) => !open(id).view.values[key])).toEqual([]);
    type(form, name, second);
    expect(safeguards.filter((key) => form.view.values[key])).toEqual([]);
  });
});

describe('after a failover', () => {
  function finishFirstGuest(guest?: string): NameForm {
    const form = open('after-failover');
    form.answer({ rescue: 'yes', returned: 'no', 'check:where-guest-now': 'pass', ...(guest && { guest }) });
    form.answer({ 'step:switch-failed-node': 'done', 'step:rename-old-disks': 'done' });
    return form;
  }

  it.each(['300', undefined])(
    'the second guest gets neither the answers nor the ticks of guest %s',
    (guest) => {
      const form = finishFirstGuest(guest);
      type(form, 'guest', '301');
      expect(form.view.values).toEqual({ guest: '301', rescue: 'yes', 'step:switch-failed-node': 'done' });
    },
  );

  it('the next guest of another guide is another one, although neither has a name', () => {
    finishFirstGuest();
    open('node-down').repeatFor('guest');
    expect(stateOf(open('after-failover'), 'step:rename-old-disks')).toBe('open');
  });

  it('a later day asks again whether the node is back', () => {
    finishFirstGuest('300');
    wait(24);
    const form = open('after-failover');
    form.continueEarlier();
    expect([stateOf(form, 'returned'), stateOf(form, 'step:rename-old-disks')]).toEqual(['open', 'done']);
  });
});

it('names the old boot partition after the partition table is copied, and keeps that tick', () => {
  const form = open('replace-boot-disk');
  answerAll(form);
  form.answer({ 'step:copy-partition-table': 'done' });
  type(form, 'old', 'ata-A-part3');
  expect(stateOf(form, 'step:copy-partition-table')).toBe('done');
});

it('takes over from "A node is down" only the answers to the same questions, about the same node', () => {
  const form = open('node-down');
  form.answer({ node: 'oak', 'check:anything-node-answer': 'pass', quorum: 'no', qdevice: 'no', ha: 'no' });
  expect(open('start-from-replica').view.values).toEqual({});
  const next = open('start-without-quorum');
  expect(next.view.values).toEqual({ node: 'oak', 'check:running-node-quorum': 'pass', qdevice: 'no' });
  type(next, 'node', 'elm');
  expect(next.view.values).toEqual({ node: 'elm', qdevice: 'no' });
});

describe('entries without a subject', () => {
  function store(entries: Record<string, object>): void {
    const start = Date.now() - 60_000;
    const timed = Object.entries(entries).map(([key, entry], at) => [
      key,
      { value: 'pass', at: start + at, usedAt: start + 100, from: key.split('/')[0], ...entry },
    ]);
    localStorage.setItem(
      'quorate-incident',
      JSON.stringify({ version: 1, entries: Object.fromEntries(timed) }),
    );
  }
  const ANSWER = 'replace-data-disk/check:how-old-disk';
  const isAnswered = () => stateOf(open('replace-data-disk'), 'check:how-old-disk') === 'done';

  it.each([
    [{ 'pool:pool': { value: 'oak', from: 'grow-pool' }, [ANSWER]: {} }, true],
    [{ [ANSWER]: {}, 'pool:pool': { value: 'oak', from: 'replace-data-disk' } }, true],
    [{ [ANSWER]: {}, 'pool:pool': { value: 'oak', from: 'grow-pool' } }, false],
    [{ [ANSWER]: { about: 'sdb' }, 'replace-data-disk/old': { value: 'sdb' } }, true],
    [{ [ANSWER]: { about: 'sdb' }, 'replace-data-disk/old': { value: 'sdc' } }, false],
  ])('%j count: %s', (entries, counts) => {
    store(entries);
    expect(isAnswered()).toBe(counts);
    type(open('grow-pool'), 'pool', 'elm');
    expect(isAnswered()).toBe(false);
  });

  it('do not count if they were derived from another question', () => {
    store({ 'start-from-replica/ha-hold': { value: 'free', from: 'node-down' } });
    expect(open('start-from-replica').view.values).toEqual({});
  });
});
