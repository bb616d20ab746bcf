/** Gives a component that is no island its language, as `withErrorBoundary` does in a page. */
import { type ComponentChildren, h } from 'preact';
import { render } from 'preact-render-to-string';
import type { Lang } from '#i18n/language.ts';
import { LangContext } from '#widgets/ui/frame/lang.ts';

export const inLanguage = (lang: Lang, children: ComponentChildren) =>
  h(LangContext.Provider, { value: lang }, children);

export const htmlIn = (lang: Lang, children: ComponentChildren): string => render(inLanguage(lang, children));
