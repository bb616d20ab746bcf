/** The answers, ticks and plans that 1.0.0 stored are still those of the same checks, steps and fields. */
import { readFileSync } from 'node:fs';
import { basename } from 'node:path';
import { expect, test, vi } from 'vitest';
import { oldAnchorsOf, targetOf } from '../../../src/site/course/old-anchors.ts';
import { loadGuide, pageFile } from '../../../src/site/how-to/files.ts';
import { storedKeysOf, titlesOf } from '../../../src/site/how-to/stored-keys.ts';
import { fieldsOfGuide, formSetup } from '../../../src/site/names/fields.ts';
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
  for (const entry of Object.entries(local)) localStorage.setItem(...entry);
  for (const entry of Object.entries(session)) sessionStorage.setItem(...entry);
  vi.setSystemTime(clock);
  history.replaceState(null, '', page);
  const guide = loadGuide(id, lang);
  const form = new NameForm({
    ...formSetup(fieldsOfGuide(guide, lang), guide.questions),
    storedKeys: storedKeysOf(id),
  });
  form.restore();
  if (presses) form.answer();

  const source = readFileSync(pageFile(id, lang), 'utf8');
  const { check, step } = titlesOf(source, lang);
  const elements = elementsOf(parsePage(lang, id, source).tree);
  const attributesOf = (name: string, key: string, value: string) =>
    elements.find((one) => one.name === name && one.attributes[key] === value)?.attributes;
  const answers = check.flatMap((title, position) => {
    const question = guide.questions.find((one) => one.id === title);
    const answer = form.entry(question ? title : form.keyAt('check', position));
    if (question) return question.options.some((one) => one.id === answer) ? `${title}=${answer}` : [];
    if (answer === 'pass') return attributesOf('Ask', 'title', title).says;
    const stop = answer && attributesOf('Stop', 'if', answer);
    return stop ? `${stop.answer}: ${stop.title}` : [];
  });
  const ticked = step.filter((_, position) => form.entry(form.keyAt('step', position))).map(slugOf);
  const currentId = (slug: string) => targetOf(oldAnchorsOf(lang, `how-to/${id}`), slug) ?? slug;
  return { form, answers, ticked, currentId };
}

test.each(SAMPLES)('$name', (sample) => {
  const { answers = [], ticked = [], settings = [], matches = [] } = sample.expected.kept;
  const page = open(sample);
  expect(page.answers).toEqual(expect.arrayContaining([...answers]));
  for (const pattern of matches) expect(page.answers.join()).toMatch(new RegExp(pattern));
  expect(page.ticked.toSorted()).toEqual(ticked.map(page.currentId).toSorted());
  const names = Object.keys(page.form.setup.rules).map((name) => page.form.valueFor(name));
  expect(names).toEqual(expect.arrayContaining([...settings]));
});

test('answers of three days ago do not count until the reader continues', () => {
  const sample = SAMPLES.find(({ presses }) => presses);
  expect(open({ ...sample, presses: undefined })).toMatchObject({ answers: [], ticked: [] });
});
