/** Chooses the samples that a browser opens: the oldest of each format. Unit tests open the others. */
import { ALL_SAMPLES, linkedWidget, linkKind, type Sample } from './samples.ts';

/** The format and version that a JSON or YAML text declares. */
function versionOf(text: string): string {
  const format = /\bformat"?: ?"?(quorate[\w-]+)/.exec(text)?.[1] ?? '';
  return `${format} ${/\bversion"?: ?(\d+)/.exec(text)?.[1] ?? ''}`.trim();
}

/** A storage key without the ids and paths in it. Only the first release had the language in a key. */
const keyPattern = (key: string): string =>
  key
    .replace(/^(quorate\.quiz|quorate-talk)\b.*/, '$1')
    .replace(/^(quorate\.presenter\.\S+|quorate-plan) .*/, '$1 <id>')
    .replace(/ (\/en)?\/(?!how-to\/ )\S+ /, ' $1/<path> ')
    .replace(/ lab-\d+$/, ' <lab>');

/** The keys of a guide's entries. Unit tests open them with the class that the page uses, so they need no browser. */
const GUIDE_ENTRIES = /^quorate-(incident$|guide-plan |kept \S+ entries$)/;

function linkFormats(sample: Sample): string[] {
  const { link = sample.page ?? '' } = sample;
  if (/#\d/.test(link)) return ['short link'];
  if (link.includes('#slide-')) return ['slide link'];
  if (link.includes('/presenter/')) return link.match(/view=\w+/) ?? [];
  if (!linkedWidget(sample)) return [];
  const version = /=(run:\d+-|run:|v:\d+)/.exec(link)?.slice(1) ?? [];
  return [linkKind(sample), ...version].map((name) => `link ${name}`);
}

/** The formats that a browser must open for the sample: its link, its storage keys and its files, with their versions. */
export function formatsOf(sample: Sample): readonly string[] {
  const { kind, local, session, file, drops = [], suspendData } = sample;
  const stored = [
    ...Object.entries({ ...local, ...session })
      .filter(([key]) => !GUIDE_ENTRIES.test(key))
      .map(([key, text]) => `${keyPattern(key)} ${versionOf(text)}`),
    ...(file ? [`file ${versionOf(file.text)}`] : []),
    ...drops.map(({ text }) => `dropped ${versionOf(text)}`),
    ...(suspendData ? [suspendData.startsWith('{"packed"') ? 'packed summary' : 'summary'] : []),
  ];
  // Each kind of sample reads its own sections of the stored record.
  return [
    ...linkFormats(sample),
    ...stored.map((one) => (one.startsWith('quorate.record') ? `${kind} ${one}` : one)),
  ];
}

/** Samples of known formats that no unit test can open, because they are about a page's markup or a whole workbench. */
const WITHOUT_UNIT_TEST = [
  'release in the sandbox',
  'record: answers in a lesson',
  'record: finished lab',
  'record: unfinished practical exam',
  'stored deck with the new slides: notes',
  'deck file with the new slides: all are printed',
  'presenter: company and logo on the slides',
  'demo: embedded at a step',
  'record: the tour’s tick, shown and exported',
  'learner: reviewed cards and missed questions, ten days later',
];

/** Expects the samples in the order of their releases, so that a later one never displaces an earlier one. */
export function chooseForBrowser(samples: readonly Sample[]): readonly Sample[] {
  const known = new Set<string>();
  const exceptions = new Set(WITHOUT_UNIT_TEST);
  return samples.filter((sample) => {
    const count = known.size;
    for (const format of formatsOf(sample)) known.add(format);
    return exceptions.delete(sample.name) || known.size > count;
  });
}

export const BROWSER_SAMPLES = chooseForBrowser(ALL_SAMPLES);
