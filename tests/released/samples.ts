import { readFileSync } from 'node:fs';
import { type Fields, parseFragment, readPart } from '../../src/widgets/ui/frame/fragment.ts';

type Texts = readonly string[];

export interface Sample {
  readonly name: string;
  readonly kind: 'progress' | 'quiz' | 'cards' | 'durations' | 'widget' | 'fields' | 'run' | 'talk' | 'page';
  readonly id?: string;
  readonly page?: string;
  readonly link?: string;
  readonly local?: Fields;
  readonly session?: Fields;
  readonly file?: { readonly of: 'record' | 'deck'; readonly name: string; readonly text: string };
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

const readLines = (...names: string[]) => names.flatMap((name) => readFile(name).trim().split('\n'));

export const ROUTES = [...new Set(readLines('routes.txt', 'routes-ec527f1e.txt'))];

/** Each row is a route, followed by its anchors. */
export const ANCHORS = readLines('anchors.txt', 'anchors-ec527f1e.txt').map((line) => line.split(' '));

/** Samples of the first release. */
export const samplesOf = (kind: Sample['kind']) => SAMPLES.filter((sample) => sample.kind === kind);

/** The widget's fields in the sample's link, or in what its tab had kept. */
export function fieldsOf({ name, id = '', link, session = {} }: Sample): Fields {
  const text = link ?? Object.values(session).join('');
  const part = readPart(parseFragment(text.slice(text.indexOf('#'))), id);
  if (part.kind !== 'fields') throw new Error(`The sample '${name}' has no fields.`);
  return part.fields;
}

/** The hosts that a sample is about: one with a cluster of the user's own design does not list the QDevice host. */
export const listedHosts = (found: Texts, { expected }: Sample) =>
  found.filter((host) => host !== 'zeuge' || expected.kept.hosts?.includes(host));
