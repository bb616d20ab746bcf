/** Gives immediate feedback on a lesson's check questions. Without this script, the button leads to the solution. */

import { isObject } from '../../course/base/json.ts';
import { type Answer, type Grade, grade, type Note } from '../../course/quiz/grade.ts';
import { isTooHigh } from '../../course/quiz/grade-number.ts';
import { idOfKey } from '../../course/quiz/key.ts';
import type { LocalQuestion } from '../../course/quiz/local-question.ts';
import { toLang } from '../../i18n/language.ts';
import { addMissedCard } from '../../widgets/study/quiz/missed.ts';
import { answerNote } from '../../widgets/ui/controls/reading-note.ts';
import { recordStore } from '../../widgets/ui/record/store.ts';
import { mapCode } from '../../widgets/ui/text/backticks.ts';

class CheckQuestion extends HTMLElement {
  connectedCallback() {
    const form = this.querySelector('form');
    const place = this.querySelector<HTMLElement>('.question-verdict');
    const data = this.querySelector('script[type="application/json"]')?.textContent;
    if (!form || !place || !data) return;
    const question: LocalQuestion = JSON.parse(data);
    const id = idOfKey(question.id);
    const show = () => {
      const lang = toLang(this.lang);
      const answer = answerOf(question, form);
      const graded = grade(question, answer, lang);
      this.dataset.verdict = graded.verdict;
      place.replaceChildren(...feedbackOf(graded, form, this.dataset));
      if (question.type === 'numeric' && answer.kind === 'number') {
        const hint = this.dataset[isTooHigh(answer.typed, question, lang) ? 'tooHigh' : 'tooLow'];
        if (hint && graded.verdict === 'wrong' && graded.why === '') place.append(paragraph(hint));
        const note = answerNote(answer.typed, lang, question.unit);
        if (note) place.append(paragraph(note));
      }
      return { answer, verdict: graded.verdict };
    };
    if (restore(form, question.id, recordStore.get('answers', id))) show();
    form.addEventListener('submit', (event) => {
      event.preventDefault();
      const { answer, verdict } = show();
      if (verdict === 'unclear') return;
      const before = recordStore.get('answers', id);
      const missed = before && (before.wasMissed || !before.isRight) ? { wasMissed: true } : {};
      recordStore.set('answers', id, { isRight: verdict === 'right', key: question.id, answer, ...missed });
      if (verdict === 'wrong') addMissedCard(question.id);
    });
    form.addEventListener('input', () => {
      delete this.dataset.verdict;
      place.replaceChildren();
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

/**
 * Builds the verdict sentence and the feedback on each part. A wrong answer does not reveal the right one: for order
 * and match questions, it only shows which positions are correct.
 */
function feedbackOf(graded: Grade, form: HTMLFormElement, messages: DOMStringMap): readonly HTMLElement[] {
  const unclear: Record<string, string> = JSON.parse(messages.unclear ?? '{}');
  if (graded.verdict === 'unclear') return [paragraph(unclear[graded.reason] ?? '')];
  const { verdict, why, notes } = graded;
  const places = [...form.querySelectorAll('.check-select > span')].map(({ textContent }) => textContent);
  const checked = [...form.querySelectorAll<HTMLInputElement>('[type="checkbox"]:checked')];
  const ticked = notes.filter((_, at) => checked.some(({ value }) => Number(value) === at));
  const parts = places.map((place, at) => ({
    ...notes[at],
    text: `${place}: ${notes[at]?.chosen ?? ''}`,
    ...(verdict === 'right' ? {} : { why: '' }),
  }));
  const shown = places.length > 0 ? parts : verdict === 'right' ? notes : ticked;
  const isMissing = verdict === 'wrong' && ticked.length > 0 && ticked.every(({ isRight }) => isRight);
  const reason = shown.length === 0 || (verdict === 'right' && places.length > 0) ? why : '';
  const head = paragraph(`${messages[verdict] ?? ''} ${isMissing ? unclear.incomplete : reason}`);
  return shown.length === 0 ? [head] : [head, list(shown, messages)];
}

const withCode = (text: string) =>
  mapCode(text, (textContent) => Object.assign(document.createElement('code'), { textContent }));

function paragraph(text: string): HTMLElement {
  const element = document.createElement('p');
  element.append(...withCode(text.trim()));
  return element;
}

function list(
  notes: readonly Partial<Note>[],
  { partRight = '', partWrong = '' }: DOMStringMap,
): HTMLElement {
  const element = document.createElement('ul');
  element.className = 'question-parts';
  for (const { text = '', isRight = false, why = '' } of notes) {
    const item = document.createElement('li');
    item.dataset.state = isRight ? 'right' : 'wrong';
    const label = document.createElement('strong');
    label.append(...withCode(text));
    item.append(label, ...withCode(` (${isRight ? partRight : partWrong}) ${why}`));
    element.append(item);
  }
  return element;
}

customElements.define('quorate-check', CheckQuestion);
