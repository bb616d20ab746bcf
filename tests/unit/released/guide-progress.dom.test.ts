/** The answers, ticks and plans that 1.0.0 stored are still those of the same checks, steps and fields. */
import { readFileSync } from 'node:fs';
import { basename } from 'node:path';
import { expect, test, vi } from 'vitest';
import { checksOf, stepsOf } from '../../../src/course/how-to/outline.ts';
import { oldAnchorsOf, targetOf } from '../../../src/site/course/old-anchors.ts';
import { loadGuide, pageFile } from '../../../src/site/how-to/files.ts';
import { setupOfGuide } from '../../../src/site/how-to/setup.ts';
import { NameForm } from '../../../src/site/names/form.ts';
import { elementsOf, parsePage } from '../../../tools/content/lesson-page.ts';
import { type Sample, SEVENTH_RELEASE } from '../../released/samples.ts';

const SAMPLES = SEVENTH_RELEASE.filter(({ page }) => page?.includes('/how-to/'));

const slugOf = (heading: string) =>
  heading
    .toLowerCase()
    .replace(/[^\p{L}\p{N} -]/gu, '')
    .replaceAll(' ', '-');

/** Restores the sample as the page's script does. */
function open({ page, local = {}, session = {}, clock, presses }: Sample) {
  const [id, lang] = [basename(page), page.startsWith('/en/') ? 'en' : 'de'] as const;
  localStorage.clear();
  sessionStorage.clear();
  for (const entry of Object.entries(local)) localStorage.setItem(...entry);
  for (const entry of Object.entries(session)) sessionStorage.setItem(...entry);
  vi.setSystemTime(clock);
  const guide = loadGuide(id, lang);
  const form = new NameForm(setupOfGuide(id, guide, lang), `/how-to/${id}/`);
  if (presses) form.continueEarlier();
  const { values } = form.view;

  const source = readFileSync(pageFile(id, lang), 'utf8');
  const elements = elementsOf(parsePage(lang, id, source).tree);
  const attributesOf = (name: string, key: string, value: string) =>
    elements.find((one) => one.name === name && one.attributes[key] === value)?.attributes;
  const answers = checksOf(guide).flatMap(({ key, question }) => {
    const answer = values[key];
    if (question) return answer ? `${question}=${answer}` : [];
    if (answer === 'pass') return attributesOf('Ask', 'id', key.replace('check:', '')).says;
    const stop = answer && attributesOf('Stop', 'if', answer);
    return stop ? `${stop.answer}: ${stop.title}` : [];
  });
  const headingAt = (line: number) => /### (.*) \{/.exec(source.split('\n')[line - 1])[1];
  const ticked = stepsOf(guide).flatMap(({ key, line }) => (values[key] ? slugOf(headingAt(line)) : []));
  const currentId = (slug: string) => targetOf(oldAnchorsOf(lang, `how-to/${id}`), slug) ?? slug;
  return { form, answers, ticked, currentId };
}

test.each(SAMPLES)('$name', (sample) => {
  const { answers = [], ticked, settings = [], matches = [] } = sample.expected.kept;
  const page = open(sample);
  expect(page.answers).toEqual(expect.arrayContaining([...answers]));
  for (const pattern of matches) expect(page.answers.join()).toMatch(new RegExp(pattern));
  if (ticked) expect(page.ticked.toSorted()).toEqual(ticked.map(page.currentId).toSorted());
  const names = Object.keys(page.form.setup.rules).map((name) => page.form.valueFor(name));
  expect(names).toEqual(expect.arrayContaining([...settings]));
});

test('answers of three days ago do not count until the reader continues', () => {
  const sample = SAMPLES.find(({ presses }) => presses);
  expect(open({ ...sample, presses: undefined })).toMatchObject({ answers: [], ticked: [] });
});

test('the plan takes back a name that 0.6.0 shared under another id', () => {
  const shared = 'node%3Anode=keller&node%3Anode+from=%2Fhow-to%2Fbuild-cluster%2F';
  const sample = {
    page: '/how-to/build-cluster/',
    session: { 'quorate-kept /how-to/ names': shared },
    clock: 0,
  };
  expect(open(sample).form.valueFor('first')).toBe('keller');
});
