/** Stored names, answers, ticks and plans are still those of the same checks, steps and fields. */
import { readFileSync } from 'node:fs';
import { basename } from 'node:path';
import { expect, test, vi } from 'vitest';
import { fillCommand } from '#course/how-to/fill-command.ts';
import { probesOf, stepsOf } from '#course/how-to/outline.ts';
import { oldAnchorsOf, targetOf } from '#site/course/old-anchors.ts';
import { NameForm } from '#site/how-to/entries/form.ts';
import { loadGuide, pageFile, templatesOf } from '#site/how-to/files.ts';
import { setupOfGuide } from '#site/how-to/setup.ts';
import { elementsOf, parsePage } from '#tools/content/lesson-page.ts';
import { squeeze, wantedSettings } from '../../released/read-page.ts';
import { madeAt, type Sample } from '../../released/samples.ts';
import { OPENED } from './opened.ts';
import { expectTexts, withoutMarkup } from './support.ts';

const slugOf = (heading: string) =>
  heading
    .toLowerCase()
    .replace(/[^\p{L}\p{N} -]/gu, '')
    .replaceAll(' ', '-');

/** Restores the sample as the page's script does. */
function open({ page, local = {}, session = {}, presses }: Sample, clock: string | number) {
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
  const answers = probesOf(guide).flatMap(({ key, question }) => {
    const answer = values[key];
    if (question) return answer ? `${question}=${answer}` : [];
    if (answer === 'pass') return attributesOf('Ask', 'id', key.replace('check:', '')).says;
    const stop = answer && attributesOf('Stop', 'if', answer);
    return stop ? `${stop.answer}: ${stop.title}` : [];
  });
  const headingAt = (line: number) => /### (.*) \{/.exec(source.split('\n')[line - 1])[1];
  const ticked = stepsOf(guide).flatMap(({ key, line }) => (values[key] ? slugOf(headingAt(line)) : []));
  const currentId = (slug: string) => targetOf(oldAnchorsOf(lang, `how-to/${id}`), slug) ?? slug;
  const commands = templatesOf(guide).map((template) => fillCommand(template, form));
  const chosen = guide.questions.flatMap(({ id, options }) => options.filter((one) => one.id === values[id]));
  const settings = [
    ...Object.keys(form.setup.rules).flatMap((name) => form.valueFor(name) ?? []),
    ...chosen.map(({ label }) => withoutMarkup(label[lang])),
    form.type === 'ct' ? 'Container' : 'VM',
  ];
  const folded = guide.questions.flatMap(({ id, label, options }) =>
    options.flatMap((one) =>
      one.id === values[id] ? `${(one.says ?? one.label)[lang]} Change: ${label[lang]}` : [],
    ),
  );
  return { form, folded, commands, settings, answers, ticked, currentId };
}

test.each(OPENED.guides)('$name', (sample) => {
  const { answers = [], ticked, settings } = sample.expected.kept;
  const page = open(sample, madeAt(sample));
  expect(page.answers).toEqual(expect.arrayContaining([...answers]));
  expectTexts([...page.answers, ...page.folded, ...page.commands].join('\n'), sample);
  if (ticked) expect(page.ticked.toSorted()).toEqual(ticked.map(page.currentId).toSorted());
  expect(page.settings.map(squeeze)).toEqual(expect.arrayContaining(wantedSettings(settings)));
});

test('answers of three days ago do not count until the reader continues', () => {
  const sample = OPENED.guides.find(({ presses }) => presses);
  expect(open({ ...sample, presses: undefined }, madeAt(sample))).toMatchObject({ answers: [], ticked: [] });
});

test('answers and ticks that were stored with their subject do not count for another guest', () => {
  const sample = OPENED.guides.find(({ local }) => local?.['quorate-incident']?.includes('"subject"'));
  const incident = JSON.parse(sample.local['quorate-incident']);
  incident.entries['guest:guest'].value = '148';
  const local = { 'quorate-incident': JSON.stringify(incident) };
  expect(open({ ...sample, local }, madeAt(sample))).toMatchObject({ answers: [], ticked: [] });
});

test('the plan takes back a name that 0.6.0 shared under another id', () => {
  const shared = 'node%3Anode=keller&node%3Anode+from=%2Fhow-to%2Fbuild-cluster%2F';
  const sample = {
    page: '/how-to/build-cluster/',
    session: { 'quorate-kept /how-to/ names': shared },
  };
  expect(open(sample, 0).form.valueFor('first')).toBe('keller');
});
