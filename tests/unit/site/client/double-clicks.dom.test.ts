import { beforeEach, expect, it } from 'vitest';
import { ignoreDoubleClicks } from '#site/client/double-clicks.ts';

let clicked: string[];
let nowMs = 0;

beforeEach(ignoreDoubleClicks);

beforeEach(() => {
  clicked = [];
  nowMs += 10_000;
  document.body.innerHTML = `
    <main>
      <section class="quiz"><button id="answer"></button><button id="neighbour"></button><a id="link"></a></section>
      <div class="guide"><button id="next"></button><button id="wait" data-repeatable></button></div>
      <div class="question"><button id="check"></button></div>
      <div class="exam-page"><button id="task"></button></div>
      <div class="lab-paper"><button id="sheet"></button></div>
      <button id="plus"></button><button id="confirm"></button><p id="word"></p>
    </main>`;
  document.querySelector('main').addEventListener('click', ({ target }) => clicked.push(target.id));
});

/** `count` is the browser's count of consecutive clicks, and 0 for a key press. */
function click(id: string, count: number, afterMs = 120, clientX = 0) {
  nowMs += afterMs;
  const event = new MouseEvent('click', { bubbles: true, cancelable: true, detail: count, clientX });
  Object.defineProperty(event, 'timeStamp', { value: nowMs });
  document.getElementById(id).dispatchEvent(event);
}

it.each([
  ['answers the next question', 'answer', 'answer'],
  ['follows a link that has appeared', 'answer', 'link'],
  ['skips a step of a lab', 'next', 'next'],
  ['answers in a lesson twice', 'check', 'check'],
  ['skips a task of the exam', 'task', 'task'],
  ['acts twice on a lab sheet', 'sheet', 'sheet'],
  ['confirms the dialog that it opened', 'plus', 'confirm'],
])('a double click never %s', (_, first, second) => {
  click(first, 1);
  click(second, 2);
  click(second, 3);
  expect(clicked).toEqual([first]);
});

it.each(['plus', 'wait', 'word'])('both clicks count on "%s"', (id) => {
  click(id, 1);
  click(id, 2);
  expect(clicked).toEqual([id, id]);
});

it('a quick tap on a neighbouring button counts outside the question screens', () => {
  click('plus', 1);
  click('confirm', 2, 120, 17);
  expect(clicked).toEqual(['plus', 'confirm']);
});

it.each([
  ['answer', 'neighbour'],
  ['next', 'wait'],
])('a quick tap beside "%s" on "%s" is ignored in a question screen', (first, second) => {
  click(first, 1);
  click(second, 2, 120, 17);
  expect(clicked).toEqual([first]);
});

it.each([
  ['answer', 299, 4, 1],
  ['answer', 300, 4, 2],
  ['answer', 299, 5, 2],
  ['next', 100, 0, 2],
])('two uncounted taps on "%s", %i ms and %i px apart, count as %i', (id, afterMs, distancePx, count) => {
  click(id, 1);
  click(id, 1, afterMs, distancePx);
  expect(clicked).toHaveLength(count);
});

it.each([
  [2, 900, 1],
  [3, 499, 1],
  [3, 500, 2],
])('with click %i of a series after %i ms, %i have counted', (count, afterMs, expected) => {
  click('next', 1);
  click('next', count, afterMs);
  expect(clicked).toHaveLength(expected);
});

it('the second click does not move the focus, and the first one does', () => {
  const isAllowed = (detail: number) =>
    document
      .getElementById('next')
      .dispatchEvent(new MouseEvent('mousedown', { bubbles: true, cancelable: true, detail }));
  expect(isAllowed(1)).toBe(true);
  click('next', 1);
  expect(isAllowed(2)).toBe(false);
});

it('a click that follows a key press or a click on text counts', () => {
  click('answer', 0);
  click('answer', 1);
  click('word', 1, 1000, 50);
  click('next', 2, 120, 50);
  expect(clicked).toEqual(['answer', 'answer', 'word', 'next']);
});

it('a second tap that the browser does not count is ignored in a quiz, unless it is later or elsewhere', () => {
  click('answer', 1);
  click('answer', 1);
  expect(clicked).toHaveLength(1);
  click('answer', 1, 400);
  click('link', 1, 120, 50);
  expect(clicked).toEqual(['answer', 'answer', 'link']);
});

it('keys work at any speed, and continued clicking gets through', () => {
  click('answer', 1);
  click('answer', 0, 10);
  click('answer', 2, 300);
  click('answer', 3, 300);
  expect(clicked).toHaveLength(3);
});
