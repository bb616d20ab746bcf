/** A button that copies the HTML for embedding a widget in another site. */
import de from '../../../../content/i18n/embed.de.json' with { type: 'json' };
import en from '../../../../content/i18n/embed.en.json' with { type: 'json' };
import type { Lang } from '../../../i18n/language.ts';
import { textsFor } from '../../../i18n/texts.ts';
import { CopyButton } from './CopyButton.tsx';
import { embedCode } from './embed-code.ts';

/** Height of the credit line below an embedded widget, in pixels. */
const CREDIT_HEIGHT = 80;

interface Props {
  readonly lang: Lang;
  readonly id: string;
  readonly title: string;
  readonly link: () => string;
}

export function CopyEmbed({ lang, id, title, link }: Props) {
  const text = textsFor(lang, { de, en });
  const content = async () => {
    const height = (document.getElementById(id)?.offsetHeight ?? 0) + CREDIT_HEIGHT;
    return embedCode({ lang, id, title, link: link(), height });
  };
  return (
    <span class="widget-embed" data-web-only>
      <CopyButton label={text('copy')} copied={text('copied')} refused={text('refused')} content={content} />
    </span>
  );
}
