import { expect, it } from 'vitest';
import { answeredSpans } from '#simulator/guests/client-reach.ts';

const cable = (atMs, state) => ({
  type: 'hardware.cable',
  host: 'a',
  atMs,
  data: { network: 'lan', cable: state },
});

it('follows events that are appended, and those that replace a rolled-back end', () => {
  const events = [];
  const guests = { clientNetwork: 'lan', answering: { 100: [{ host: 'a', sinceMs: 0 }] } };
  const ends = () =>
    answeredSpans({ guests, events, hardware: { networks: { lan: { switch: 'lan' } } } }, '100').map(
      ({ untilAtMs }) => untilAtMs,
    );
  expect(ends()).toEqual([undefined]);
  events.push(cable(10, 'unplugged'));
  expect(ends()).toEqual([10]);
  events.push(cable(20, 'plugged'));
  expect(ends()).toEqual([10, undefined]);
  events.splice(0, 2, cable(5, 'plugged'), cable(30, 'unplugged'));
  expect(ends()).toEqual([30]);
});
