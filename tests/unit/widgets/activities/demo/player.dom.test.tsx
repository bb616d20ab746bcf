import { fireEvent } from '@testing-library/preact/pure';
import { expect, it, vi } from 'vitest';
import { loadExercise } from '../../../../../src/site/exercises/index.ts';
import Demo from '../../../../../src/widgets/activities/demo/Demo.tsx';
import { outlineOf } from '../../../../../src/widgets/activities/demo/outline.ts';
import {
  fill,
  find,
  named,
  newName,
  openPage,
  press,
  spoken,
  textsOf,
  until,
  untilText,
} from '../../workbench/page.tsx';
import { untilStep } from './until-step.ts';

const { steps } = await loadExercise('live-demo', 'en');
const ids = steps.map(({ id }) => id);
const each = (ms: number) => steps.map(() => ms);
const TIMES = { type: each(40_000), click: each(40_000), result: each(5000) };

/** Opens the demo's own page, or with `part` a lesson's steps. `link` holds the fields of its address. */
function openDemo({ link = '', part = undefined as string[] | undefined } = {}): void {
  const name = newName();
  openPage(
    <Demo
      lang="en"
      scene={name}
      scenario="empty-pair"
      hosts={['PMX1', 'PMX2', 'zeuge']}
      outline={outlineOf(steps)}
      from={part ? ids.indexOf(part[0]) : 0}
      part={part}
      times={TIMES}
      layout={part ? 'embedded' : 'page'}
    />,
    { hash: link && `#?${name}=${link}` },
  );
}

const elapsedSeconds = () =>
  textsOf('.demo-time b')[0]
    .split(':')
    .reduce((sum, part) => 60 * sum + Number(part), 0);

it('announces the chosen version on its card, and shows the cluster of its first step', async () => {
  openDemo({ link: 'step:look-around,version:whole' });
  await untilStep('look-around', 'ready');
  await untilText('.demo-opening', /two empty servers.+about \d\d minutes/);
  await untilText('[data-node=PMX1]', 'PMX1');
  expect(textsOf('[data-node=PMX1]')[0]).not.toContain('2/2');
  await press('Short');
  await untilStep('two-of-two', 'ready');
  await untilText('.demo-opening', /First we build the cluster.+about \d minutes/);
  await untilText('[data-node=PMX1]', '2/2');
});

it('seeks by key, plays the failover at the chosen speed, and ends with the result', async () => {
  openDemo({ link: 'step:plug' });
  await untilStep('plug', 'ready');
  expect(textsOf('.term-log').join()).not.toContain('migrat');
  expect(find('.demo-result')).toBeNull();
  fireEvent.keyDown(find('[role=slider]'), { key: 'ArrowRight' });
  await untilStep('recovery', 'ready');
  expect(find('[role=slider]').getAttribute('aria-valuetext')).toBe(
    'Step 8 of 10, Failover, Fencing and recovery',
  );
  await until(() => expect(location.hash).toMatch(/step:recovery,form:type,version:short$/));

  await fill('.demo-speed', '2');
  await press('Run step');
  await press('Pause');
  const from = elapsedSeconds();
  await vi.advanceTimersByTimeAsync(2000);
  expect(elapsedSeconds()).toBe(from);
  await press('Play');
  await vi.advanceTimersByTimeAsync(4000);
  expect(elapsedSeconds() - from).toBeOneOf([8, 9]);

  // Play continues past the end of the step.
  await untilStep('boot', 'running');
  expect(spoken().join()).toMatch(/About \d+ seconds until the result/);
  expect(spoken().join()).not.toMatch(/ha-ma|exit code/);
  expect(find('[data-part="guest PMX2 100"]')).not.toBeNull();
  fireEvent.keyDown(find('[role=slider]'), { key: 'End' });
  await untilText('.demo-result', /^The shop is back after \d.min.+, and \d+.s of data are lost\.$/);
  expect(textsOf('.demo-play')).toEqual(['Play again']);
  expect(textsOf('.demo-time')[0]).toMatch(/^(\S+) \/ \1$/);
});

it('fills the window from its first use in a lesson, and ends with the lesson’s part', async () => {
  openDemo({ part: ids.slice(0, 2) });
  await untilStep(ids[0], 'ready');
  await press('Play the demo');
  expect(find('[data-full-size]')).not.toBeNull();
  fireEvent.keyDown(find('[role=slider]'), { key: 'End' });
  await untilStep(ids[1], 'done');
  await press('Back to the lesson');
  expect(document.activeElement).toBe(named('Play again'));
  expect(find('[data-full-size]')).toBeNull();
});

it('follows a link to a step outside the lesson’s part', async () => {
  openDemo({ part: ids.slice(0, 2), link: `step:${ids[2]}` });
  await untilStep(ids[2], 'ready');
  expect(textsOf('.demo-title')).toEqual([steps[2].title]);
});
