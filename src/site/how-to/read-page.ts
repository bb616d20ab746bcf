/** Reads from a guide's MDX what it tells the reader to do. */
import { type MdastNode, mdxToMdast } from 'satteri';
import type { Instruction } from '../../course/how-to/guide.ts';
import {
  attribute,
  childrenOf,
  componentOf,
  descendantsOf,
  isHeading,
  lineOf,
  wordsOf,
} from './mdx-nodes.ts';
import { MESSAGES_SLUG } from './messages.ts';

/** The fifth section, "What not to do", holds no instructions. */
const WARNINGS_SECTION = 4;

export interface GuidePage {
  readonly instructions: readonly Instruction[];
  /** The `<Played>` elements inside `<NotSimulated>`, which are shown but not run. */
  readonly unplayed: readonly Instruction[];
  /** The whole page, with each `<NotSimulated>` as a branch. */
  readonly shown: readonly Instruction[];
  /** The ids of the page's questions. */
  readonly asked: readonly string[];
  /** The names that have their place outside the commands: in the plan, or as a question of `<Overview>`. */
  readonly planned: readonly string[];
  /** The inline code of the instructions' prose. */
  readonly code: readonly { readonly text: string; readonly line: number }[];
}

function prefixesOf(node: MdastNode): readonly string[] | undefined {
  const list = attribute(node, 'commands');
  return list
    ? [...list.matchAll(/(['"])(.+?)\1(?=\s*[,\]])/g)].map(([, , prefix = '']) => prefix)
    : undefined;
}

function instructionsOf(node: MdastNode, withUnplayed = false): readonly Instruction[] {
  const line = lineOf(node);
  const guide = node.type === 'link' && /^(?:\/\w\w)?\/how-to\/([\w-]+)/.exec(node.url)?.[1];
  // The error messages lie among the guides, but have no steps to follow.
  if (guide && `how-to/${guide}` !== MESSAGES_SLUG) return [{ kind: 'link', line, guide }];
  const body = childrenOf(node).flatMap((child) => instructionsOf(child, withUnplayed));
  switch (componentOf(node)) {
    case 'Played':
      return [
        {
          kind: 'play',
          line,
          step: attribute(node, 'step'),
          prefixes: prefixesOf(node),
          isQuiet: attribute(node, 'quiet') !== '',
        },
      ];
    case 'Confirm':
      return [{ kind: 'confirm', line, fact: attribute(node, 'fact'), shows: attribute(node, 'shows') }];
    case 'Ask':
      return [
        // An answered check folds away with its fields, like a branch.
        ...(withUnplayed ? [{ kind: 'if', line, condition: '', body } as const] : body),
        ...wordsOf(node, 'question').map((question) => ({ kind: 'ask', line, question }) as const),
      ];
    case 'Verdict':
      if (attribute(node, 'if') && !attribute(node, 'only'))
        throw new Error(`Line ${line}: a <Verdict> needs \`only\`, which says its condition on paper.`);
      return [{ kind: 'if', line, condition: attribute(node, 'if'), verdict: attribute(node, 'id'), body }];
    case 'Warning':
      return attribute(node, 'of') ? [{ kind: 'warning', line, cases: wordsOf(node, 'of') }, ...body] : body;
    case 'Verify':
      return [{ kind: 'verify', line, checks: body }];
    case 'If':
      return [{ kind: 'if', line, condition: attribute(node, 'is'), body }];
    case 'Stop':
      if (!descendantsOf(node).some(({ type }) => type === 'link'))
        throw new Error(`Line ${line}: a <Stop> needs a link that says where to go instead.`);
      return [{ kind: 'stop', line, condition: attribute(node, 'if'), body }];
    case 'ForEach':
      return [{ kind: 'each', line, name: attribute(node, 'name'), sign: attribute(node, 'in'), body }];
    case 'NotSimulated':
      return withUnplayed ? [{ kind: 'if', line, condition: '', body }] : [];
    default:
      return body;
  }
}

function codeOf(node: MdastNode): GuidePage['code'] {
  if (node.type === 'inlineCode') return [{ text: node.value, line: lineOf(node) }];
  if (componentOf(node) === 'NotSimulated') return [];
  const summary = ['expect', 'summary', 'title'].map((name) => attribute(node, name)).join();
  const own = [...summary.matchAll(/`([^`]+)`/g)].map(([, text = '']) => ({ text, line: lineOf(node) }));
  return [...own, ...childrenOf(node).flatMap(codeOf)];
}

export function readPage(mdx: string): GuidePage {
  const blocks = childrenOf(mdxToMdast(mdx));
  const headings = blocks.flatMap((node, index) => (isHeading(node, 2) ? [index] : []));
  const read = blocks.slice(0, headings[WARNINGS_SECTION]);
  const elements = (name: string) => read.flatMap(descendantsOf).filter((node) => componentOf(node) === name);
  const listed = (element: string, name: string) => elements(element).flatMap((node) => wordsOf(node, name));
  return {
    instructions: read.flatMap((node) => instructionsOf(node)),
    unplayed: elements('NotSimulated')
      .flatMap(childrenOf)
      .flatMap((node) => instructionsOf(node)),
    shown: read.flatMap((node) => instructionsOf(node, true)),
    asked: [...listed('Overview', 'ask'), ...listed('Ask', 'question')],
    planned: [...listed('Overview', 'ask'), ...listed('Fields', 'names')],
    code: read.flatMap(codeOf),
  };
}
