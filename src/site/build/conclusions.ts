/** Gives a lesson's bold conclusions a look of their own, so that plain bold means a new term. */
import { defineHastPlugin } from 'satteri';
import { lessonAt } from './glossary.ts';

/** The longest terms have five words, such as "single point of failure (SPoF)". */
const MOST_WORDS_OF_A_TERM = 5;

export const conclusionPlugin = defineHastPlugin({
  name: 'conclusions',
  element: {
    filter: ['strong'],
    visit(node, context) {
      const isInProse = context.parent(context.parent(node))?.type === 'root';
      const words = context.textContent(node).split(/\s+/).length;
      if (isInProse && words > MOST_WORDS_OF_A_TERM && lessonAt(context.fileURL))
        context.setProperty(node, 'className', ['conclusion']);
    },
  },
});
