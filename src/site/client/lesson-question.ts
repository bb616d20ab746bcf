/** Gives immediate feedback on a lesson's check questions. Without this script, the button leads to the solution. */

import { isObject } from '#course/base/json.ts';
import { type Answer, type Grade, grade } from '#course/quiz/grade.ts';
import { isTooHigh } from '#course/quiz/grade-number.ts';
import { idOfKey } from '#course/quiz/key.ts';
import type { LocalQuestion } from '#course/quiz/local-question.ts';
import { toLang } from '#i18n/language.ts';
import { type AnswerState, optionState } from '#widgets/study/quiz/answer-state.ts';
import { saveLessonAnswer } from '#widgets/study/quiz/lesson-answer.ts';
import { addMissedCard } from '#widgets/study/quiz/missed.ts';
import { announceChanges } from '#widgets/ui/announce/announced.ts';
import { answerNote } from '#widgets/ui/controls/reading-note.ts';
import { progressStore } from '#widgets/ui/progress/store.ts';
import { mapCode, plain } from '#widgets/ui/text/backticks.ts';

type Reason = Extract<Grade, { verdict: 'unclear' }>['reason'];

/** The texts that the page passes in, so that the script contains none. */
export interface QuestionMessages extends Record<Reason | 'right' | 'wrong' | 'tooHigh' | 'tooLow', string> {
  readonly marks: Record<AnswerState, string>;
}

class LessonQuestion extends HTMLElement {
  connectedCallback() {
    const form = this.querySelector('form');
    const place = this.querySelector<HTMLElement>('.question-verdict');
    const data = this.querySelector('script[type="application/json"]')?.textContent;
    if (!form || !place || !data) return;
    const question: LocalQuestion = JSON.parse(data);
    const id = idOfKey(question.id);
    const messages: QuestionMessages = JSON.parse(this.dataset.messages ?? '');
    const show = () => {
      const lang = toLang(this.lang);
      const answer = answerOf(question, form);
      const graded = grade(question, answer, lang);
      const { verdict } = graded;
      this.dataset.verdict = place.dataset.state = verdict;
      markCards(form, graded, messages);
      if (verdict === 'unclear') place.replaceChildren(messages[graded.reason]);
      else place.replaceChildren(element('strong', messages[verdict]));
      if (question.type === 'numeric' && answer.kind === 'number') {
        // A wrong number gets a hint and another try; the solution is one click away.
        if (verdict === 'wrong') {
          const hint = graded.why || messages[isTooHigh(answer.typed, question, lang) ? 'tooHigh' : 'tooLow'];
          place.append(' ', ...mapCode(hint, (code) => element('code', code)));
        }
        place.append(' ', answerNote(answer.typed, lang, question.unit) ?? '');
      } else if (verdict !== 'unclear') {
        // The cards show the reason; a screen reader hears it with the verdict.
        place.append(element('span', ` ${plain(graded.why)}`, 'sr-only'));
      }
      return { answer, verdict };
    };
    if (restore(form, question.id, progressStore.get('answers', id))) show();
    announceChanges(place);
    form.addEventListener('submit', (event) => {
      event.preventDefault();
      const { answer, verdict } = show();
      place.scrollIntoView({ block: 'nearest' });
      if (verdict === 'unclear') return;
      saveLessonAnswer(question.id, answer, verdict === 'right');
      if (verdict === 'wrong') addMissedCard(question.id);
    });
    form.addEventListener('input', () => {
      delete this.dataset.verdict;
      place.replaceChildren();
      markCards(form, undefined, messages);
    });
  }
}

/** Puts a stored answer back into the form, unless it was given to another revision of the question. */
function restore(form: HTMLFormElement, key: string, stored: unknown): boolean {
  if (!isObject(stored) || stored.key !== key || !isObject(stored.answer)) return false;
  const { typed, chosen, order, rights } = stored.answer;
  const given = chosen ?? order ?? rights;
  const positions = Array.isArray(given) ? given.map(String) : [];
  for (const [at, select] of form.querySelectorAll('select').entries()) select.value = positions[at] ?? '-1';
  for (const input of form.querySelectorAll('input')) {
    if (input.type === 'text') input.value = typeof typed === 'string' ? typed : '';
    else input.checked = positions.includes(input.value);
  }
  return true;
}

/** Reads the current answer from the form. */
function answerOf(question: LocalQuestion, form: HTMLFormElement): Answer {
  const chosen = (selector: string) =>
    [...form.querySelectorAll<HTMLInputElement | HTMLSelectElement>(selector)].map(({ value }) =>
      Number(value),
    );
  switch (question.type) {
    case 'numeric':
      return { kind: 'number', typed: form.querySelector<HTMLInputElement>('input')?.value ?? '' };
    case 'order':
      return { kind: 'order', order: chosen('select') };
    case 'match':
      return { kind: 'match', rights: chosen('select') };
    default:
      return { kind: 'choice', chosen: chosen('input:checked') };
  }
}

const element = (tag: string, textContent: string, className = '') =>
  Object.assign(document.createElement(tag), { textContent, className });

/** Sets the state of each answer card and shows its reason. Without a verdict, it clears them. */
function markCards(form: HTMLFormElement, graded: Grade | undefined, { marks }: QuestionMessages): void {
  const settled = graded?.verdict === 'unclear' ? undefined : graded;
  const show = (parent: Element, selector: string, isShown: unknown) =>
    parent.querySelector(selector)?.toggleAttribute('hidden', !isShown);
  show(form, '.answer-cards > .answer-why', settled);
  for (const [row, card] of form.querySelectorAll<HTMLElement>('.answer-card').entries()) {
    const option = card.querySelector<HTMLInputElement>('input:not([type="text"])');
    const note = settled?.notes[Number(option?.value ?? row)];
    const state = note ? optionState(note.isRight, option?.checked ?? true) : settled?.verdict;
    if (state) card.dataset.state = state;
    else delete card.dataset.state;
    card.querySelector('.answer-mark')?.replaceChildren(state && note ? marks[state] : '');
    show(card, '.answer-solution', state === 'wrong');
    show(card, '.answer-why', note ? state : state === 'right');
  }
}

customElements.define('quorate-check', LessonQuestion);
