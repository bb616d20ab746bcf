import { fireEvent } from '@testing-library/preact/pure';
import { expect, it, vi } from 'vitest';
import { loadExercise } from '#site/exercises/index.ts';
import Demo from '#widgets/activities/demo/Demo.tsx';
import { outlineOf } from '#widgets/activities/demo/outline.ts';
import { named } from '../../../support/dom.ts';
import {
  fill,
  find,
  newName,
  openPage,
  spoken,
  textsOf,
  until,
  untilText,
  waitAndPress,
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

const picture = () => find('.demo-picture svg')?.getAttribute('aria-label') ?? '';
const stage = () => find('.wb').getAttribute('data-stage');

it('opens the short version on the running shop, and the full one on the empty servers', async () => {
  openDemo();
  await untilStep('plug', 'ready');
  await untilText('.demo-opening', /Play · \d.min/);
  await until(() => expect(picture()).toMatch(/^PMX1, 3.3.votes, Shop; PMX2, 3.3.votes, Copy; QDevice$/));
  expect([stage(), ...textsOf('.demo-caption')]).toEqual([
    'picture',
    'This shop runs on the server PMX1. We pull its plug.',
  ]);
  await waitAndPress('Full');
  await untilStep('look-around', 'ready');
  await untilText('.demo-opening', /Play · \d\d.min/);
  await until(() => expect(picture()).toBe('PMX1; PMX2'));
});

it('gives the whole workbench to a viewer who takes over, and the stage back to the script', async () => {
  openDemo({ link: 'step:plug,phase:done' });
  await untilStep('plug', 'done');
  expect(stage()).toBe('both');
  expect(textsOf('.term-log mark')).toEqual(['Total votes: 2', 'Flags: Quorate Qdevice']);
  await waitAndPress('Take over');
  await until(() => expect(find('[data-part="guest PMX1 100"]')).not.toBeNull());
  expect([stage(), find('.demo-picture'), find('[data-pane=timeline]')?.tagName]).toEqual([
    null,
    null,
    expect.any(String),
  ]);
  await waitAndPress('Return to demo');
  await until(() => expect(stage()).toBe('both'));
});

it('seeks by key, plays the failover at the chosen speed, and then shows how it was built', async () => {
  openDemo({ link: 'step:plug' });
  await untilStep('plug', 'ready');
  expect(textsOf('.term-log').join()).not.toContain('migrat');
  expect(find('.demo-result')).toBeNull();
  fireEvent.keyDown(find('[role=slider]'), { key: 'ArrowRight' });
  await untilStep('recovery', 'ready');
  expect(find('[role=slider]').getAttribute('aria-valuetext')).toBe(
    'Step 2 of 10, Power cut, Wait for fencing',
  );
  await until(() => expect(location.hash).toMatch(/step:recovery,form:type,version:short$/));

  await fill('.demo-speed', '2');
  await waitAndPress('Run step');
  await waitAndPress('Pause');
  const from = elapsedSeconds();
  await vi.advanceTimersByTimeAsync(2000);
  expect(elapsedSeconds()).toBe(from);
  await waitAndPress('Play');
  await vi.advanceTimersByTimeAsync(4000);
  expect(elapsedSeconds() - from).toBeOneOf([8, 9]);

  // Play continues past the end of the step.
  await untilStep('boot', 'running');
  expect(spoken().join()).toMatch(/About \d+ seconds until the result/);
  expect(spoken().join()).not.toMatch(/ha-ma|exit code/);
  await until(() => expect(picture()).toMatch(/PMX1, No power, Old disk; PMX2, .+, Shop/));
  await untilStep('measure', 'done');
  await untilText(
    '.demo-result',
    /^The shop was closed for 3.min.42.s and lost the orders of the last 32.s\.$/,
  );
  expect(textsOf('.demo-phases')[0]).toMatch(/^Wait for fencing: 3.min Shop starts: 42.s$/);
  await untilStep('two-of-two', 'ready');
  await untilText('.demo-caption', /^How was this cluster built\?/);
  fireEvent.keyDown(find('[role=slider]'), { key: 'End' });
  await untilStep('arm', 'done');
  expect(textsOf('.demo-play')).toEqual(['Play again']);
  expect(textsOf('.demo-time')[0]).toMatch(/^(\S+) \/ \1$/);
});

it('fills the window from its first use in a lesson, and ends with the lesson’s part', async () => {
  openDemo({ part: ids.slice(0, 2) });
  await untilStep(ids[0], 'ready');
  fireEvent.click(find('.demo-opening button'));
  await untilStep(ids[0], 'running');
  expect(spoken().filter((words) => words.includes(steps[0].task))).toHaveLength(1);
  expect(find('[data-full-size]')).not.toBeNull();
  fireEvent.keyDown(find('[role=slider]'), { key: 'End' });
  await untilStep(ids[1], 'done');
  await waitAndPress('Back to the lesson');
  expect(document.activeElement).toBe(named('Play again'));
  expect(find('[data-full-size]')).toBeNull();
});

it('follows a link to a step outside the lesson’s part', async () => {
  openDemo({ part: ids.slice(0, 2), link: `step:${ids[2]}` });
  await untilStep(ids[2], 'ready');
  expect(textsOf('.demo-caption')).toEqual([steps[2].task]);
});
