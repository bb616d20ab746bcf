/** Describes the fields of a page's form for the reader's names. */
import * as z from 'zod/mini';
import type { NameRule } from '../../course/how-to/names.ts';
import { nameSchema } from '../../course/how-to/schema.ts';
import { LANGUAGES, type Lang } from '../../i18n/language.ts';

export interface NameField extends NameRule {
  readonly name: string;
  readonly example: string | number;
  readonly label: string;
  readonly hint?: string | undefined;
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
