/** Reads from a guide's MDX what it tells the reader to do. */
import { type MdastNode, mdxToMdast } from 'satteri';
import { allInstructions, type Instruction, type Source } from '#course/how-to/outline.ts';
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
import { blocksOfStep, type PartKeys, partKeys, procedureOf, settingOf } from './page-parts.ts';

export interface GuidePage {
  readonly instructions: readonly Instruction[];
  /** The `<Played>` elements inside `<NotSimulated>`, which are shown but not run. */
  readonly unplayed: readonly Instruction[];
  /** The whole page, with the content of each `<NotSimulated>` in a branch. */
  readonly shown: readonly Instruction[];
  /** The ids of the page's questions. */
  readonly asked: readonly string[];
  /** The names that have their place in the plan, outside the commands. */
  readonly planned: readonly string[];
  readonly hasPlan: boolean;
  /** The names that the whole page is about. */
  readonly about?: readonly string[];
  /** The inline code of the instructions' prose. */
  readonly code: readonly { readonly text: string; readonly line: number }[];
}

export function prefixesOf(node: MdastNode): readonly string[] | undefined {
  const list = attribute(node, 'commands');
  return list
    ? [...list.matchAll(/(['"])(.+?)\1(?=\s*[,\]])/g)].map(([, , prefix = '']) => prefix)
    : undefined;
}

/** Reads `node-down/quorum=no`, and for a question also `node-down/member`. */
function sourceOf(text: string): Source {
  const [, guide, probe, answer] = /^([\w-]+)\/([\w-]+)(?:=([\w.-]+))?$/.exec(text) ?? [];
  if (!guide || !probe)
    throw new Error(
      `'${text}' is no answer to the same question in another guide. Write GUIDE/CHECK=ANSWER.`,
    );
  return { guide, probe, answer };
}

const stepKey = (node: MdastNode, name: string): string | undefined =>
  attribute(node, name) ? `step:${attribute(node, name)}` : undefined;

interface Reading {
  readonly keys: PartKeys;
  readonly withUnplayed?: boolean;
}

function instructionsIn(blocks: readonly MdastNode[], reading: Reading): readonly Instruction[] {
  const inSteps = new Set<MdastNode>();
  return blocks.flatMap((node) => {
    if (inSteps.has(node)) return [];
    const key = isHeading(node, 3) && reading.keys.others.get(node);
    if (!key) return instructionsOf(node, reading);
    const own = blocksOfStep(node, blocks);
    for (const block of own) inSteps.add(block);
    const isConditional = own.length > 0 && own.every((block) => componentOf(block) === 'If');
    const body = instructionsIn(own, reading);
    const about = settingOf(node, 'about')?.split(' ');
    return { kind: 'step', line: lineOf(node), key, about, isConditional, body };
  });
}

function instructionsOf(node: MdastNode, reading: Reading): readonly Instruction[] {
  const line = lineOf(node);
  const guide = node.type === 'link' && /^(?:\/\w\w)?\/how-to\/([\w-]+)/.exec(node.url)?.[1];
  // The error messages lie among the guides, but have no steps to follow.
  if (guide && `how-to/${guide}` !== MESSAGES_SLUG) return [{ kind: 'link', line, guide }];
  const body = instructionsIn(childrenOf(node), reading);
  const part = { line, key: reading.keys.others.get(node) ?? '', body };
  const optional = (name: string): string | undefined => attribute(node, name) || undefined;
  const condition = attribute(node, 'if');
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
        {
          kind: 'ask',
          line,
          key: reading.keys.probes.get(node) ?? '',
          question: optional('question'),
          from: wordsOf(node, 'from').map(sourceOf),
          guards: stepKey(node, 'guards'),
          about: optional('about')?.match(/\S+/g) ?? undefined,
          body,
        },
      ];
    case 'Verdict':
      if (condition && !attribute(node, 'only'))
        throw new Error(`Line ${line}: a <Verdict> needs \`only\`, which says its condition on paper.`);
      return [{ kind: 'if', ...part, condition, verdict: attribute(node, 'id') }];
    case 'Warning':
      return attribute(node, 'of') ? [{ kind: 'warning', line, cases: wordsOf(node, 'of') }, ...body] : body;
    case 'NextGuest':
      return [{ kind: 'repeat', line }];
    case 'Verify':
      return [{ kind: 'verify', line, probes: body }];
    case 'If':
      return [{ kind: 'if', ...part, condition: attribute(node, 'is') }];
    case 'Stop':
      if (!descendantsOf(node).some((one) => one.type === 'link' || componentOf(one) === 'HandOn'))
        throw new Error(`Line ${line}: a <Stop> needs a link that says where to go instead.`);
      return [{ kind: 'stop', ...part, condition }];
    case 'Resume':
      if (!optional('at')) throw new Error(`Line ${line}: a <Resume> needs \`at\`, the id of a step.`);
      return [{ kind: 'stop', ...part, condition, resumesAt: stepKey(node, 'at') }];
    case 'ForEach':
      return [{ kind: 'each', line, name: attribute(node, 'name'), sign: attribute(node, 'in'), body }];
    case 'NotSimulated':
      if (reading.withUnplayed) return [{ kind: 'if', ...part, key: `line:${line}`, condition: '' }];
      return allInstructions(body).flatMap((one) => (one.kind === 'step' ? { ...one, body: [] } : []));
    default:
      return body;
  }
}

function codeOf(node: MdastNode): GuidePage['code'] {
  if (node.type === 'inlineCode') return [{ text: node.value, line: lineOf(node) }];
  if (componentOf(node) === 'NotSimulated') return [];
  const summary = ['summary', 'title'].map((name) => attribute(node, name)).join();
  const own = [...summary.matchAll(/`([^`]+)`/g)].map(([, text = '']) => ({ text, line: lineOf(node) }));
  return [...own, ...childrenOf(node).flatMap(codeOf)];
}

export function readPage(mdx: string): GuidePage {
  const root = mdxToMdast(mdx);
  const read = procedureOf(root);
  const keys = partKeys(root);
  const elements = (name: string) => read.flatMap(descendantsOf).filter((node) => componentOf(node) === name);
  const listed = (element: string, name: string) => elements(element).flatMap((node) => wordsOf(node, name));
  return {
    instructions: instructionsIn(read, { keys }),
    unplayed: elements('NotSimulated').flatMap((node) => instructionsIn(childrenOf(node), { keys })),
    shown: instructionsIn(read, { keys, withUnplayed: true }),
    asked: listed('Ask', 'question'),
    planned: listed('Fields', 'names'),
    about: listed('Overview', 'about'),
    hasPlan: elements('Plan').length > 0,
    code: read.flatMap(codeOf),
  };
}
