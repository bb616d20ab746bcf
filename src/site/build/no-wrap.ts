/** Prevents line breaks inside a single word of code, and between a product name and its version. */
import { defineHastPlugin } from 'satteri';

/** The longest code word that is kept on one line. Longer ones must be able to wrap on a phone. */
const MAX_WORD_LENGTH = 24;
const NUMBERED =
  /\b(VE|PVE|OpenZFS|ZFS|Corosync|Debian|Lektion|lesson|Folie|slide|Modul|module|Port|port) (?=\d)/gu;

/** Whether the code is a single word that is short enough to stay on one line on every screen. */
export function isShortCodeWord(code: string): boolean {
  return code.length <= MAX_WORD_LENGTH && !/\s/.test(code);
}

/** The text with a no-break space between a name and its number. */
export function withNoBreakSpaces(text: string): string {
  return text.replace(NUMBERED, '$1\u00a0');
}

/** Splits a command into nodes, with each option in a span that does not wrap. */
function commandNodes(code: string) {
  return code.split(/( +)/).map((piece) => {
    const text = { type: 'text' as const, value: piece };
    if (!piece.startsWith('-') || !isShortCodeWord(piece)) return text;
    const properties = { className: ['unbroken'] };
    return { type: 'element' as const, tagName: 'span', properties, children: [text] };
  });
}

export const noWrapPlugin = defineHastPlugin({
  name: 'unbroken',
  element: {
    filter: ['code'],
    visit(node, context) {
      const parent = context.parent(node);
      if (parent.type === 'element' && parent.tagName === 'pre') return;
      const code = context.textContent(node);
      if (isShortCodeWord(code)) context.setProperty(node, 'className', ['unbroken']);
      // A line may end between the words of a command, but an option must not lose its dashes.
      else if (node.children.length === 1 && / -/.test(code))
        context.replaceNode(node, {
          type: 'element',
          tagName: 'code',
          properties: {},
          children: commandNodes(code),
        });
    },
  },
  text(node, context) {
    const held = withNoBreakSpaces(node.value);
    if (held !== node.value) context.replaceNode(node, { type: 'text', value: held });
  },
});
