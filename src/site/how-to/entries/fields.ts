/** Describes, during the build, the fields in which a reader enters their own node, guest or pool names for a page's commands. */
import * as z from 'zod/mini';
import type { IncidentPage } from '#course/how-to/incident.ts';
import { type NameRule, sharedKeyOf } from '#course/how-to/names.ts';
import type { Question } from '#course/how-to/questions.ts';
import { type GuideFile, nameSchema } from '#course/how-to/schema.ts';
import { LANGUAGES, type Lang } from '#i18n/language.ts';

export interface NameField extends NameRule {
  readonly name: string;
  readonly example: string | number;
  readonly label: string;
  readonly hint?: string | undefined;
}

/** What the page's script needs to know. */
export interface FormSetup extends IncidentPage {
  readonly questions: readonly Question[];
  /** Today's key for each probe, step and name of a plan, by the one that earlier releases stored. */
  readonly formerKeys: Readonly<Record<string, string>>;
  /** The ids of a guide's headings "Checks" and "What not to do". */
  readonly sections?: { readonly probes: string | undefined; readonly closing: string | undefined };
}

/** The setup of a page that has only names. */
export function formSetup(fields: readonly NameField[], questions: readonly Question[]): FormSetup {
  const keys = [...fields.map((field) => [field.name, sharedKeyOf(field.name, field)]), ['type', 'type']];
  return {
    id: '',
    mode: 'names',
    instructions: [],
    formerKeys: {},
    rules: Object.fromEntries(
      fields.map(
        ({
          name,
          kind,
          format,
          differsFrom,
          belongsTo,
          ofGuest,
          cable,
          versionOf,
          subnetOf,
          taken,
          if: condition,
        }) => [
          name,
          { kind, format, differsFrom, belongsTo, ofGuest, cable, versionOf, subnetOf, taken, if: condition },
        ],
      ),
    ),
    questions: questions.map(({ id, isShared, options }) => ({
      id,
      isShared,
      options: options.map((option) => ({ id: option.id, facts: option.facts })),
    })),
    sharedKeys: Object.fromEntries(keys.filter(([, key]) => key)),
  };
}

export function fieldsOfGuide({ guide, texts }: GuideFile, lang: Lang): readonly NameField[] {
  const labels = texts[lang]?.names;
  return Object.entries(guide.names).map(([name, rule]) => ({
    ...rule,
    name,
    label: name,
    ...labels?.[name],
  }));
}

const translated = z.record(z.enum(LANGUAGES), z.string());
const namesFile = z.record(
  z.string(),
  z.extend(nameSchema, { label: translated, hint: z.optional(translated) }),
);

/** Reads the names of a page that is not a guide. They carry their own texts. */
export function fieldsFrom(data: unknown, lang: Lang): readonly NameField[] {
  return Object.entries(namesFile.parse(data)).map(([name, { label, hint, ...rule }]) => ({
    ...rule,
    name,
    label: label[lang],
    hint: hint?.[lang],
  }));
}
