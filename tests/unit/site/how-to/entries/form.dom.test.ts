/** One incident across guides, tabs and days, and the plan beside it. */
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { guideState } from '#course/how-to/state.ts';
import { NameForm } from '#site/how-to/entries/form.ts';
import { ALL_ANSWERS, SAMPLE, setupOf } from '../../../course/how-to/sample-page.ts';

const PAGES = {
  sample: SAMPLE,
  twin: SAMPLE,
  'node-down': '<Ask id="ping" title="…" pass="…" />\n\n<Stop if="answers" answer="…">[a](/b)</Stop>',
  build: `<Plan />\n\n${SAMPLE}`,
};

/** Storage that can be full. Each tab has its own `sessionStorage`. */
function createStorage() {
  const items = new Map<string, string>();
  const storage = {
    items,
    isFull: false,
    getItem: (key: string) => items.get(key) ?? null,
    removeItem: (key: string) => items.delete(key),
    setItem(key: string, text: string) {
      if (storage.isFull) throw new Error('QuotaExceededError');
      items.set(key, text);
    },
  };
  return storage;
}

let device = createStorage();
const useTab = (tab = createStorage()) => {
  vi.stubGlobal('sessionStorage', tab);
  return tab;
};
const open = (id = 'sample') => new NameForm(setupOf(id, PAGES[id]), `/how-to/${id}/`);
const wait = (hours: number) => vi.setSystemTime(Date.now() + hours * 3_600_000);
const hasVerdict = (form: NameForm) => !guideState(form.setup, form.view.values).isPending;

beforeEach(() => {
  vi.setSystemTime('2027-01-02T03:00:00Z');
  device = createStorage();
  vi.stubGlobal('localStorage', device);
  useTab();
});
afterEach(() => vi.unstubAllGlobals());

describe('an incident', () => {
  it('outlasts the tab, and keeps the entries of two tabs', () => {
    const [first, second] = [open(), open()];
    first.answer({ 'check:silent': 'pass' });
    second.answer({ 'step:lower': 'done' });
    first.enter('address', 'no address');
    useTab();
    expect(open().view.values).toEqual({
      'check:silent': 'pass',
      'step:lower': 'done',
      address: 'no address',
    });
  });

  it('is deleted in all guides at once, which can be undone', () => {
    open('node-down').answer({ 'check:ping': 'pass' });
    const form = open();
    form.enter('guest', '105');
    const undo = form.prepareUndo();
    form.startAgain();
    expect([form.view.values, open('node-down').view.values, [...device.items]]).toEqual([{}, {}, []]);
    undo();
    expect(open('node-down').view.values).toEqual({ 'check:ping': 'pass', guest: '105' });
  });

  it('says when the device refuses it, keeps it in the tab, and saves it when it can', () => {
    const form = open();
    form.answer({ size: '2' });
    device.isFull = true;
    form.answer({ size: '3' });
    expect([form.store.isUnsaved, open().store.isUnsaved, open().view.values.size]).toEqual([
      true,
      true,
      '3',
    ]);
    device.isFull = false;
    expect(open().store.isUnsaved).toBe(false);
    useTab();
    expect(open().view.values.size).toBe('3');
  });

  it('works without any storage', () => {
    device.isFull = true;
    useTab().isFull = true;
    const form = open();
    for (const [key, answer] of Object.entries(ALL_ANSWERS)) form.answer({ [key]: answer });
    expect([hasVerdict(form), form.store.isUnsaved]).toEqual([true, true]);
  });

  it.each(['{"version":1,"entries":{"sample/size":7}}', '{"version":1', 'null', '[]'])(
    'replaces the damaged text %s',
    (text) => {
      device.items.set('quorate-incident', text);
      open().answer({ size: '2' });
      expect(open().view.values).toEqual({ size: '2' });
    },
  );

  it('leaves alone what a later release has stored', () => {
    device.items.set('quorate-incident', '{"version":2}');
    const form = open();
    form.answer({ size: '2' });
    expect([device.items.get('quorate-incident'), form.store.isUnsaved]).toEqual(['{"version":2}', true]);
  });

  it('takes a later answer even if the clock was set back', () => {
    open().answer({ size: '2' });
    wait(-48);
    device.isFull = true;
    open().answer({ size: '3' });
    expect(open().view.values.size).toBe('3');
  });
});

describe('after twelve hours without use', () => {
  const YESTERDAY = { ...ALL_ANSWERS, 'step:lower': 'done', guest: '105' };
  beforeEach(() => {
    open('node-down').answer({ 'check:ping': 'pass' });
    wait(11);
    open().answer(YESTERDAY);
    wait(11);
    expect(open('node-down').view.values['check:ping']).toBe('pass');
    wait(2);
  });

  it('entries are shown but do not count, until the reader continues in any guide', () => {
    const form = open();
    expect([form.view.values, Object.keys(form.view.setAside).sort()]).toEqual([
      {},
      Object.keys(YESTERDAY).sort(),
    ]);
    form.continueEarlier();
    expect([form.view.values, form.view.setAside]).toEqual([YESTERDAY, {}]);
    expect(open('node-down').view.values['check:ping']).toBe('pass');
  });

  it('a new answer or name neither revives nor deletes them', () => {
    open().answer({ 'step:start': 'done' });
    open().enter('address', '192.0.2.1');
    const form = open();
    expect(form.view.values).toEqual({ 'step:start': 'done', address: '192.0.2.1' });
    form.continueEarlier();
    expect(form.view.values).toMatchObject(YESTERDAY);
  });

  it('continuing does not revive a still older incident', () => {
    open('twin').answer({ 'step:start': 'done' });
    wait(13);
    open('twin').answer({ guest: '' });
    wait(13);
    const form = new NameForm({ ...setupOf('twin'), sharedKeys: {} }, '/how-to/twin/');
    form.continueEarlier();
    expect(open().view.values).toEqual({});
  });

  it('a page that stayed open sets nothing aside until the reader returns to it', () => {
    const form = open();
    form.continueEarlier();
    wait(13);
    form.reload();
    expect(form.view.values).toEqual(YESTERDAY);
    form.reload(true);
    expect(form.view.values).toEqual({});
  });
});

describe('after the clock was set back', () => {
  beforeEach(() => {
    wait(72);
    open().answer(ALL_ANSWERS);
    wait(-24);
  });

  it('entries from the future are set aside, also when the clock reaches their time', () => {
    expect([open().view.values, Object.keys(open().view.setAside).length]).toEqual([{}, 6]);
    wait(24);
    expect(open().view.values).toEqual({});
  });

  it('a safeguard is asked again, and its new answer holds for an hour', () => {
    const form = open();
    form.continueEarlier();
    expect(form.view.askedAgain).toEqual(['check:off']);
    form.answer({ 'check:off': 'pass' });
    expect(hasVerdict(open())).toBe(true);
    wait(1.1);
    expect(hasVerdict(open())).toBe(false);
  });
});

describe('an answer from another guide', () => {
  it('is taken over for an hour, unless it ended that guide', () => {
    open('node-down').answer({ 'check:ping': 'answers' });
    expect(open().view.values).toEqual({});
    open('node-down').answer({ 'check:ping': 'pass' });
    wait(0.9);
    expect([open().view.values, open().isCarried('check:silent')]).toEqual([
      { 'check:silent': 'pass' },
      true,
    ]);
    wait(0.2);
    expect(open().view.values).toEqual({});
  });

  it('stays once the reader has acted on it, and can be taken back', () => {
    open('node-down').answer({ 'check:ping': 'pass' });
    open().answer({ size: '2' });
    wait(3);
    expect([open().view.values['check:silent'], open().isCarried('check:silent')]).toEqual(['pass', true]);
    open('node-down').answer({ 'check:ping': 'pass' });
    wait(0.1);
    open().answer({ 'check:silent': '' });
    expect(open().view.values).toEqual({ size: '2' });
  });

  it('about the cluster is the latest one, but does not replace the guide’s own', () => {
    open('twin').answer({ size: '3', release: '8' });
    wait(5);
    open().answer({ size: '2' });
    open('twin').answer({ size: '1' });
    expect(open().view.values).toEqual({ size: '2', release: '8' });
  });

  it('never passes a safeguard, so a node that has come back is noticed', () => {
    open('node-down').answer({ 'check:ping': 'pass' });
    open('twin').answer(ALL_ANSWERS);
    const guarded = SAMPLE.replace('guards="lower"', 'guards="lower" from="twin/off=pass"');
    const form = new NameForm(setupOf('sample', guarded), '/how-to/sample/');
    form.answer({ 'check:copy': 'pass' });
    expect([form.view.values['check:off'], hasVerdict(form)]).toEqual([undefined, false]);
    form.answer({ 'check:off': 'pass' });
    expect(hasVerdict(form)).toBe(true);
  });
});

it('asks a safeguard again after an hour, until its step is done', () => {
  open().answer(ALL_ANSWERS);
  wait(0.9);
  expect(hasVerdict(open())).toBe(true);
  wait(0.2);
  const form = open();
  expect([form.view.askedAgain, hasVerdict(form)]).toEqual([['check:off'], false]);
  form.answer({ 'check:off': 'pass', 'step:lower': 'done' });
  wait(5);
  expect(hasVerdict(open())).toBe(true);
});

it('asks a safeguard again after a step of another guide', () => {
  open().answer(ALL_ANSWERS);
  wait(0.1);
  open().answer({ 'step:disarm': 'done' });
  open('twin').answer({ size: '2' });
  expect(hasVerdict(open())).toBe(true);
  open('twin').answer({ 'step:lower': 'done' });
  expect(open().view.askedAgain).toEqual(['check:off']);
});

describe('for a second guest', () => {
  const FIRST = { ...ALL_ANSWERS, 'step:lower': 'done', 'step:start': 'done' };
  const { 'check:copy': _check, 'step:start': _step, ...FOR_ALL } = FIRST;

  it.each(['before', 'after'])('another id reopens what was answered for the first, named %s', (when) => {
    const form = open();
    if (when === 'before') form.enter('guest', '100');
    form.answer(FIRST);
    form.enter('guest', '100');
    form.answer();
    open('twin').enter('guest', '101');
    expect([open().view.values, hasVerdict(open())]).toEqual([{ ...FOR_ALL, guest: '101' }, false]);
    form.enter('guest', 'VM 100');
    expect(form.view.values).toMatchObject(FIRST);
  });

  it('an id that is still being typed changes nothing', () => {
    const form = open();
    form.answer(FIRST);
    for (const typed of ['1', '100', '1005']) form.enter('guest', typed);
    expect(form.view.values).toMatchObject(FIRST);
  });

  it.each(['another id', 'the button'])('%s takes back an answer that resumed at its steps', (way) => {
    const form = open();
    form.answer({ guest: '100', 'check:silent': 'begun' });
    expect(form.view.values['check:silent']).toBe('begun');
    if (way === 'the button') form.repeatFor('guest');
    else form.enter('guest', '101');
    expect(form.view.values['check:silent']).toBeUndefined();
  });

  it('another id does not inherit the type, in any guide', () => {
    const form = open();
    form.answer({ guest: '210', type: 'ct' });
    expect(open('twin').type).toBe('ct');
    form.enter('guest', '105');
    expect([form.isMissing('qm'), open('twin').isMissing('qm')]).toEqual([true, true]);
    form.enter('type', 'vm');
    form.answer();
    expect(form.view.values).toEqual({ guest: '105', type: 'vm' });
  });

  it('an id from another tab reopens what was answered without one, which can be undone', () => {
    const form = open();
    form.answer(FIRST);
    const undo = form.prepareUndo();
    open('twin').enter('guest', '101');
    expect(open().view.values).toEqual({ ...FOR_ALL, guest: '101' });
    undo();
    expect(form.view.values).toEqual(FIRST);
  });

  it('a reader who names no guest reopens them with a button', () => {
    const form = open();
    form.answer({ ...FIRST, type: 'ct', job: '100-0', address: '192.0.2.1' });
    form.repeatFor('guest');
    expect(form.view.values).toEqual({ ...FOR_ALL, address: '192.0.2.1' });
  });
});

it('for the next node, keeps only the answers about the cluster', () => {
  const form = open();
  form.answer({ ...ALL_ANSWERS, 'step:lower': 'done', guest: '100', type: 'ct' });
  form.startOver({ address: '192.0.2.2' });
  expect(form.view.values).toEqual({ size: '2', qdevice: 'yes', release: '9.2', address: '192.0.2.2' });
});

describe('a plan', () => {
  function remembered(guest: string) {
    const form = open('build');
    form.enter('guest', guest);
    form.remember(true);
    return form;
  }
  const inNewTab = () => useTab() && open('build').view.values;

  it('stays in its tab and out of the incident, unless it is remembered', () => {
    open('build').enter('guest', '100');
    expect([open('build').view.values, open().view.values, device.items.size]).toEqual([
      { guest: '100' },
      {},
      0,
    ]);
    expect(inNewTab()).toEqual({});
  });

  it('saves later edits, valid or not, and never expires', () => {
    const form = remembered('100');
    form.enter('address', '127.0.0.1');
    form.answer({ 'step:lower': 'done' });
    wait(24 * 30);
    useTab();
    open('build').answer({ 'step:start': 'done' });
    open().startAgain();
    expect(inNewTab()).toEqual({
      guest: '100',
      address: '127.0.0.1',
      'step:lower': 'done',
      'step:start': 'done',
    });
  });

  it('says when storage has filled up, and a reload keeps the newer entries', () => {
    const form = remembered('100');
    device.isFull = true;
    form.enter('guest', '101');
    expect([form.store.isUnsaved, open('build').view.values]).toEqual([true, { guest: '101' }]);
  });

  it('is not remembered if the device refuses it', () => {
    device.isFull = true;
    expect(remembered('100').store).toMatchObject({ isOnDevice: false, isUnsaved: true });
  });

  it('of its own stays in a tab when another tab remembers or replaces one', () => {
    const second = useTab();
    open('build').enter('guest', '200');
    const first = useTab();
    remembered('100');
    useTab(second);
    const form = open('build');
    expect([form.view.values, form.store.hasConflictingPlan]).toEqual([{ guest: '200' }, true]);
    form.remember(true);
    useTab(first);
    expect([open('build').view.values, open('build').store.isOnDevice]).toEqual([{ guest: '100' }, false]);
    expect(inNewTab()).toEqual({ guest: '200' });
  });

  it('that two tabs share gets the edits of both, and stays in each when it is taken off the device', () => {
    const first = useTab();
    const form = remembered('100');
    useTab();
    open('build').enter('address', '192.0.2.1');
    useTab(first);
    form.reload();
    form.remember(false);
    expect([open('build').view.values, device.items.size]).toEqual([
      { guest: '100', address: '192.0.2.1' },
      0,
    ]);
  });

  it('gets back what another tab has replaced, in both tabs', () => {
    const first = useTab();
    const form = remembered('100');
    const undo = form.prepareUndo();
    const second = useTab();
    open('build').enter('guest', '200');
    useTab(first);
    undo();
    useTab(second);
    expect([form.view.values.guest, open('build').view.values.guest]).toEqual(['100', '100']);
  });

  it('keeps its names when the reader starts again', () => {
    const form = remembered('100');
    form.answer({ size: '2' });
    const undo = form.prepareUndo();
    form.startAgain();
    expect(form.view.values).toEqual({ guest: '100' });
    undo();
    expect(form.view.values).toEqual({ guest: '100', size: '2' });
  });
});

describe('what earlier releases stored', () => {
  it('by position reaches the check or step that an author’s guide has there', () => {
    const tab = useTab();
    tab.items.set('quorate-kept /how-to/sample/ names', 'check%3A1=pass&step%3A1=done&size=2&check%3A6=pass');
    open();
    useTab();
    expect(open().view.values).toEqual({
      'check:off': 'pass',
      'step:lower': 'done',
      size: '2',
      'check:votes': 'pass',
    });
    expect(tab.items.size).toBe(0);
  });

  it('stays until it is saved anew, and never replaces a newer entry', () => {
    open().answer({ size: '3' });
    const tab = useTab();
    tab.items.set('quorate-kept /how-to/sample/ names', 'size=2&release=8');
    device.isFull = true;
    expect(open().view.values).toEqual({ size: '3', release: '8' });
    expect(tab.items.has('quorate-kept /how-to/sample/ names')).toBe(true);
  });

  it('for all guides returns to the plan that it was entered in, and is deleted with the incident', () => {
    const shared =
      'guest%3Aguest=900&guest%3Aguest+from=%2Fhow-to%2Fbuild%2F&size=2&size+from=%2Fhow-to%2Fother%2F';
    useTab().items.set('quorate-kept /how-to/ names', shared);
    expect(open('build').view.values.guest).toBe('900');
    const form = open();
    expect([form.view.values.size, form.isCarried('size')]).toEqual(['2', true]);
    form.startAgain();
    expect(open().view.values).toEqual({});
  });
});
