import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { COURSE } from '#site/course/course-map.ts';
import { glossaryCards } from '#site/glossary/cards.ts';
import { parseGlossary } from '#site/glossary/entry.ts';
import { factCards } from '#site/quizzes/fact-cards.ts';

const GLOSSARY = parseGlossary(
  readFileSync(new URL('../../../../content/glossary.yaml', import.meta.url), 'utf8'),
);

describe.each(['de', 'en'] as const)('flash cards in %s', (lang) => {
  const cards = glossaryCards(GLOSSARY, lang);

  it('are all terms of the glossary, each with the lesson that explains it', () => {
    expect(cards.map(({ id }) => id).toSorted()).toEqual(GLOSSARY.map(({ id }) => `term/${id}`).toSorted());
    for (const { id, lesson } of GLOSSARY)
      expect(cards.find((card) => card.id === `term/${id}`).lesson.href).toContain(`/${lesson}/`);
  });

  it('include commands and computed key figures, in every module', () => {
    const facts = factCards(lang);
    expect(facts.filter(({ id }) => id.startsWith('command/')).length).toBeGreaterThanOrEqual(20);
    expect(facts.find(({ id }) => id === 'figure/four-nines')?.meaning).toMatch(/^52[.,]6 /);
    for (const { slug } of COURSE)
      expect(facts.some(({ lesson }) => lesson.href.includes(`/${slug}/`))).toBe(true);
  });
});
