/**
 * The language of an island, for every component in it. `withErrorBoundary` provides it from the island's `lang` prop,
 * and `site/build/preact-server.ts` does so for a component that a page renders without a script.
 */
import { createContext } from 'preact';
import { useContext } from 'preact/hooks';
import type { Lang } from '#i18n/language.ts';

export const LangContext = createContext<Lang | undefined>(undefined);

export function useLang(): Lang {
  const lang = useContext(LangContext);
  if (lang) return lang;
  throw new Error('No language is set. Pass `lang` to a root that is wrapped in withErrorBoundary.');
}
