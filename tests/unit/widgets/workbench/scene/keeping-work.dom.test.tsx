import { act, fireEvent, render } from '@testing-library/preact/pure';
import { expect, it, vi } from 'vitest';
import { encodePlainRun } from '../../../../../src/course/run/saved-run.ts';
import { writePart } from '../../../../../src/widgets/ui/frame/address.ts';
import { savedFields, savePart } from '../../../../../src/widgets/ui/frame/saved-part.ts';
import { SceneNotice } from '../../../../../src/widgets/workbench/scene/SceneNotice.tsx';
import { useExercise } from '../../../../../src/widgets/workbench/useExercise.ts';
import { useResetConfirmation } from '../../../../../src/widgets/workbench/useResetConfirmation.tsx';
import { playFrames } from '../../../support/dom.ts';
import { inLanguage } from '../../../support/language.ts';
import { toyScene } from './toy-scene.ts';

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
  const { ask, dialog } = useResetConfirmation(scene);
  return (
    <>
      <SceneNotice scene={scene} />
      <button type="button" onClick={() => ask(() => scene.reset())}>
        Reset
      </button>
      {dialog}
    </>
  );
}

async function open(name, props = {}) {
  const scene = toyScene();
  const page = render(inLanguage('en', <Page scene={scene} name={name} {...props} />));
  await act(() => scene.wake());
  const press = (label) => act(() => void fireEvent.click(page.getByText(label)));
  const type = () => {
    act(() => scene.apply(COUNT));
    playFrames(300);
  };
  return { scene, page, press, type };
}

it.each([
  ['opens in part', runOf([COUNT, { kind: 'toy.fly' }, COUNT])],
  ['is over a limit', runOf([COUNT], 91 * 86_400_000)],
  ['comes from a newer version', '99-abc'],
])('a saved run that %s stays until the learner replaces it', async (name, run) => {
  savePart(name, { run });
  const { scene, page, press, type } = await open(name);
  expect(scene.hasWork).toBe(true);
  type();
  expect(savedFields(name)).toEqual({ run });
  expect(page.getByRole('status').textContent).toContain('Your earlier work is still saved.');
  press('Replace the saved run');
  playFrames(300);
  expect(savedFields(name).run).not.toBe(run);
  expect(page.getByRole('status').textContent).toBe('');
});

it('work on a linked lab replaces the saved attempt only once it has come as far', async () => {
  const own = { run: runOf([COUNT, COUNT]), marks: 'b.1-0~c.2-0' };
  savePart('lab', own);
  writePart('lab', { run: runOf([COUNT]) });
  let marks = 'b.1-0';
  const { type } = await open('lab', { store: 'own', fields: () => ({ marks }) });
  type();
  expect(savedFields('lab')).toEqual(own);
  marks = 'b.1-0~c.3-0';
  type();
  expect(savedFields('lab').marks).toBe(marks);
});

it('Reset asks only if there is work, also if the run is rewound to its start', async () => {
  const { scene, page, press, type } = await open('reset');
  press('Reset');
  expect(scene.runs.value).toBe(2);
  act(() => scene.advance(1000));
  type();
  act(() => scene.rewindTo(0));
  const answer = async (label) => {
    press('Reset');
    await vi.waitFor(() => page.getByText(label));
    playFrames(100);
    press(label);
  };
  await answer('Cancel');
  expect(scene.run.entries).toHaveLength(1);
  await answer('Discard and start again');
  expect(scene.run.entries).toHaveLength(0);
});
