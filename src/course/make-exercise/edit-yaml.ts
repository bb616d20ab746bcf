/** Changes values in a parsed YAML document, preserving its comments and the style of all other values. */
import { type Document, isMap, isNode, isScalar, isSeq, visit, type YAMLMap, type YAMLSeq } from 'yaml';
import { isObject } from '../base/json.ts';

/** Replaces aliases with copies, so that changing one text does not change the others. */
function expandAliases(document: Document): void {
  const used = new Set<{ anchor?: string } | undefined>();
  visit(document, {
    Alias(_, alias) {
      used.add(alias.resolve(document));
      const { comment, commentBefore } = alias;
      const copy = document.createNode(alias.toJS(document), { aliasDuplicateObjects: false });
      return Object.assign(copy, { comment, commentBefore });
    },
  });
  for (const node of used) delete node?.anchor;
}

/** Preserves the comments of removed entries by moving them to the top of their collection. */
function keepComments(parent: YAMLMap | YAMLSeq, removed: readonly unknown[]): void {
  const comments = [parent.commentBefore];
  for (const entry of removed.filter(isNode))
    visit(entry, { Node: (_, node) => void comments.push(node.commentBefore, node.comment) });
  parent.commentBefore = comments.filter(Boolean).join('\n') || null;
}

const hasValue = (node: unknown, value: unknown) =>
  isScalar(node) && String(node.value).trim() === String(value).trim();

function updateList(document: Document, list: YAMLSeq, values: readonly unknown[]): void {
  const unused = [...list.items];
  const unchanged = values.map((value) => {
    const at = unused.findIndex((item) => hasValue(item, value));
    return at < 0 ? undefined : unused.splice(at, 1)[0];
  });
  list.items = values.map((value, at) => unchanged[at] ?? updateNode(document, unused.shift(), value));
  keepComments(list, unused);
}

function updateMap(document: Document, map: YAMLMap, fields: Readonly<Record<string, unknown>>): void {
  for (const [key, value] of Object.entries(fields)) {
    const pair = map.items.find((item) => String(item.key) === key);
    if (value === undefined) {
      keepComments(map, [pair?.key, pair?.value]);
      map.delete(key);
    } else if (pair) pair.value = updateNode(document, pair.value, value);
    else map.add(document.createPair(key, value));
  }
}

function updateNode(document: Document, node: unknown, value: unknown): unknown {
  if (isMap(node) && isObject(value)) updateMap(document, node, value);
  else if (isSeq(node) && Array.isArray(value)) updateList(document, node, value);
  else if (!hasValue(node, value)) {
    const { comment, commentBefore } = isNode(node) ? node : {};
    // Quotes show where the text ends and its comment begins.
    const style = comment && typeof value === 'string' ? { type: 'QUOTE_DOUBLE' } : {};
    return Object.assign(document.createNode(value), { comment, commentBefore }, style);
  }
  return node;
}

/** Applies `data` and returns the YAML text. A field set to undefined is removed; an absent field is left unchanged. */
export function editYaml(document: Document, data: object): string {
  expandAliases(document);
  updateNode(document, document.contents, data);
  return document.toString({ lineWidth: 0, blockQuote: 'literal' });
}
