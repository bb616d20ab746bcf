import { readFileSync } from 'node:fs';
import { type Fields, parseFragment, readPart } from '../../src/widgets/ui/frame/fragment.ts';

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
    | 'work';
  readonly id?: string;
  readonly page?: string;
  readonly link?: string;
  readonly local?: Fields;
  readonly session?: Fields;
  readonly file?: NamedText & { readonly of: 'record' | 'deck' | 'exercise' | 'assignment' };
  /** Files to give to the page together. */
  readonly drops?: readonly NamedText[];
  /** By host, a line to type that only reads. */
  readonly asks?: Fields;
  /** A button that saves a file with the texts in `kept.saved`. */
  readonly saves?: string;
  readonly suspendData?: string;
  readonly clock?: string;
  /** Buttons to press before the page is read. */
  readonly presses?: Texts;
  readonly expected: {
    readonly kept: {
      readonly read?: Texts;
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
      readonly answer?: Texts;
      readonly verdict?: string;
    };
  };
}

const readFile = (name: string) => readFileSync(new URL(name, import.meta.url), 'utf8');

const SAMPLES: readonly Sample[] = JSON.parse(readFile('da7125f1.json')).items;

export const SECOND_RELEASE: readonly Sample[] = JSON.parse(readFile('ec527f1e.json')).items;

export const THIRD_RELEASE: readonly Sample[] = JSON.parse(readFile('17908dc5.json')).items;

export const readTrainerFile = (name: string) => readFile(`trainer-17908dc5/${name}`);

const readLines = (...names: string[]) => names.flatMap((name) => readFile(name).trim().split('\n'));

export const ROUTES = [...new Set(readLines('routes.txt', 'routes-ec527f1e.txt', 'routes-17908dc5.txt'))];

/** Each row is a route, followed by its anchors. */
export const ANCHORS = readLines('anchors.txt', 'anchors-ec527f1e.txt', 'anchors-17908dc5.txt').map((line) =>
  line.split(' '),
);

/** Samples of the first release. */
export const samplesOf = (kind: Sample['kind']) => SAMPLES.filter((sample) => sample.kind === kind);

/** The widget that the sample's link addresses. */
export const linkedWidget = ({ link = '' }: Sample) => /#[^?]*\?([\w-]+)=/.exec(link)?.[1];

/** Samples that are nothing but a widget's link. */
export const LINKS = [...SAMPLES, ...SECOND_RELEASE, ...THIRD_RELEASE].filter(
  (sample) => linkedWidget(sample) && !sample.local && !sample.session,
);

/** Links of one kind are opened by the same code. */
export function linkKind(sample: Sample): string {
  const { link = '' } = sample;
  const widget = linkedWidget(sample) ?? '';
  if (link.includes('/embed/')) return 'embedded';
  if (link.includes('=bench:')) return 'bench';
  if (widget.startsWith('lab-')) return link.includes('/labs/') ? 'lab' : 'lab in a lesson';
  return /=(run|case|v):/.test(link) ? widget : 'explorable';
}

/** The browser opens only the newest link of each kind; the unit tests open all. */
export const needsBrowser = (sample: Sample) =>
  !LINKS.includes(sample) || sample === LINKS.findLast((other) => linkKind(other) === linkKind(sample));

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
