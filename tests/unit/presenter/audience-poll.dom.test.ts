import { expect, it } from 'vitest';
import { questionOn } from '#presenter/audience/audience-poll.ts';
import { audienceUrlOf } from '#presenter/audience/audience-url.ts';
import { audienceQuestion, pollText } from '#site/presenter/audience-questions.ts';

const STEPS = ['replicate', 'arm', 'plug', 'recovery'].map((id) => ({ id }));
const demoAt = (stepIndex: number) => ({ selection: { steps: STEPS }, play: { value: { stepIndex } } });

function openDeck(deck: string): void {
  history.replaceState(null, '', `?deck=${deck}`);
  document.body.innerHTML = `
    <section id="slide-3"><div data-question="bet" data-poll="How long?"></div></section>
    <section id="slide-4" data-lesson="/en/lesson/"></section>
    <template id="demo-question" data-question="orders" data-step="plug" data-poll="What is lost?"></template>`;
}

it('a poll has the situation, the question and a line for each answer', async () => {
  expect(pollText(await audienceQuestion('quorum', 'en')).split('\n')).toEqual([
    expect.stringMatching(/^PMX1 \(ID 1\) and PMX2 \(ID 2\) lose contact.*Who has quorum\?$/),
    'A: Only PMX1',
    'B: Only PMX2',
    'C: Both',
    'D: Neither',
  ]);
});

it('only a slide with a question has a poll, and leads the audience to that question', () => {
  openDeck('talk');
  expect(['slide-3', 'slide-4'].map((id) => questionOn(id, undefined)?.poll)).toEqual([
    'How long?',
    undefined,
  ]);
  expect(audienceUrlOf('slide-3', 'en', undefined)).toMatch(/\/en\/presenter\/questions\/#bet$/);
  expect(audienceUrlOf('slide-4', 'en', undefined)).toMatch(/\/en\/lesson\/$/);
});

it.each([
  ['webinar', [1, 2]],
  ['workshop', [1, 2]],
  ['talk', []],
])('the demo of the deck %s has a poll before the steps %j', (deck, asked) => {
  openDeck(deck);
  expect([0, 1, 2, 3].filter((at) => questionOn('slide-12', demoAt(at)))).toEqual(asked);
  for (const at of asked) expect(audienceUrlOf('slide-12', 'en', demoAt(at))).toMatch(/questions\/#orders$/);
});
