/** How a lesson comes to count as read, its questions, and the notice about a record that cannot be saved. */

import { fireEvent, getByText } from '@testing-library/preact/pure';
import { describe, expect, it, vi } from 'vitest';
import { readSection } from '#course/progress/saved-progress.ts';
import { idOfKey } from '#course/quiz/key.ts';
import { htmlIn } from '../../support/language.ts';
import '#site/client/lesson-question.ts';
import { trackReadingProgress } from '#site/client/reading-progress.ts';
import { localBank } from '#site/quizzes/bank.ts';
import { LessonAnswerCards } from '#site/quizzes/LessonAnswerCards.tsx';
import { ungradableAnswerMessages } from '#widgets/study/quiz/model.ts';
import { progressStore } from '#widgets/ui/progress/store.ts';
import { press, setInView } from '../../support/dom.ts';
import { asAttribute, find, openPage, PROGRESS_KEY } from './progress-page.ts';

const LESSON = `<a data-lesson="L2.1"><span class="read-mark" hidden></span></a>
  <div><div data-mark-read="L2.1" data-added="${asAttribute(['L5.5'])}" hidden>
    <button data-mark="Mark as read" data-unmark="Mark as unread"></button>
    <span data-done="Marked" data-unsaved="Not saved" data-newer="Only on this page"></span>
  </div><span data-next-step>Next</span></div>
  <div class="progress-notice" data-damaged="Damaged" data-newer="Newer version" hidden>
    <p></p><button>Export</button><button>Dismiss</button>
  </div>`;

const open = () => openPage(LESSON, trackReadingProgress);
const isTicked = () => !find('.read-mark').hidden;
const notice = () => (find('.progress-notice').hidden ? '' : find('.progress-notice p').textContent);

describe('a lesson', () => {
  it('is marked and unmarked by its button, and then stays unread', () => {
    open();
    expect([progressStore.get('place', 'lesson'), find('[data-mark-read]').hidden]).toEqual(['L2.1', false]);
    press('Mark as read');
    expect([isTicked(), find('[data-done]').textContent]).toEqual([true, 'Marked']);
    press('Mark as unread');
    press('Next', '[data-next-step]');
    expect([isTicked(), find('[data-done]').textContent]).toEqual([false, '']);
  });

  it('counts when the learner goes on, which also requires the lessons that were added to the short course', () => {
    open();
    press('Next', '[data-next-step]');
    expect([isTicked(), [...readSection(progressStore.record, 'required').keys()]]).toEqual([true, ['L5.5']]);
  });

  it('counts after twenty seconds, if its end is still in view', () => {
    open();
    setInView(find('[data-mark-read]'));
    vi.advanceTimersByTime(19_000);
    setInView(find('[data-mark-read]'), 0);
    vi.advanceTimersByTime(60_000);
    setInView(find('[data-mark-read]'));
    vi.advanceTimersByTime(1000);
    expect(isTicked()).toBe(false);
    vi.advanceTimersByTime(1000);
    expect(isTicked()).toBe(true);
  });
});

describe('the notice', () => {
  it.each(['{"version":1,"re', '42'])('reports the damaged value %s once', (stored) => {
    localStorage.setItem('quorate.progress', stored);
    open();
    expect(notice()).toBe('Damaged');
    open();
    expect(notice()).toBe('');
  });

  it('gives a newer version as the reason for not saving', () => {
    localStorage.setItem(PROGRESS_KEY, '{"format":"quorate-record","version":2}');
    open();
    press('Mark as read');
    expect([notice(), find('[data-done]').textContent]).toEqual(['Newer version', 'Only on this page']);
    expect(getByText(document.body, 'Export').hidden).toBe(false);
  });
});

describe('a lesson’s question', () => {
  const questions = localBank('de').map(({ variants }) => variants[0]);
  const CHOICE = questions.find(({ type }) => type === 'single');
  const NUMBER = {
    ...questions.find(({ type }) => type === 'numeric'),
    value: 2.5,
    tolerance: 0,
    unit: '',
    typical: [],
  };

  function check(question): HTMLElement {
    const verdicts = {
      right: 'Right.',
      wrong: 'Wrong.',
      tooHigh: 'Too high.',
      tooLow: 'Too low.',
      marks: {},
    };
    const element = Object.assign(document.createElement('quorate-check'), {
      lang: 'de',
      className: 'check',
    });
    element.dataset.question = idOfKey(question.id);
    element.dataset.messages = JSON.stringify({ ...ungradableAnswerMessages(question, 'de'), ...verdicts });
    element.innerHTML = `<script type="application/json">${JSON.stringify(question)}</script>
      <form><p class="question-verdict"></p>${htmlIn('de', <LessonAnswerCards name="check" question={question} />)}</form>`;
    return element;
  }

  const openWith = (...asked) =>
    openPage(LESSON, () => document.body.append(...asked.map(check)), trackReadingProgress);

  function enter(value: string): string {
    const field = find('input[type=text]');
    fireEvent.input(field, { target: { value } });
    fireEvent.submit(field.closest('form'));
    return find('.question-verdict').textContent;
  }

  it('accepts a number in either notation, and explains any other input', () => {
    openWith(NUMBER);
    expect(enter('2.5')).toContain('Right.');
    expect(enter('2,5')).toContain('Right.');
    expect(enter('viel')).toContain('Das ist keine Zahl');
    expect(enter('0')).toContain('Wrong. Too low.');
    expect(enter('7')).toContain('Wrong. Too high.');
  });

  it('marks the lesson as read once all are answered, rightly or not', () => {
    openWith(NUMBER, CHOICE);
    enter('0');
    const option = find('input[type=radio]');
    fireEvent.submit(option.closest('form'));
    expect(isTicked()).toBe(false);
    fireEvent.click(option);
    fireEvent.submit(option.closest('form'));
    expect(isTicked()).toBe(true);
  });
});
