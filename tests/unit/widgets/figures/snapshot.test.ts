import { describe, expect, it } from 'vitest';
import { FIGURES } from '#widgets/figures/snapshot/SnapshotFigures.tsx';
import { transfersIn } from '#widgets/figures/snapshot/transfers.ts';
import { openShell } from '../../support/shell.ts';
import { frameOf, restAfter, textsIn } from './frames.ts';

const frameAfter = (figure, ...actions) => frameOf(figure, restAfter(figure, ...actions));
const shownAfter = (figure, ...actions) => textsIn(frameAfter(figure, ...actions));
const blocksIn = (texts) => texts.filter((text) => /^(€49|1–\d|PDF|#)/.test(text)).join(' ');

it.each([
  [['order'], '€49 1–5 1–6 PDF', false],
  [['order', 'finish'], '€49 1–6 PDF', true],
  [['order', 'cut'], '€49 1–5 PDF', false],
])('after %j, the pool holds %s, and the customer has a receipt: %s', (actions, blocks, hasReceipt) => {
  const texts = shownAfter(FIGURES.write, ...actions);
  expect([blocksIn(texts), texts.includes('6')]).toEqual([blocks, hasReceipt]);
});

describe('a snapshot', () => {
  it.each([
    [['snapshot'], '€49 1–5 1–6 PDF', '1 extra block', ['attack']],
    [['snapshot', 'attack'], '€49 #?&amp; 1–5 #?&amp; PDF #?&amp;', '3 extra blocks', ['rollback']],
    [['snapshot', 'attack', 'rollback'], '€49 1–5 PDF', '0 extra blocks', []],
  ])('after %j, leaves %s in the pool and holds %s', (actions, blocks, extra, next) => {
    const frame = frameAfter(FIGURES.snapshot, ...actions);
    expect(blocksIn(textsIn(frame))).toBe(blocks);
    expect(textsIn(frame)).toContain(`Snapshot: ${extra}`);
    expect(frame.handles.map(({ action }) => action)).toEqual(next);
  });

  it('takes no space in its first state, and keeps one block in its second', () => {
    const [taken, kept] = FIGURES.snapshot.states.map((state) => textsIn(frameOf(FIGURES.snapshot, state)));
    expect(taken).toContain('Snapshot: 0 extra blocks');
    expect(kept).toContain('Snapshot: 1 extra block');
  });

  it('loses the later order in a rollback, as in the simulator', () => {
    expect(frameAfter(FIGURES.snapshot, 'snapshot', 'attack', 'rollback').result).toContain(
      'order 6 is missing',
    );
    openShell(
      'pair',
    ).play(`PMX1# zpool create tank mirror sda sdb; echo 1-5 > /tank/orders; zfs snapshot tank@before
      PMX1# echo 1-6 > /tank/orders; echo encrypted > /tank/orders
      PMX1# zfs rollback tank@before; cat /tank/orders
      => 1-5`);
  });
});

describe('sending at 1 Gbit/s, which is 8 s per GB', () => {
  const plain = (texts) => texts.map((text) => text.replaceAll('\u00a0', ' '));

  it.each([
    [['send'], []],
    [
      ['send', 'wait', 'send'],
      ['Changes: 2.5 GB', '0:20 min'],
    ],
    [
      ['send', 'wait', 'wait', 'wait', 'wait', 'send'],
      ['Changes: 10 GB', '1:20 min'],
    ],
    [
      ['send', 'wait', 'wait', 'send', 'wait', 'send'],
      ['Changes: 2.5 GB', '0:20 min'],
    ],
  ])('after %j, shows the first transfer and %j', (actions, latest) => {
    const texts = plain(shownAfter(FIGURES.send, ...actions));
    expect(texts.slice(texts.indexOf('up to date'))).toEqual([
      'up to date',
      'Everything: 500 GB',
      '66:40 min',
      ...latest,
    ]);
  });

  it('leaves PMX2 behind for up to an hour, and changes another square every five minutes', () => {
    const moment = restAfter(FIGURES.send, 'send', ...Array(12).fill('wait'));
    const frame = frameOf(FIGURES.send, moment);
    expect(new Set(transfersIn(moment).unsent).size).toBe(12);
    expect(textsIn(frame)).toContain('outdated');
    expect(frame.handles.map(({ action }) => action)).toEqual(['send']);
  });
});
