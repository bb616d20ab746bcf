import de from '#content/i18n/embed.de.json' with { type: 'json' };
import en from '#content/i18n/embed.en.json' with { type: 'json' };
import { type Lang, ROOT_LANGUAGE } from '#i18n/language.ts';
import { textsFor } from '#i18n/texts.ts';
import { formatFragment, parseFragment } from './fragment.ts';
import { pagePath } from './page-path.ts';

interface Embed {
  readonly lang: Lang;
  readonly id: string;
  readonly title: string;
  /** The widget's link. Its fragment holds the settings. */
  readonly link: string;
  /** The iframe's height in pixels, used if the embedding page blocks the resizing script. */
  readonly height: number;
}

export const embedTexts = (lang: Lang) => textsFor(lang, { de, en });

/** Whether this is a page below `embed/`. */
export const isEmbedPage = (): boolean =>
  globalThis.document?.documentElement.hasAttribute('data-embed-page');

const escapeAttribute = (text: string) => text.replace(/[&<>"]/g, (char) => `&#${char.charCodeAt(0)};`);

/** Returns the HTML that embeds a widget in another site, as an iframe with only that widget. */
export function embedCode({ lang, id, title, link, height }: Embed): string {
  const { anchor, parts } = parseFragment(new URL(link).hash);
  // The widget's own anchor would scroll the embedding page to the iframe. Any other is a short form of its settings.
  const settings = formatFragment({ anchor: anchor === id || parts.size > 0 ? '' : anchor, parts });
  const page = new URL(pagePath(lang, `embed/${id}`) + settings, link);
  const script = new URL(`${pagePath(ROOT_LANGUAGE, '')}embed.js`, link);
  return [
    `<iframe data-quorate src="${escapeAttribute(page.href)}" title="${escapeAttribute(title)}"`,
    ` width="100%" height="${Math.ceil(height)}" style="border:0" loading="lazy" allow="clipboard-write; fullscreen"></iframe>\n`,
    `<script async src="${escapeAttribute(script.href)}"></script>`,
  ].join('');
}
