/** An attempt, and the help taken for it, survive in the learner record. */
import { describe, expect, it } from 'vitest';
import { caseNumberOf, parseCase } from '#course/drill/case-number.ts';
import { helpVerdict } from '#course/progress/help.ts';
import { solvedDrills } from '#course/progress/learning-path.ts';
import { drawCase, endangeredCase, unfinishedCase } from '#widgets/activities/drill/cases.ts';
import { courseTicketStore, TicketWork } from '#widgets/activities/drill/ticket-work.ts';
import { ProgressStore } from '#widgets/ui/progress/store.ts';
import { openScene } from '#widgets/workbench/scene/page-scenes.ts';
import { quickSave } from '#widgets/workbench/scene/quick-save.ts';
import { caseOf, incidentFor, TICKETS } from './play.ts';

const ID = 'space-2';
const KEY = `drill:${ID}`;
const { ticket, number } = caseOf(ID);

/** Each visit is a new page on the same storage. It opens and saves as `useExercise` does. */
function browser() {
  let stored: string | null = null;
  const write = (text: string) => {
    stored = text;
    return true;
  };
  return async (variant = 1, incident = incidentFor(ID, variant)) => {
    const store = new ProgressStore(() => ({
      load: () => stored,
      save: write,
      subscribe: () => () => undefined,
    }));
    const scene = openScene('drill', { scenario: incident.start, lang: 'en' });
    const work = new TicketWork(caseOf(ID, variant).number, incident, scene, courseTicketStore(store, ID));
    scene.onTakeBack((kind) => work.count(kind));
    const run = work.read()?.run;
    await (run === undefined ? scene.wake() : scene.open(run));
    work.opened();
    const save = () => {
      const fields = work.fields();
      if (fields) work.write({ run: quickSave(scene) ?? '', ...fields });
    };
    const type = (text: string) => {
      scene.apply({ kind: 'shell.line', session: incident.names.a, text });
      scene.advance(20_000);
      save();
    };
    const close = (answer?: string) => {
      work.close();
      save();
      if (answer !== undefined) work.answer(answer);
    };
    const solve = (answer = 'reservation') => {
      type(`zfs destroy ${incident.names.pool}/import`);
      close(answer);
      return store.get('drills', ID);
    };
    return { store, scene, work, type, save, close, solve };
  };
}

type Page = Awaited<ReturnType<ReturnType<typeof browser>>>;

describe('the work on a ticket', () => {
  it('continues with its run and hints, asks for the cause, and shows its debrief again', async () => {
    const visit = browser();
    const first = await visit();
    first.type(`zfs destroy ${incidentFor(ID).names.pool}/import`);
    first.work.showHint();
    first.save();

    const second = await visit();
    expect(second.work.hints.value).toBe(1);
    second.close();
    second.type(`qm stop ${incidentFor(ID).names.vm}`);
    expect(second.store.get('drills', ID)).toBeUndefined();

    const third = await visit();
    expect(unfinishedCase(third.store.record, ticket)?.number).toBe(number);
    const endangeredBy = (opened) =>
      endangeredCase(third.store.record, parseCase(TICKETS, String(opened)))?.number;
    const others = ticket.drills.map((drill) => caseNumberOf(TICKETS, drill, 77));
    expect([number, ...others].map(endangeredBy)).toEqual([undefined, ...others.map(() => number)]);
    expect(third.work.closing.value?.isAsking).toBe(true);
    third.work.answer('quota');
    third.work.answer('reservation');
    expect(third.store.get('drills', ID)).toMatchObject({
      isSolved: true,
      isHarmless: true,
      isCauseRight: false,
      isUnaided: false,
    });

    const fourth = await visit();
    expect(fourth.work.closing.value).toMatchObject({
      isAsking: false,
      answer: 'quota',
      help: { hints: 1, solutions: 0 },
      debrief: { isRestored: true, harms: [] },
    });
    expect(unfinishedCase(fourth.store.record, ticket)).toBeUndefined();
    expect(parseCase(TICKETS, String(drawCase(fourth.store.record, [ticket])))?.drillId).toBe('space-1');

    await fourth.work.restart();
    fourth.close('');
    expect(fourth.work.closing.value?.debrief.isRestored).toBe(false);
    expect(fourth.store.get('drills', ID)?.isSolved).toBe(true);
  });

  it('is stored as not solved after harm, and as solved after a harmless repeat', async () => {
    const { store, work, type, solve } = await browser()();
    type(`zfs destroy -r ${incidentFor(ID).names.pool}/archive`);
    expect(solve()).toMatchObject({ isSolved: false, isHarmless: false });
    expect(work.closing.value?.debrief.result).toBe('harmed');
    expect(solvedDrills(store.record)).toBe(0);
    await work.restart();
    expect(solve()).toMatchObject({ isSolved: true, isHarmless: true });
    expect(solvedDrills(store.record)).toBe(1);
  });

  it('leaves a stored result that is solved with harm as it is', async () => {
    const { store, type, solve } = await browser()();
    store.set('drills', ID, { isSolved: true, isHarmless: false });
    type(`zfs destroy -r ${incidentFor(ID).names.pool}/archive`);
    expect(solve()).toEqual({ isSolved: true, isHarmless: false });
  });

  it('counts as unaided after a reload and after only viewing another case', async () => {
    const visit = browser();
    await visit(2);
    (await visit()).type('zfs list');
    expect((await visit()).solve()).toMatchObject({ isSolved: true, isUnaided: true, isCauseRight: true });
  });

  const HELP: Record<string, (page: Page) => unknown> = {
    hints: ({ work }) => work.showHint(),
    undos: ({ type, scene }) => [type('zfs list'), scene.undo()],
    resets: ({ type, work }) => [type('zfs list'), work.restart()][1],
    solutions: ({ close, work }) => [close(''), work.restart()][1],
  };

  it.each(Object.entries(HELP))(
    'remembers %s after a reset, a reload and in another case',
    async (kind, take) => {
      for (const variant of [1, 2]) {
        const visit = browser();
        const first = await visit();
        await take(first);
        await first.work.restart();
        const next = await visit(variant);
        const isUnaided = kind === 'undos' || kind === 'resets';
        expect(next.solve()).toMatchObject({ isSolved: true, isUnaided });
        expect(next.work.closing.value?.help).toMatchObject({ [kind]: 1 });
      }
    },
  );

  it.each([
    ['an unfinished case', ({ type }: Page) => type('zfs list')],
    ['the question for the cause', ({ close }: Page) => close()],
  ])('counts leaving %s for another case as a reset, which is no help', async (_, leave) => {
    const visit = browser();
    leave(await visit());
    const next = await visit(2);
    expect(next.solve()?.isUnaided).toBe(true);
    expect(next.work.closing.value?.help.resets).toBe(1);
  });

  it('marks a compressed attempt from a released version as neither aided nor unaided', async () => {
    const visit = browser();
    const { store, scene, type } = await visit();
    type('zfs list');
    store.set('runs', KEY, { case: String(number), run: scene.save() ?? '', hints: '0' });
    (await visit()).type('zpool list');
    const last = await visit();
    expect(last.scene.canUndo.value).toBe(true);
    expect(last.solve()).not.toHaveProperty('isUnaided');
    expect(helpVerdict(last.work.closing.value?.help ?? {})).toBe('unknown');
  });

  it('marks only a solved attempt as passed, so that an import can keep it', async () => {
    const [solved, givenUp] = [await browser()(), await browser()()];
    solved.solve();
    givenUp.close('reservation');
    expect([solved, givenUp].map(({ work }) => work.saved().passed)).toEqual(['1', undefined]);
  });

  it('opens the fresh incident when the saved run is damaged', async () => {
    const visit = browser();
    (await visit()).store.set('runs', KEY, {
      case: String(number),
      run: '2-cut',
      hints: 'many',
      result: 'closed',
    });
    const { work, scene } = await visit();
    expect(scene.notice.value?.code).toBe('damaged');
    expect(work.closing.value).toBeUndefined();
    expect(work.hints.value).toBe(0);
  });

  /** The drill as an earlier version had it: without a fault, as far as today's simulator is concerned. */
  const earlier = { ...incidentFor(ID), start: { ...incidentFor(ID).start, setup: ['@ advance 3m'] } };

  it('starts again with a notice, earns nothing and stays readable, when the setup has changed since', async () => {
    const visit = browser();
    const old = await visit(1, earlier);
    old.work.showHint();
    old.type('zfs list');

    const { work, store, scene, close } = await visit();
    expect(work.outdated.value).toBe('unfinished');
    expect(work.hints.value).toBe(0);
    expect(scene.canUndo.value).toBe(false);
    close('');
    expect(store.get('drills', ID)?.isSolved).toBe(false);
    const later = await visit();
    expect(later.work.outdated.value).toBeUndefined();
    await later.work.restart();
    expect(later.work.earlier).toMatchObject({ hints: '1', run: expect.stringContaining('zfs list') });
  });

  it('keeps the result of a finished attempt whose setup has changed', async () => {
    const visit = browser();
    (await visit(1, earlier)).close('');

    const { work, store } = await visit();
    expect(work.outdated.value).toBe('finished');
    expect(work.closing.value).toBeUndefined();
    await work.restart();
    expect(work.outdated.value).toBeUndefined();
    expect(store.get('drills', ID)?.isSolved).toBe(true);
  });
});
