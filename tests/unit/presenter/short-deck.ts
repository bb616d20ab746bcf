/** A custom deck with one slide of each kind. Tests present, print and export it in place of a long talk. */
import type { RecordedInput, RecordedStep } from '#course/demo/recording.ts';
import { type DeckSlide, serializeDeck } from '#presenter/custom/deck.ts';
import { SHARED_DRILL } from '../course/exercise/shared-files.ts';

export const MARKUP = '<img src=x onerror="document.title=1"><b>bold</b>';

/** A slide must not run its script. */
export const PICTURE =
  '<svg xmlns="http://www.w3.org/2000/svg" width="80" height="40" onload="top.document.title=1"><rect width="80" height="40"/></svg>';

const PICTURE_URL = `data:image/svg+xml;base64,${btoa(PICTURE)}`;

export const courseSlide = (id: string) => ({ kind: 'course', id, seconds: 60, reveal: false }) as const;

const ownSlide = (name: string) => ({ id: `slide-own-${name}`, seconds: 60, notes: `Notes on the ${name}` });

const step = (id: number, title: string, input: RecordedInput): RecordedStep => ({
  id,
  title,
  caption: MARKUP,
  actions: [{ afterMs: 0, input }],
  waitMs: 1000,
  keepsRunning: false,
  state: '',
});

const SLIDES: DeckSlide[] = [
  { ...ownSlide('title'), kind: 'title', title: 'Our cluster', subtitle: 'Day 1', speaker: '', date: '' },
  {
    ...ownSlide('text'),
    kind: 'text',
    title: 'Welcome',
    body: `- Run \`pvecm status\`\n  - on **each** node\n- ${MARKUP}\n\n![](network)\n\n![Plan](https://example.org/plan.png)`,
    reveal: true,
  },
  { ...courseSlide('slide-6'), notes: 'My own notes' },
  {
    ...ownSlide('demo'),
    kind: 'demo',
    title: 'Our demo',
    start: { cluster: 'pair' },
    hosts: ['PMX1', 'PMX2'],
    steps: [
      {
        ...step(0, 'Count the votes', { kind: 'shell.line', session: 'PMX1', text: 'pvecm status' }),
        highlight: 'Transport: knet',
        result: 'Corosync uses knet.',
      },
      step(1, 'Pull the plug', { kind: 'hardware.fault', fault: { kind: 'power-off', host: 'PMX2' } }),
    ],
  },
  { ...ownSlide('question'), kind: 'question', key: 'M1-Q1' },
  {
    ...ownSlide('exercise'),
    kind: 'exercise',
    title: 'Your turn',
    body: 'Restore the quorum.',
    exercise: { kind: 'own', file: SHARED_DRILL },
  },
  {
    ...courseSlide('slide-12'),
    demo: { steps: ['look-around', 'alone'], layouts: { 'look-around': 'terminal' } },
  },
  courseSlide('slide-takeaways'),
];

export const SHORT_DECK = serializeDeck({
  name: 'Short deck',
  slides: SLIDES,
  logo: PICTURE_URL,
  images: [{ name: 'network', alt: 'Two switches', data: PICTURE_URL }],
});
