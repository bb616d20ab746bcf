/** Finds the dangerous instructions in a page's prose, each with the scripts that the page plays beside it. */
import { globSync } from 'node:fs';
import { dirname } from 'node:path';
import { actionsOf } from '#course/how-to/guide.ts';
import { allInstructions } from '#course/how-to/outline.ts';
import { memoize } from '#simulator/kernel/memoize.ts';
import { loadGuide } from '#site/how-to/files.ts';
import { attribute, childrenOf, componentOf } from '#site/how-to/mdx-nodes.ts';
import { actionsIn } from '#tools/content/dangerous-actions.ts';
import { literalsIn, nodesOf, textOf } from '#tools/content/lesson-page.ts';

export const GUIDES = globSync('*/exercise.yaml', { cwd: 'labs/how-to' }).map(dirname);

export const guideAt = (place) => GUIDES.find((id) => place.split('#')[0] === `how-to/${id}`);

const scriptOf = (id, step, prefixes) =>
  actionsOf(loadGuide(id), step, prefixes)
    .map(({ script }) => script.replaceAll('{qm}', 'qm'))
    .join('\n');

/** The commands and faults that the matrix plays anywhere in a guide. */
export const playedByMatrix = memoize(
  (id) =>
    allInstructions(loadGuide(id).instructions)
      .flatMap((one) => (one.kind === 'play' ? scriptOf(id, one.step, one.prefixes) : []))
      .join('\n'),
  GUIDES.length,
);

const linkedGuide = (node) =>
  node.type === 'link' && GUIDES.find((id) => node.url.includes(`/how-to/${id}/`));

/** A paragraph as the scan reads it. The text of a link to a guide is judged by that guide. */
function wordsOf(node) {
  if (node.type === 'text') return node.value.replaceAll('\n', ' ');
  if (node.type === 'inlineCode') return `\`${node.value}\``;
  const inner = childrenOf(node).map(wordsOf).join('');
  if (linkedGuide(node) && actionsIn(inner).length > 0) return '…';
  return componentOf(node) === 'Ui' ? `“${inner}”` : inner;
}

const anchorOf = (heading) =>
  textOf('en', heading)
    .trim()
    .toLowerCase()
    .replace(/[^\w -]/g, '')
    .replaceAll(' ', '-');

/** The name of a part that a reader may follow without the rest of its section. */
function partOf(node) {
  if (componentOf(node) === 'Message') return attribute(node, 'id');
  return componentOf(node) === 'Stop' ? `stop-if-${attribute(node, 'if').match(/[\w-]+$/)}` : undefined;
}

const PROSE = ['paragraph', 'heading', 'tableCell'];
const SENTENCE_ATTRIBUTES = ['why', 'question', 'caption', 'title', 'summary', 'answer'];

/**
 * Both languages share a place: the page and the English anchor of the section, or the `<Stop>` or `<Message>`.
 * `script` has what the `<Played>` elements of that place do.
 */
export function actionsInPage({ slug, tree, frontMatter }, english = tree) {
  const guide = guideAt(slug);
  const anchors = nodesOf(english, ['heading']).map(anchorOf);
  const found = [];
  const open = (name) => ({ place: name ? `${slug}#${name}` : slug, scripts: [] });
  const read = (text, { place, scripts }) =>
    found.push(...actionsIn(text).map((one) => ({ ...one, place, scripts })));
  let section = open();

  function visit(node, part, isSimulated) {
    if (node.type === 'heading') section = open(anchors.shift());
    const name = componentOf(node);
    let own = partOf(node) ? open(partOf(node)) : part;
    // A verdict sums up the steps below it.
    if (guide && name === 'Verdict') own = { ...section, scripts: [playedByMatrix(guide)] };
    const here = own ?? section;
    if (name === 'Played' && isSimulated) {
      const prefixes = attribute(node, 'commands') ? literalsIn(attribute(node, 'commands')) : undefined;
      here.scripts.push(scriptOf(guide, attribute(node, 'step'), prefixes));
    }
    if (linkedGuide(node))
      read(childrenOf(node).map(wordsOf).join(''), { ...here, scripts: [playedByMatrix(linkedGuide(node))] });
    for (const key of SENTENCE_ATTRIBUTES) read(attribute(node, key), here);
    const isInline = name !== '' && node.type === 'mdxJsxFlowElement' && nodesOf(node, PROSE).length === 0;
    // Outside a guide, a heading names a topic.
    if (node.type === 'heading' ? guide : PROSE.includes(node.type) || isInline) read(wordsOf(node), here);
    for (const child of childrenOf(node)) visit(child, own, isSimulated && name !== 'NotSimulated');
  }

  for (const { cause = '' } of frontMatter.guide?.messages ?? [])
    read(cause, { place: slug, scripts: [playedByMatrix(guide)] });
  visit(tree, undefined, true);
  return found.map(({ action, scripts, ...one }) => ({
    ...one,
    command: action,
    script: scripts.join('\n'),
  }));
}
