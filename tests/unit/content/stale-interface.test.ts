/**
 * No text relies on what the real web interface shows late: the quorum on the Summary page, which changes only when a
 * node joins or leaves, and the green arrows that a failed node's guests keep for five minutes. The count "Online"
 * at the top of that page has a green tick even if a node is down.
 */
import { expect, it } from 'vitest';
import { filesAndExamples } from '../support/doc-examples.ts';

const SUMMARY =
  /(Datacenter|Rechenzentrum) → (Summary|Übersicht)|datacenter’s summary|Übersicht des Rechenzentrums/i;
const SHOWS_RUNNING = /\btree\b[^.]*\bas running|\bBaum\b[^.]*\bals laufend/;
const GREEN_ARROW = /green arrow|grüne[nr]? Pfeil/;

/** Each place with the warning that its paragraph must contain. */
const RULES = [
  [SUMMARY, /out of date|veraltet/],
  [/<Ui>Online<\/Ui>/, /Scroll/],
  [SHOWS_RUNNING, /green tick|grünem Haken/],
  [GREEN_ARROW, /five minutes|fünf Minuten|means nothing|bedeutet nichts/],
] as const;

const isUnguarded = (paragraph: string): boolean =>
  RULES.some(([place, warning]) => place.test(paragraph) && !warning.test(paragraph));

it.each([
  '<Ui>Datacenter → Summary</Ui> shows it at the top.',
  '<Ui>Rechenzentrum → Übersicht</Ui> zeigt dann Quorum.',
  'Look for “Quorate”, in the datacenter’s summary or in `pvecm status`.',
  'Look at the column <Ui>Online</Ui>.',
  'Allow up to five minutes, until the tree shows them as running.',
  'Der Baum zeigt jeden Gast, den Sie brauchen, als laufend.',
  'Wait for the green arrow.',
])('reports "%s"', (paragraph) => {
  expect(isUnguarded(paragraph)).toBe(true);
});

it('no page, exercise, question or interface text names one of them without its warning', () => {
  const found = filesAndExamples('{content,labs}/**/*.{mdx,yaml,json}')
    .filter(({ path }) => !/\b(released|retired)\b/.test(path))
    .flatMap(({ path, text }) =>
      text
        .split('\n')
        .filter(isUnguarded)
        .map((paragraph) => `${path}: ${paragraph}`),
    );
  expect(found).toEqual([]);
});
