/** A widget's menu with Reset, Copy link and Copy embed code. What was copied is confirmed beside its button. */
import { Ellipsis } from 'lucide-preact';
import { useState } from 'preact/hooks';
import de from '../../../../content/i18n/embed.de.json' with { type: 'json' };
import en from '../../../../content/i18n/embed.en.json' with { type: 'json' };
import type { Lang } from '../../../i18n/language.ts';
import { textsFor } from '../../../i18n/texts.ts';
import { copyText } from './copy-text.ts';
import { embedCode } from './embed-code.ts';
import { frameTexts } from './frame-texts.ts';
import { Menu } from './Menu.tsx';

/** Height of the credit line below an embedded widget, in pixels. */
const CREDIT_HEIGHT = 80;

interface Props {
  readonly lang: Lang;
  readonly id: string;
  readonly title: string;
  readonly onReset?: (() => void) | undefined;
  readonly link?: (() => string) | undefined;
}

interface Outcome {
  readonly message: string;
  /** The text to select by hand, if the browser refused to copy it. */
  readonly fallback?: string;
}

export function WidgetMenu({ lang, id, title, onReset, link }: Props) {
  const text = frameTexts(lang);
  const embedText = textsFor(lang, { de, en });
  const [outcome, setOutcome] = useState<Outcome>();
  const copy = (content: string, copied: string, refused: string) =>
    copyText(content).then(
      () => setOutcome({ message: copied }),
      () => setOutcome({ message: refused, fallback: content }),
    );
  const copyEmbedCode = (address: string) => {
    const height = (document.getElementById(id)?.offsetHeight ?? 0) + CREDIT_HEIGHT;
    return copy(
      embedCode({ lang, id, title, link: address, height }),
      embedText('copied'),
      embedText('refused'),
    );
  };
  const items = (close: () => void) => {
    const choose = (action: () => unknown) => () => {
      close();
      setOutcome(undefined);
      action();
    };
    return (
      <>
        {onReset ? (
          <button type="button" class="button" onClick={choose(onReset)}>
            {text('reset')}
          </button>
        ) : null}
        {link ? (
          <>
            <button
              type="button"
              class="button"
              onClick={choose(() => copy(link(), text('linkCopied'), text('linkShown')))}
            >
              {text('copyLink')}
            </button>
            <button type="button" class="button" data-web-only onClick={choose(() => copyEmbedCode(link()))}>
              {embedText('copy')}
            </button>
          </>
        ) : null}
      </>
    );
  };
  return (
    <>
      <div class="widget-actions">
        <span class="widget-copied" role="status">
          {outcome?.message}
        </span>
        <Menu class="widget-menu" name={text('menu')} label={<Ellipsis />}>
          {items}
        </Menu>
      </div>
      {outcome?.fallback === undefined ? null : (
        <textarea
          readOnly
          rows={4}
          aria-label={outcome.message}
          value={outcome.fallback}
          onFocus={({ currentTarget }) => currentTarget.select()}
        />
      )}
    </>
  );
}
