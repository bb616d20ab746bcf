/** `pvesh set`, `create` and `delete`. */
import { type ApiValue, isObject } from '../../api/schema.ts';
import { storageConfig } from '../../api/storage.ts';
import type { Parameters } from '../../pve-cli/declaration.ts';
import { printResult } from '../../pve-cli/print-result.ts';
import type { Process, ProgramRun } from '../../types.ts';
import { actionOf, parametersOf } from './actions.ts';
import type { Method } from './methods.ts';
import { optionsOf, proxyToNode } from './proxy.ts';
import { requirePath } from './resolve.ts';

/** Prints the result of a change. Most changes return nothing. */
function printAnswer(process: Process, parameters: Parameters, answer: ApiValue): number {
  if (answer === undefined || answer === '') return 0;
  const returns = isObject(answer)
    ? ({ kind: 'object', properties: {} } as const)
    : ({ kind: 'value' } as const);
  return printResult(process, parameters, returns, answer);
}

/** The API's response after adding or changing a storage: its name and type. */
function storageAnswer({ ctx, host }: Process, storage: string | undefined): ApiValue {
  return storage === undefined
    ? undefined
    : { storage, type: storageConfig(ctx.world, host, { storage }).type };
}

/**
 * Executes a modifying API call on this or another node. If the call starts a task, prints its UPID at the end, even
 * after a failure.
 */
export function* runModifyingCall(process: Process, method: Method, parameters: Parameters): ProgramRun {
  const typed = parameters.text.api_path ?? '';
  const path = requirePath(process, typed, method, `no '${method}' handler for '${typed}'`);
  const proxied = yield* proxyToNode(process, { method, typed, path }, parameters);
  if (proxied) return printAnswer(process, parameters, proxied.answer);
  const action = actionOf(process, method, path);
  if (action === undefined) return 0;
  const { text, rest } = parametersOf(action, path, optionsOf(parameters));
  let task: string | undefined;
  const begunTask = (upid: string) => {
    task ??= upid;
  };
  const args = [...rest, ...Object.entries(text).flatMap(([name, value]) => [`--${name}`, value])];
  const exitCode = yield* action.run({ ...process, args, begunTask }, { text, rest });
  if (task !== undefined) return printAnswer(process, parameters, task);
  if (exitCode !== 0 || method === 'delete' || !path.pattern.startsWith('/storage')) return exitCode;
  return printAnswer(process, parameters, storageAnswer(process, text.storage));
}
