import { useEffect, useState } from 'preact/hooks';
import type { Lang } from '#i18n/language.ts';
import { outdatedLanguages, type Versions } from './copies.ts';
import { languagesToLoad, removeCopy, saveCopy, siteCopies } from './manage.ts';
import type { Catalog } from './pack.ts';

export interface CopyState {
  readonly status: 'checking' | 'insecure' | 'unsupported' | 'absent' | 'loading' | 'saved' | 'outdated';
  /** Size of the download; undefined while the server cannot be reached. */
  readonly bytes: number | undefined;
  readonly received: number;
  readonly error: 'failed' | 'full' | undefined;
  readonly isBusy: boolean;
  save(): Promise<void>;
  remove(): Promise<void>;
}

/** Returns the state and the actions of each language's offline copy. */
export function useOffline(): (lang: Lang) => CopyState {
  const [blocker, setBlocker] = useState<'insecure' | 'unsupported'>();
  const [saved, setSaved] = useState<Versions>();
  const [catalog, setCatalog] = useState<Catalog>();
  const [loading, setLoading] = useState<{ lang: Lang; received: number }>();
  const [failure, setFailure] = useState<{ lang: Lang; error: CopyState['error'] }>();

  const refresh = async () => {
    const copies = siteCopies();
    copies.fetchCatalog().then(setCatalog, () => setCatalog(undefined));
    await copies.savedVersions().then(setSaved, () => setBlocker('unsupported'));
  };
  useEffect(() => {
    if (!isSecureContext) return setBlocker('insecure');
    // A SCORM package has no offline copy.
    if (!navigator.serviceWorker || 'quorateRoot' in window) return setBlocker('unsupported');
    void refresh();
    addEventListener('online', refresh);
    return () => removeEventListener('online', refresh);
  }, []);

  const statusOf = (lang: Lang): CopyState['status'] => {
    if (!saved) return 'checking';
    if (loading?.lang === lang) return 'loading';
    if (saved[lang] === undefined) return 'absent';
    return catalog && outdatedLanguages(saved, catalog).includes(lang) ? 'outdated' : 'saved';
  };

  return (lang) => ({
    status: blocker ?? statusOf(lang),
    bytes:
      catalog &&
      languagesToLoad(lang, saved ?? {}, catalog).reduce((sum, one) => sum + catalog[one].bytes, 0),
    received: loading?.received ?? 0,
    error: failure?.lang === lang ? failure.error : undefined,
    isBusy: loading !== undefined,
    async save() {
      setFailure(undefined);
      setLoading({ lang, received: 0 });
      try {
        await saveCopy(lang, (received) => setLoading({ lang, received }));
      } catch (error) {
        const isFull = error instanceof DOMException && error.name === 'QuotaExceededError';
        setFailure({ lang, error: isFull ? 'full' : 'failed' });
      }
      await refresh();
      setLoading(undefined);
    },
    async remove() {
      setFailure(undefined);
      await removeCopy(lang);
      await refresh();
    },
  });
}
