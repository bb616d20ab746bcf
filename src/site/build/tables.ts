/** Puts each table in a scrolling frame, so that a wide table never widens the page. */

import { defineHastPlugin } from 'satteri';
import { splitLanguage } from '#i18n/language.ts';
import { siteTexts } from '../lang.ts';

/** Wraps every Markdown table. The frame is focusable and labelled, so that keyboard users can scroll it. */
export const tablePlugin = defineHastPlugin({
  name: 'table-frame',
  element: {
    filter: ['table'],
    visit(node, context) {
      const { lang } = splitLanguage(context.fileURL?.pathname.split('/content/docs/').at(-1) ?? '');
      const label = siteTexts(lang)('table.scroll');
      context.wrapNode(node, {
        type: 'element',
        tagName: 'div',
        properties: { className: ['table-frame'], role: 'group', tabIndex: 0, ariaLabel: label },
        children: [],
      });
    },
  },
});
