/** The flash cards and the bet, in their widgets and from the storage keys of each release. */
import { fireEvent, render } from '@testing-library/preact/pure';
import { afterEach, expect, test, vi } from 'vitest';
import { COURSE, PARTS } from '../../../src/site/course/course-map.ts';
import { glossaryCards } from '../../../src/site/glossary/cards.ts';
import { GLOSSARY } from '../../../src/site/glossary/catalogue.ts';
import { factCards } from '../../../src/site/quizzes/fact-cards.ts';
import Wager from '../../../src/widgets/study/bet/Wager.tsx';
import Cards from '../../../src/widgets/study/cards/Cards.tsx';
import { localBackend } from '../../../src/widgets/ui/record/backend.ts';
import { recordStore } from '../../../src/widgets/ui/record/store.ts';
import { squeeze } from '../../released/read-page.ts';
import { madeAt, type Sample } from '../../released/samples.ts';
import { OPENED } from './opened.ts';
import { LOADING, serveQuestions } from './questions.ts';

const all = (selector: string) => [...document.querySelectorAll<HTMLElement>(selector)];

/** Returns the language of the sample's page. */
function restore(sample: Sample) {
  vi.setSystemTime(madeAt(sample));
  for (const entry of Object.entries(sample.local)) localStorage.setItem(...entry);
  recordStore.setBackend(localBackend());
  return sample.page.startsWith('/en/') ? 'en' : 'de';
}

function cardsIn(lang) {
  const faces = [...glossaryCards(GLOSSARY, lang), ...factCards(lang)];
  const parts = PARTS.map(({ quiz, modules }) => ({
    deck: quiz,
    title: quiz,
    modules: modules.map(({ id }) => id),
  }));
  const cards = COURSE.flatMap(({ slug }) => faces.filter(({ module }) => module === slug));
  return <Cards lang={lang} cards={cards} parts={parts} />;
}

/** Gives some complete answer to the question on the card. */
function answer(form: HTMLElement): void {
  for (const field of all('.question input[type=text]')) fireEvent.input(field, { target: { value: '1' } });
  for (const [at, list] of all('.question select').entries())
    fireEvent.change(list, { target: { value: list.options[at + 1].value } });
  for (const option of all('.question input[data-digit]').slice(0, 1)) fireEvent.click(option);
  fireEvent.submit(form);
}

afterEach(() => recordStore.setBackend(localBackend()));

test.each(OPENED.dueCards)('$name has the same cards due, in the same order', async (sample) => {
  vi.stubGlobal('fetch', serveQuestions);
  render(cardsIn(restore(sample)));
  for (const due of sample.expected.kept.due) {
    const asked = () => all('.card-term, .card-question, .quiz-question')[0]?.textContent ?? '';
    await vi.waitFor(() => expect(squeeze(asked())).toBe(squeeze(due)), LOADING);
    const [front] = all('button.card-front');
    if (front) fireEvent.click(front);
    else answer(all('form.question')[0]);
    fireEvent.click(all('.card-grades button, .quiz-actions button').at(-1));
  }
});

test.each(OPENED.firstBets)('$name is shown as placed', (sample) => {
  render(<Wager lang={restore(sample)} />);
  for (const duration of sample.expected.kept.durations)
    expect(squeeze(document.body.textContent)).toContain(squeeze(duration));
});
