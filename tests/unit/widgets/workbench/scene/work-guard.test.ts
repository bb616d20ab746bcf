import { expect, it, vi } from 'vitest';
import { yieldToPage } from '#widgets/workbench/scene/script-target.ts';
import { toyScene } from './toy-scene.ts';

const count = (name: string) => ({ kind: 'toy.count', name });

/** A scene with the inputs a, b and c, one second apart. */
async function setUp(isAgreed: boolean) {
  const scene = toyScene();
  const ask = vi.fn(async () => isAgreed);
  scene.guard.ask = ask;
  await scene.wake();
  for (const name of 'abc') {
    scene.advance(1000);
    scene.apply(count(name));
  }
  const inputs = () => scene.run.entries.map(({ input }) => input.name).join('');
  return { scene, ask, inputs };
}

const afterRewind = (act) => (scene) => {
  scene.rewindTo(1500);
  act(scene);
};

const CHANGES = [
  ['an input after a rewind', 'rewound', 'ax', afterRewind((scene) => scene.apply(count('x')))],
  ['Undo after a rewind', 'rewound', '', afterRewind((scene) => scene.undo())],
  ['continuing after a rewind', 'rewound', 'a', afterRewind((scene) => scene.continueHere(() => {}))],
  ['a return to a mark', 'experiments', 'a', (scene) => scene.returnTo({ position: 1, atMs: 1500 })],
  ['a reset', 'reset', '', (scene) => scene.reset()],
  ['a reset after a rewind', 'reset', '', afterRewind((scene) => scene.reset())],
  ['another start', 'reset', '', (scene) => scene.begin({ cluster: 'toy', seed: 8 })],
  ['another run', 'experiments', '', (scene) => scene.play({ ...scene.run, entries: [] })],
  ['a repeated start', 'experiments', '', (scene) => scene.retry()],
  ['a damaged link', 'link', '', (scene) => scene.open('rubbish')],
  ['a refused link', 'link', '', (scene) => scene.refuse('settings')],
];

it.each(CHANGES)('%s asks first, and changes nothing after a refusal', async (_, topic, left, change) => {
  for (const isAgreed of [false, true]) {
    const { scene, ask, inputs } = await setUp(isAgreed);
    const takenBack = vi.fn();
    scene.onTakeBack(takenBack);
    void change(scene);
    expect(inputs()).toBe('abc');
    await yieldToPage();
    expect([inputs(), ask.mock.calls]).toEqual([isAgreed ? left : 'abc', [[topic]]]);
    if (!isAgreed) expect(takenBack).not.toHaveBeenCalled();
  }
});

it('returns to the present after a refusal, and drops all inputs that were entered meanwhile', async () => {
  const { scene, ask, inputs } = await setUp(false);
  scene.rewindTo(0);
  for (const name of 'xy') scene.apply(count(name));
  await yieldToPage();
  expect([inputs(), scene.isInPast.value, ask.mock.calls.length]).toEqual(['abc', false, 1]);
  expect(scene.refusedInputs.value).toEqual([count('x'), count('y')]);
});

it('shows the present at once if that is needed during a question', async () => {
  const { scene, inputs } = await setUp(true);
  scene.rewindTo(0);
  scene.apply(count('x'));
  scene.returnToPresent();
  expect(scene.snapshot().entries).toHaveLength(3);
  await yieldToPage();
  expect(inputs()).toBe('abc');
});

it('asks nothing if only time, the last input or a script’s inputs go', async () => {
  const { scene, ask, inputs } = await setUp(false);
  scene.advance(5000);
  scene.rewindTo(4000);
  scene.apply(count('d'));
  scene.undo();
  const mark = scene.mark();
  scene.guard.asScript(() => scene.apply(count('s')));
  scene.returnTo(mark);
  await scene.play(scene.run);
  expect([inputs(), ask.mock.calls]).toEqual(['abc', []]);
});

it('asks once for an action and the change of the run in it, and again for later work', async () => {
  const { scene, ask, inputs } = await setUp(true);
  scene.guard.otherWork.add(() => true);
  await scene.guard.afterConsent({ topic: 'restart' }, () => scene.reset());
  expect([inputs(), ask.mock.calls]).toEqual(['', [['restart']]]);
  await scene.reset();
  expect(ask).toHaveBeenCalledTimes(2);
});

it('never asks in a window that follows another', async () => {
  const { scene: leader } = await setUp(true);
  const { scene, ask, inputs } = await setUp(false);
  await leader.begin({ cluster: 'toy', seed: 8 });
  leader.apply(count('x'));
  scene.follow(leader.shown);
  await yieldToPage();
  expect([inputs(), ask.mock.calls]).toEqual(['x', []]);
});
