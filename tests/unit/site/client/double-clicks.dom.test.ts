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
      <section class="quiz"><button id="answer"></button><a id="link"></a></section>
      <div class="guide"><button id="next"></button><button id="wait" data-repeatable></button></div>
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
