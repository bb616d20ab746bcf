/** Shows the status and controls of each language's offline copy, starting with the page's language. */

import { CircleCheck, CloudDownload, RefreshCw } from 'lucide-preact';
import { useEffect, useState } from 'preact/hooks';
import { LANGUAGES, type Lang } from '#i18n/language.ts';
import { withErrorBoundary } from '../../ui/frame/ErrorBoundary.tsx';
import { useLang } from '../../ui/frame/lang.ts';
import { CopyControls } from './CopyControls.tsx';
import { offlineTexts } from './texts.ts';
import { useOffline } from './useOffline.ts';

function OfflinePanel() {
  const lang = useLang();
  const text = offlineTexts(lang);
  const copyOf = useOffline();
  const [isRedirected, setRedirected] = useState(false);
  useEffect(() => setRedirected(location.search === '?missing'), []);
  const languages: readonly Lang[] = [lang, ...LANGUAGES.filter((other) => other !== lang)];
  return (
    <div class="offline-panel not-content">
      {isRedirected ? (
        <p class="offline-missing" role="alert">
          {text('missing')}
        </p>
      ) : null}
      {languages.map((of) => {
        const copy = copyOf(of);
        const Icon =
          copy.status === 'saved' ? CircleCheck : copy.status === 'outdated' ? RefreshCw : CloudDownload;
        return (
          <section key={of} class="offline-card" data-state={copy.status}>
            <Icon size={28} aria-hidden="true" />
            <h2>{text(`language.${of}`)}</h2>
            <CopyControls of={of} copy={copy} />
          </section>
        );
      })}
    </div>
  );
}

export default withErrorBoundary(OfflinePanel);
