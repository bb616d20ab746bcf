/** The collecting command's complete output for sound clusters, and the report for such a text. */
import { type Gap, gapsOf } from '#my-cluster/report/gaps.ts';
import type { Row } from '#my-cluster/report/types.ts';
import { type Verdict, verdictOf } from '#my-cluster/report/verdict.ts';
import { type Risk, risksOf } from '#my-cluster/risks/risks.ts';
import { clusterOf, rowsOf } from '../support.ts';
import { clusterOutputs } from './cluster-outputs.ts';
import { type ClusterName, DESIGNS } from './designs.ts';
import { nodeOutputs } from './node-outputs.ts';

export interface Output {
  readonly node: string;
  readonly command: string;
  /** Empty, or ends with a line break. */
  readonly text: string;
}

function outputsOf(name: ClusterName): Output[] {
  const design = DESIGNS[name];
  const on = (node: string, texts: Record<string, string>): Output[] =>
    Object.entries(texts).map(([command, text]) => ({ node, command, text: text && `${text}\n` }));
  return [
    ...on('pve1', clusterOutputs(design)),
    ...design.nodes.flatMap((node) => on(node, nodeOutputs(design, node))),
  ];
}

export function pasteOf(outputs: readonly Output[]): string {
  const body = outputs.map(({ node, command, text }) => `root@${node}:~# ${command}\n${text}`).join('');
  return `==== Quorate: start ====\n${body}==== Quorate: end ====\n`;
}

/** Replaces text in every output whose node and command, such as `pve2 ip link`, contain `where`. */
export type Edit = readonly [where: string, from: string | RegExp, to: string];

/** Returns a sound cluster's output after the edits. Throws if an edit changes nothing. */
export function soundOutputs(name: ClusterName, ...edits: readonly Edit[]): Output[] {
  let outputs = outputsOf(name);
  for (const [where, from, to] of edits) {
    const before = pasteOf(outputs);
    outputs = outputs.map((output) =>
      `${output.node} ${output.command}`.includes(where)
        ? { ...output, text: output.text.replace(from, to) }
        : output,
    );
    if (pasteOf(outputs) === before) throw new Error(`The cluster "${name}" has no ${from} in ${where}`);
  }
  return outputs;
}

export function soundText(name: ClusterName, ...edits: readonly Edit[]): string {
  return pasteOf(soundOutputs(name, ...edits));
}

export function reportOf(text: string): { verdict: Verdict; risks: Risk[]; gaps: Gap[]; rows: Row[] } {
  const cluster = clusterOf(text);
  const rows = rowsOf(cluster);
  const risks = risksOf(cluster, rows);
  const gaps = gapsOf(cluster, rows);
  return { verdict: verdictOf(risks, gaps), risks, gaps, rows };
}

/** Names what rules out "ok", so that a failing test shows the cause. Empty if the verdict is "ok". */
export function objectionsTo(text: string): string {
  const { verdict, risks, gaps } = reportOf(text);
  const codes = risks.filter(({ severity }) => severity !== 'note').map(({ code }) => code);
  return verdict === 'ok' ? '' : `${verdict}: ${[...codes, ...gaps.map(({ kind }) => kind)].join(', ')}`;
}
