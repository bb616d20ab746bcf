import { fireEvent, render } from '@testing-library/preact/pure';
import { useState } from 'preact/hooks';
import { beforeAll, expect, it, vi } from 'vitest';
import { builtPictureQuestion } from '#site/quizzes/pictures.ts';
import { EVENT_S } from '#widgets/study/pictures/drawing.ts';
import { loadDrawing } from '#widgets/study/pictures/load-drawing.ts';
import { QuestionForm } from '#widgets/study/quiz/QuestionForm.tsx';
import { Button } from '#widgets/ui/controls/Button.tsx';
import { serveQuestions } from '../../../released/questions.ts';
import { playFrames, press, setInView } from '../../../support/dom.ts';
import { inLanguage } from '../../../support/language.ts';
import { button } from '../../explorables/widget-page.ts';

/** Three mirrors of two disks. The first disk of the second one has failed, so the third target must not fail. */
const POOL = builtPictureQuestion('M5-P1', 'en');
const [FIRST, RIGHT, NONE] = [0, 2, 5];

beforeAll(() => loadDrawing('pool'));

function Asked({ given, onSettle, onNext }) {
  const [settled, setSettled] = useState(given);
  const settle = (answer) => {
    onSettle(answer);
    setSettled(answer);
  };
  return (
    <QuestionForm id="asked" question={POOL} seed={0} settled={settled} onSettle={settle}>
      <Button onClick={onNext}>Next</Button>
    </QuestionForm>
  );
}

const one = (selector) => document.querySelector(selector);
const inputs = () => [...document.querySelectorAll('input')];
const tap = (...targets) => targets.map((at) => fireEvent.click(inputs()[at]));
const chosen = () => inputs().flatMap(({ checked }, at) => (checked ? at : []));
const states = () => inputs().map((input) => input.closest('label').dataset.state);
const drawing = () => one('.cast').innerHTML;
const event = () => one('.picture-stage').dataset.event;

function ask(given = undefined, onNext = undefined) {
  const onSettle = vi.fn();
  render(inLanguage('en', <Asked given={given} onSettle={onSettle} onNext={onNext} />));
  setInView(one('.picture-ground'));
  return onSettle;
}

it('stands still until the answer is given, and then plays the event once', () => {
  const onSettle = ask();
  const before = drawing();
  tap(RIGHT);
  playFrames(500);
  expect(drawing()).toBe(before);
  expect(document.body.textContent).not.toContain('Topic');

  press(POOL.action);
  expect(onSettle).toHaveBeenCalledExactlyOnceWith({ kind: 'choice', chosen: [RIGHT] });
  expect(document.activeElement).toBe(button('Next'));
  playFrames(1000);
  expect(event()).toBe('playing');
  playFrames(EVENT_S * 1000);
  expect(event()).toBe('over');
  expect(drawing()).not.toBe(before);
  expect(one('[role="status"]').textContent).toBe(`Correct. ${POOL.result}${POOL.cause}`);
  expect(document.body.textContent).toContain('Topic: Pool redundancy');
});

it('shows the result before it leads on, if the learner does not wait for the event', () => {
  const onNext = vi.fn();
  ask(undefined, onNext);
  tap(FIRST);
  press(POOL.action);
  press('Next');
  expect(event()).toBe('over');
  expect(onNext).not.toHaveBeenCalled();
  press('Next');
  expect(onNext).toHaveBeenCalledOnce();
});

it('shows the last frame at once with reduced motion', () => {
  vi.stubGlobal('matchMedia', () => ({ matches: true }));
  ask();
  tap(RIGHT);
  press(POOL.action);
  expect(event()).toBe('over');
});

it('asks for a choice before it causes the event', () => {
  const onSettle = ask();
  press(POOL.action);
  expect(one('[role="status"]').textContent).toBe('Tap your answer in the picture first.');
  expect(event()).toBe('waiting');
  expect(onSettle).not.toHaveBeenCalled();
});

it('lets "none" and the targets exclude each other', () => {
  ask();
  tap(FIRST, RIGHT);
  expect(chosen()).toEqual([FIRST, RIGHT]);
  tap(NONE);
  expect(chosen()).toEqual([NONE]);
  fireEvent.keyDown(one('legend'), { key: '1' });
  expect(chosen()).toEqual([FIRST]);
});

it('shows an earlier wrong answer beside the truth, with its reason', () => {
  ask({ kind: 'choice', chosen: [FIRST] });
  expect(event()).toBe('over');
  expect(states()).toEqual(['wrong', undefined, 'leftOut', undefined, undefined, undefined]);
  expect(one('[role="status"]').textContent).toContain(POOL.options[FIRST].why);
  press('Watch again');
  expect(event()).toBe('playing');
});

it('plays the twin without counting its answer', async () => {
  vi.stubGlobal('fetch', serveQuestions);
  const onSettle = ask({ kind: 'choice', chosen: [RIGHT] });
  const description = one('.cast').getAttribute('aria-label');
  press(POOL.twin.label);
  await vi.waitFor(() => expect(event()).toBe('waiting'));
  expect(chosen()).toEqual([]);
  expect(one('.cast').getAttribute('aria-label')).not.toBe(description);
  expect(document.activeElement.textContent).toContain('not scored');
  tap(FIRST);
  press(POOL.action);
  expect(document.activeElement).toBe(button('Next'));
  expect(onSettle).not.toHaveBeenCalled();
});
