/** An attempt survives in the learner record. */
import { expect, it } from 'vitest';
import { caseNumberOf, parseCase } from '../../../src/course/drill/case-number.ts';
import { Attempt } from '../../../src/widgets/activities/drill/attempt.ts';
import { drawCase, openCase } from '../../../src/widgets/activities/drill/cases.ts';
import { RecordStore } from '../../../src/widgets/ui/record/store.ts';
import { openScene } from '../../../src/widgets/workbench/scene/page-scenes.ts';
import { loadIncident } from './play.ts';

const ID = 'space-2';
const drillCase = parseCase(String(caseNumberOf(ID, 1)));
const incident = await loadIncident(ID, 1);
const FIX = `zfs destroy ${incident.names.pool}/import`;

/** Each visit is a new page on the same storage. */
function browser() {
  let stored: string | null = null;
  const save = (text: string) => {
    stored = text;
    return true;
  };
  return async (current = incident) => {
    if (!drillCase) throw new Error('No case.');
    const store = new RecordStore(() => ({ load: () => stored, save, subscribe: () => () => undefined }));
    const scene = openScene('drill', { scenario: current.start, lang: 'en' });
    const attempt = new Attempt(drillCase, current, scene, store);
    await attempt.open();
    const type = (text: string) => {
      scene.apply({ kind: 'shell.line', session: incident.names.a, text });
      scene.advance(20_000);
    };
    return { store, scene, attempt, type };
  };
}

it('continues with its run and hints, and shows its debrief again once closed', async () => {
  const visit = browser();
  const first = await visit();
  first.attempt.save();
  expect(openCase(first.store.record, [ID])).toBeUndefined();
  first.type(FIX);
  first.attempt.showHint();

  const second = await visit();
  expect(openCase(second.store.record, [ID])?.number).toBe(drillCase?.number);
  expect(second.attempt.hints.value).toBe(1);
  second.attempt.close();
  expect(second.store.get('drills', ID)).toMatchObject({ isSolved: true, isHarmless: true });
  second.type(`qm stop ${incident.names.vm}`);
  second.attempt.save();

  const third = await visit();
  expect(third.attempt.debrief.value).toEqual(second.attempt.debrief.value);
  expect(openCase(third.store.record, [ID])).toBeUndefined();
  expect(parseCase(String(drawCase(third.store.record, ['space-1', ID])))?.drillId).toBe('space-1');

  await third.attempt.restart();
  third.attempt.close();
  expect(third.attempt.debrief.value?.isRestored).toBe(false);
  expect(third.store.get('drills', ID)?.isSolved).toBe(true);
}, 30_000);

it('opens the fresh incident when the saved run is damaged, and does not overwrite it', async () => {
  const visit = browser();
  const damaged = { case: String(drillCase?.number), run: '2-cut', hints: 'many', result: 'closed' };
  (await visit()).store.set('runs', `drill:${ID}`, damaged);
  const { attempt, scene, store } = await visit();
  attempt.save();
  expect(scene.notice.value?.code).toBe('damaged');
  expect(attempt.debrief.value).toBeUndefined();
  expect(attempt.hints.value).toBe(0);
  expect(store.get('runs', `drill:${ID}`)).toEqual(damaged);
}, 30_000);

/** The drill as an earlier version had it: without a fault, as far as today's simulator is concerned. */
const earlier = { ...incident, start: { ...incident.start, setup: ['@ advance 3m'] } };

it('starts again with a notice, and earns nothing, when the setup has changed since', async () => {
  const visit = browser();
  const old = await visit(earlier);
  old.type('zfs list');
  old.attempt.showHint();

  const { attempt, store, scene } = await visit();
  expect(attempt.outdated.value).toBe('unfinished');
  expect(attempt.hints.value).toBe(0);
  expect(scene.canUndo.value).toBe(false);
  attempt.close();
  expect(store.get('drills', ID)?.isSolved).toBe(false);
  expect((await visit()).attempt.outdated.value).toBeUndefined();
}, 30_000);

it('keeps the result of a finished attempt whose setup has changed', async () => {
  const visit = browser();
  (await visit(earlier)).attempt.close();

  const { attempt, store } = await visit();
  expect(attempt.outdated.value).toBe('finished');
  expect(attempt.debrief.value).toBeUndefined();
  await attempt.restart();
  expect(attempt.outdated.value).toBeUndefined();
  expect(store.get('drills', ID)?.isSolved).toBe(true);
}, 30_000);

it('does not take a compressed run with the same setup for an outdated one', async () => {
  const visit = browser();
  const { store, scene, type } = await visit();
  type(FIX);
  store.set('runs', `drill:${ID}`, { case: String(drillCase?.number), run: scene.save() ?? '' });
  expect((await visit()).scene.canUndo.value).toBe(true);
}, 30_000);
