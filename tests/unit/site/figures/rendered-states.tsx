/** Renders a small figure and reads its states as a visitor would. */
import { type HTMLElement, parse } from 'node-html-parser';
import { render } from 'preact-render-to-string';
import type { Lang } from '../../../../src/i18n/language.ts';
import { type Views, viewOf } from '../../../../src/site/figures/small/view.ts';

const plainText = (element: HTMLElement | null) => element?.text.replace(/\s+/g, ' ').trim() ?? '';

export function renderedStates(views: Views, name: string, lang: Lang) {
  const View = viewOf('Figure', views, name);
  return parse(render(<View lang={lang} />))
    .querySelectorAll('.small-figure-state')
    .map((state) => ({
      label: plainText(state.querySelector('.small-figure-label')),
      result: plainText(state.querySelector('.small-figure-caption b')),
      caption: plainText(state.querySelector('.small-figure-caption')),
      /** The text of each part that matches the selector. */
      parts: (selector: string) => state.querySelectorAll(selector).map(plainText),
      element: state,
    }));
}
