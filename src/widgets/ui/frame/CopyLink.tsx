/** Copies the link that reproduces a widget's settings; shows it for selection where copying is not allowed. */
import { useState } from 'preact/hooks';
import type { Lang } from '../../../i18n/language.ts';
import { copyText } from './copy-text.ts';
import { frameTexts } from './frame-texts.ts';

type Outcome = { kind: 'idle' } | { kind: 'copied' } | { kind: 'shown'; link: string };

export function CopyLink({ lang, link }: { readonly lang: Lang; readonly link: () => string }) {
  const text = frameTexts(lang);
  const [outcome, setOutcome] = useState<Outcome>({ kind: 'idle' });
  const copy = async () => {
    const address = link();
    try {
      await copyText(address);
      setOutcome({ kind: 'copied' });
    } catch {
      setOutcome({ kind: 'shown', link: address });
    }
  };
  return (
    <>
      <button type="button" class="button" onClick={copy}>
        {text('copyLink')}
      </button>
      <span class="widget-copied" role="status">
        {outcome.kind === 'copied' ? text('linkCopied') : null}
        {outcome.kind === 'shown' ? (
          <>
            {text('linkShown')} <code>{outcome.link}</code>
          </>
        ) : null}
      </span>
    </>
  );
}
