/** The verification that guides share. Its text is inserted into each page, so that it is shown and played like the rest. */
import { readFileSync } from 'node:fs';
import type { Lang } from '#i18n/language.ts';

const ELEMENT = /^<Verify\s*\/>/m;

export const withVerifyText = (mdx: string, lang: Lang): string =>
  mdx.replace(
    ELEMENT,
    () => `<Verify>\n\n${readFileSync(`content/how-to/verify.${lang}.mdx`, 'utf8')}\n</Verify>`,
  );
