/** The drawing of a guide, on markup with the classes that the components give. */
import { beforeEach, expect, it, vi } from 'vitest';
import { withVerify } from '#course/how-to/outline.ts';
import { guideState } from '#course/how-to/state.ts';
import { drawNames } from '#site/how-to/entries/draw.ts';
import { NameForm } from '#site/how-to/entries/form.ts';
import { guideDrawer, partAt } from '#site/how-to/page/draw.ts';
import { goToField } from '#site/how-to/page/go-to-field.ts';
import { drawEarlier, watchStorage } from '#site/how-to/page/notices.ts';
import { showNext } from '#site/how-to/page/show-next.ts';
import { ALL_ANSWERS, setupOf } from '../../course/how-to/sample-page.ts';

vi.hoisted(() => {
  document.documentElement.lang = 'en';
});

const setup = { ...setupOf('sample'), sections: { probes: 'checks', closing: 'closing' } };
const keyOf = (name: string) =>
  withVerify(setup.instructions).find((one) => (one.verdict ?? one.condition) === name).key;

function markup(one): string {
  const { key, kind } = one;
  const body = (one.body ?? one.probes).map(markup).join('');
  const change = '<button class="guide-change"></button>';
  if (kind === 'verify') return `<div class="guide-verify">${body}</div>`;
  if (kind === 'ask')
    return `<div class="guide-item guide-check" data-part="${key}"><h3>${key}</h3><p class="guide-again" hidden></p>
      <p class="guide-said"><span data-said="pass" hidden>Passed ${key}.</span><small class="guide-subject" hidden></small><small class="guide-carried" hidden></small>${change}</p></div>`;
  if (kind === 'step')
    return `<div class="guide-item guide-step" data-part="${key}"><h3>${key}</h3>${body}<p class="guide-said">${change}</p></div>`;
  if (kind === 'stop' || 'verdict' in one)
    return `<div class="guide-verdict" data-part="${key}" hidden="until-found"><p>Do this.</p></div>`;
  return `<details data-part="${key}">${body}</details>`;
}

function open(page = setup) {
  document.body.innerHTML = `<div class="sl-markdown-content">
    <div class="guide-earlier" hidden><p></p><small></small><button class="guide-continue"></button></div>
    <div class="guide-alert"><p></p><button class="guide-to-field" hidden></button><button class="guide-close" hidden></button></div>
    ${setup.instructions.map(markup).join('')}
    <p id="prose"></p><p id="guard" data-guard="check:off" hidden></p>
    <p id="confirm" data-confirms="qdevice" data-option="yes" hidden></p>
    <div class="guide-cases"><p class="guide-pending"></p></div>
    <div><h2 id="closing"></h2></div><p class="names-status"></p>
    <div class="name-field" data-field="guest"><label>ID</label><input class="input" id="guest" name="guest"><code class="name-value"></code></div>
    <code data-template="qm start {guest}"><var data-name="guest"></var></code><var data-name="address"></var></div>`;
  const form = new NameForm(page, '/how-to/sample/');
  const unfolded = { showsAll: false, probes: new Set<string>() };
  const draw = guideDrawer(form, unfolded);
  const state = () => guideState(setup, form.view.values);
  form.subscribe(() => draw(state()));
  form.subscribe(() => drawNames(form));
  return { form, unfolded, state };
}

const isShown = (selector: string) => !document.querySelector(selector).closest('[hidden]');
const showsPart = (key: string) => isShown(`[data-part="${key}"]`);
const textOf = (selector: string) => document.querySelector(selector).textContent;

function changesBy(action: () => void) {
  const observer = new MutationObserver(() => undefined);
  observer.observe(document.body, { subtree: true, childList: true, attributes: true, characterData: true });
  action();
  return observer.takeRecords();
}

beforeEach(() => {
  localStorage.clear();
  sessionStorage.clear();
});

it('shows the verdict and the steps of the answers, and all cases on request', () => {
  const { form, unfolded } = open();
  expect([showsPart(keyOf('with')), isShown('.guide-pending'), isShown('#guard')]).toEqual([
    false,
    true,
    true,
  ]);
  form.answer({ ...ALL_ANSWERS, release: '8' });
  const parts = [keyOf('with'), keyOf('without'), 'step:disarm', 'step:lower'];
  expect(parts.map(showsPart)).toEqual([true, false, false, true]);
  expect(['.guide-pending', '#guard', '#confirm'].map(isShown)).toEqual([false, false, true]);
  expect([partAt(keyOf('two-nodes')).open, partAt(keyOf('qdevice repaired')).open]).toEqual([true, false]);
  unfolded.showsAll = true;
  form.answer({ 'step:disarm': 'done', qdevice: 'no' });
  expect(parts.map(showsPart)).toEqual([true, true, true, true]);
  expect([partAt('step:disarm').dataset.state, isShown('#confirm')]).toEqual(['done', false]);
});

it('hides the text below a Stop up to the closing section, and brings it back', () => {
  const { form } = open();
  form.answer({ size: '2', qdevice: 'broken' });
  expect(['#prose', '.guide-cases', '#closing'].map(isShown)).toEqual([false, true, true]);
  expect([keyOf('broken'), 'release'].map(showsPart)).toEqual([true, false]);
  form.answer({ qdevice: '' });
  expect([isShown('#prose'), showsPart(keyOf('broken')), showsPart('release')]).toEqual([true, false, true]);
});

it('leaves out other verdicts on paper only while the reader sees their own case', () => {
  const { form, unfolded } = open();
  const isOwnCase = () => document.documentElement.hasAttribute('data-own-case');
  expect(isOwnCase()).toBe(false);
  form.answer({ size: '3' });
  expect(isOwnCase()).toBe(true);
  unfolded.showsAll = true;
  form.reload();
  expect(isOwnCase()).toBe(false);
});

it('writes only what has changed', () => {
  const { form } = open();
  form.answer({ ...ALL_ANSWERS, guest: '100' });
  expect(changesBy(() => form.reload())).toEqual([]);
  expect(changesBy(() => form.answer({ 'step:lower': 'done' }))).toHaveLength(1);
  const changed = changesBy(() => form.enter('address', '192.0.2.1')).map(({ target }) => target);
  expect([...new Set(changed)]).toEqual([document.querySelector('var[data-name=address]')]);
});

it('says each tick, names the final check after the last, and moves the focus into the folded line', () => {
  const { form, state } = open();
  form.answer({ ...ALL_ANSWERS, qdevice: 'no' });
  const tick = (key: string) => {
    const before = state();
    form.answer({ [key]: 'done' });
    showNext(partAt(key), setup, before, state());
    expect(document.activeElement).toBe(partAt(key).querySelector('.guide-change'));
    return textOf('.names-status');
  };
  expect(tick('step:lower')).toBe('Done: step:lower. Next: step:start');
  expect(tick('step:start')).toBe('Done: step:start. Next: Verify');
});

it('lists the entries that are set aside, and says when a safeguard is asked again', () => {
  open().form.answer({ ...ALL_ANSWERS, guest: '105', 'step:start': 'done' });
  vi.setSystemTime(Date.now() + 24 * 3_600_000);
  const { form } = open();
  drawEarlier(form);
  expect(textOf('.guide-earlier small')).toMatch(/^ID: 105 · Passed check:silent · .* · Done: step:start$/);
  expect(isShown('.guide-continue')).toBe(true);
  form.continueEarlier();
  drawEarlier(form);
  expect(['.guide-earlier', '.guide-continue', '[data-part="check:off"] .guide-again'].map(isShown)).toEqual([
    true,
    false,
    true,
  ]);
});

it('names the guest beside an answer, and says why another guest reopens it', () => {
  const { form } = open();
  watchStorage(form);
  const [subject, again] = ['.guide-subject', '.guide-again'].map(
    (name) => `[data-part="check:copy"] ${name}`,
  );
  form.answer({ ...ALL_ANSWERS, guest: 'VM 105' });
  expect([isShown(subject), textOf(subject), isShown('[data-part="size"] .guide-subject')]).toEqual([
    true,
    'ID: 105',
    false,
  ]);
  form.enter('guest', '106');
  expect([partAt('check:copy').dataset.state, isShown(again)]).toEqual(['open', true]);
  for (const notice of [again, '.guide-alert p', '.guide-earlier p'])
    expect(textOf(notice)).toContain('another guest');
  form.enter('guest', '105');
  expect([isShown(again), textOf('.guide-alert p')]).toEqual([false, '']);
});

it('says which change has outdated a name, leads to its field, and leaves it out of the summaries', () => {
  const guest = { ...setup.rules.guest, belongsTo: ['address'] };
  const { form } = open({ ...setup, rules: { ...setup.rules, guest } });
  watchStorage(form);
  form.enter('address', '10.4.0.7');
  form.enter('guest', '105');
  form.answer(ALL_ANSWERS);
  form.enter('address', '10.4.0.8');
  const subject = '[data-part="check:copy"] .guide-subject';
  expect(textOf('.guide-alert p')).toMatch(/^“address” is no longer 10.4.0.7\. No command.*: ID\.$/);
  expect([textOf(subject), textOf('.guide-to-field:not([hidden])')]).toEqual(['', 'Go to “ID”']);

  const fold = document.body.appendChild(document.createElement('details'));
  fold.append(document.querySelector('.name-field'));
  fold.setAttribute('hidden', 'until-found');
  goToField(document.querySelector('.guide-to-field').value, (part) => part.removeAttribute('hidden'));
  expect([fold.open, isShown('#guest'), document.activeElement.id]).toEqual([true, true, 'guest']);
  form.confirm('guest');
  expect([textOf(subject), isShown('.guide-to-field')]).toEqual(['ID: 105', false]);
});

it('does not call the verdict for the next guest outdated because of the steps for all guests', () => {
  const { form } = open();
  partAt(keyOf('with')).innerHTML = '<div data-verdict><p class="guide-label"></p></div>';
  form.answer(ALL_ANSWERS);
  form.answer({ 'step:lower': 'done' });
  expect(textOf('.guide-label')).toMatch(/^This was the situation when you began/);
  form.repeatFor('guest');
  form.answer({ 'check:copy': 'pass' });
  expect(textOf('.guide-label')).toBe('What to do now');
});

it('says when another tab has replaced an answer, and when a save fails', () => {
  const { form } = open();
  watchStorage(form);
  const inOtherTab = (answers: Record<string, string>) => {
    new NameForm(setup, '/how-to/sample/').answer(answers);
    dispatchEvent(new StorageEvent('storage', { key: 'quorate-incident' }));
  };
  inOtherTab({ size: '2' });
  expect([form.view.values.size, isShown('.guide-close')]).toEqual(['2', false]);
  inOtherTab({ size: '3' });
  expect(textOf('.guide-alert p')).toContain('another tab');
  vi.stubGlobal('localStorage', undefined);
  form.answer({ size: '1' });
  vi.unstubAllGlobals();
  expect([textOf('.guide-alert p'), isShown('.guide-close')]).toEqual([
    expect.stringContaining('refuses to save'),
    true,
  ]);
});
