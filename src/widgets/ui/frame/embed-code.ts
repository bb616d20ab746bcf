import { type Lang, ROOT_LANGUAGE } from '../../../i18n/language.ts';
import { formatFragment, parseFragment } from './fragment.ts';
import { pagePath } from './page-path.ts';

interface Embed {
  readonly lang: Lang;
  readonly id: string;
  readonly title: string;
  /** The widget's link. Its fragment holds the settings. */
  readonly link: string;
  /** In pixels. It applies where the embedding page does not allow the script. */
  readonly height: number;
}

const attribute = (text: string) => text.replace(/[&<>"]/g, (char) => `&#${char.charCodeAt(0)};`);

/** HTML that shows the widget's bare page on another site. */
export function embedCode({ lang, id, title, link, height }: Embed): string {
  // An anchor would scroll the embedding page to the frame.
  const settings = formatFragment({ ...parseFragment(new URL(link).hash), anchor: '' });
  const page = new URL(pagePath(lang, `embed/${id}`) + settings, link);
  const script = new URL(`${pagePath(ROOT_LANGUAGE, '')}embed.js`, link);
  return [
    `<iframe data-quorate src="${attribute(page.href)}" title="${attribute(title)}"`,
    ` width="100%" height="${Math.ceil(height)}" style="border:0" loading="lazy" allow="clipboard-write"></iframe>\n`,
    `<script async src="${attribute(script.href)}"></script>`,
  ].join('');
}
