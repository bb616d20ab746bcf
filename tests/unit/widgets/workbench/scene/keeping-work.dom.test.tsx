import { act, render } from '@testing-library/preact/pure';
import { expect, it, vi } from 'vitest';
import { encodePlainRun } from '#course/run/saved-run.ts';
import { followAddress, writePart } from '#widgets/ui/frame/address.ts';
import { fragmentTo } from '#widgets/ui/frame/fragment.ts';
import { savedFields, savePart } from '#widgets/ui/frame/saved-part.ts';
import { SceneNotice } from '#widgets/workbench/scene/SceneNotice.tsx';
import { useExercise } from '#widgets/workbench/useExercise.ts';
import { playFrames, press } from '../../../support/dom.ts';
import { inLanguage } from '../../../support/language.ts';
import { toyScene } from './toy-scene.ts';

// The page listens only once, and a listener that is added during a test is removed after it.
followAddress();

const COUNT = { kind: 'toy.count', name: 'a' };
const runOf = (inputs, endMs = 1000) =>
  encodePlainRun({
    scenario: 'toy',
    seed: 7,
    endMs,
    entries: inputs.map((input, atMs) => ({ atMs, input })),
  });

function Page({ scene, name, store = 'page', fields }) {
  useExercise({ scene, name, store, fields });
  return <SceneNotice scene={scene} />;
}

async function open(name, props = {}) {
  const scene = toyScene();
  const ask = vi.fn(async () => false);
  scene.guard.ask = ask;
  const page = render(inLanguage('en', <Page scene={scene} name={name} {...props} />));
  await act(() => scene.wake());
  const type = () => {
    act(() => scene.apply(COUNT));
    playFrames(300);
  };
  return { scene, page, type, ask };
}

it.each([
  ['opens in part', runOf([COUNT, { kind: 'toy.fly' }, COUNT])],
  ['is over a limit', runOf([COUNT], 91 * 86_400_000)],
  ['comes from a newer version', '99-abc'],
])('a saved run that %s stays until the learner replaces it', async (name, run) => {
  savePart(name, { run });
  const { scene, page, type } = await open(name);
  expect(scene.guard.wouldLose()).toBe(true);
  type();
  expect(savedFields(name)).toEqual({ run });
  expect(page.getByRole('status').textContent).toContain('Your earlier work is still saved.');
  press('Replace the saved run');
  playFrames(300);
  expect(savedFields(name).run).not.toBe(run);
  expect(page.getByRole('status').textContent).toBe('');
});

const OTHER = { kind: 'toy.count', name: 'b' };
const settle = async () => {
  await act(() => vi.advanceTimersByTimeAsync(0));
  playFrames(300);
};

it.each([
  ['other work, if the learner agrees', [OTHER], true, 1],
  ['no other work, if the learner refuses', [OTHER], false, 1],
  ['the work that it continues, without a question', [COUNT], true, 0],
])('a linked lab that has come as far replaces %s', async (name, inputs, isReplaced, questions) => {
  const id = name.replaceAll(/\W/g, '');
  const own = { run: runOf(inputs), marks: 'b.1-0~c.2-0' };
  savePart(id, own);
  writePart(id, { run: runOf([COUNT]) });
  let marks = 'b.1-0';
  const { type, ask } = await open(id, { store: 'own', fields: () => ({ marks }) });
  ask.mockResolvedValue(isReplaced);
  type();
  expect([savedFields(id), ask.mock.calls]).toEqual([own, []]);
  marks = 'b.1-0~c.3-0';
  type();
  await settle();
  type();
  expect(savedFields(id).marks).toBe(isReplaced ? marks : own.marks);
  expect(ask).toHaveBeenCalledTimes(questions);
});

it('a link replaces typed work only if the learner agrees, and a heading never does', async () => {
  const { scene, type, ask } = await open('linked');
  const follow = async (hash) => {
    history.replaceState(null, '', hash);
    dispatchEvent(new HashChangeEvent('hashchange'));
    await settle();
    return scene.run.entries.map(({ input }) => input.name).join('');
  };
  const linkTo = (...inputs) => fragmentTo('linked', { run: runOf(inputs) });
  expect(await follow(linkTo(OTHER))).toBe('b');
  expect(await follow(linkTo(OTHER, OTHER))).toBe('bb');
  type();
  expect([await follow('#heading'), ask.mock.calls]).toEqual(['bba', []]);
  const address = location.hash;
  expect([await follow(linkTo(OTHER)), location.hash]).toEqual(['bba', address]);
  ask.mockResolvedValue(true);
  expect(await follow(linkTo(OTHER))).toBe('b');
  expect(ask.mock.calls).toEqual([['link'], ['link']]);
});
