/** `pvesh get` and `pvesh ls`. */

import { childrenOf, type FoundPath } from '../../api/find-path.ts';
import { endpointOf, runApiGet } from '../../api/get.ts';
import { type ApiValue, isObject, type ResponseSchema } from '../../api/schema.ts';
import type { Parameters } from '../../pve-cli/declaration.ts';
import { fail } from '../../pve-cli/errors.ts';
import { printResult } from '../../pve-cli/print-result.ts';
import type { Process, ProgramRun, Resume, Wait } from '../../types.ts';
import { optionsOf, proxyToNode } from './proxy.ts';
import { requirePath } from './resolve.ts';

function returnsOf(path: FoundPath): ResponseSchema {
  return endpointOf(path)?.returns ?? { kind: 'value' };
}

function* query(
  process: Process,
  typed: string,
  path: FoundPath,
  parameters: Parameters,
): Generator<Wait, ApiValue, Resume> {
  const proxied = yield* proxyToNode(process, { method: 'get', typed, path }, parameters);
  if (proxied) return proxied.answer;
  return runApiGet(process.ctx.world, process.host, path, optionsOf(parameters));
}

/** `pvesh get`: queries the API and prints the result. */
export function* getPath(process: Process, parameters: Parameters): ProgramRun {
  const typed = parameters.text.api_path ?? '';
  const path = requirePath(process, typed, 'get', `no 'get' handler for '${typed}'`);
  const answer = yield* query(process, typed, path, parameters);
  return printResult(process, parameters, returnsOf(path), answer);
}

/** The capability letters of one child of a path. */
function capabilitiesOf(path: FoundPath, name: string): string {
  const below = childrenOf(path.pattern);
  const own = below.find(({ pattern }) => pattern.endsWith(`/${name}`));
  return (own ?? below.find(({ pattern }) => pattern.endsWith('}')))?.capabilities ?? '-----';
}

function namesIn(answer: ApiValue, key: string): string[] {
  const rows: readonly ApiValue[] = Array.isArray(answer) ? answer : [];
  return rows.flatMap((row) => (isObject(row) ? [String(row[key])] : [])).sort();
}

/** `pvesh ls`: lists the children of a path with their capabilities. */
export function* listPath(process: Process, parameters: Parameters): ProgramRun {
  const typed = parameters.text.api_path ?? '';
  const path = requirePath(process, typed, 'get', `no such resource '${typed}'`);
  const returns = returnsOf(path);
  if (returns.kind !== 'list' || returns.child === undefined)
    return fail(`resource '${typed}' does not define child links`);
  const answer = yield* query(process, typed, path, parameters);
  const rows = namesIn(answer, returns.child).map((name) => ({
    capabilities: capabilitiesOf(path, name),
    name,
  }));
  const text = { noborder: '1', noheader: '1', ...parameters.text };
  const layout = { columns: ['capabilities', 'name'], sortBy: 'name' };
  return printResult(process, { ...parameters, text }, { kind: 'list', properties: {} }, rows, layout);
}
