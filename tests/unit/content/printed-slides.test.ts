/** What a slide says must hold on paper and in PowerPoint, where nothing can be clicked. */
import { globSync, readFileSync } from 'node:fs';
import { expect, it } from 'vitest';

const SLIDES = globSync('content/docs/**/*.mdx').flatMap(
  (file) => readFileSync(file, 'utf8').match(/^<Slide .*?^<\/Slide>/gms) ?? [],
);
const POINTING =
  /\b(?:hier|rechts|sehen Sie|grün|rot|here(?! are| is the catch)|on the (?:left|right)|you can see|green|red)\b/i;

it('has no note that points at a stage whose picture is not printed', () => {
  const unprinted = SLIDES.flatMap((slide) => {
    const stages = [...slide.matchAll(/<Stage ([^>]*[^/])>\s*(<[^>]*>)/g)];
    const marked = stages.filter(([, attributes]) => /\bprint$/.test(attributes));
    const printed = (marked.length > 0 ? marked : stages.slice(-1)).map(([, , picture]) => picture);
    const notes = slide.split('<Notes>')[1]?.split(/<Cue>(?:Next|Weiter):.*/) ?? [];
    return stages.flatMap(([, , picture], at) => (printed.includes(picture) ? [] : (notes[at] ?? [])));
  });
  expect(unprinted.length).toBeGreaterThan(20);
  expect(unprinted.filter((note) => POINTING.test(note))).toEqual([]);
});

it('shows each address so that it can be pasted as text', () => {
  const links = SLIDES.flatMap((slide) => [
    ...slide.matchAll(/\[([\w.-]+\.[a-z]+(?:\/[^\]]*)?)\]\((.*?)\)/g),
  ]);
  expect(links.length).toBeGreaterThan(8);
  for (const [, text, target] of links) expect(target.replace(/^https:\/\/(?:www\.)?|\/$/g, '')).toBe(text);
});
