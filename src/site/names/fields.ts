/** Describes a page's fields for the reader's names. */
import * as z from 'zod/mini';
import { type NameRule, type NameRules, sharedKeyOf } from '../../course/how-to/names.ts';
import type { Question } from '../../course/how-to/questions.ts';
import { type GuideFile, nameSchema } from '../../course/how-to/schema.ts';
import { LANGUAGES, type Lang } from '../../i18n/language.ts';

export interface NameField extends NameRule {
  readonly name: string;
  readonly example: string | number;
  readonly label: string;
  readonly hint?: string | undefined;
}

/** What the page's script needs to know. */
export interface FormSetup {
  readonly rules: NameRules;
  readonly questions: readonly Question[];
  /** For each name and question that carries over to other guides, the key that they have in common. */
  readonly sharedKeys: Readonly<Record<string, string>>;
  /** The keys of a guide's checks and steps in the page's order. Default: their positions. */
  readonly storedKeys?: Readonly<Record<'check' | 'step', readonly string[]>> | undefined;
}

export function formSetup(fields: readonly NameField[], questions: readonly Question[]): FormSetup {
  const keys = [
    ...fields.map((field) => [field.name, sharedKeyOf(field.name, field)]),
    ...questions.map(({ id, isShared }) => [id, isShared && id]),
  ];
  return {
    rules: Object.fromEntries(
      fields.map(({ name, kind, format, differsFrom, ofGuest, cable, versionOf, taken }) => [
        name,
        { kind, format, differsFrom, ofGuest, cable, versionOf, taken },
      ]),
    ),
    questions: questions.map(({ id, options }) => ({
      id,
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
