import { readdirSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { type Fields, parseFragment, readPart } from '#widgets/ui/frame/fragment.ts';

type Texts = readonly string[];

interface NamedText {
  readonly name: string;
  readonly text: string;
}

export interface Sample {
  readonly name: string;
  readonly kind:
    | 'progress'
    | 'quiz'
    | 'cards'
    | 'durations'
    | 'widget'
    | 'fields'
    | 'run'
    | 'talk'
    | 'page'
    | 'target'
    | 'work';
  readonly id?: string;
  readonly page?: string;
  readonly link?: string;
  readonly local?: Fields;
  readonly session?: Fields;
  readonly file?: NamedText & {
    readonly of: 'record' | 'deck' | 'exercise' | 'assignment' | 'exercise-draft' | 'assignment-draft';
  };
  /** Files to give to the page together. */
  readonly drops?: readonly NamedText[];
  /** By host, a line to type that only reads. */
  readonly asks?: Fields;
  /** A button that saves a file with the texts in `kept.saved`. */
  readonly saves?: string;
  readonly suspendData?: string;
  /** The rule of a SCORM package, which must send `kept.reported` for the `suspendData`. */
  readonly completion?: string;
  /** A learner's IndexedDB database in an LMS. */
  readonly database?: {
    readonly name: string;
    readonly store: string;
    readonly entries: Fields;
    readonly learner: string;
    readonly packageId: string;
  };
  /** The `cmi.core.lesson_location` of each of that learner's attempts, oldest first. */
  readonly locations?: Texts;
  readonly clock?: string;
  /** Buttons to press before the page is read. */
  readonly presses?: Texts;
  /** Whether the page is read with all its folded sections open. */
  readonly unfolds?: boolean;
  readonly expected: {
    readonly kept: {
      readonly read?: Texts;
      readonly unread?: Texts;
      /** The lesson that was read in each attempt. */
      readonly readInAttempt?: Texts;
      /** The finished stops of the learning path. */
      readonly stops?: Texts;
      readonly goesOnAt?: Texts;
      /** `value|label` of form fields. */
      readonly chosen?: Texts;
      readonly hosts?: Texts;
      readonly typed?: Readonly<Record<string, Texts>>;
      readonly broken?: Texts;
      readonly step?: number | string;
      readonly isPlain?: boolean;
      readonly theme?: string;
      readonly view?: string;
      readonly format?: string;
      readonly slide?: string;
      readonly presenter?: Texts;
      readonly says?: Texts;
      readonly saved?: Texts;
      readonly matches?: Texts;
      /** Values or labels of controls. */
      readonly settings?: Texts;
      /** `<width>x<height>` of images. */
      readonly pictures?: Texts;
      readonly due?: Texts;
      readonly counts?: Texts;
      /** The missed questions of a quiz that has ended. */
      readonly wrong?: Texts;
      readonly durations?: Texts;
      readonly answer?: Texts;
      readonly verdict?: string;
      /** A guide's answers: `question=option`, or the line that another check has folded to. */
      readonly answers?: Texts;
      /** The heading ids of the steps that are ticked off. */
      readonly ticked?: Texts;
      /** The id that the link leads to. */
      readonly target?: string;
      readonly reported?: { readonly status: string; readonly score: string };
    };
  };
}

const FOLDER = dirname(fileURLToPath(import.meta.url));
const readFile = (name: string) => readFileSync(join(FOLDER, name), 'utf8');

const readRelease = (version: string, commit: string) => {
  const { made, items }: { made: string; items: readonly Sample[] } = JSON.parse(readFile(`${commit}.json`));
  return { version, made, samples: items };
};

/** The releases, oldest first. `made` is when their samples were made. */
export const RELEASES = [
  readRelease('0.1.0', 'da7125f1'),
  readRelease('0.2.0', 'ec527f1e'),
  readRelease('0.3.0', '17908dc5'),
  readRelease('0.4.0', 'a874982b'),
  readRelease('0.5.0', 'c0900f1a'),
  readRelease('0.6.0', '74f48532'),
  readRelease('1.0.0', '2d456361'),
  readRelease('1.1.0', 'a7c87a51'),
  readRelease('1.1.0', '5fcf19aa'),
  readRelease('2.0.0', '7d24b9b0'),
  readRelease('2.0.1', 'ed021d18'),
];

export const [
  FIRST_RELEASE,
  SECOND_RELEASE,
  THIRD_RELEASE,
  FOURTH_RELEASE,
  FIFTH_RELEASE,
  SIXTH_RELEASE,
  SEVENTH_RELEASE,
] = RELEASES.map(({ samples }) => samples);

export const ALL_SAMPLES = RELEASES.flatMap(({ samples }) => samples);

/** The time at which a test opens the sample. */
export const madeAt = (sample: Sample): string =>
  sample.clock ?? RELEASES.find(({ samples }) => samples.includes(sample))?.made ?? '';

/** The sample's page, without language, query and fragment. */
export const pathOf = ({ link, page }: Sample): string =>
  (link ?? page ?? '').replace(/^\/en(?=\/)|[?#].*/g, '');

export const readTrainerFile = (name: string) => readFile(`trainer-17908dc5/${name}`);

/** The path of each release's file of one kind, such as `routes`, from the repository's root. */
export function releasedFiles(kind: string): readonly string[] {
  const pattern = new RegExp(`^${kind}(-[\\da-f]{8})?\\.(txt|json)$`);
  const names = readdirSync(FOLDER).filter((name) => pattern.test(name));
  if (names.length === 0) throw new Error(`No release has a file '${kind}'.`);
  return names.map((name) => `tests/released/${name}`);
}

const readAll = (kind: string) => releasedFiles(kind).map((path) => readFile(`../../${path}`));

/** The distinct lines of each release's text file of one kind. */
export const releasedLines = (kind: string): readonly string[] => [
  ...new Set(readAll(kind).flatMap((text) => text.trim().split(/\r?\n/))),
];

/** The ids of one kind, such as `slide`, that users' records, decks and assignments may hold. */
export function releasedIds(kind: string): readonly string[] {
  const lines = releasedLines('stored-ids').filter((line) => line.startsWith(`${kind} `));
  if (lines.length === 0) throw new Error(`No release has an id of the kind '${kind}'.`);
  return lines.map((line) => line.slice(kind.length + 1));
}

/** The entries of each release's JSON file of one kind. */
export const releasedEntries = <Value>(kind: string): [string, Value][] =>
  readAll(kind).flatMap((text) => Object.entries<Value>(JSON.parse(text)));

export const ROUTES = releasedLines('routes');

/** By route, the anchors of all releases. */
export const ANCHORS = new Map<string, ReadonlySet<string>>();
for (const [route = '', ...anchors] of releasedLines('anchors').map((line) => line.split(' ')))
  ANCHORS.set(route, new Set([...(ANCHORS.get(route) ?? []), ...anchors]));

/** Samples of the first release. */
export const samplesOf = (kind: Sample['kind']) => FIRST_RELEASE.filter((sample) => sample.kind === kind);

/** The widget that the sample's link addresses. */
export const linkedWidget = ({ link = '' }: Sample) => /#[^?]*\?([\w-]+)=/.exec(link)?.[1];

/** Samples that are nothing but a widget's link. */
export const LINKS = ALL_SAMPLES.filter(
  (sample) => linkedWidget(sample) && !sample.local && !sample.session && !sample.file,
);

/** Links of one kind are opened by the same code. */
export function linkKind(sample: Sample): string {
  const { link = '' } = sample;
  const widget = linkedWidget(sample) ?? '';
  if (link.includes('/embed/')) return widget === 'live-demo' ? 'embedded demo' : 'embedded';
  if (widget === 'shop') return 'game';
  if (link.includes('#figure-')) return 'figure';
  if (link.includes('=bench:')) return 'bench';
  if (link.includes('=step:')) return 'demo step';
  if (link.includes(',before:')) return 'comparison';
  if (link.includes('?pool=')) return 'pool alone';
  if (link.includes('&pool=')) return link.includes(`&${sample.id}=`) ? 'changed pool' : 'passed pool';
  if (link.includes('/labs/')) return 'lab';
  if (widget.startsWith('lab-')) return 'lab in a lesson';
  if (/=(run|case|v|file|assignment):/.test(link)) return widget;
  return sample.id ? 'explorable' : 'whole page';
}

/** The widget's fields in the sample's link, or in what its tab had kept. */
export function fieldsOf(sample: Sample): Fields {
  const { name, id = linkedWidget(sample) ?? '', link, session = {} } = sample;
  const text = link ?? Object.values(session).join('');
  const part = readPart(parseFragment(text.slice(text.indexOf('#'))), id);
  if (part.kind !== 'fields') throw new Error(`The sample '${name}' has no fields.`);
  return part.fields;
}

/** The hosts that a sample is about: one with a cluster of the user's own design does not list the QDevice host. */
export const listedHosts = (found: Texts, { expected }: Sample) =>
  found.filter((host) => host !== 'zeuge' || expected.kept.hosts?.includes(host));
