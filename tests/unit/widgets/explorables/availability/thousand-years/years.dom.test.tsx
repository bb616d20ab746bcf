import { act } from '@testing-library/preact/pure';
import { expect, it, vi } from 'vitest';
import { architectures } from '#course/three-architectures/architectures.ts';
import Years from '#widgets/explorables/availability/thousand-years/Years.tsx';
import { press } from '../../../../support/dom.ts';
import { expectShown, open, tick } from '../../widget-page.ts';

it('asks the worker for the chosen years, and sums up its results', async () => {
  const worker = Object.assign(new EventTarget(), { postMessage: vi.fn(), terminate() {} });
  vi.stubGlobal('Worker', new Proxy(class {}, { construct: () => worker }));
  const receive = (data) => act(() => void worker.dispatchEvent(new MessageEvent('message', { data })));
  open(<Years lang="en" />);
  tick(/^50$/);
  press('About 7 in 10');
  press('Simulate 50 years');
  await vi.waitFor(() => expect(worker.postMessage).toHaveBeenCalled());
  expect(worker.postMessage.mock.lastCall[0]).toMatchObject({ name: 'years', request: { years: 50 } });

  for (const architecture of architectures)
    for (const downtimes of [Array(35).fill(0), Array(15).fill(0.05)])
      receive({ isDone: false, part: { architecture, downtimes } });
  receive({ isDone: true });
  expectShown('The ZFS dual node had no outage in 35 of 50 years');
  expectShown('You guessed right.');
  const counts = [...[...document.querySelectorAll('table')][1].querySelectorAll('tbody tr:nth-child(2) td')];
  expect(counts.map(({ textContent }) => Number(textContent))).toEqual([35, 15, 0, 0, 0]);
  expect(document.querySelector('progress')).toBeNull();
});
