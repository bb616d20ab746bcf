import { act } from '@testing-library/preact/pure';
import { expect, it, vi } from 'vitest';
import Cards from '../../../../src/widgets/study/cards/Cards.tsx';
import { choose, open, press, shown } from '../explorables/widget-page.ts';
import { prepareRecord, rereadRecord } from './record.ts';

prepareRecord();

const card = (term: string, part: string) => ({
  id: term,
  module: part,
  part,
  term,
  full: '',
  meaning: `Meaning ${term.length}`,
  isTwoWay: true,
  lesson: { id: 'L1.1', name: 'Quorum', href: '/' },
});
const CARDS = [card('node', 'clustering'), card('quorum', 'clustering'), card('zpool', 'zfs')];
const PARTS = ['clustering', 'zfs'].map((deck) => ({ deck, title: deck, modules: [] }));

async function openCards(): Promise<void> {
  rereadRecord();
  open(<Cards lang="de" cards={CARDS} parts={PARTS} />);
  await act(() => vi.advanceTimersByTimeAsync(0));
}

function grade(name: RegExp): void {
  act(() => document.querySelector<HTMLElement>('button.card-front').click());
  press(name);
}

it('brings a card back on its due date', async () => {
  vi.setSystemTime(new Date(2026, 11, 24, 20));
  await openCards();
  for (const _ of CARDS) grade(/Gut/);
  expect(shown('.quiz-score')).toContain('Für heute fertig');
  vi.setSystemTime(new Date(2026, 11, 25, 8));
  await openCards();
  expect(shown('.quiz-score')).toContain('Für heute fertig');
  vi.setSystemTime(new Date(2026, 11, 26, 8));
  await openCards();
  expect(shown('.cards')).toContain('(3 fällig');
  expect(shown('.card-front .card-term')).toBe('node');
});

it('asks only the cards of the chosen part', async () => {
  await openCards();
  choose(/Stapel|Karten/, 'zfs');
  expect(shown('.card-front .card-term')).toBe('zpool');
  grade(/Gut/);
  expect(shown('.quiz-score')).toContain('Für heute fertig');
});

it('can ask the explanation first, and makes all cards new again', async () => {
  await openCards();
  choose(/Vorder|zuerst/i, 'meaning');
  expect(shown('.card-front .card-meaning')).toBe('Meaning 4');
  press(/^Meaning/);
  expect(shown('.card-back .card-term')).toBe('node');
  press(/Gut/);
  expect(shown('.cards')).toContain('Heute noch 2 Karten');
  act(() => document.querySelector<HTMLElement>('details button').click());
  expect(shown('.quiz-notice')).toContain('gelöscht');
  await openCards();
  expect(shown('.cards')).toContain('Heute noch 3 Karten');
});
